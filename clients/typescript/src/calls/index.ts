/**
 * Voice and video calls in browsers, for up to four people (docs/use/calls.md).
 *
 *     index.ts: rings ─► session.ts: one call ─► link.ts: one peer ─► mailbox.ts ─► signals
 */

import type { ChannelId, Client, ConnectOptions } from "../api.js";
import { checkId, checkType, demand } from "../base/arguments.js";
import { httpAddressOf } from "../base/http.js";
import { type ClientView, Source } from "../client/client.js";
import { type Signal, signalsOf } from "../signals.js";
import type { Calls, CallsState, Devices, Ending, Ring, Sending } from "./api.js";
import { iceOf } from "./ice.js";
import { DISMISSED_MAX, LEAVING_MS, RING_LIFE_MS } from "./limits.js";
import { noteOf, sendNote } from "./notes.js";
import { ask, CallSession } from "./session.js";

export type { Call, Calls, CallsState, Devices, Ending, Peer, Ring, Sending } from "./api.js";

export interface CallsOptions extends Pick<ConnectOptions, "token" | "url"> {
  /** For a page that loads this code with the first signal of the kind `CALL_SIGNAL`: the signals up to now. */
  readonly earlier?: readonly Signal[];
}

/** Listens for rings. Call it once in every tab, with `token` and `url` as for `connect`. */
export function calls(client: Client, options: CallsOptions): Calls {
  const { token, url, earlier = [] } = checkType(options, "options", "object");
  httpAddressOf("/", url);
  demand(earlier, "earlier", Array.isArray(earlier), "an array of signals");
  return new Phone(client as ClientView, iceOf({ token: checkType(token, "token", "function"), url }), earlier);
}

function checkRing(ring: Ring): Ring {
  checkId(
    demand(ring, "ring", Number.isSafeInteger(ring?.call) && ring.call > 0, "one of snapshot.rings").channel,
    "channel",
  );
  return ring;
}

class Phone extends Source<CallsState> implements Calls {
  readonly #rings = new Map<ChannelId, { ring: Ring; timer: ReturnType<typeof setTimeout> }>();
  /** Channel and number of the calls that must not ring again, oldest first. */
  #dismissed: string[] = [];
  #session: CallSession | undefined;
  /** The same, also after its end. */
  #last: CallSession | undefined;
  #devices: Devices = {};
  readonly #end = new AbortController();

  constructor(
    private readonly client: ClientView,
    private readonly ice: () => Promise<RTCConfiguration>,
    earlier: readonly Signal[],
  ) {
    super({ rings: [], call: undefined });
    const { signal } = this.#end;
    signal.addEventListener(
      "abort",
      signalsOf(client).listen((received) => this.#receive(received)),
    );
    globalThis.addEventListener?.("online", () => this.#session?.restart(), { signal });
    globalThis.addEventListener?.("pagehide", () => this.hangUp(), { signal });
    for (const received of earlier) this.#receive(received);
  }

  async start(channel: ChannelId, { video = false } = {}): Promise<Ending> {
    return this.#begin(checkId(channel, "channel"), 0, video);
  }

  async answer(ring: Ring, { video }: { video?: boolean } = {}): Promise<Ending> {
    return this.#begin(checkRing(ring).channel, ring.call, video ?? ring.isVideo);
  }

  decline(ring: Ring): void {
    const { channel, call, caller } = checkRing(ring);
    const signals = signalsOf(this.client);
    this.#dismiss(channel, call);
    sendNote(signals, channel, { type: "stop", call }, { user: this.client.user }).catch(() => {});
    const tellCaller = () => sendNote(signals, channel, { type: "bye", call, from: 0 }, { user: caller });
    ask(this.client, channel, "leave", call)
      .then(tellCaller)
      .catch(() => {}); // otherwise the call counts as missed
  }

  hangUp(): void {
    this.#session?.end("left");
  }

  setMuted(isMuted: boolean): void {
    this.#session?.media.setMuted(isMuted);
  }

  async show(source: Sending["shows"]): Promise<void> {
    await this.#session?.media.show(source);
  }

  async useDevices(devices: Devices): Promise<void> {
    this.#devices = { ...checkType(devices, "devices", "object") };
    await this.#session?.media.use(this.#devices);
  }

  async close(): Promise<void> {
    this.#end.abort();
    this.hangUp();
    for (const channel of this.#rings.keys()) this.#silence(channel);
    if (this.#last) await Promise.race([this.#last.quiet, new Promise((resolve) => setTimeout(resolve, LEAVING_MS))]);
  }

  #begin(channel: ChannelId, call: number, isVideo: boolean): Promise<Ending> {
    if (this.#session?.channel === channel) return this.#session.over;
    this.hangUp();
    const session = new CallSession(this.client, channel, this.ice, () => this.#publish());
    const previous = this.#last?.channel === channel ? this.#last.quiet : undefined;
    this.#session = this.#last = session;
    this.#silence(channel);
    void session.media.use(this.#devices);
    session.begin(call, isVideo, previous);
    return session.over;
  }

  #receive(signal: Signal): void {
    const [{ channel, user, call }, note] = [signal, noteOf(signal)];
    if (!note) return;
    const known = this.#rings.get(channel);
    const mayStop = (stopped: number) =>
      user === this.client.user || (user === known?.ring.caller && stopped === known.ring.call);
    if (note.type === "stop" && mayStop(note.call)) this.#dismiss(channel, note.call);
    if (this.#session?.channel === channel) return this.#session.receive(signal, note);
    // Only participants can send a signal with a call.
    if (note.type !== "ring" || !call || user === this.client.user || this.#dismissed.includes(`${channel} ${call}`))
      return;
    clearTimeout(known?.timer);
    const ring = known?.ring.call === call ? known.ring : { channel, call, caller: user, isVideo: note.video === true };
    this.#rings.set(channel, { ring, timer: setTimeout(() => this.#silence(channel), RING_LIFE_MS) });
    if (ring !== known?.ring) this.#publish();
  }

  #dismiss(channel: ChannelId, call: number): void {
    this.#dismissed = [...this.#dismissed.slice(1 - DISMISSED_MAX), `${channel} ${Number(call)}`];
    if (this.#rings.get(channel)?.ring.call === call) this.#silence(channel);
  }

  #silence(channel: ChannelId): void {
    clearTimeout(this.#rings.get(channel)?.timer);
    this.#rings.delete(channel);
    this.#publish();
  }

  #publish(): void {
    if (this.#session?.isOver) this.#session = undefined;
    this.set({ rings: [...this.#rings.values()].map(({ ring }) => ring), call: this.#session?.snapshot });
  }
}
