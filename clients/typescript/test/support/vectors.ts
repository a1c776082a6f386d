/** Reads wire/tests/vectors, and the codes in wire/SPEC.md. */

import { readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { toHex } from "../../src/wire/bytes.js";

const FOLDER = new URL("../../wire/tests/vectors/", pathToFileURL(`${process.cwd()}/`));

/** The largest frame of any configuration. */
export const FRAME_MAX = 1_048_576 + 4096;

export const vectors = (name: string) => JSON.parse(readFileSync(new URL(name, FOLDER), "utf8"));

export const traces = (): { name: string; about: string; steps: Step[] }[] =>
  readdirSync(new URL("traces/", FOLDER)).map((name) => ({ name, ...vectors(`traces/${name}`) }));

export interface Step {
  from: "client" | "server";
  type: string | null;
  hex: string;
}

/** Rules by their number in the flags of ERROR and CLOSE. */
export const RULES = ["retry", "resume", "reauthenticate", "give up"];

/** Rows of the table in SPEC §14. */
export const codes = [
  ...readFileSync(new URL("../../SPEC.md", FOLDER), "utf8").matchAll(
    /^\| (\d+) \| ([A-Z0-9_]+) \| (\d+) \| \d+ \| ([a-z ]+) \| `(\w+)` \|/gm,
  ),
].map(([, code, name, webSocket, rule, label]) => ({ code: +code!, name, webSocket: +webSocket!, rule: rule!, label }));

export const unhex = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex.replaceAll(" ", ""), "hex"));

/** A value as the vectors write it: snake case, bytes as hexadecimal digits, large numbers as strings. */
export function json(value: unknown): unknown {
  if (typeof value === "bigint") return String(value);
  if (value instanceof Uint8Array) return toHex(value);
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, json(item)]));
  if (Array.isArray(value)) return value.map(json);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).filter(([, item]) => item !== undefined);
  const snake = (key: string) => key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(entries.map(([key, item]) => [snake(key), json(item)]));
}
