/** Names that open the card of a person. The card itself loads later. */

import type { UserId } from "@throng/client";
import type { ComponentChildren } from "preact";
import { Value } from "../base/value.ts";

/** The person whose card is open. */
export const card = new Value<UserId | undefined>(undefined);

interface NameProps {
  readonly user: UserId | undefined;
  /** Whether Tab passes it, because a key on its message does the same. */
  readonly isSkipped?: boolean;
  readonly children: ComponentChildren;
}

/** A name inside `b.cut`. If it is too long, the username or id that tells it from an equal one stays visible. */
export function Distinct({ name, isGroup }: { name: string; isGroup?: boolean }) {
  // A group that ends with a username must not look like a chat with that person.
  const at = name.search(isGroup ? / #[\da-f]{4,32}$/ : / \(@[\w.-]+\)$/);
  return at < 0 ? (
    name
  ) : (
    <>
      <span class="cut">{name.slice(0, at)}</span>
      <span class="tail cut">{name.slice(at)}</span>
    </>
  );
}

export function Name({ user, isSkipped, children }: NameProps) {
  if (!user) return <>{children}</>;
  return (
    <button
      type="button"
      class="name"
      aria-haspopup="dialog"
      tabIndex={isSkipped ? -1 : 0}
      onClick={() => card.set(user)}
    >
      {children}
    </button>
  );
}
