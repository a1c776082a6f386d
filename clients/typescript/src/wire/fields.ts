/**
 * Fields of frames. A frame's layout is a list of fields, which reads and writes it and gives its TypeScript type.
 *
 * Some fields live in the flags instead of the bytes. The writer collects the flags and puts them in front at the end,
 * so a field may set flags when it is written.
 */

import { check, encodeText, fromHex, toHex, type Reader, type Wide, type Writer } from "./bytes.js";

export interface Field<T> {
  /** `before`: the fields before this one. */
  read(reader: Reader, flags: number, before?: any): T;
  write(writer: Writer, value: T): void;
}

/** A list of fields with their flags: the content of a frame or of an event in a PAGE. */
export interface Layout<T> extends Field<T> {
  /** Number of the frame. */
  readonly type: number;
}

type Shape = Record<string, Field<any>>;
export type Values<S extends Shape> = { [K in keyof S]: S[K] extends Field<infer T> ? T : never };

/** `flags`: those that exist. `valid` checks rules between fields. */
export function layout<S extends Shape>(
  type: number,
  known: number,
  shape: S,
  valid?: (values: Values<S>) => boolean,
): Layout<Values<S>> {
  const fields = Object.entries(shape);
  return {
    type,
    read(reader, flags) {
      check(!(flags & ~known));
      const values = {} as any;
      for (const [name, field] of fields) values[name] = field.read(reader, flags, values);
      check(!valid || valid(values));
      return values;
    },
    write(writer, values) {
      for (const [name, field] of fields) field.write(writer, values[name]);
    },
  };
}

const number = (max?: number): Field<number> => ({ read: (r) => r.varint(max), write: (w, v) => w.varint(v) });

export const varint = number();
export const varint16 = number(2 ** 16 - 1);
export const varint32 = number(2 ** 32 - 1);
/** For numbers that others choose freely, up to 62 bits. */
export const wide: Field<Wide> = { read: (r) => r.wideVarint(), write: (w, v) => w.varint(v) };

const uint = (bytes: number): Field<number> => ({ read: (r) => r.uint(bytes), write: (w, v) => w.uint(bytes, v) });

export const byte = uint(1);
export const time = uint(6);

const idOf = (bytes: number): Field<string> => ({
  read: (r) => toHex(r.take(bytes)),
  write: (w, v) => w.put(fromHex(v, bytes)),
});
export const id = idOf(16);
export const device = idOf(8);

/** Copied, because the message around them may be much larger. */
export const bytes = (max = 2 ** 32): Field<Uint8Array> => ({
  read: (r) => r.take(r.count(max)).slice(),
  write(w, v) {
    w.varint(v.length);
    w.put(v);
  },
});

const textOf = (max: number): Field<string> => ({
  read: (r) => r.text(max),
  write: (w, v) => bytes().write(w, encodeText(v)),
});
export const text = textOf(256);
export const emoji = textOf(64);

export const rest: Field<Uint8Array> = { read: (r) => r.take(r.left).slice(), write: (w, v) => w.put(v) };

/** A byte that stands for one of these values. Those of later versions count as `otherwise`, or are refused. */
export const oneOf = <T extends string | boolean>(names: readonly T[], otherwise?: NoInfer<T>): Field<T> => ({
  read(r) {
    const value = names[r.uint(1)] ?? otherwise;
    check(value !== undefined);
    return value;
  },
  write: (w, v) => w.uint(1, names.indexOf(v)),
});

export const list = <T>(max: number, item: Field<T>): Field<T[]> => ({
  read(r) {
    const count = r.count(max);
    check(count <= r.left);
    return Array.from({ length: count }, () => item.read(r, 0));
  },
  write(w, v) {
    w.varint(v.length);
    for (const value of v) item.write(w, value);
  },
});

/** A number in the flags. */
export const bits = (mask: number, max = mask): Field<number> => {
  const lowest = mask & -mask;
  return {
    read(_, flags) {
      const value = (flags & mask) / lowest;
      check(value <= max);
      return value;
    },
    write: (w, v) => void (w.flags |= v * lowest),
  };
};

export const flag = (mask: number): Field<boolean> => ({
  read: (_, flags) => !!(flags & mask),
  write: (w, v) => void (w.flags |= v ? mask : 0),
});

/**
 * A field that depends on the lowest two flags, which a field before it has set. Bit *n* of `kinds` means that the field
 * exists if they are *n*.
 */
export const when = <T>(kinds: number, field: Field<T>): Field<T | undefined> => ({
  read: (r, flags) => ((kinds >> (flags & 3)) & 1 ? field.read(r, flags) : undefined),
  write: (w, v) => void ((kinds >> (w.flags & 3)) & 1 && field.write(w, v!)),
});

/** A field that may be missing, with a flag that tells so. */
export const optional = <T>(mask: number, field: Field<T>): Field<T | undefined> => ({
  read: (r, flags) => (flags & mask ? field.read(r, 0) : undefined),
  write(w, v) {
    if (v === undefined) return;
    w.flags |= mask;
    field.write(w, v);
  },
});

/** Fields in a row, without flags. */
export const struct = <S extends Shape>(shape: S): Field<Values<S>> => layout(0, 0, shape);
