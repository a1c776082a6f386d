/** The places in a text that look like addresses. `links.ts` loads on demand, and takes the punctuation off their ends. */

/** Scripts in which a word can follow an address without a space. */
export const UNSPACED = String.raw`[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}]`;
/** Such a word, unless a part of a host or the extension of a file follows it. */
const WORD = String.raw`(?=${UNSPACED})(?!${UNSPACED}{1,60}\.[a-z])`;
/**
 * Invisible characters end an address, since some reverse what follows. Persian and Indian words need the two joiners.
 * Punctuation that needs no space ends it too.
 */
const CHAR = String.raw`(?:[^\s\p{C}\p{EPres}<>"\x60。、，．！？：；（）「」『』【】〈〉《》،؟]|[\u200c\u200d](?=[\p{L}\p{M}]))`;
/** An address in ASCII, or a host, ends where such a word begins. The titles of a wiki mix scripts, as in 2020年. */
const BEFORE_WORD = String.raw`(?:(?!/wiki/)[!#-;=?-_a-~])*?(?:[a-z\d*~)]${WORD}|/(?=を))|(?:(?!/)${CHAR})+?\.[a-z]{2,}${WORD}`;
const ADDRESSES = new RegExp(String.raw`\b(?:https?://|www\.|mailto:)(?:${BEFORE_WORD}|${CHAR}+)`, "giu");

export function addressesIn(text: string): readonly { readonly start: number; readonly end: number }[] {
  return [...text.matchAll(ADDRESSES)].map(({ 0: found, index }) => ({ start: index, end: index + found.length }));
}
