/** The files that a message names. This module only reads them; `@throng/client/files` transfers them. */

import { decodeText, Reader, toHex } from "../wire/bytes.js";
import { FILES, FILES_MAX, Field, ID_BYTES, WAVEFORM_MAX } from "./attachment-format.js";

/**
 * A file in a message. Its sender has written everything but the id, and may have lied: the values have a valid form,
 * but need not match the content.
 */
export interface Attachment {
  /** 32 lower-case hexadecimal digits. */
  readonly id: string;
  /** Without control characters and those that change the direction of text. It is not a safe path. */
  readonly name?: string | undefined;
  /** A media type without parameters, such as `image/jpeg`. */
  readonly type?: string | undefined;
  /** In bytes. */
  readonly size?: number | undefined;
  /** In pixels after rotation, from 1 to 65,535. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
  /** A ThumbHash, to show until the thumbnail is loaded. Only photos have one. */
  readonly placeholder?: Uint8Array | undefined;
  readonly durationMs?: number | undefined;
  /** How loud a voice note is over time: up to 64 bars from 0 to 255. */
  readonly waveform?: Uint8Array | undefined;
  /** The photo that stands for a video until it plays. */
  readonly poster?: Attachment | undefined;
  /** In an encrypted channel: what `decryptFile` needs. */
  readonly key?: Uint8Array | undefined;
}

const NONE: readonly Attachment[] = [];
const known = new WeakMap<Uint8Array, readonly Attachment[]>();

/** The files of an event or a pending message. Never throws: parts that cannot be read are left out. */
export function filesOf(message: { readonly attributes: ReadonlyMap<number, Uint8Array> }): readonly Attachment[] {
  const value = message.attributes.get(FILES);
  if (!value) return NONE;
  if (!known.has(value)) known.set(value, read(new Reader(value)));
  return known.get(value)!;
}

function read(reader: Reader): readonly Attachment[] {
  const files: Attachment[] = [];
  attempt(() => {
    for (let count = 0; reader.left && count < FILES_MAX; count++) {
      const id = toHex(reader.take(ID_BYTES));
      const fields = fieldsIn(new Reader(reader.take(reader.varint())));
      const [file, last] = [describe(id, fields), files.at(-1)];
      const isPoster = fields.has(Field.IsPoster) && last?.type?.startsWith("video/") && !last.poster;
      files.push(isPoster ? { ...files.pop()!, poster: file } : file);
    }
  });
  return files;
}

function fieldsIn(reader: Reader): Map<Field, Uint8Array> {
  const fields = new Map<Field, Uint8Array>();
  attempt(() => {
    while (reader.left) fields.set(reader.varint(), reader.take(reader.varint()));
  });
  return fields;
}

function describe(id: string, fields: Map<Field, Uint8Array>): Attachment {
  const text = (field: Field) => decodeText(fields.get(field) ?? new Uint8Array());
  const number = (field: Field, max: number) =>
    (fields.has(field) && attempt(() => new Reader(fields.get(field)!).varint(max))) || undefined;
  return {
    id,
    name:
      text(Field.Name)
        .replace(/[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu, "")
        .replace(/\s+/g, " ")
        .trim() || undefined,
    type: /^[\w.+-]+\/[\w.+-]+/.exec(text(Field.Type))?.[0].toLowerCase(),
    size: number(Field.Size, 2 ** 50),
    width: number(Field.Width, 0xffff),
    height: number(Field.Height, 0xffff),
    placeholder: fields.get(Field.Placeholder),
    durationMs: number(Field.Duration, 2 ** 32),
    waveform: fields.get(Field.Waveform)?.subarray(0, WAVEFORM_MAX),
    ...(fields.has(Field.Key) && { key: fields.get(Field.Key) }),
  };
}

function attempt<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
