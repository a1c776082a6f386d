/** Signals: messages between members that are never stored (SPEC §20). */

import type { ChannelId, Client, UserId } from "./api.js";
import { checkId, checkNumber, checkType, demand } from "./base/arguments.js";
import type { ClientView } from "./client/client.js";
import { decodeText, encodeText } from "./wire/bytes.js";

/** The kind of the signals of `@throng/client/calls`. A page can load that code when the first one arrives. */
export const CALL_SIGNAL = "throng.call";

const ALL_MEMBERS = "0".repeat(32);
const ALL_DEVICES = "0".repeat(16);
const BODY_MAX = 16_384;
const BODY_TO_ALL_MAX = 1_024;
const KIND_MAX = 256;

export interface Signal {
  readonly channel: ChannelId;
  /** The sender, which the server has checked. */
  readonly user: UserId;
  readonly device: string;
  /** The call that this device is in, which the server has checked too; otherwise 0. */
  readonly call: number;
  readonly kind: string;
  readonly body: Uint8Array;
  /** The body as text. */
  readonly text: string;
}

export interface SignalOptions {
  /**
   * The recipient. Default: all members including the sender, if there are at most 32 and the body has at most 1,024
   * bytes.
   */
  readonly user?: UserId | undefined;
  /** The only device to reach. */
  readonly device?: string | undefined;
  /** The call that sender and recipient must be in. */
  readonly call?: number | undefined;
}

export interface Signals {
  /**
   * Passes up to 16,384 bytes to the sessions that the recipients have now. Resolves when the server has allowed it,
   * which does not mean that it arrives; it may also arrive twice. Without a connection, it waits for up to 30 s.
   *
   * Rejects with `not_found` unless both are members, `forbidden` in a request, after a block or without the right to
   * post, and `limit`.
   */
  send(channel: ChannelId, kind: string, content: string | Uint8Array, options?: SignalOptions): Promise<void>;
  /** Calls the listener for each signal, in every tab. Returns a function that ends this. */
  listen(listener: (signal: Signal) => void): () => void;
}

const known = new WeakMap<Client, Signals>();

/** The signals of a client. */
export function signalsOf(client: Client): Signals {
  const signals = known.get(checkType(client, "client", "object")) ?? open(client as ClientView);
  known.set(client, signals);
  return signals;
}

function open(client: ClientView): Signals {
  const listeners = new Set<(signal: Signal) => void>();
  client.onSignal = ({ channel, user, device, call, kind, body }) => {
    const signal = { channel, user, device, call, kind, body, text: decodeText(body) };
    // A listener that throws must not disturb the session or the others.
    for (const listener of listeners) queueMicrotask(() => listeners.has(listener) && listener(signal));
  };
  return {
    async send(channel, kind, content, options = {}) {
      // A recipient in the wrong place must not turn a private signal into one for all.
      const { user = ALL_MEMBERS, device = ALL_DEVICES, call = 0, ...rest } = checkType(options, "options", "object");
      for (const name in rest) demand(name, "an option", false, "user, device or call");
      const body = typeof content === "string" ? encodeText(content) : content;
      demand(body, "content", body instanceof Uint8Array, "a string or a Uint8Array");
      const isAllowed = body.length <= (user === ALL_MEMBERS ? BODY_TO_ALL_MAX : BODY_MAX);
      demand(body.length, "content", isAllowed, `at most ${BODY_MAX} bytes, or ${BODY_TO_ALL_MAX} for all members`);
      demand(
        kind,
        "kind",
        encodeText(checkType(kind, "kind", "string")).length <= KIND_MAX,
        `at most ${KIND_MAX} bytes long`,
      );
      demand(device, "device", /^[0-9a-f]{16}$/.test(device), "16 hexadecimal digits");
      const to = { channel: checkId(channel, "channel"), user: checkId(user), device, call: checkNumber(call, "call") };
      await client.call("ask", "SIGNAL", { ...to, kind, body: body.slice() });
    },
    listen(listener) {
      checkType(listener, "listener", "function");
      const own = (signal: Signal) => listener(signal);
      listeners.add(own);
      return () => void listeners.delete(own);
    },
  };
}
