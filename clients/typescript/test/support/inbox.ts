/** An inbox with many channels, and how a new device shows it. */

import type { ConnectOptions } from "../../src/api.js";
import { userId } from "../../src/base/ids.js";
import { connect } from "../../src/index.js";
import { encodeText } from "../../src/wire/bytes.js";
import { decode, encode, type Fields, type Frame, type FrameName, split } from "../../src/wire/frames.js";
import type { Throng } from "./throng.js";
import { until, untilIs } from "./until.js";

const FRAME_MAX = 2 ** 21;
/** Requests and sends without an answer, in each session. The server allows 64. */
const IN_FLIGHT = 48;
/** The code of ERROR for requests that the server has not carried out, because it has too much to do. */
const BUSY = 41;
const RATE_LIMITED = 42;
/** The type of the frames that announce each message to the other devices of its author. */
const LAGGED = 0x44;

/** A session that sends frames as fast as the server answers them, without the state that a client keeps. */
class Session {
  readonly #socket: WebSocket;
  readonly #waiting = new Map<string, { bytes: Uint8Array<ArrayBuffer>; resolve: (frame: Frame) => void }>();

  private constructor(url: string) {
    this.#socket = new WebSocket(`${url.replace("http", "ws")}/v1/ws`, "throng.v1.bin");
    this.#socket.binaryType = "arraybuffer";
    this.#socket.onmessage = ({ data }) => {
      for (const payload of split(new Uint8Array(data), FRAME_MAX)) {
        if (payload[0] !== LAGGED) this.#take(decode(payload));
      }
    };
  }

  static async open(url: string, token: string): Promise<Session> {
    const session = new Session(url);
    const socket = session.#socket;
    await new Promise((resolve) => (socket.onopen = resolve));
    socket.send(encode("HELLO", { versionMin: 1, versionMax: 1, client: "crowd" }));
    await session.ask("WELCOME", "AUTH", { invisible: true, token: encodeText(token), ticket: new Uint8Array() });
    return session;
  }

  #take(frame: Frame | undefined): void {
    if (!frame) return;
    const { request, clientMsgId } = frame as { request?: number; clientMsgId?: number };
    const key = `${request ?? clientMsgId ?? frame.name}`;
    const waiting = this.#waiting.get(key);
    if (frame.name === "ERROR" && [BUSY, RATE_LIMITED].includes(frame.code) && waiting) {
      setTimeout(() => this.#socket.send(waiting.bytes), frame.retryAfterMs);
      return;
    }
    if (frame.name === "ERROR" || frame.name === "CLOSE") throw new Error(`${frame.name} ${frame.code}`);
    waiting?.resolve(frame);
    this.#waiting.delete(key);
  }

  /** `key`: the number in the answer, or its name. */
  ask<N extends FrameName>(key: string, name: N, fields: Fields<N>): Promise<Frame> {
    const bytes = encode(name, fields);
    this.#socket.send(bytes);
    return new Promise((resolve) => this.#waiting.set(key, { bytes, resolve }));
  }

  close(): void {
    this.#socket.close();
  }
}

/** Runs a task for each number below `count`, some of them at the same time. */
async function forEach(count: number, task: (number: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const run = async () => {
    while (next < count) await task(next++);
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, run));
}

/** Groups of a user, in which another one writes from some devices. */
export class Crowd {
  readonly #groups: readonly string[];
  readonly #writers: readonly Session[];
  readonly #reader: Session;
  #last = 0;

  private constructor(groups: readonly string[], writers: readonly Session[], reader: Session) {
    this.#groups = groups;
    this.#writers = writers;
    this.#reader = reader;
  }

