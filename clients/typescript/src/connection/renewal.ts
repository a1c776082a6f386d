/** Gives a session a new token before its old one expires, so that it need not reconnect. */

import { steadyNow } from "../base/clock.js";
import { RENEW_MS, RENEW_MS_MAX } from "../base/limits.js";
import { encodeText, fromBase64 } from "../wire/bytes.js";
import { RuleNo } from "../wire/codes.js";
import type { Fields, Frame } from "../wire/frames.js";

/** The request id of RENEW. Those of the engine begin with 1. */
const REQUEST = 0;

/**
 * The claims that name the user and the device of a token. Over polls, no gateway knows the session's earlier token, so
 * only the client can keep an app that has switched accounts from sending the messages of the first one.
 */
function ownerOf(token: string): string {
  try {
    const { iss, sub, dev, tenant = 0 } = JSON.parse(fromBase64(token.split(".")[1]!));
    return JSON.stringify([iss, sub, dev, tenant]);
  } catch {
    return "";
  }
}

export class Renewal {
  /** The token that the session has. */
  #token: string;
  /** A new token that the server has neither accepted nor refused for good. */
  #offered: string | undefined;
  #expiresAt = 0;
  #tries = 0;
  /** Whether a renewal is in progress. */
  #isBusy = false;
  #isStopped = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #ask: () => Promise<string>;
  readonly #send: (fields: Fields<"RENEW">) => void;

  /** `ask` returns a token other than the last one. */
  constructor(token: string, ask: () => Promise<string>, send: (fields: Fields<"RENEW">) => void) {
    this.#token = token;
    this.#ask = ask;
    this.#send = send;
  }

  /** Takes EXPIRING and the answers to RENEW. Returns false for other frames. */
  take(frame: Frame): boolean {
    if (frame.name === "EXPIRING") {
      this.#expiresAt = steadyNow() + frame.expiresInMs;
      if (!this.#isBusy) void this.#offer();
    } else if (frame.name === "RENEWED") {
      this.#token = this.#offered ?? this.#token;
      [this.#offered, this.#tries, this.#isBusy] = [undefined, 0, false];
    } else if (frame.name === "ERROR" && frame.request === REQUEST) {
      if (frame.rule >= RuleNo.Reauthenticate) this.#offered = undefined;
      this.#retry(frame.retryAfterMs);
    } else return false;
    return true;
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  async #offer(): Promise<void> {
    this.#isBusy = true;
    // If the login has ended, the server closes the session, and the next attempt to connect reports it.
    const token = this.#offered ?? (await this.#ask().catch(() => this.#token));
    if (this.#isStopped) return;
    if (token === this.#token || ownerOf(token) !== ownerOf(this.#token)) return this.#retry(0);
    this.#offered = token;
    this.#send({ request: REQUEST, token: encodeText(token) });
  }

  /** Tries more often close to the expiry, and also after it: the server may keep the session (W-AUTH-8). */
  #retry(retryAfterMs: number): void {
    const distance = Math.max(Math.abs(this.#expiresAt - steadyNow()) / 2, RENEW_MS);
    const bound = Math.min(RENEW_MS * 2 ** this.#tries++, RENEW_MS_MAX, distance);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#offer(), retryAfterMs + (bound * (1 + Math.random())) / 2);
  }
}
