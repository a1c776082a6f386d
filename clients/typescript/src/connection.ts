/**
 * Keeps one session with the server: connects, authenticates, stays alive, reconnects and moves.
 *
 *     waiting ── delay over, network back ──► token ─► WebSocket ─► HELLO, AUTH ─► WELCOME: online
 *        ▲                                                                             │
 *        └────────────── lost, silent, refused: wait by the rule of SPEC §14 ──────────┘
 *
 * After GOAWAY, a second transport is opened before the first one is closed (W-GO-1).
 */

import type { ConnectOptions, ConnectionState } from "./api.js";
import { addressOf } from "./http.js";
import { SignedOut } from "./signed-out.js";
import { WireError, encodeText } from "./wire/bytes.js";
import { Code, RuleNo, WebSocketCode, codeOfWebSocket, labelOf, ruleOf } from "./wire/codes.js";
import { decode, encode, split, type Fields, type Frame, type FrameName } from "./wire/frames.js";

/** An attempt of this age is given up when the network is back. */
const HANGING_MS = 5000;
/** From the start of an attempt to WELCOME. Long, because clients that give up early start over and slow a busy server. */
const CONNECT_MS_MAX = 30_000;
/** The bound of the first random delay, which doubles up to the second (W-CLOSE-2). */
const BACKOFF_MS = [500, 60_000] as const;
/** While an answer is due, this much silence leads to a PING. */
const PROBE_AFTER_MS = 2000;
/** The server has this long to answer a PING, plus the time that the slowest uplink needs for what was sent before. */
const PROBE_MS = 5000;
const UPLINK_BYTES_PER_MS = 4;
const UPLINK_MS_MAX = 16_000;
/** A server that still answers PINGs but nothing else for this long has lost a request: a new session repeats it. */
const ANSWER_MS = 60_000;
/** A session of this length resets the backoff and the count of refused tokens. */
const STABLE_MS = 5000;
/** Tokens refused in a row before the client stops. */
const REFUSALS_MAX = 3;
/** How long the old transport stays open after a move. */
const LEAVE_MS = 5000;
const FRAME_MAX_BEFORE_WELCOME = 4096;
const VERSION = 1;
/** `WebSocket.OPEN`, which not every runtime has as a global. */
const SOCKET_OPEN = 1;

export type Welcome = Fields<"WELCOME">;

/** What uses the connection. */
export interface Session {
  state(state: ConnectionState): void;
  /** A session began. Everything without an answer must be sent again. */
  welcome(welcome: Welcome): void;
  frame(frame: Frame): void;
  /** Since when the server owes an answer and has not given any; 0 if it owes none. */
  readonly owedSince: number;
}

/** One WebSocket. */
interface Transport {
  readonly socket: WebSocket;
  /** When the attempt began, then when the session began. */
  startedAt: number;
  welcome?: Welcome;
  receivedAt: number;
  sentAt: number;
  /** When the server was asked for a sign of life. */
  probedAt: number;
  /** Bytes sent since the last sign of life. */
  unconfirmed: number;
  /** A PING is due this long after the last frame. */
  pingAfter: number;
  /** Frames that may be sent at {@link sentAt} without exceeding the server's rate. */
  allowance: number;
}

interface Ending {
  code: number;
  rule: number;
  retryAfterMs: number;
  reason: string;
}

/** A connection that ended without a reason from the server. */
const lost = (reason: string, code: number = Code.GOING_AWAY): Ending => ({
  code, rule: ruleOf(code), retryAfterMs: 0, reason,
});

export class Connection {
  /** The transport of the session. */
  transport: Transport | undefined;
  /** Whether new sessions begin invisible (W-PRES-4). */
  invisible: boolean;
  /** Another transport during a move: first the new one, then the old one. */
  #spare: Transport | undefined;
  readonly #options: ConnectOptions;
  readonly #session: Session;
  readonly #url: string;
  #redirect: string[] = [];
  #ticket: Uint8Array = new Uint8Array();
  #failures = 0;
  #refusals = 0;
  /** Whether the last connection ended because of its token. */
  #isRefused = false;
  /** Changes whenever an attempt is obsolete. */
  #attempt = 0;
  /** Until the next attempt: after a failure, or to move to another server. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #beatTimer: ReturnType<typeof setTimeout> | undefined;
  #beatAt = Infinity;
  #notBefore = 0;
  #status: ConnectionState["status"] = "offline";
  #isClosed = false;

  constructor(options: ConnectOptions, session: Session) {
    this.#options = options;
    this.#session = session;
    this.invisible = !!options.invisible;
    const url = addressOf("/v1/ws", options.url);
    url.protocol = url.protocol.replace("http", "ws");
    this.#url = url.href;
  }

  /** The terms of the session, if there is one. */
  get welcome(): Welcome | undefined {
    return this.transport?.welcome;
  }

