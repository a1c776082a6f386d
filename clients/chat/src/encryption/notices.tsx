/** What an encrypted chat says about its keys. */

import type { ChannelInfo, Unreadable as Reason } from "@throng/client";
import type { ComponentChildren } from "preact";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { type Shown, shown, useKeyState } from "./state.ts";

const REASONS: Record<Reason, string> = {
  locked: "This device does not have your keys yet.",
  loading: "It is waiting for your other devices to pass it on.",
  earlier: "It was sent before this device joined the chat.",
  lost: "This device had lost the keys of the chat. It has new ones now.",
  damaged: "It is damaged. Ask the sender to send it again.",
  untrusted: "It comes from a device that does not belong to its sender.",
  unsupported: "This browser can’t use encrypted chats.",
};

export function Unreadable({ reason }: { reason: Reason }) {
  return (
    <div class="sealed">
      <Icon name="lock" />
      <p>
        <b>This device cannot read this message</b>
        <span class="soft">{REASONS[reason]}</span>
      </p>
    </div>
  );
}

/** Above the field: why messages wait, and what the reader should know before writing. */
export function KeyNotice({ info }: { info: ChannelInfo }) {
  const { client, me, people } = useSession();
  useView(people);
  const state = useKeyState();
  if (!state) return null;
  if (state.standing === "unsupported")
    return <Notice>This browser can’t use encrypted chats. They need a newer one, and https.</Notice>;
  if (state.standing === "new")
    return (
      <Notice label="Set up encryption" opens={{ dialog: "set up" }}>
        Messages wait until you have a key.
      </Notice>
    );
  if (state.standing === "locked") {
    return (
      <Notice label="Enter your recovery key" opens={{ dialog: "recover" }}>
        This device can’t read or send encrypted messages yet.
      </Notice>
    );
  }
  const members = info.peer ? [me, info.peer] : (people.members(info) ?? []).map(({ user }) => user);
  const changed = state.changed.filter((user) => members.includes(user));
  const awaited = state.waiting.get(info.id);
  const nameOf = (user: string) => <bdi>{people.nameOf(user) ?? "Someone"}</bdi>;
  const channel = client.channel(info.id);
  const discard = () => {
    for (const { key } of channel.events.snapshot.pending) channel.discard(key);
  };
  return (
    <>
      {changed.map((user) => (
        <Notice key={user} label="Compare the code" opens={{ dialog: "verify", user }}>
          {nameOf(user)} has a new key. Your messages wait until you accept it.
        </Notice>
      ))}
      {awaited && awaited !== me && (
        <Notice>
          {!changed.includes(awaited) && (
            <>
              {nameOf(awaited)} has no device that can read this. Your messages wait for one, and need this app open.{" "}
            </>
          )}
          <button type="button" class="txt" onClick={discard}>
            Discard the waiting messages
          </button>
        </Notice>
      )}
      {state.refused
        .filter((user) => members.includes(user))
        .map((user) => (
          <Notice key={user}>
            The server lists a device that {user === me ? "you have" : <>{nameOf(user)} has</>} not signed. It was
            refused, and can’t read this chat.
          </Notice>
        ))}
    </>
  );
}

function Notice({ label, opens, children }: { label?: string; opens?: Shown; children: ComponentChildren }) {
  return (
    <p class="blocked" role="status">
      {children}{" "}
      {label && (
        <button type="button" class="txt" onClick={() => shown.set(opens)}>
          {label}
        </button>
      )}
    </p>
  );
}
