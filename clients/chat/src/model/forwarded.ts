import type { ChannelEvent } from "@throng/client";

/** The app's own attribute for a forwarded message. Any sender can set it, so it never names an author. */
export const FORWARDED = 64;

export const isForwarded = ({ attributes }: Pick<ChannelEvent, "attributes">): boolean => attributes.has(FORWARDED);
