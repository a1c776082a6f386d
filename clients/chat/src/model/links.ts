/** Addresses in the text of a message. The text of a link is always its address, so that it cannot hide its target. */

export interface Link {
  readonly type: "link";
  readonly text: string;
  readonly href: string;
}

/** Invisible characters end an address, since some reverse what follows. So does punctuation that needs no space. */
const ADDRESSES = /\b(?:https?:\/\/|www\.|mailto:)[^\s\p{C}<>"`。、，．！？：；（）「」『』【】〈〉《》،؟]+/giu;
/** A host that Japanese or Chinese words follow directly. */
const HOST_IN_SENTENCE = /^(?:https?:\/\/)?[\w.-]+\.[a-z]{2,}(?=[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}])/iu;
const PUNCTUATION = ".,:;!?'’”*_~";

/** The link to an address. Only three schemes have one, so no text can run a script. */
export function linkTo(address: string): Link | undefined {
  const href = /^www\./i.test(address) ? `https://${address}` : address;
  if (!/^(?:https?:\/\/|mailto:)[^\s\p{C}]+$/iu.test(href) || !URL.canParse(href)) return undefined;
  const url = new URL(href);
  // https://bank.example@evil.example leads to the second host.
  if (url.username || url.password) return undefined;
  // Letters of other scripts can look like Latin ones, so such a host is shown as the network spells it.
  return { type: "link", text: url.host.includes("xn--") ? url.href : address, href };
}

/** The places in a text that look like addresses. */
export function* addressesIn(text: string): Generator<{ readonly start: number; readonly end: number }> {
  for (const { 0: found, index } of text.matchAll(ADDRESSES)) {
    const address = HOST_IN_SENTENCE.exec(found)?.[0] ?? withoutPunctuation(found);
    yield { start: index, end: index + address.length };
  }
}

/** A sentence may end with an address: "See https://throng.dev/a_(b)." ends before the full stop, after the bracket. */
function withoutPunctuation(address: string): string {
  const unopened = new Map(
    ["()", "[]", "{}"].map(([left, right]) => [right, count(address, right!) - count(address, left!)]),
  );
  let end = address.length;
  for (; end > 0; end -= 1) {
    const last = address.charAt(end - 1);
    if (unopened.get(last)! > 0) unopened.set(last, unopened.get(last)! - 1);
    else if (!PUNCTUATION.includes(last)) break;
  }
  return address.slice(0, end);
}

function count(text: string, char: string): number {
  return text.split(char).length - 1;
}
