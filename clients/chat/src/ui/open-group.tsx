/** Groups that anyone with their link can join. */

import type { ChannelId, Profile } from "@throng/client";
import { useState } from "preact/hooks";
import { copy } from "../clipboard.ts";
import { go, hrefOf } from "../route.ts";
import { SERVER } from "../server.ts";
import { Dialog } from "./dialog.tsx";
import { Field, Problem } from "./field.tsx";
import { useNewGroup } from "./use-new-group.ts";

export function NewOpenGroup({ members, onClose }: { members: readonly Profile[]; onClose: () => void }) {
  const create = useNewGroup("open");
  const [problem, setProblem] = useState("");
  const [isBusy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get("name")).trim();
    setBusy(true);
    const outcome = await create(members.map(({ id }) => id), name);
    if ("id" in outcome) return go(hrefOf.chat(outcome.id));
    setProblem(outcome.problem);
    setBusy(false);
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
