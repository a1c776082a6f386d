/**
 * Polls and calls for the server in memory. Unlike a real gateway, it keeps each session, and sends all answers through
 * the poll: `lists` is the number of the session, and `cursors` the number of messages that the client has.
 */

import { EventEmitter, once } from "node:events";
import { decodeText, encodeText, Reader, Writer } from "../../src/wire/bytes.js";
import { bytes } from "../../src/wire/fields.js";
import { decode, split } from "../../src/wire/frames.js";
import type { FakeServer } from "./server.js";

interface Polled {
  readonly socket: WebSocket;
  readonly messages: Uint8Array[];
}

export class FakePolls {
  readonly #server: FakeServer;
  readonly #sessions: Polled[] = [];
  /** The newest session of each token. */
  readonly #byToken = new Map<string, Polled>();
  readonly #changes = new EventEmitter().setMaxListeners(0);

  constructor(server: FakeServer) {
    this.#server = server;
  }

  /** Ends all sessions. */
  disconnect(): void {
    for (const session of this.#sessions) this.#end(session);
  }

  /** Returns the status and the body of the answer. */
  async answer(path: string, token: string, body: Uint8Array): Promise<[number, Uint8Array<ArrayBuffer>]> {
    const reader = new Reader(body);
    const isPoll = path === "/v1/poll";
    const [lists, cursors] = isPoll ? [0, 1].map(() => decodeText(bytes().read(reader, 0))) : [];
    const frames = reader.take(reader.left).slice();
    const names = split(frames, 2 ** 20).map((payload) => decode(payload)!.name);
    if (!this.#server.isUp || names.length > 16) return [502, new Uint8Array()];
    const session =
      isPoll && !lists ? await this.#open(token) : isPoll ? this.#sessions[+lists!] : this.#byToken.get(token);
    if (session?.socket.readyState !== 1) return [502, new Uint8Array()];
    this.#byToken.set(token, session);
    session.socket.send(frames);
    if (names.includes("CLOSE")) this.#end(session);
    if (!isPoll) return [200, new Uint8Array()];
    await new Promise(setImmediate);
    const seen = Number(cursors);
    const isIdle = () => !names.length && session.messages.length === seen && session.socket.readyState === 1;
    const signal = AbortSignal.timeout(25_000);
    while (isIdle() && !signal.aborted) await once(this.#changes, "change", { signal }).catch(() => {});
    if (session.socket.readyState !== 1) return [502, new Uint8Array()];
    const answer = new Writer();
    for (const field of [this.#sessions.indexOf(session), session.messages.length]) {
      bytes().write(answer, encodeText(`${field}`));
    }
    for (const message of session.messages.slice(seen)) answer.put(message);
    return [200, answer.done()];
  }

  async #open(token: string): Promise<Polled> {
    const earlier = this.#byToken.get(token);
    if (earlier) this.#end(earlier);
    const session: Polled = { socket: new this.#server.WebSocket("poll:"), messages: [] };
    this.#sessions.push(session);
    session.socket.onmessage = ({ data }) => {
      session.messages.push(new Uint8Array(data));
      this.#changes.emit("change");
    };
    session.socket.onclose = () => this.#changes.emit("change");
    await new Promise(setImmediate);
    return session;
  }

  #end({ socket }: Polled): void {
    socket.close(1000);
    this.#changes.emit("change");
  }
}
