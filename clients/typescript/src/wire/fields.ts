/**
 * Fields of frames. A frame's layout is a list of fields, which reads and writes it and gives its TypeScript type.
 *
 * Some fields live in the flags instead of the bytes. The writer collects the flags and puts them in front at the end,
 * so a field may set flags when it is written.
 */

import { check, encodeText, fromHex, type Reader, toHex, type Wide, Writer } from "./bytes.js";
import { Bits, bitsOf } from "./values.js";

export interface Field<T> {
  /** The flags that it uses. */
  readonly mask?: number;
  /** `before`: the fields before this one. */
  read(reader: Reader, flags: number, before?: Record<string, unknown>): T;
  write(writer: Writer, value: T): void;
}

/** The content of a frame, with the number of its type. */
export interface Layout<T> extends Field<T> {
  readonly type: number;
}

type Shape = Record<string, Field<unknown>>;
export type ValueOf<F> = F extends Field<infer T> ? T : never;
/** Fields that may be missing are optional. */
type Values<S extends Shape> = { [K in keyof S as undefined extends ValueOf<S[K]> ? never : K]: ValueOf<S[K]> } & {
  [K in keyof S as undefined extends ValueOf<S[K]> ? K : never]?: ValueOf<S[K]>;
};

/** Fields in a row. Flags that none of them uses are refused. `valid` checks rules between fields. */
export function struct<S extends Shape>(shape: S, valid?: (values: Values<S>) => boolean): Field<Values<S>> {
  const fields = Object.entries(shape);
  const known = fields.reduce((all, [, { mask = 0 }]) => all | mask, 0);
  return {
    read(reader, flags) {
      check(!(flags & ~known));
      const values: Record<string, unknown> = {};
      for (const [name, field] of fields) values[name] = field.read(reader, flags, values);
      check(!valid || valid(values as Values<S>));
      return values as Values<S>;
    },
    write(writer, values) {
      for (const [name, field] of fields) field.write(writer, (values as Record<string, unknown>)[name]);
    },
  };
}

export const layout = <S extends Shape>(
  type: number,
  shape: S,
  valid?: (values: Values<S>) => boolean,
): Layout<Values<S>> => ({ type, ...struct(shape, valid) });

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
export const bits = <T extends number>(mask: number, max: T): Field<T> => ({
  mask,
  read(_, flags) {
    const value = bitsOf(flags, mask);
    check(value <= max);
    return value as T;
  },
  write: (w, v) => void (w.flags |= v * (mask & -mask)),
});

export const flag = (mask: number): Field<boolean> => ({
  mask,
  read: (_, flags) => !!(flags & mask),
  write: (w, v) => void (w.flags |= v ? mask : 0),
});

export const variant = <T extends number>(last: T): Field<T> => bits(Bits.Variant, last);

/** A field that only these variants have. A field before it sets the variant, which may be a single flag. */
export const when = <T>(variants: readonly number[], field: Field<T>): Field<T | undefined> => ({
  read: (r, flags) => (variants.includes(flags & Bits.Variant) ? field.read(r, flags) : undefined),
  write: (w, v) => void (variants.includes(w.flags & Bits.Variant) && field.write(w, v!)),
});

/** A field that may be missing, with a flag that is set if it is present. */
export const optional = <T>(mask: number, field: Field<T>): Field<T | undefined> => ({
  mask,
  read: (r, flags) => (flags & mask ? field.read(r, 0) : undefined),
  write(w, v) {
    if (v === undefined) return;
    w.flags |= mask;
    field.write(w, v);
  },
});

/** Some fields, and then others that follow a byte with their flags. */
export const flagged = <B, T>(before: Field<B>, inner: Field<T>): Field<B & T> => ({
  read: (r) => ({ ...before.read(r, 0), ...inner.read(r, r.uint(1)) }),
  write(w, v) {
    before.write(w, v);
    const content = new Writer();
    inner.write(content, v);
    w.uint(1, content.flags);
    w.put(content.done());
  },
});
