/** Names that open the card of a person. The card itself loads later. */

import type { UserId } from "@throng/client";
import type { ComponentChildren } from "preact";
import { Value } from "../value.ts";

/** The person whose card is open. */
export const card = new Value<UserId | undefined>(undefined);

interface NameProps {
  readonly user: UserId | undefined;
  /** Whether Tab passes it, because a key on its message does the same. */
  readonly isSkipped?: boolean;
  readonly children: ComponentChildren;
}

export function Name({ user, isSkipped, children }: NameProps) {
  if (!user) return <>{children}</>;
  return (
    <button type="button" class="name" aria-haspopup="dialog" tabIndex={isSkipped ? -1 : 0} onClick={() => card.set(user)}>
      {children}
    </button>
  );
}
