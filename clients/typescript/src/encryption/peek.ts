/** Decrypts the message of a notification in a service worker: `@throng/client/peek`. */

import type { ChannelId, ConnectOptions, UserId } from "../api.js";
import { Connection } from "../connection/connection.js";
import { Requests } from "../connection/requests.js";
import { decodeText } from "../wire/bytes.js";
import { Chat } from "./chat.js";
import { type Ask, Device } from "./device.js";
import { contentOf } from "./history.js";
import { loadSuite } from "./suite.js";
import { browserVault } from "./vault.js";

const TURN_MS = 500;

export interface Peeked {
  readonly sender: UserId;
  readonly text: string;
  readonly attributes: ReadonlyMap<number, Uint8Array>;
}

/**
 * Reads a message with the keys that the user's pages keep in this browser. It stores nothing, so a page decrypts the
 * message again. Undefined if this device cannot read it.
 */
export async function peek(
  server: Pick<ConnectOptions, "token" | "url">,
  user: UserId,
  channel: ChannelId,
  seq: number,
): Promise<Peeked | undefined> {
  const [suite, vault, requests] = [await loadSuite(), await browserVault(user, true), new Requests()];
  const pump = () => {
    requests.expire(Date.now(), "");
    if (connection.welcome) requests.transmit(Date.now(), connection, 0, connection.allowance);
  };
  const connection = new Connection(
    { ...server, invisible: true, transports: ["websocket", "poll"] },
    {
      meta: {},
      owedSince: 0,
      state() {},
      welcome: () => {
        requests.repeat();
        pump();
      },
      frame: (frame) => void ("request" in frame && requests.take(frame)),
    },
  );
  const timer = setInterval(pump, TURN_MS);
  const ask: Ask = (name, fields) => {
    // Only pages may change what the server has about this device.
    if (name === "ENROLL") return Promise.reject(new Error("the server was restored"));
    const answer = requests.add(name, fields, true);
    if (connection.welcome) pump();
    else connection.reconnect();
    return answer;
  };
  try {
    const device = new Device(user, suite, vault, ask);
    await device.load();
    const chat = new Chat(device, channel);
    if ((await chat.load()).cursor < seq) await chat.catchUp();
    const content = contentOf(await device.history.of(channel, seq));
    // A notification cannot say that the sender's key has changed.
    const isShown = content && !content.failure && !device.trustIn(content.sender)?.offered;
    return isShown
      ? { sender: content.sender, text: decodeText(content.body), attributes: content.attributes }
      : undefined;
  } finally {
    clearInterval(timer);
    connection.close();
    vault.close();
  }
}
