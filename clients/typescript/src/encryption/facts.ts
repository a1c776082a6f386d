/** What the id of an encrypted channel says, whatever the server claims (SPEC W-KEY-1). */

import type { ChannelInfo } from "../api.js";

export const isDirect = (channel: string): boolean => channel >= "8";

/** A row of the list without its ciphertext, and without a peer until the device has checked that. */
export const unchecked = (info: ChannelInfo): ChannelInfo => ({
  ...info,
  class: isDirect(info.id) ? "direct" : "group",
  peer: undefined,
  last: undefined,
});
