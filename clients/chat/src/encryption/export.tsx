/** The part of a person's export that only their device can make. */

import { useEffect } from "preact/hooks";
import type { Session } from "../session/session.ts";
import { Problem } from "../ui/field.tsx";
import { useSession } from "../ui/hooks.ts";
import { useAttempt } from "../ui/use-attempt.ts";
import { keysIn, useKeyState } from "./state.ts";

/** How long the browser has to begin the download. */
const DOWNLOAD_MS = 60_000;

export function ExportChats() {
  const session = useSession();
  const { standing } = useKeyState() ?? {};
  const [problem, attempt] = useAttempt("manage");
  useEffect(
    () =>
      void keysIn(session)
        .load()
        .catch(() => {}),
    [],
  );
  if (standing === "new") return null;
  return (
    <>
      <p>
        The server can’t read your encrypted chats, so export them on a device that has your keys. That gives you their
        messages and the names of their files. Save the files themselves from the chats.
      </p>
      <button type="button" class="btn" disabled={standing !== "ready"} onClick={() => attempt(save(session))}>
        Export encrypted chats
      </button>
      <Problem>{problem}</Problem>
    </>
  );
}

async function save(session: Session): Promise<void> {
  const { accounts, client, people } = session;
  const all = await keysIn(session).export();
  people.remember(await accounts.profiles([...new Set(all.map(({ sender }) => sender))]));
  const chats = [...Map.groupBy(all, ({ channel }) => channel)].map(([id, messages]) => ({
    id,
    title: session.title(client.channel(id).info.snapshot),
    messages: messages.map(({ seq, time, sender, thread, text, files }) => ({
      seq,
      time: new Date(time),
      sender: people.profile(sender)?.name,
      sender_id: sender,
      thread,
      text,
      files: files.map(({ name, size, type }) => ({ name, size, type })),
    })),
  }));
  const href = URL.createObjectURL(new Blob([JSON.stringify(chats, null, 2)], { type: "application/json" }));
  Object.assign(document.createElement("a"), { href, download: "encrypted-chats.json" }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
}
