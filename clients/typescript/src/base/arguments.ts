/**
 * Checks the arguments of public calls. A wrong one must not reach the engine: that encodes requests only when it has a
 * session, and would keep a send that cannot be encoded and fail at every start.
 */

import type { SendOptions } from "../api.js";
import { mistake } from "./errors.js";

/** Returns the value if it is right. Otherwise throws an error that says what the argument `name` must be. */
export function demand<T>(value: T, name: string, isRight: unknown, wanted: string): T {
  if (isRight) return value;
  const given =
    typeof value === "string" ? `"${value}"` : Object(value) === value ? `this ${typeof value}` : String(value);
  throw mistake(`${name} must be ${wanted}, not ${given}`);
}

export const checkType = <T>(value: T, name: string, type: "string" | "boolean" | "function" | "object"): T =>
  // Errors end up in logs, so they must not quote a token.
  demand(
    name === "token" && typeof value === "string" ? ("…" as T) : value,
    name,
    typeof value === type && value !== null,
    `of type ${type}`,
  );

export const checkNumber = (value: number, name: string): number =>
  demand(value, name, Number.isSafeInteger(value) && value >= 0, "an integer >= 0");

/** The end of a mute or a ban that does not end. It is the latest time that a frame can hold. */
export const FOREVER = 2 ** 48 - 1;

/** The rule of SPEC W-JSON-9. 0 means none, and the other times that it refuses are in another unit, or are durations. */
export function checkTime(value: number, name: string): number {
  const isTime = !checkNumber(value, name) || (value >= 1e11 && value < 1e15) || value === Number.MAX_SAFE_INTEGER;
  return Math.min(demand(value, name, isTime, "a time in Unix milliseconds, as from Date.now()"), FOREVER);
}

/** Plain JavaScript would otherwise ignore a misspelt option. */
export function checkFields<T extends object>(value: T, name: string, known: readonly string[]): T {
  for (const field of Object.keys(checkType(value, name, "object"))) checkChoice(field, `a field of ${name}`, known);
  return value;
}

export const checkSendOptions = <T extends object>(options: T): T =>
  checkFields(options, "options", ["replyTo", "thread", "alsoInChat", "mentions", "mentionNames", "attributes"]);

export const checkChoice = <T>(value: T, name: string, choices: readonly T[]): T =>
  demand(value, name, choices.includes(value), `one of ${choices.join(", ")}`);

/** Someone who asks for encryption in the wrong place must not get a plain chat. */
export function checkPlain<T>(options: T): T {
  if ((checkType(options, "options", "object") as { encrypted?: unknown }).encrypted)
    throw mistake("this call does not encrypt; use keysOf(client)");
  return options;
}

export const checkId = (id: string, name = "user"): string =>
  demand(
    id,
    name,
    typeof id === "string" && /^[0-9a-f]{32}$/.test(id),
    "an id of 32 hexadecimal digits (see accounts.find)",
  );

/** Among the ids of a send's mentions, this stands for the members who are online. */
export const HERE = "here";

/** The ids in the option `mentions`, and {@link HERE}. Everyone needs none. */
export function checkMentions(mentions: SendOptions["mentions"] = []): string[] {
  if (mentions === "everyone") return [];
  const list = mentions === HERE ? [HERE] : demand(mentions, "mentions", Array.isArray(mentions), "an array");
  return [...list].map((one) => (one === HERE ? one : checkId(one)));
}

export const checkIds = (ids: readonly string[], name: string): string[] =>
  [...demand(ids, name, Array.isArray(ids), "an array")].map((id) => checkId(id));
