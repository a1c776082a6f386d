/** Makes, copies and revokes the invitation links of a group. */

import type { ChannelId } from "@throng/client";
import { useState } from "preact/hooks";
import { copy } from "../base/clipboard.ts";
import { hrefOf } from "../base/route.ts";
import { SERVER } from "../base/server.ts";
import { full } from "../model/time.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Problem } from "../ui/field.tsx";
import { useSession } from "../ui/hooks.ts";
import { useAttempt } from "../ui/use-attempt.ts";
import { directoryOf } from "./server.ts";

const DAYS = [
  [1, "One day"],
  [7, "One week"],
  [30, "30 days"],
  [365, "One year"],
] as const;

export function Invite({ id, isAdmin, onClose }: { id: ChannelId; isAdmin: boolean; onClose: () => void }) {
  const server = directoryOf(useSession().accounts);
  const [problem, attempt] = useAttempt("invite");
  const [days, setDays] = useState(7);
  const [link, setLink] = useState<{ readonly href: string; readonly expires: number }>();
  const [status, setStatus] = useState("");
  const create = async () => {
    const { code, expires } = await server.invite(id, days);
    setLink({ href: SERVER + hrefOf.invite(code), expires });
    setStatus("");
  };
  const copyLink = (href: string) => {
    copy(href);
    setStatus("Copied.");
  };
  const revoke = async () => {
    await server.revoke(id);
    setLink(undefined);
    setStatus("All earlier invitation links have stopped working.");
  };
  return (
    <Dialog title="Invite with a link" onClose={onClose}>
      <div class="fields">
        <p>Anyone with the link sees your name and the group’s, and can join.</p>
        {link ? (
          <label>
            Link
            <input readOnly value={link.href} onFocus={({ currentTarget }) => currentTarget.select()} />
            <small>Works until {full(link.expires)}</small>
          </label>
        ) : (
          <label>
            How long it works
            <select value={days} onChange={({ currentTarget }) => setDays(Number(currentTarget.value))}>
              {DAYS.map(([value, text]) => (
                <option key={value} value={value}>
                  {text}
                </option>
              ))}
            </select>
          </label>
        )}
        <Problem>{problem}</Problem>
        <p class="acts">
          <button type="button" class="go" onClick={() => (link ? copyLink(link.href) : attempt(create()))}>
            {link ? "Copy link" : "Create link"}
          </button>
          {isAdmin && (
            <button type="button" class="btn" onClick={() => attempt(revoke())}>
              Revoke all links
            </button>
          )}
        </p>
      </div>
      <p class="soft" role="status">
        {status && <small>{status}</small>}
      </p>
    </Dialog>
  );
}
