import {
  SignedOut
} from "./LSY6HNDM.js";
import {
  Gateways,
  hasWebTransport,
  webTransport
} from "./A6KYZB4W.js";
import {
  lost
} from "./LROHMUYS.js";
import {
  bytes,
  decode,
  encode,
  split
} from "./OUJRLGCH.js";
import {
  ANSWER_MS,
  BACKOFF_MS,
  BACKOFF_MS_MAX,
  BATCH_BYTES,
  CALLS_MAX,
  CONNECT_MS_MAX,
  FRAMES_MAX,
  FRAME_MAX_BEFORE_WELCOME,
  GATEWAY_MS,
  HANGING_MS,
  LEAVE_MS,
  POLL_MS_MAX,
  PROBE_AFTER_MS,
  PROBE_MS,
  REFUSALS_MAX,
  RENEW_MS,
  RENEW_MS_MAX,
  RETRY_AFTER_S_MAX,
  STABLE_MS,
  SUSPECT_MS,
  TRANSPORT_MS,
  UDP_MS,
  UPGRADE_MS,
  UPGRADE_MS_MAX,
  UPLINK_BYTES_PER_MS,
  UPLINK_MS_MAX,
  WELCOME_MS
} from "./P4MNVE7P.js";
import {
  Reader,
  WireError,
  Writer,
  decodeText,
  encodeText,
  fromBase64
} from "./ZEZED7CE.js";
import {
  codeOfWebSocket,
  labelOf
} from "./5LBKDCEX.js";

