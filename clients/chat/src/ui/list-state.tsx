/** The last row of a list that is loading, empty or has failed. */

import type { ComponentChildren } from "preact";
import { Problem } from "./field.tsx";
import { useSession, useView } from "./hooks.ts";

interface ListStateProps {
  /** Undefined until the list is loaded. */
  readonly size: number | undefined;
  readonly problem: string;
  readonly onRetry: () => void;
  /** What an empty list says. */
  readonly children: ComponentChildren;
}

export function ListState({ size, problem, onRetry, children }: ListStateProps) {
  const isOffline = useView(useSession().connection).type === "offline";
  if (problem) {
    return (
      <li class="note">
        <Problem>{problem}</Problem>
        <button type="button" class="txt" onClick={onRetry}>
          Try again
        </button>
      </li>
    );
  }
  if (size === undefined) {
    return (
      <li class="note">
        <p role="status">{isOffline ? "This list can’t be loaded while you are offline." : "Loading…"}</p>
      </li>
    );
  }
  return size ? null : <li class="note">{children}</li>;
}
