/** Which accounts are open in a window of this browser. Two windows can be two people. */

import type { DeviceId } from "@throng/client";

const PREFIX = "throng-window-";

/** Says that this window has the account of a device, until `end`. */
export function occupy(device: DeviceId, end: AbortSignal): void {
  const held = new Promise<void>((resolve) => end.addEventListener("abort", () => resolve()));
  void navigator.locks?.request(PREFIX + device, { mode: "shared" }, () => held).catch(() => {});
}

/** Browsers have locks on https and localhost only. Elsewhere, every account may be open. */
export async function isOpenElsewhere(device: DeviceId): Promise<boolean> {
  const { held = [] } = (await navigator.locks?.query()) ?? { held: [{ name: PREFIX + device }] };
  return held.some(({ name }) => name === PREFIX + device);
}