// src/poll.ts
var FOR_POLL = ["HELLO", "AUTH", "SUBSCRIBE", "UNSUBSCRIBE", "PRESENCE"];
function batchOf(queue) {
  let size = 0;
  const end = queue.findIndex(({ length }, at) => (size += length) > BATCH_BYTES || at === FRAMES_MAX);
  return queue.splice(0, end < 0 ? queue.length : end || 1);
}
function endingOf({ status, headers }) {
  const isRefused = status === 401 && headers.get("content-type")?.includes("json");
  const retryAfterMs = Math.min(Math.abs(Number(headers.get("retry-after"))) || 0, RETRY_AFTER_S_MAX) * 1e3;
  return { ...lost(`the server answered a poll with ${status}`, isRefused ? 22 /* TOKEN_EXPIRED */ : void 0), retryAfterMs };
}
var Polls = class {
  #url;
  #events;
  #token = "";
  /** `lists` and `cursors`. */
  #state = [new Uint8Array(), new Uint8Array()];
  #forPoll = [];
  #forCall = [];
  #poll;
  /** Whether the poll in flight has no frames. */
  #isWaiting = false;
  #calls = 0;
  #isAnswered = false;
  #isDue = false;
  constructor(url, events) {
    this.#url = url.replace(/\/$/, "");
    this.#events = events;
    queueMicrotask(() => this.#events?.open(false));
  }
  get buffered() {
    return this.#forCall.reduce((sum, { length }) => sum + length, 0);
  }
  send(data) {
    if (!this.#events) return;
    const frame = decode(split(data, Infinity)[0]);
    if (frame.name === "AUTH" || frame.name === "RENEW") this.#token = decodeText(frame.token);
    if (frame.name === "RENEW") {
      queueMicrotask(() => this.#events?.message(encode("RENEWED", frame).buffer));
      this.#interrupt();
    } else if (frame.name === "PING") {
      if (frame.wantsAnswer) void this.#call([data]);
    } else if (frame.name === "CLOSE") {
      if (frame.code === 0 /* NORMAL */ && this.#isAnswered) void this.#call(batchOf([...this.#forCall, data]));
    } else if (FOR_POLL.includes(frame.name)) {
      this.#forPoll.push(data);
      this.#interrupt();
    } else if (frame.name !== "PONG") this.#forCall.push(data);
    this.#flushSoon();
  }
  close() {
    this.#events = void 0;
    this.#poll?.abort();
  }
  #interrupt() {
    if (!this.#isWaiting) return;
    this.#poll?.abort();
    this.#poll = void 0;
  }
  /** Lets the frames of one task share a request. The timers of a hidden page are too slow for that. */
  #flushSoon() {
    if (this.#isDue) return;
    this.#isDue = true;
    (globalThis.document?.hidden ? queueMicrotask : setTimeout)(() => {
      this.#isDue = false;
      if (!this.#events) return;
      if (!this.#poll) void this.#wait();
      while (this.#forCall.length && this.#calls < CALLS_MAX) void this.#call(batchOf(this.#forCall));
    });
  }
  async #wait() {
    const frames = batchOf(this.#forPoll);
    const poll2 = this.#poll = new AbortController();
    this.#isWaiting = !frames.length;
    const state = new Writer();
    for (const field of this.#state) bytes().write(state, field);
    const answer = await this.#post("/v1/poll", [state.done(), ...frames], poll2);
    if (!answer || poll2 !== this.#poll) return;
    const reader = new Reader(new Uint8Array(answer));
    try {
      const fields = this.#state.map(() => bytes().read(reader, 0));
      this.#state = fields.map((field, at) => field.length ? field : this.#state[at]);
    } catch {
      return this.#fail(lost("the server sent a broken frame"), poll2);
    }
    this.#poll = void 0;
    this.#isAnswered = true;
    this.#pass(answer.slice(reader.at));
  }
  async #call(frames) {
    this.#calls++;
    const answer = await this.#post("/v1/call", frames, new AbortController());
    this.#calls--;
    if (answer) this.#pass(answer);
  }
  #pass(frames) {
    try {
      this.#events?.message(frames);
    } finally {
      this.#flushSoon();
    }
  }
  /** Returns the body of the answer. A failure ends the link. */
  async #post(path, parts, control) {
    const timer = setTimeout(() => this.#fail(lost("the server does not answer"), control), POLL_MS_MAX);
    try {
      const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/octet-stream" };
      const body = Uint8Array.from(parts.flatMap((part) => [...part]));
      const { signal } = control;
      const answer = await fetch(this.#url + path, { method: "POST", headers, body, signal, redirect: "manual" });
      return answer.status === 200 ? await answer.arrayBuffer() : this.#fail(endingOf(answer), control);
    } catch {
      return this.#fail(lost("the connection was lost"), control);
    } finally {
      clearTimeout(timer);
    }
  }
  /** Ends a request and the link, unless the request was aborted on purpose. */
  #fail(ending, control) {
    if (!control.signal.aborted) this.#events?.closed(ending);
    control.abort();
  }
};
var poll = { name: "poll", scheme: /^https?:/, open: (url, events) => new Polls(url, events) };

// src/race.ts
var Race = class {
  startedAt = Date.now();
  running = /* @__PURE__ */ new Set();
  #waiting;
  #timer;
  #start;
  /** Both lists begin with the best. */
  constructor(gateways, adapters, start) {
    const startOf = (rank) => adapters[rank].name === "webtransport" ? TRANSPORT_MS - UDP_MS : rank * TRANSPORT_MS;
    const all = adapters.flatMap(
      (adapter, rank) => gateways.flatMap((gateway) => gateway.filter((url) => adapter.scheme.test(url)).slice(0, 1).map((url) => ({ gateway, url }))).filter(({ url }, at, found) => found.findIndex((other) => other.url === url) === at).map((found, place) => ({ ...found, adapter, at: startOf(rank) + place * GATEWAY_MS }))
    );
    this.#waiting = all.sort((a, b) => a.at - b.at);
    this.#start = start;
  }
  /** Begins the next attempt. Returns false if there is none. */
  next() {
    const candidate = this.#waiting.shift();
    if (!candidate) return false;
    this.#nextIn((this.#waiting[0]?.at ?? 0) - candidate.at);
    this.running.add(this.#start(candidate));
    return true;
  }
  /** A gateway has accepted a transport. */
  accepted() {
    this.#nextIn(WELCOME_MS);
  }
  /** `isRefusal`: the gateway has answered, so another transport would not help. Returns whether the race continues. */
  failed(attempt, ending, isRefusal) {
    this.running.delete(attempt);
    if (isRefusal || !this.ending) this.ending = ending;
    if (isRefusal) this.#waiting = this.#waiting.filter(({ url }) => new URL(url).host !== new URL(attempt.url).host);
    return this.running.size > 0 || this.next();
  }
  /** Begins no more attempts. */
  stop() {
    clearTimeout(this.#timer);
  }
  #nextIn(wait) {
    this.stop();
    if (this.#waiting.length) this.#timer = setTimeout(() => this.next(), wait);
  }
};

// src/renewal.ts
var REQUEST = 0;
function ownerOf(token) {
  try {
    const { iss, sub, dev, tenant = 0 } = JSON.parse(fromBase64(token.split(".")[1]));
    return JSON.stringify([iss, sub, dev, tenant]);
  } catch {
    return "";
  }
}
var Renewal = class {
  /** The token that the session has. */
  #token;
  /** A new token that the server has neither accepted nor refused for good. */
  #offered;
  #expiresAt = 0;
  #tries = 0;
  /** Whether a renewal is in progress. */
  #isBusy = false;
  #isStopped = false;
  #timer;
  #ask;
  #send;
  /** `ask` returns a token other than the last one. */
  constructor(token, ask, send) {
    this.#token = token;
    this.#ask = ask;
    this.#send = send;
  }
  /** Takes EXPIRING and the answers to RENEW. Returns false for other frames. */
  take(frame) {
    if (frame.name === "EXPIRING") {
      this.#expiresAt = Date.now() + frame.expiresInMs;
      if (!this.#isBusy) void this.#offer();
    } else if (frame.name === "RENEWED") {
      this.#token = this.#offered ?? this.#token;
      [this.#offered, this.#tries, this.#isBusy] = [void 0, 0, false];
    } else if (frame.name === "ERROR" && frame.request === REQUEST) {
      if (frame.rule >= 2 /* Reauthenticate */) this.#offered = void 0;
      this.#retry(frame.retryAfterMs);
    } else return false;
    return true;
  }
  stop() {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }
  async #offer() {
    this.#isBusy = true;
    const token = this.#offered ?? await this.#ask().catch(() => this.#token);
    if (this.#isStopped) return;
    if (token === this.#token || ownerOf(token) !== ownerOf(this.#token)) return this.#retry(0);
    this.#offered = token;
    this.#send({ request: REQUEST, token: encodeText(token) });
  }
  /** Tries more often close to the expiry, and also after it: the server may keep the session (W-AUTH-8). */
  #retry(retryAfterMs) {
    const distance = Math.max(Math.abs(this.#expiresAt - Date.now()) / 2, RENEW_MS);
    const bound = Math.min(RENEW_MS * 2 ** this.#tries++, RENEW_MS_MAX, distance);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#offer(), retryAfterMs + bound * (1 + Math.random()) / 2);
  }
};

// src/websocket.ts
var SOCKET_OPEN = 1;
var webSocket = {
  name: "websocket",
  scheme: /^wss?:/,
  open(url, events, options) {
    const socket = new (options.webSocket ?? WebSocket)(url, "throng.v1.bin");
    socket.binaryType = "arraybuffer";
    socket.onopen = () => events.open(true);
    socket.onmessage = ({ data }) => events.message(data);
    socket.onclose = ({ code }) => events.closed(lost("the connection was lost", codeOfWebSocket(code)));
    socket.onerror = () => socket.readyState || events.closed(lost("the connection was lost"));
    return {
      get buffered() {
        return socket.bufferedAmount;
      },
      send(frame) {
        if (socket.readyState === SOCKET_OPEN) socket.send(frame);
      },
      close(code) {
        socket.onopen = socket.onmessage = socket.onclose = null;
        socket.onerror = () => {
        };
        socket.close(code === 0 /* NORMAL */ ? 1e3 /* Normal */ : 4e3 /* Private */ + code);
      }
    };
  }
};

// src/connection.ts
var ADAPTERS = [webTransport, webSocket, poll];
var VERSION = 1;
var Connection = class {
  /** Whether new sessions begin invisible (W-PRES-4). */
  invisible;
  state = { status: "offline", reason: "", retryAt: 0 };
  /** The transport of the session. */
  #transport;
  /** The transport of the last session, for a moment after a move. */
  #old;
  #race;
  #options;
  #session;
  #adapters;
  #gateways;
  /** The last call of the token callback. */
  #asked = Promise.resolve();
  #failures = 0;
  #refusals = 0;
  /** Attempts to return to the best transport since its last session. */
  #upgrades = 0;
  /** Whether the last connection ended because of its token. */
  #isRefused = false;
  /** Changes whenever a race is obsolete. */
  #attempt = 0;
  /** Until the next race: after a failure, or to move. */
  #timer;
  #beatTimer;
  #beatAt = Infinity;
  #notBefore = 0;
  #isClosed = false;
  constructor(options, session) {
    this.#options = options;
    this.#session = session;
    this.invisible = !!options.invisible;
    const available = ADAPTERS.slice(hasWebTransport() ? 0 : 1);
    this.#adapters = available.filter(({ name }) => options.transports?.includes(name) ?? true);
    this.#gateways = new Gateways(options, session);
  }
  /** The terms of the session, if there is one. */
  get welcome() {
    return this.#transport?.welcome;
  }
  get isPolling() {
    return this.#transport?.adapter === poll;
  }
  /** How many frames may be sent now (W-LIM-3). */
  get allowance() {
    return this.#transport ? this.#allowanceOf(this.#transport) : 0;
  }
  #allowanceOf({ welcome, sentAt, allowance }) {
    if (!welcome?.rate) return Infinity;
    return Math.min(allowance + (Date.now() - sentAt) * welcome.rate / 1e3, welcome.burst);
  }
  /** Connects now if there is no session; otherwise checks that the server still answers. */
  reconnect() {
    const transport = this.#transport;
    const now = Date.now();
    if (this.#race && now - this.#race.startedAt > HANGING_MS) this.#lose(lost("the server does not answer"));
    if (transport) {
      this.#probe(transport);
      if (!this.#race && transport.adapter !== this.#adapters[0]) void this.#connect();
    } else if (!this.#isClosed && this.state.status !== "connecting") {
      if (now < this.#notBefore) this.#retryIn(this.#notBefore - now);
      else void this.#connect();
    }
  }
  /** Drops the frame if there is no session. Returns false if it is too large: the server would end the session. */
  send(name, fields) {
    return !this.#transport || this.#transmit(this.#transport, name, fields);
  }
  /** The server owes an answer: check soon that it is alive. */
  expect() {
    this.#beatIn(PROBE_AFTER_MS);
  }
  /** Ends the session and connects again by the rule of an ERROR. */
  restart(ending) {
    if (this.#transport) this.#end(this.#transport, 1 /* GOING_AWAY */, ending);
  }
  /** Ends the session for good. */
  close(reason = "the client was closed") {
    this.#isClosed = true;
    this.#stop({ status: "closed", reason });
  }
  #stop(state) {
    this.#cancel();
    clearTimeout(this.#beatTimer);
    this.#beatAt = Infinity;
    for (const transport of [this.#transport, this.#old]) if (transport) this.#drop(transport, 0 /* NORMAL */);
    this.#transport = this.#old = void 0;
    this.#setState(state);
  }
  /** Ends the race that is planned or in progress. */
  #cancel() {
    this.#attempt++;
    clearTimeout(this.#timer);
    this.#race?.stop();
    for (const transport of this.#race?.running ?? []) this.#drop(transport, 0 /* NORMAL */);
    this.#race = void 0;
  }
  #setState(state) {
    this.state = state;
    this.#session.state(state);
  }
  /** Calls the token callback when its last call has ended. */
  #token(refused) {
    const token = this.#asked.then(() => this.#options.token({ refused }));
    this.#asked = token.catch(() => {
    });
    return token;
  }
  /** Gets a token and begins a race. Next to a session that can stay, only better transports take part. */
  async #connect() {
    this.#cancel();
    const attempt = this.#attempt;
    const current = this.#transport;
    if (!current) this.#setState({ status: "connecting" });
    let token;
    try {
      token = await this.#token(this.#isRefused);
    } catch (error) {
      if (attempt !== this.#attempt) return;
      if (error instanceof SignedOut && !current) this.#stop({ status: "signed-out", reason: error.message });
      else this.#retry(`no token: ${error?.message}`);
      return;
    }
    const gateways = attempt === this.#attempt ? await this.#gateways.choose(token) : [];
    if (attempt !== this.#attempt) return;
    const end = current && !current.isLeaving ? this.#adapters.indexOf(current.adapter) : void 0;
    this.#race = new Race(gateways, this.#adapters.slice(0, end), (candidate) => this.#open(candidate, token));
    this.#beatIn(CONNECT_MS_MAX);
    if (!this.#race.next()) this.#lose(lost("no gateway is available"));
  }
  #open(candidate, token) {
    const now = Date.now();
    const ask = () => this.#token(true).then((fresh) => (this.#gateways.update(fresh), fresh));
    const renewal = new Renewal(token, ask, (fields) => this.#transmit(transport, "RENEW", fields));
    const transport = {
      ...candidate,
      renewal,
      startedAt: now,
      receivedAt: now,
      sentAt: now,
      probedAt: 0,
      unconfirmed: 0,
      pingAfter: 0,
      allowance: 0
    };
    const events = {
      open: (isAccepted) => {
        if (isAccepted) this.#race?.accepted();
        const { ticket } = this.#gateways;
        const client = this.#options.app ?? "throng-web";
        this.#transmit(transport, "HELLO", { versionMin: VERSION, versionMax: VERSION, client });
        this.#transmit(transport, "AUTH", { invisible: this.invisible, token: encodeText(token), ticket });
      },
      message: (data) => this.#receive(transport, data),
      closed: (ending) => this.#end(transport, void 0, ending, ending.retryAfterMs > 0)
    };
    try {
      transport.link = candidate.adapter.open(candidate.url, events, this.#options);
    } catch (error) {
      queueMicrotask(() => events.closed(lost(String(error))));
    }
    return transport;
  }
  #transmit(transport, name, fields) {
    const bytes2 = encode(name, fields);
    if (bytes2.length > (transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) return false;
    transport.link?.send(bytes2);
    transport.allowance = this.#allowanceOf(transport) - 1;
    transport.sentAt = Date.now();
    transport.unconfirmed += bytes2.length;
    return true;
  }
  #receive(transport, data) {
    transport.receivedAt = Date.now();
    transport.probedAt = transport.unconfirmed = 0;
    if (transport.isSuspect && transport === this.#transport) {
      transport.isSuspect = transport.isLeaving = false;
      this.#stay(transport);
    }
    try {
      if (!(data instanceof ArrayBuffer)) throw new WireError(2 /* PROTOCOL */);
      for (const payload of split(new Uint8Array(data), transport.welcome?.frameMax ?? FRAME_MAX_BEFORE_WELCOME)) {
        const frame = decode(payload);
        if (frame) this.#take(transport, frame);
        if (!transport.link) return;
      }
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#end(transport, error.code, lost(error.message));
    }
  }
  #take(transport, frame) {
    if (frame.name === "CLOSE") return this.#end(transport, void 0, frame, true);
    if (!transport.welcome) {
      if (frame.name !== "WELCOME" || frame.version !== VERSION) throw new WireError(2 /* PROTOCOL */);
      return this.#begin(transport, frame);
    }
    const isCurrent = transport === this.#transport;
    switch (frame.name) {
      case "PING":
        if (frame.wantsAnswer) this.#transmit(transport, "PONG", { nonce: frame.nonce });
        return;
      case "PONG":
        return;
      case "GOAWAY":
        if (isCurrent) this.#goAway(transport, frame);
        return;
      default:
        if (isCurrent ? !transport.renewal.take(frame) : frame.request === void 0) {
          this.#session.frame(frame);
        }
    }
  }
  #begin(transport, welcome) {
    transport.welcome = welcome;
    transport.handshakeMs = transport.receivedAt - transport.startedAt;
    transport.startedAt = transport.receivedAt;
    transport.allowance = welcome.burst;
    transport.pingAfter = Math.max(welcome.heartbeatMs, 100) * (0.7 + 0.2 * Math.random());
    this.#gateways.ticket = welcome.ticket;
    this.#gateways.connected(transport.gateway);
    this.#isRefused = false;
    this.#race?.running.delete(transport);
    if (this.#old) this.#drop(this.#old, 0 /* NORMAL */);
    [this.#transport, this.#old] = [transport, this.#transport];
    this.#old?.renewal.stop();
    if (transport.adapter !== poll) this.#upgrades = 0;
    this.#stay(transport);
    this.#beatIn(0);
    this.#setState({ status: "online", transport: transport.adapter.name });
    this.#session.welcome(welcome);
  }
  /** Ends the race in favour of this transport. */
  #stay({ adapter }) {
    this.#cancel();
    if (adapter !== this.#adapters[0]) this.#moveLater();
  }
  /** Leaves at a random moment, because a draining server may have many clients (W-GO-2). */
  #goAway(transport, { afterMs, endpoints, ticket }) {
    transport.isLeaving = true;
    this.#gateways.failed(transport.gateway);
    this.#gateways.redirect(endpoints);
    this.#gateways.ticket = ticket;
    this.#cancel();
    this.#retryIn(Math.random() * afterMs * 0.75);
  }
  #moveLater() {
    const bound = Math.min(UPGRADE_MS * 2 ** this.#upgrades++, UPGRADE_MS_MAX);
    this.#retryIn(bound * (1 + Math.random()) / 2);
  }
  /** Closes a transport. Without a code it sends no CLOSE, because the other side has ended. */
  #drop(transport, code) {
    if (code !== void 0) this.#transmit(transport, "CLOSE", lost("", code));
    transport.link?.close(code ?? 0 /* NORMAL */);
    transport.link = void 0;
    transport.renewal.stop();
  }
  /** Closes a transport because of an error, or because it has ended. `isRefusal`: the gateway has given a reason. */
  #end(transport, code, ending, isRefusal = false) {
    this.#drop(transport, code);
    const race = this.#race;
    const isFinal = ending.rule >= 2 /* Reauthenticate */;
    if (transport === this.#old) {
      this.#old = void 0;
    } else if (race?.running.has(transport)) {
      if (!isFinal) this.#gateways.failed(transport.gateway, ending.retryAfterMs);
      if (isFinal || ending.code === 24 /* TICKET_REQUIRED */ && !this.#failures) this.#lose(ending);
      else if (!race.failed(transport, ending, isRefusal)) this.#lose(race.ending);
    } else if (transport === this.#transport) {
      this.#transport = void 0;
      if (Date.now() - transport.startedAt > STABLE_MS) this.#failures = this.#refusals = 0;
      if (!isFinal) this.#gateways.failed(transport.gateway);
      if (race && transport.isLeaving && !isFinal) this.#setState({ status: "connecting" });
      else this.#follow(ending, ending.retryAfterMs);
    }
  }
  /** The race has ended without a session. */
  #lose(ending) {
    for (const { gateway } of ending.rule < 2 /* Reauthenticate */ ? this.#race.running : []) this.#gateways.failed(gateway);
    const transport = this.#transport;
    const isUpgrade = transport && !transport.isLeaving;
    if (ending.code === 24 /* TICKET_REQUIRED */ || !isUpgrade && ending.rule < 2 /* Reauthenticate */) {
      this.#gateways.rediscover();
    }
    if (!transport) return this.#follow(ending, 0);
    this.#isRefused = ending.rule === 2 /* Reauthenticate */;
    this.#retry(ending.reason);
  }
  /** Follows the rule of an ending that has left the client without a session. */
  #follow({ code, rule, reason }, retryAfterMs) {
    const text = reason || labelOf(code);
    this.#isRefused = rule === 2 /* Reauthenticate */;
    if (this.#isRefused) this.#refusals++;
    if (rule === 3 /* GiveUp */) this.#stop({ status: "closed", reason: text });
    else if (this.#refusals >= REFUSALS_MAX) this.#stop({ status: "signed-out", reason: text });
    else if (this.#isRefused && this.#refusals === 1) void this.#connect();
    else this.#retry(text, retryAfterMs);
  }
  /** Plans the next race. A session continues in the meantime. */
  #retry(reason, retryAfterMs = 0) {
    this.#cancel();
    if (this.#transport) return this.#moveLater();
    const bound = Math.min(BACKOFF_MS * 2 ** this.#failures++, BACKOFF_MS_MAX);
    const rest = Math.max(retryAfterMs, this.#gateways.restMs);
    const wait = rest + Math.random() * bound;
    this.#notBefore = Date.now() + rest;
    this.#retryIn(wait);
    this.#setState({ status: "offline", reason, retryAt: Date.now() + wait });
  }
  #retryIn(wait) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), wait);
  }
  #probe(transport) {
    if (transport.probedAt) return;
    transport.probedAt = Date.now();
    this.#transmit(transport, "PING", { wantsAnswer: true, nonce: 0 });
    this.#beatIn(PROBE_MS);
  }
  /** Runs {@link Connection.#beat} at the latest after this time. */
  #beatIn(wait) {
    const at = Date.now() + wait;
    if (at >= this.#beatAt) return;
    clearTimeout(this.#beatTimer);
    this.#beatAt = at;
    this.#beatTimer = setTimeout(() => this.#beat(), wait);
  }
  /** Sends heartbeats, and detects a server that is gone. */
  #beat() {
    this.#beatAt = Infinity;
    const now = Date.now();
    const { owedSince } = this.#session;
    const left = this.#race && this.#race.startedAt + CONNECT_MS_MAX - now;
    if (left !== void 0 && left <= 0) this.#lose(lost("the server does not answer"));
    else if (left) this.#beatIn(left);
    const transport = this.#transport;
    if (this.#old && (!transport || !owedSince || now - transport.startedAt > LEAVE_MS)) {
      this.#drop(this.#old, 0 /* NORMAL */);
      this.#old = void 0;
    }
    if (this.#old) this.#beatIn(100);
    if (!transport) return;
    const { probedAt, receivedAt, unconfirmed, link } = transport;
    const uplinkMs = Math.min(unconfirmed / UPLINK_BYTES_PER_MS, UPLINK_MS_MAX);
    const isSilent = probedAt && now - probedAt >= PROBE_MS + uplinkMs;
    if (isSilent || owedSince && now - owedSince > ANSWER_MS && !unconfirmed && !link.buffered) {
      return this.restart(lost("the server does not answer"));
    }
    const isLate = now - Math.max(owedSince, receivedAt) >= SUSPECT_MS + 2 * transport.handshakeMs + uplinkMs;
    if (probedAt - transport.startedAt > STABLE_MS && owedSince && isLate && !transport.isLeaving) {
      transport.isSuspect = transport.isLeaving = true;
      this.#gateways.failed(transport.gateway);
      void this.#connect();
    }
    const silence = owedSince ? PROBE_AFTER_MS : 2 * transport.welcome.heartbeatMs;
    if (now - receivedAt >= silence) this.#probe(transport);
    if (now - transport.sentAt >= transport.pingAfter) this.#transmit(transport, "PING", { wantsAnswer: false, nonce: 0 });
    const checkAt = transport.probedAt ? now : receivedAt + silence;
    this.#beatIn(Math.max(Math.min(transport.sentAt + transport.pingAfter, checkAt) - now, 100));
  }
};

export {
  ADAPTERS,
  Connection
};
