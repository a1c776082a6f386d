/** Codes such as `:tada:` in a text. Finding them needs no table of emoji. */

/** One or more codes. A time such as 12:100:3, a path such as std::bug::x or /users/:id:, or a slice such as a[:100:], has none. */
const CODE = /(?<![\p{sc=Latn}\p{N}:/]|[\w\])]\[)(?::[a-z0-9_+-]{1,60}:){1,50}(?![\p{sc=Latn}\p{N}:])/gu;

export const hasCodes = (text: string): boolean => text.search(CODE) >= 0;

/** Slack numbers the five skin tones from 2. */
const toneOf = (code: string) =>
  /^skin-tone-[2-6]$/.test(code) ? String.fromCodePoint(0x1f3f9 + Number(code.at(-1))) : undefined;

/** `find` returns the emoji of a code. Other codes stay as they are. */
export const withEmoji = (text: string, find: (code: string) => string | undefined): string =>
  text.replace(CODE, (run) =>
    run.replace(/:(.+?):/g, (whole, code) => toneOf(code) ?? find(code) ?? whole).replace(/\ufe0f(?=\p{EMod})/gu, ""),
  );

/** The code that is being typed before the cursor, unless that is in code. `isClosed`: it has its second colon. */
export function typedCode(before: string): { start: number; query: string; isClosed: boolean } | undefined {
  const [typed, query, end] =
    /(?<=^|[\s(\p{Extended_Pictographic}]|\ufe0f):([a-z0-9_+-]{2,60})(:?)$/u.exec(before) ?? [];
  if (!typed || !query || before.split("`").length % 2 === 0) return undefined;
  if (!end && !/^([a-z]|[+-]1$)/.test(query)) return undefined; // such as :-p and :8080
  return { start: before.length - typed.length, query, isClosed: !!end };
}
