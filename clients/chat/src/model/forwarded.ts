import type { ChannelEvent, UserId } from "@throng/client";

/** The app's own attribute for a forwarded message. It has the 16 bytes of the author's id, or one byte. */
export const FORWARDED = 64;

type Message = Pick<ChannelEvent, "attributes">;

export const isForwarded = ({ attributes }: Message): boolean => attributes.has(FORWARDED);

/** Who wrote a forwarded message, according to its sender. No one can check that. */
export function authorOf({ attributes }: Message): UserId | undefined {
  const value = attributes.get(FORWARDED);
  return value?.length === 16 ? Array.from(value, (byte) => byte.toString(16).padStart(2, "0")).join("") : undefined;
}

/** The value of the attribute. A message that is forwarded again keeps its author. */
export function forwardingOf(message: Message & Pick<ChannelEvent, "sender">): Uint8Array {
  const author = isForwarded(message) ? authorOf(message) : message.sender;
  return Uint8Array.from(author?.match(/../g) ?? ["1"], (digits) => Number.parseInt(digits, 16));
}