  /** How many frames may be sent now (W-LIM-3). */
  get allowance(): number {
    return this.transport ? this.#allowanceOf(this.transport) : 0;
  }

  #allowanceOf({ welcome, sentAt, allowance }: Transport): number {
    if (!welcome?.rate) return Infinity;
    return Math.min(allowance + ((Date.now() - sentAt) * welcome.rate) / 1000, welcome.burst);
  }

  /** Connects now if there is no session; otherwise checks that the server still answers. */
  reconnect(): void {
    const { transport } = this;
    const now = Date.now();
    if (transport?.welcome) return this.#probe(transport);
    // An attempt from before the network was back may hang.
    if (transport && now - transport.startedAt > HANGING_MS) this.restart(lost("the server does not answer"));
    if (this.#isClosed || this.#status === "connecting") return;
    if (now < this.#notBefore) this.#retryIn(this.#notBefore - now);
    else void this.#connect();
  }

  /** Drops the frame if there is no session. Returns false if it is too large: the server would end the session. */
  send<N extends FrameName>(name: N, fields: Fields<N>): boolean {
    return !this.transport?.welcome || this.#transmit(this.transport, name, fields);
  }

  /** The server owes an answer: check soon that it is alive. */
  expect(): void {
    this.#beatIn(PROBE_AFTER_MS);
  }

  /** Ends the session and connects again by the rule of an ERROR. */
  restart(ending: Ending): void {
    if (this.transport) this.#end(this.transport, Code.GOING_AWAY, ending);
  }

  /** Ends the session for good. */
  close(reason = "the client was closed"): void {
    this.#isClosed = true;
    this.#stop();
    this.#setState({ status: "closed", reason });
  }

  #stop(): void {
    this.#attempt++;
    for (const timer of [this.#timer, this.#beatTimer]) clearTimeout(timer);
    this.#beatAt = Infinity;
    const transports = [this.transport, this.#spare];
    this.transport = this.#spare = undefined;
    for (const transport of transports) if (transport) this.#drop(transport, Code.NORMAL);
  }

  #setState(state: ConnectionState): void {
    this.#status = state.status;
    this.#session.state(state);
  }

  async #connect(): Promise<void> {
    clearTimeout(this.#timer);
    this.#setState({ status: "connecting" });
    const transport = await this.#open();
    if (transport) this.transport = transport;
  }

  /** Gets a token and opens a WebSocket. */
  async #open(): Promise<Transport | undefined> {
    const attempt = ++this.#attempt;
    let token;
    try {
      token = encodeText(await this.#options.token({ refused: this.#isRefused }));
    } catch (error) {
      if (attempt !== this.#attempt || this.transport) return undefined;
      if (error instanceof SignedOut) this.#setState({ status: "signed-out", reason: error.message });
      else this.#retry(`no token: ${(error as Error)?.message}`);
      return undefined;
    }
    if (attempt !== this.#attempt) return undefined;
    const now = Date.now();
    let socket;
    try {
      socket = new (this.#options.webSocket ?? WebSocket)(this.#redirect.shift() ?? this.#url, "throng.v1.bin");
    } catch (error) {
      if (!this.transport) this.#retry(String(error)); // the page's policy forbids this address
      return undefined;
    }
    socket.binaryType = "arraybuffer";
    const transport: Transport = {
      socket, startedAt: now, receivedAt: now, sentAt: now, probedAt: 0, unconfirmed: 0, pingAfter: 0,
      allowance: 0,
    };
    socket.onopen = () => {
      const client = this.#options.app ?? "throng-web";
      this.#transmit(transport, "HELLO", { versionMin: VERSION, versionMax: VERSION, client });
      this.#transmit(transport, "AUTH", { invisible: this.invisible, token, ticket: this.#ticket });
    };
    socket.onmessage = ({ data }) => this.#receive(transport, data);
    socket.onclose = ({ code }) => this.#ended(transport, lost("the connection was lost", codeOfWebSocket(code)));
    // Node.js 20 reports a failed attempt only here.
    socket.onerror = () => socket.readyState || this.#ended(transport, lost("the connection was lost"));
    this.#beatIn(CONNECT_MS_MAX);
    return transport;
  }

  #transmit<N extends FrameName>(transport: Transport, name: N, fields: Fields<N>): boolean {
    if (transport.socket.readyState !== SOCKET_OPEN) return true;
    const bytes = encode(name, fields);
    if (bytes.length > (transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) return false;
    transport.socket.send(bytes);
    transport.allowance = this.#allowanceOf(transport) - 1;
    transport.sentAt = Date.now();
    transport.unconfirmed += bytes.length;
    return true;
  }

  #receive(transport: Transport, data: unknown): void {
    transport.receivedAt = Date.now();
    transport.probedAt = transport.unconfirmed = 0;
    try {
      if (!(data instanceof ArrayBuffer)) throw new WireError(Code.PROTOCOL);
      for (const payload of split(new Uint8Array(data), transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) {
        const frame = decode(payload);
        if (frame) this.#take(transport, frame);
        if (transport !== this.transport && transport !== this.#spare) return;
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#end(transport, error.code, lost(error.message));
    }
  }

  #take(transport: Transport, frame: Frame): void {
    if (frame.name === "CLOSE") return this.#end(transport, Code.NORMAL, frame);
    if (!transport.welcome) {
      if (frame.name !== "WELCOME" || frame.version !== VERSION) throw new WireError(Code.PROTOCOL);
      return this.#begin(transport, frame);
    }
    switch (frame.name) {
      case "PING":
        if (frame.wantsAnswer) this.#transmit(transport, "PONG", { nonce: frame.nonce });
        return;
      case "PONG":
        return;
      case "GOAWAY":
        if (transport === this.transport) this.#goAway(frame);
        return;
      default:
        // After a move, requests are repeated: a subscription on the old transport would not count.
        if (transport === this.transport || !(frame as { request?: number }).request) this.#session.frame(frame);
    }
  }

  #begin(transport: Transport, welcome: Welcome): void {
    transport.welcome = welcome;
    transport.startedAt = transport.receivedAt;
    transport.allowance = welcome.burst;
    // Random, so that clients that connected together do not always send together (SPEC §7).
    transport.pingAfter = Math.max(welcome.heartbeatMs, 100) * (0.7 + 0.2 * Math.random());
    this.#ticket = welcome.ticket;
    this.#isRefused = false;
    if (transport === this.#spare) [this.transport, this.#spare] = [transport, this.transport];
    this.#setState({ status: "online" });
    this.#session.welcome(welcome);
    this.#beatIn(0);
  }

  /** Leaves at a random moment, because a draining server may have many clients (W-GO-2). */
  #goAway({ afterMs, endpoints, ticket }: Fields<"GOAWAY">): void {
    const scheme = this.#url.startsWith("wss:") ? /^wss:/ : /^wss?:/; // W-GO-3
    this.#redirect = endpoints.filter((url) => scheme.test(url));
    if (ticket.length) this.#ticket = ticket;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#move(), Math.random() * afterMs * 0.75);
  }

  async #move(): Promise<void> {
    if (!this.transport || this.#spare) return;
    const transport = await this.#open();
    if (transport) this.#spare = transport;
  }

  /** Detaches a transport and closes it (W-WS-6: browsers may send only 1000 and codes from 3000). */
  #drop(transport: Transport, code: number): void {
    const { socket } = transport;
    socket.onopen = socket.onmessage = socket.onclose = socket.onerror = null;
    this.#transmit(transport, "CLOSE", { code, rule: ruleOf(code), retryAfterMs: 0, reason: "" });
    socket.close(code === Code.NORMAL ? WebSocketCode.Normal : WebSocketCode.Private + code);
  }

  /** Closes a transport because of an error, or because the server has ended it. */
  #end(transport: Transport, code: number, ending: Ending): void {
    this.#drop(transport, code);
    this.#ended(transport, ending);
  }

  #ended(transport: Transport, { code, rule, retryAfterMs, reason }: Ending): void {
    // A server may end every session soon after WELCOME, so WELCOME alone resets nothing.
    if (transport.welcome && Date.now() - transport.startedAt > STABLE_MS) this.#failures = this.#refusals = 0;
    this.#isRefused = rule === RuleNo.Reauthenticate;
    if (this.#isRefused) this.#refusals++;
    if (transport === this.#spare) {
      this.#spare = undefined;
      if (!transport.welcome && this.#redirect.length) void this.#move();
      return;
    }
    if (transport !== this.transport) return;
    const spare = this.#spare;
    this.transport = this.#spare = undefined;
    clearTimeout(this.#timer);
    const text = reason || labelOf(code);
    const end = rule === RuleNo.GiveUp ? "closed" : this.#refusals >= REFUSALS_MAX ? "signed-out" : undefined;
    if (spare && (end || spare.welcome)) this.#drop(spare, Code.NORMAL);
    if (end) {
      this.#stop();
      this.#setState({ status: end, reason: text });
    } else if (spare && !spare.welcome) {
      this.transport = spare; // already on the way to another server
      this.#setState({ status: "connecting" });
    } else if (this.#isRefused && this.#refusals === 1) {
      void this.#connect(); // a new token is likely to work, so there is no reason to wait
    } else {
      this.#retry(text, retryAfterMs);
    }
  }

  #retry(reason: string, retryAfterMs = 0): void {
    this.#attempt++;
    const bound = Math.min(BACKOFF_MS[0] * 2 ** this.#failures++, BACKOFF_MS[1]);
    this.#notBefore = Date.now() + retryAfterMs;
    const wait = retryAfterMs + Math.random() * bound;
    this.#setState({ status: "offline", reason, retryAt: Date.now() + wait });
    this.#retryIn(wait);
  }

  #retryIn(wait: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), wait);
  }

  #probe(transport: Transport): void {
    if (transport.probedAt) return;
    transport.probedAt = Date.now();
    this.#transmit(transport, "PING", { wantsAnswer: true, nonce: 0 });
    this.#beatIn(PROBE_MS);
  }

  /** Runs {@link Connection.#beat} at the latest after this time. */
  #beatIn(wait: number): void {
    const at = Date.now() + wait;
    if (at >= this.#beatAt) return;
    clearTimeout(this.#beatTimer);
    this.#beatAt = at;
    this.#beatTimer = setTimeout(() => this.#beat(), wait);
  }

  /** Sends heartbeats, and detects a server that is gone. */
  #beat(): void {
    this.#beatAt = Infinity;
    const now = Date.now();
    for (const transport of [this.transport, this.#spare]) {
      if (!transport) continue;
      const { welcome, probedAt, startedAt } = transport;
      const uplink = Math.min(transport.unconfirmed / UPLINK_BYTES_PER_MS, UPLINK_MS_MAX);
      if (welcome ? probedAt && now - probedAt >= PROBE_MS + uplink : now - startedAt >= CONNECT_MS_MAX) {
        this.#end(transport, Code.GOING_AWAY, lost("the server does not answer"));
      } else if (!welcome) {
        this.#beatIn(transport.startedAt + CONNECT_MS_MAX - now);
      } else if (transport !== this.transport) {
        if (!this.#session.owedSince || now - this.transport!.startedAt > LEAVE_MS) {
          this.#spare = undefined;
          this.#drop(transport, Code.NORMAL);
        }
        this.#beatIn(100);
      } else {
        const { owedSince } = this.#session;
        if (owedSince && now - owedSince > ANSWER_MS && !transport.unconfirmed && !transport.socket.bufferedAmount) {
          return this.restart(lost("the server does not answer"));
        }
        const silence = owedSince ? PROBE_AFTER_MS : 2 * welcome.heartbeatMs;
        if (now - transport.receivedAt >= silence) this.#probe(transport);
        if (now - transport.sentAt >= transport.pingAfter) {
          this.#transmit(transport, "PING", { wantsAnswer: false, nonce: 0 });
        }
        const checkAt = transport.probedAt ? now + 1000 : transport.receivedAt + silence;
        const next = Math.min(transport.sentAt + transport.pingAfter, checkAt);
        this.#beatIn(Math.max(next - now, 100));
      }
    }
  }
}
