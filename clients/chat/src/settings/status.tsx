/** A line that others see on the user's card, and above a direct chat. */

import { valuesOf } from "../account/form.tsx";
import { directoryOf } from "../finding/server.ts";
import { Field, Problem } from "../ui/field.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { useAttempt } from "../ui/use-attempt.ts";

export function Status({ onSaved }: { onSaved: () => void }) {
  const { accounts, me, people } = useSession();
  const status = useView(people).profiles.get(me)?.status ?? "";
  const [problem, attempt] = useAttempt("manage");
  const save = async (text = "") => {
    people.remember([await directoryOf(accounts).setStatus(text)]);
    onSaved();
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    attempt(save(valuesOf(event).status));
  };
  return (
    <form class="fields switch" onSubmit={submit}>
      <Field label="Status" name="status" value={status} hint="Such as “On holiday until Monday”." isOptional />
      <Problem>{problem}</Problem>
      <button class="btn">Save status</button>
    </form>
  );
}