  static async gather(server: Throng, reader: string, count: number, devices: number): Promise<Crowd> {
    const open = (user: string, device: number) => Session.open(server.url, server.token(user, device));
    const groups = Array.from({ length: count }, (_, at) => (at + 1).toString(16).padStart(32, "0"));
    const writers = await Promise.all(Array.from({ length: devices }, (_, at) => open("crowd", at + 1)));
    const members = [await userId("throng", reader)];
    await forEach(count, (at) =>
      writers[0]!.ask(`${at + 1}`, "CREATE", { request: at + 1, channel: groups[at]!, class: "group", members }),
    );
    return new Crowd(groups, writers, await open(reader, 1));
  }

  /** Writes `rounds` messages of 128 bytes from each device into the first `count` groups. */
  async write(text: string, rounds: number, count = this.#groups.length): Promise<void> {
    const body = encodeText(text.padEnd(128, "."));
    const fields = { kind: 0, try: false, oldest: 0, after: undefined, attributes: new Map(), body };
    const first = this.#last + 1;
    this.#last += rounds * count;
    const send = (writer: Session, at: number) =>
      writer.ask(`${first + at}`, "PUBLISH", {
        ...fields,
        clientMsgId: first + at,
        channel: this.#groups[at % count]!,
      });
    await Promise.all(this.#writers.map((writer) => forEach(rounds * count, (at) => send(writer, at))));
  }

  /** Waits until the inbox of the user has so many messages. It learns of them a little later. */
  async arrived(messages: number): Promise<void> {
    const count = async () => {
      let [sum, after, more] = [0, 0, true];
      while (more) {
        const fields = { newest: false, request: 1, after, epoch: 1, limit: 200 };
        const page = (await this.#reader.ask("1", "SYNC", fields)) as Fields<"SYNCED">;
        for (const row of page.entries) sum += row.messages;
        [after, more] = [page.cursor, page.more];
      }
      return sum;
    };
    await untilIs(count, (sum) => sum === messages);
  }

  close(): void {
    for (const session of [...this.#writers, this.#reader]) session.close();
  }
}

export interface FirstScreen {
  readonly ms: number;
  /** Frames that the client has sent. */
  readonly requests: number;
  /** Requests for the first screen over HTTP. */
  readonly downloads: number;
  /** Over both, without compression. */
  readonly bytes: number;
  /** The newest events of the channels on the screen. */
  readonly last: readonly string[];
}

/** Connects a new device and waits until it shows `count` channels with their last messages. */
export async function firstScreen(
  server: Throng,
  user: string,
  device: number,
  count: number,
  isHttpBlocked = false,
): Promise<FirstScreen> {
  const token = server.token(user, device);
  let [requests, downloads, bytes] = [0, 0, 0];
  const plainFetch = fetch;
  globalThis.fetch = async (address, options) => {
    if (!`${address}`.includes("/v1/inbox")) return plainFetch(address, options);
    if (isHttpBlocked) throw new TypeError("fetch failed");
    const answer = await plainFetch(address, options);
    const { byteLength } = await answer.clone().arrayBuffer();
    [downloads, bytes] = [downloads + 1, bytes + byteLength];
    return answer;
  };
  class Counted extends WebSocket {
    constructor(...words: ConstructorParameters<typeof WebSocket>) {
      super(...words);
      this.addEventListener("message", ({ data }) => void (bytes += data.byteLength));
    }

    override send(data: Uint8Array<ArrayBuffer>): void {
      requests++;
      super.send(data);
    }
  }
  const webSocket = Counted as NonNullable<ConnectOptions["webSocket"]>;
  const startedAt = performance.now();
  const client = connect({ url: server.url, token: async () => token, webSocket });
  const shown = new Promise<FirstScreen>((resolve) => {
    client.channels.subscribe(() => {
      const last = client.channels.snapshot.slice(0, count).flatMap(({ last }) => last?.text ?? []);
      if (last.length === count) resolve({ ms: performance.now() - startedAt, requests, downloads, bytes, last });
    });
  });
  const result = await shown;
  await until(() => client.state.snapshot.status === "online");
  await client.close();
  globalThis.fetch = plainFetch;
  return result;
}
