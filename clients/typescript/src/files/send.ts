/** Writes files into messages. */

import type { Channel, SendOptions, SendOutcome } from "../api.js";
import { checkMentions, checkNumber, checkSendOptions, demand, HERE } from "../base/arguments.js";
import { HERE_MENTIONS_MAX } from "../base/limits.js";
import { FILES, FILES_MAX, Field, ID_BYTES, WAVEFORM_MAX } from "../client/attachment-format.js";
import type { Attachment } from "../client/attachments.js";
import { encodeText, fromHex, varints, Writer } from "../wire/bytes.js";
import { numbered } from "../wire/frames.js";

/** The 1,024 bytes of all attributes, less those of `reply_to`, `thread` and the headers of `mentions` and `files`. */
const ROOM = 992;
const NAME_BYTES = 160;
/** How much of the end of a long name is kept, for its extension. */
const NAME_END = 12;

export async function sendFiles(
  channel: Pick<Channel, "send">,
  caption: string,
  files: readonly Attachment[],
  options: SendOptions = {},
): Promise<readonly SendOutcome[]> {
  demand(files, "files", Array.isArray(files) && files.length, "an array with at least one file");
  for (const file of files) demand(file, "a file", typeof file?.id === "string", "the awaited result of upload()");
  const {
    thread,
    alsoInChat,
    mentions,
    mentionNames = [],
    attributes = new Map<number, Uint8Array>(),
  } = checkSendOptions(options);
  const people = checkMentions(mentions);
  // A member's number takes up to 4 bytes, and 2 in the groups that are small enough for "here".
  const count = mentions === "everyone" ? 1 : people.length + mentionNames.length;
  const reserved = people.includes(HERE) ? 2 * HERE_MENTIONS_MAX + 2 : 4 * count;
  const room = [...attributes.values()].reduce((left, { length }) => left - length - 6, ROOM - reserved);
  const messages: Uint8Array[][] = [];
  for (const file of files) {
    const entries = file.poster ? [entryOf(file), entryOf(file.poster, true)] : [entryOf(file)];
    const joined = [...(messages.at(-1) ?? []), ...entries];
    if (joined.length <= FILES_MAX && join(joined).length <= room) messages.splice(-1, 1, joined);
    else messages.push(entries);
  }
  const sends = messages.map((entries, at) =>
    at < messages.length - 1
      ? channel.send("", { thread, alsoInChat, attributes: new Map([[FILES, join(entries)]]) })
      : channel.send(caption, { ...options, attributes: new Map(attributes).set(FILES, join(entries)) }),
  );
  return Promise.all(sends);
}

const join = (entries: readonly Uint8Array[]): Uint8Array => Uint8Array.from(entries.flatMap((entry) => [...entry]));

function entryOf(file: Attachment, isPoster = false): Uint8Array {
  const number = (name: "size" | "width" | "height" | "durationMs") =>
    file[name] ? varints(checkNumber(Math.round(file[name]), name)) : undefined;
  const fields: [Field, Uint8Array | undefined][] = [
    [Field.Name, file.name && !isPoster ? encodeText(shorten(file.name)) : undefined],
    [Field.Type, file.type ? encodeText(file.type) : undefined],
    [Field.Size, number("size")],
    [Field.Width, number("width")],
    [Field.Height, number("height")],
    [Field.Placeholder, file.placeholder],
    [Field.Duration, number("durationMs")],
    [Field.Waveform, file.waveform?.subarray(0, WAVEFORM_MAX)],
    [Field.IsPoster, isPoster ? new Uint8Array() : undefined],
    [Field.Key, file.key],
  ];
  const writer = new Writer();
  writer.put(fromHex(file.id, ID_BYTES));
  numbered.write(writer, new Map(fields.filter((field): field is [Field, Uint8Array] => !!field[1])));
  return writer.done();
}

/** Cuts the middle out of a name that would take too much of a message. */
export function shorten(name: string): string {
  if (encodeText(name).length <= NAME_BYTES) return name;
  const characters = [...name];
  const end = `…${characters.splice(-NAME_END).join("")}`;
  const start = characters.slice(0, NAME_BYTES);
  while (encodeText(start.join("") + end).length > NAME_BYTES) start.pop();
  return start.join("") + end;
}
