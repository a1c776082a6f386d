/** Reports a person, or one of their messages, to the moderators of the server. */

import { isEncrypted } from "@throng/client/encryption";
import { useState } from "preact/hooks";
import { listsOf } from "../session/lists.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field } from "../ui/field.tsx";
import { useSession } from "../ui/hooks.ts";
import type { ReportProps } from "../ui/more-api.ts";
import { Choice, Form, type Values } from "./form.tsx";

export const REASONS = { spam: "Spam", abuse: "Abuse or threat", illegal: "Illegal content", other: "Something else" };

const FOR_OPERATOR =
  "This person is the only admin, so your report is kept for the people who run this server. Tell them about it.";

export function Report({ user, of, onClose }: ReportProps) {
  const session = useSession();
  const [thanks, setThanks] = useState("");
  const isSealed = !!of && isEncrypted(of.channel);
  const send = async (values: Values) => {
    const report = { user, ...(isSealed ? {} : of), ...values };
    const isForOperator = await session.accounts.request("POST", "/v1/reports", report);
    setThanks(isForOperator ? FOR_OPERATOR : "Thank you. The moderators have your report.");
  };
  const count = isSealed ? 0 : (of?.messages.length ?? 0);
  const seen = count > 1 ? `the last ${count} messages of this person` : count ? "this message" : "what you write here";
  return (
    <Dialog title={`Report ${session.people.nameOf(user) ?? "this person"}`} onClose={onClose}>
      {thanks ? (
        <Form key="block" verb="Also block" act={() => listsOf(session).blocks.change(user, true).then(onClose)}>
          <p role="status">{thanks}</p>
        </Form>
      ) : (
        <Form verb="Send report" act={send}>
          <p>The moderators of this server will see your name and {seen}, but nothing else of your chats.</p>
          {isSealed && <p>They can’t read encrypted messages. Copy what you want them to see into the comment.</p>}
          <Choice label="Reason" name="reason" options={REASONS} />
          <Field label="Comment" name="comment" hint="Optional" isOptional />
        </Form>
      )}
    </Dialog>
  );
}
