/** The places in a text where a # may begin the name of a group. `group-names.ts` loads later, and finds its end. */

/** A # within a word, an address or an entity begins no name, and that of a heading has a space after it. */
const HASH = String.raw`(?<![\p{sc=Latin}\p{N}_#/\\&=?\x60])[#＃](?![\s#])`;
/** A name has up to 128 bytes, and may have spaces, or a # as in "C# users". Two more characters show that it ends. */
const REST = String.raw`(?:[^\n#＃]|(?<=\w)#){0,130}`;

export const HASHES = new RegExp(`(${HASH}${REST})`, "u");
const TYPED = new RegExp(`${HASH}(${REST})$`, "u");

/** The name that someone may be typing at the end of a text: its # and what follows. */
export function typedGroup(text: string): { readonly start: number; readonly query: string } | undefined {
  const found = TYPED.exec(text);
  return found ? { start: found.index, query: found[1]! } : undefined;
}
