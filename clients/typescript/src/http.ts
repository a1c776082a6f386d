/** Requests to the HTTP service of a node. */

import type { Rule } from "./api.js";
import { failure, thrown } from "./errors.js";
import type { Problem } from "./openapi.js";

const ANSWER_MS_MAX = 20_000;

/** The address of a path such as `/v1/me` on a server, which may itself be below a path. Default: the page's origin. */
export function addressOf(path: string, url = globalThis.location?.origin): URL {
  const server = new URL(url, globalThis.location?.href);
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server);
}

/**
 * Returns the JSON of the answer. Rejects with a ThrongError.
 *
 * `url`: where the server is. Default: the origin of the page.
 */
export async function request<T = void>(
  url: string | undefined, method: string, path: string, body?: object, token?: string,
): Promise<T> {
  const headers: Record<string, string> = {};
  if (body) headers["content-type"] = "application/json";
  if (token) headers["authorization"] = `Bearer ${token}`;
  let answer;
  let json: unknown;
  try {
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
    const content = body && { body: JSON.stringify(body) };
    answer = await fetch(addressOf(path, url), { method, headers, signal, ...content });
    json = await answer.text().then((text) => (text ? JSON.parse(text) : undefined));
  } catch (error) {
    throw thrown(failure("offline", `${method} ${path}: ${error}`));
  }
  if (answer.ok) return json as T;
  const { code, rule, detail, title, retry_after_ms } = (json ?? {}) as Partial<Problem>;
  const known: Rule = rule === "give up" || rule === "reauthenticate" ? rule : "retry";
  throw thrown(failure(code ?? `http_${answer.status}`, detail ?? title ?? answer.statusText, known, retry_after_ms ?? 0));
}
