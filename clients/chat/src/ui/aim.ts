/** The chat whose menu is open. The menu itself loads later. */

import type { ChannelId } from "@throng/client";
import { Value } from "../base/value.ts";

/** What else the menu offers for a chat that is open. */
export interface Extra {
  readonly label: string;
  readonly run: () => void;
}

interface Aim {
  readonly id: ChannelId;
  readonly anchor: Element;
  readonly extras: readonly Extra[];
}

export const aim = new Value<Aim | undefined>(undefined);

export function openChatMenu(id: ChannelId, anchor: Element, extras: readonly Extra[] = []): void {
  aim.set({ id, anchor, extras });
}
