/** The faces of those who have read up to a message, in the margin. */

import type { UserId } from "@throng/client";
import { t } from "../language/texts.ts";
import { list } from "../model/names.ts";
import { Face } from "../ui/face.tsx";
import { useSession } from "../ui/hooks.ts";

/** Faces next to each other; the others are a number. */
const FACES = 4;

export function Seen({ users }: { users: readonly UserId[] }) {
  const { people } = useSession();
  const text = t("read-by-names", {
    names: list(
      users.map((user) => people.markedName(user) ?? "…"),
      12,
    ),
  });
  const shown = users.slice(0, users.length > FACES ? FACES - 1 : FACES);
  return (
    <span class="seen" role="img" aria-label={text} title={text}>
      {shown.map((user) => (
        <Face key={user} user={user} name={people.nameOf(user)} size="wee" />
      ))}
      {users.length > FACES && <small>+{users.length - shown.length}</small>}
    </span>
  );
}
