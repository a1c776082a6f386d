/** Sends the text and the files of a message to other chats. */

import { type ChannelEvent, type ChannelId, copyFiles, filesOf } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { sendFiles } from "@throng/client/files";
import { useEffect, useRef, useState } from "preact/hooks";
import { summary } from "../base/gist.ts";
import { useKeyState } from "../encryption/state.ts";
import { t } from "../language/texts.ts";
import { sentence } from "../model/errors.ts";
import { FORWARDED, forwardingOf } from "../model/forwarded.ts";
import { keyOf } from "../model/keys.ts";
import { list } from "../model/names.ts";
import type { Session } from "../session/session.ts";
import { useChat } from "../ui/chat-context.ts";
import { findChats } from "../ui/chat-filter.tsx";
import { complain } from "../ui/complaint.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { ChatFace } from "../ui/face.tsx";
import { Problem } from "../ui/field.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { Distinct } from "../ui/name.tsx";

/** Chats for one message. Each gets its own copy of the files. */
const CHOSEN_MAX = 10;
/** Chats in the list. The field finds the others. */
const SHOWN = 30;
/** How long the dialog waits for a chat to take or refuse the message. */
const ANSWER_MS = 2_000;

export function Forward({ message, onClose }: { message: ChannelEvent; onClose: () => void }) {
  const session = useSession();
  const from = useChat().channel.id;
  const [chosen, setChosen] = useState<readonly ChannelId[]>([]);
  const [done, setDone] = useState<readonly ChannelId[]>([]);
  const [stored, setStored] = useState<readonly ChannelId[]>([]);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState("");
  const titleOf = (id: ChannelId) => session.title(session.client.channel(id).info.snapshot);
  const submit = async (event: Event) => {
    event.preventDefault();
    if (isBusy) return;
    setProblem(chosen.length ? "" : t("choose-a-chat-first"));
    setBusy(true);
    for (const to of chosen) {
      if (filesOf(message).length && isEncrypted(from) !== isEncrypted(to)) {
        setProblem(t("not-forwarded-title-only", { title: titleOf(to) }));
        continue;
      }
      try {
        await forward(session, from, message, to, () => setStored((ids) => [...ids, to]));
        setDone((ids) => [...ids, to]);
        setChosen((ids) => ids.filter((id) => id !== to));
      } catch (error) {
        setProblem(t("not-forwarded-title-reason", { title: titleOf(to), reason: sentence(error, "forward") }));
      }
    }
    setBusy(false);
  };
  const plain = chosen.filter((to) => isEncrypted(from) && !isEncrypted(to));
  const { waiting } = useKeyState() ?? {};
  const unsent = done.filter((to) => !stored.includes(to));
  const held = unsent.filter((to) => waiting?.has(to));
  const isDone = done.length > 0 && !chosen.length && !problem;
  const close = useRef<HTMLButtonElement>(null);
  useEffect(() => close.current?.focus(), [isDone]);
  return (
    <Dialog title={t("forward")} onClose={onClose}>
      <form class="forward" onSubmit={submit}>
        <p class="soft cut">{summary(message)}</p>
        {!isDone && <Picker chosen={chosen} done={done} onChange={(ids) => isBusy || setChosen(ids)} />}
        {plain.length > 0 && (
          <p role="alert">{t("not-encrypted-names-server", { names: list(plain.map(titleOf), CHOSEN_MAX) })}</p>
        )}
        <p role="status">
          {stored.length > 0 && `${t("forwarded-to-names", { names: list(stored.map(titleOf), CHOSEN_MAX) })} `}
          {unsent.length > 0 && t("saved-device-not-sent", { names: list(unsent.map(titleOf), CHOSEN_MAX) })}
        </p>
        {held.length > 0 && (
          <p role="alert">{t("still-waits-keys-names", { names: list(held.map(titleOf), CHOSEN_MAX) })}</p>
        )}
        <Problem>{problem}</Problem>
        {isDone ? (
          <button
            key="done"
            ref={close}
            type="button"
            class="go"
            onClick={() => close.current?.closest("dialog")?.close()}
          >
            {t("done")}
          </button>
        ) : (
          <button class="go" aria-busy={isBusy}>
            {chosen.length > 1 ? t("send-to-count-chats", { count: chosen.length }) : t("send")}
          </button>
        )}
      </form>
    </Dialog>
  );
}

