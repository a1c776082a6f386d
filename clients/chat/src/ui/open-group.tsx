/** Groups that anyone with their link can join. */

import type { Channel, ChannelId, Profile } from "@throng/client";
import { useRef, useState } from "preact/hooks";
import { copy } from "../clipboard.ts";
import { sentence } from "../model/errors.ts";
import { go, hrefOf } from "../route.ts";
import { SERVER } from "../server.ts";
import { Dialog } from "./dialog.tsx";
import { Field, Problem } from "./field.tsx";
import { useSession } from "./hooks.ts";

export function NewOpenGroup({ members, onClose }: { members: readonly Profile[]; onClose: () => void }) {
  const { client, me } = useSession();
  const [problem, setProblem] = useState("");
  const [isBusy, setBusy] = useState(false);
  // If the name is refused, the next attempt must not create a second group.
  const created = useRef<Channel | undefined>(undefined);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get("name")).trim();
    setBusy(true);
    try {
      created.current ??= await client.create(members.map(({ id }) => id).filter((id) => id !== me), { class: "open" });
      await created.current.configure({ name });
      go(hrefOf.chat(created.current.id));
    } catch (error) {
      setProblem(sentence(error, created.current ? "configure" : "create"));
      setBusy(false);
    }
  };
  return (
    <Dialog title="New open group" onClose={onClose}>
      <form class="fields" onSubmit={submit}>
        <p>Anyone with its link can join and read it. You can’t make it private later.</p>
        <Field label="Name" name="name" />
        <Problem>{problem}</Problem>
        <button class="go" aria-busy={isBusy}>
          Create
        </button>
      </form>
    </Dialog>
  );
}

export function Invitation({ id }: { id: ChannelId }) {
  const [isCopied, setCopied] = useState(false);
  const copyLink = () => {
    copy(`${SERVER}${hrefOf.join(id)}`);
    setCopied(true);
  };
  return (
    <p class="topic">
      Anyone with the link can join.{" "}
      <button type="button" class="txt" aria-live="polite" onClick={copyLink}>
        {isCopied ? "Copied" : "Copy link"}
      </button>
    </p>
  );
}
