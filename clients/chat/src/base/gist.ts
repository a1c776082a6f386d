import { type ChannelEvent, filesOf } from "@throng/client";
import { labelOf } from "../model/files.ts";
import { oneLine } from "../model/text.ts";

/** A message on one line: its text, or else what its files are. */
export const gist = (message: Pick<ChannelEvent, "text" | "attributes" | "unreadable">): string =>
  message.unreadable ? "Encrypted message" : oneLine(message.text) || labelOf(filesOf(message));