/** Returns when the message is stored, or else when it waits in the outbox. It mentions no one. */
async function forward(
  { accounts, client }: Session,
  from: ChannelId,
  message: ChannelEvent,
  to: ChannelId,
  onStored: () => void,
): Promise<void> {
  const files = await copyFiles(accounts, from, message, to);
  const channel = client.channel(to);
  const marked = {
    send: (text: string | Uint8Array, options?: Parameters<typeof channel.send>[1]) =>
      channel.send(text, { attributes: new Map(options?.attributes).set(FORWARDED, forwardingOf(message)) }),
  };
  const sent = files.length ? sendFiles(marked, message.text, files) : Promise.all([marked.send(message.text)]);
  void sent.then((results) => results.every(({ outcome }) => outcome === "stored") && onStored());
  const refusal = sent.then((results) => results.find((result) => result.outcome === "rejected")?.error);
  const waitMs = client.state.snapshot.status === "online" ? ANSWER_MS : 0;
  const early = await Promise.race([refusal, new Promise<undefined>((resolve) => setTimeout(resolve, waitMs))]);
  if (early) throw early;
  void refusal.then((late) => late && complain(late, "forward"));
}

interface PickerProps {
  readonly chosen: readonly ChannelId[];
  /** Chats that have the message already. */
  readonly done: readonly ChannelId[];
  readonly onChange: (chosen: readonly ChannelId[]) => void;
}

function Picker({ chosen, done, onChange }: PickerProps) {
  const session = useSession();
  const chats = useView(session.client.channels).filter(
    ({ id, isRequest, isArchivedForAll }) => !isRequest && !isArchivedForAll && !done.includes(id),
  );
  useView(session.people);
  const [query, setQuery] = useState("");
  // New messages must not reorder the list under the pointer.
  const [order] = useState(() => new Map(chats.map(({ id }, at) => [id, at])));
  const sorted = chats.toSorted(
    (one, other) => (order.get(one.id) ?? order.size) - (order.get(other.id) ?? order.size),
  );
  const found = (query.trim() ? findChats(session, sorted, query) : sorted).slice(0, SHOWN);
  // Chosen chats stay in view, so that nothing is sent to one that the list hides.
  const shown = [...found, ...sorted.filter((info) => chosen.includes(info.id) && !found.includes(info))];
  const toggle = (id: ChannelId) =>
    onChange(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id].slice(0, CHOSEN_MAX));
  const onKeyDown = (event: KeyboardEvent) => {
    if (keyOf(event) !== "Enter" || !query.trim()) return;
    event.preventDefault();
    if (found[0] && !chosen.includes(found[0].id)) toggle(found[0].id);
    if (found[0]) setQuery("");
  };
  return (
    <>
      <label class="find">
        <Icon name="search" />
        <input
          type="search"
          aria-label={t("find-a-chat")}
          placeholder={t("find-a-chat")}
          maxLength={100}
          autofocus
          value={query}
          onInput={({ currentTarget }) => setQuery(currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </label>
      <ul aria-label={t("chats")}>
        {!found.length && <li class="note">{t("no-chat-name")}</li>}
        {shown.map((info) => (
          <li key={info.id}>
            <label class="set">
              <ChatFace info={info} name={session.title(info)} />
              <div>
                <b class="cut">
                  <Distinct name={session.title(info) || "…"} isGroup={!info.peer} />
                </b>
                {isEncrypted(info.id) && <small class="soft">{t("encrypted")}</small>}
              </div>
              <input
                type="checkbox"
                checked={chosen.includes(info.id)}
                disabled={chosen.length >= CHOSEN_MAX && !chosen.includes(info.id)}
                onChange={() => toggle(info.id)}
              />
            </label>
          </li>
        ))}
      </ul>
      {chosen.length >= CHOSEN_MAX && <p class="soft">{t("can-forward-count-chats", { count: CHOSEN_MAX })}</p>}
    </>
  );
}
