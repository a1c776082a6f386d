/**
 * What people see of the connection. Short interruptions are none of their business: nothing is shown for 2 s, then
 * "Connecting", and "Offline" after 10 s or as soon as the browser reports that there is no network.
 */

import type { ConnectionState } from "@throng/client";

export type Phase =
  | { readonly type: "online" }
  /** Shown for a moment after `connecting` or `offline` was shown. */
  | { readonly type: "back" }
  | { readonly type: "connecting" }
  | { readonly type: "offline"; readonly retryAt: number | undefined };

export const QUIET_MS = 2_000;
export const CONNECTING_MS = 10_000;
export const BACK_MS = 3_000;

export interface Clock {
  readonly now: number;
  /** When the state last changed from or to `online`. */
  readonly since: number;
  /** Whether the browser has a network. */
  readonly network: boolean;
}

/** The phase to show, and the time at which it may change by itself. */
export function phase(
  before: Phase,
  state: ConnectionState,
  { now, since, network }: Clock,
): [Phase, number | undefined] {
  const age = now - since;
  if (state.status === "online") {
    if (before.type === "online" || (before.type === "back" && age >= BACK_MS)) return [{ type: "online" }, undefined];
    return [{ type: "back" }, since + BACK_MS];
  }
  const retryAt = state.status === "offline" ? state.retryAt : undefined;
  if (before.type === "offline" || age >= CONNECTING_MS || (!network && age >= QUIET_MS)) {
    return [{ type: "offline", retryAt }, undefined];
  }
  if (age >= QUIET_MS) return [{ type: "connecting" }, since + CONNECTING_MS];
  return [{ type: "online" }, since + QUIET_MS];
}
