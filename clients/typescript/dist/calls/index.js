import {
  signalsOf
} from "../chunks/E7EPCTFP.js";
import {
  call
} from "../chunks/ZKDJVTCM.js";
import {
  Source
} from "../chunks/BAPCD6MC.js";
import {
  CALL_ATTRIBUTE
} from "../chunks/NYGN4DTP.js";
import {
  checkId,
  checkType,
  demand
} from "../chunks/46XYUH5D.js";
import {
  httpAddressOf
} from "../chunks/773TFW2F.js";
import {
  failure,
  thrown
} from "../chunks/JNFHIPCI.js";
import {
  Reader
} from "../chunks/ZEZED7CE.js";

// src/calls/ice.ts
function iceOf(server) {
  let last;
  let loading;
  let [renewAt, expiresAt] = [0, 0];
  const load = async () => {
    try {
      const { ice_servers, relay_only, expires_in } = await call(server, "GET", "/v1/ice");
      [renewAt, expiresAt] = [Date.now() + expires_in * 500, Date.now() + expires_in * 1e3];
      return last = { iceServers: ice_servers, iceTransportPolicy: relay_only ? "relay" : "all" };
    } catch (error) {
      if (last) return last;
      throw error;
    } finally {
      loading = void 0;
    }
  };
  return async () => {
    if (Date.now() >= renewAt) loading ??= load();
    return last && Date.now() < expiresAt ? last : loading;
  };
}

// src/calls/limits.ts
var RINGING_MS = 45e3;
var RING_MS = 3e3;
var FIRST_RING_MS = 1e3;
var RING_LIFE_MS = 7e3;
var DISMISSED_MAX = 100;
var TICK_MS = 250;
var HEARTBEAT_MS = 5e3;
var RESEND_MS = 1500;
var RESTART_MS = 5e3;
var PATIENCE_MS = 3e4;
var UNHEARD_MS = 6e4;
var CONNECTING_MS = 5e3;
var CONSENT_MS = 1e3;
var ABANDONED_MS = 8e3;
var LINKS_PER_USER_MAX = 16;
var LEAVING_MS = 1e3;
var BATCH_MAX = 15e3;
var EARLY_MAX = 32;
var SPEECH_LEVEL = 0.03;
var SPEECH_MS = 750;

// src/calls/notes.ts
var KIND = "throng.call";
var count = 0;
var sendNote = (signals, channel, note, options) => signals.send(channel, KIND, JSON.stringify({ ...note, count: ++count }), options);
function noteOf({ kind, text }) {
  if (kind !== KIND) return void 0;
  try {
    const note = JSON.parse(text);
    if (note.type !== "link") return note;
    const { from, first, received, items } = note;
    return [from, first, received].every((it) => Number.isSafeInteger(it) && it >= 0) && Array.isArray(items) ? note : void 0;
  } catch {
    return void 0;
  }
}
var isFinal = (error) => error.rule !== "retry";

// src/calls/mailbox.ts
var Mailbox = class {
  /** `send` must not reject. */
  constructor(send) {
    this.send = send;
  }
  send;
  /** Items that the peer has not confirmed, with the numbers from `#confirmed` on. */
  #open = [];
  #confirmed = 0;
  #sent = 0;
  #received = 0;
  #owesAnswer = false;
  #isSending = false;
  #sentAt = 0;
  /** When items were last sent. */
  #itemsAt = 0;
  post(item) {
    this.#open.push(item);
    this.flush();
  }
  /** Returns the items that are new and next. */
  take({ first, items, received }) {
    this.#confirmed += this.#open.splice(0, Math.max(received - this.#confirmed, 0)).length;
    this.#sent = Math.max(this.#sent, this.#confirmed);
    const fresh = first > this.#received ? [] : items.slice(this.#received - first);
    this.#received += fresh.length;
    this.#owesAnswer ||= items.length > 0;
    this.flush();
    return fresh;
  }
  /** Sends what is due, with one signal in flight at a time. Call it regularly. */
  flush() {
    const now = Date.now();
    if (this.#isSending) return;
    if (now - this.#itemsAt >= RESEND_MS) this.#sent = this.#confirmed;
    let size = 0;
    const fits = (item, at) => (size += JSON.stringify(item).length) <= BATCH_MAX || !at;
    const [first, items] = [this.#sent, this.#open.slice(this.#sent - this.#confirmed).filter(fits)];
    if (!items.length && !this.#owesAnswer && now - this.#sentAt < HEARTBEAT_MS) return;
    if (items.length) this.#itemsAt = now;
    [this.#sent, this.#sentAt, this.#owesAnswer, this.#isSending] = [first + items.length, now, false, true];
    void this.send({ first, items, received: this.#received }).then(() => {
      this.#isSending = false;
      this.flush();
    });
  }
};

// src/calls/link.ts
var Link = class {
  constructor(other, makesOffers, owner) {
    this.other = other;
    this.makesOffers = makesOffers;
    this.owner = owner;
    const [audio, video] = [new MediaStream(), new MediaStream()];
    this.peer = { user: other.user, status: "connecting", isMuted: false, shows: void 0, isSpeaking: false, audio, video };
    this.#connection.ontrack = ({ track }) => this.#update({ [track.kind]: new MediaStream([track]) });
    this.#connection.onicecandidate = ({ candidate }) => candidate && this.#mailbox.post({ candidate: candidate.toJSON() });
    this.#connection.onicecandidateerror = ({ url, errorCode, errorText }) => console.warn(`throng: ${url}: ${errorCode} ${errorText}`);
    this.#connection.onconnectionstatechange = () => this.tick();
    if (makesOffers) for (const kind of ["audio", "video"]) this.#connection.addTransceiver(kind);
    this.#step(() => makesOffers ? this.#offer() : this.#configure());
    this.sendMedia();
  }
  other;
  makesOffers;
  owner;
  peer;
  isHeard = false;
  #connection = new RTCPeerConnection();
  #mailbox = new Mailbox((batch) => this.#send(batch));
  /** Steps of the negotiation run one after the other. */
  #steps = Promise.resolve();
  #connectedAt = Date.now();
  #restartAt = Date.now() + 2 * RESTART_MS;
  #heardAt = Date.now();
  /** Since when the server has allowed all signals to the peer, and none has come back. */
  #unheardSince;
  #offeredAt = 0;
  #spokeAt = 0;
  receive(batch) {
    [this.isHeard, this.#heardAt, this.#unheardSince] = [true, Date.now(), void 0];
    for (const item of this.#mailbox.take(batch)) this.#step(() => this.#handle(item));
  }
  /** Sends the present tracks, and says what they are. */
  sendMedia() {
    this.#step(async () => {
      await this.#attach();
      this.#mailbox.post({ sending: this.owner.media.sending });
    });
  }
  tick() {
    if (this.#isClosed) return;
    const now = Date.now();
    const isConnected = this.#connection.connectionState === "connected";
    const aliveAt = Math.max(this.#connectedAt, this.owner.hasPath ? this.#heardAt : 0);
    if (isConnected) [this.#connectedAt, this.#restartAt] = [now, now + RESTART_MS / 2];
    else if (now - aliveAt > PATIENCE_MS) return this.owner.drop(this, "lost");
    else if (now >= this.#restartAt) this.restart();
    const [source] = this.#connection.getReceivers().find(({ track }) => track.kind === "audio")?.getSynchronizationSources() ?? [];
    if (isConnected && !this.peer.isMuted && (source?.audioLevel ?? 0) > SPEECH_LEVEL) this.#spokeAt = now;
    const status = isConnected ? "connected" : this.peer.status === "connecting" ? "connecting" : "reconnecting";
    const isSpeaking = now - this.#spokeAt < SPEECH_MS;
    if (status !== this.peer.status || isSpeaking !== this.peer.isSpeaking) this.#update({ status, isSpeaking });
    this.#mailbox.flush();
  }
  /** Looks for a new path (RFC 8445 §9). Media stays on the old one for as long as that works. */
  restart() {
    this.#restartAt = Date.now() + RESTART_MS;
    if (this.makesOffers) this.#step(() => this.#offer());
    else this.#mailbox.post({ restart: true });
  }
  close() {
    this.#connection.close();
  }
  get #isClosed() {
    return this.#connection.signalingState === "closed";
  }
  /** A step fails if the peer has sent nonsense. Then no path is found, and the link is given up in time. */
  #step(step) {
    this.#steps = this.#steps.then(step).catch(() => {
    });
  }
  async #handle({ description, candidate, sending, restart }) {
    if (sending) this.#update(checked(sending));
    if (candidate) await this.#connection.addIceCandidate(candidate);
    const isSearching = this.peer.status !== "connected" && Date.now() - this.#offeredAt < 2 * RESTART_MS;
    if (restart && this.makesOffers && !isSearching) await this.#offer();
    if (description?.type !== (this.makesOffers ? "answer" : "offer")) return;
    if (!this.makesOffers) await this.#configure();
    await this.#connection.setRemoteDescription(description);
    if (!this.makesOffers) await this.#describe();
  }
  async #configure() {
    let configuration;
    while (!this.#isClosed && !(configuration = await this.owner.configuration().catch(() => {
    }))) {
      await new Promise((resolve) => setTimeout(resolve, RESEND_MS));
    }
    this.#connection.setConfiguration({ ...this.#connection.getConfiguration(), ...configuration });
  }
  async #offer() {
    if (this.#connection.signalingState !== "stable") return;
    await this.#configure();
    if (this.#connection.remoteDescription) this.#connection.restartIce();
    [this.#offeredAt, this.#restartAt] = [Date.now(), Date.now() + 2 * RESTART_MS];
    await this.#describe();
  }
  async #describe() {
    await this.#attach();
    await this.#connection.setLocalDescription();
    this.#mailbox.post({ description: this.#connection.localDescription.toJSON() });
  }
  async #attach() {
    const { audio, video } = this.owner.media;
    for (const transceiver of this.#connection.getTransceivers().slice(0, 2)) {
      transceiver.direction = "sendrecv";
      await transceiver.sender.replaceTrack((transceiver.receiver.track.kind === "audio" ? audio : video) ?? null);
    }
  }
  async #send(batch) {
    if (this.#isClosed) return;
    try {
      await this.owner.send(this.other, batch);
      if (Date.now() - (this.#unheardSince ??= Date.now()) > UNHEARD_MS) this.owner.drop(this, "lost");
    } catch (error) {
      this.#unheardSince = void 0;
      if (isFinal(error)) this.owner.drop(this, "ended");
    }
  }
  #update(change) {
    this.peer = { ...this.peer, ...change };
    this.owner.changed();
  }
};
var checked = ({ isMuted, shows }) => ({ isMuted: isMuted === true, shows: shows === "camera" || shows === "screen" ? shows : void 0 });

// src/calls/media.ts
var CAMERA = { width: { ideal: 960 }, height: { ideal: 540 }, frameRate: { ideal: 24 }, facingMode: "user" };
var Media = class {
  constructor(changed) {
    this.changed = changed;
  }
  changed;
  audio;
  video;
  /** `video`, for an element. */
  preview;
  sending = { isMuted: false, shows: void 0 };
  /** Counts the choices of a picture. One that the browser grants after a newer one is dropped. */
  #choices = 0;
  #isClosed = false;
  /** Whether opening needs no answer from the user. */
  static async isAllowed(wantsVideo) {
    const names = wantsVideo ? ["microphone", "camera"] : ["microphone"];
    const asked = await Promise.all(names.map((name) => globalThis.navigator?.permissions?.query({ name }).catch(() => {
    })));
    return asked.every((permission) => permission?.state === "granted");
  }
  /** Asks for both at once, so that the browser shows one question. */
  async open(wantsVideo) {
    if (!globalThis.navigator?.mediaDevices) throw new DOMException("calls need a browser on https or localhost", "NotSupportedError");
    const get = (video) => navigator.mediaDevices.getUserMedia({ audio: true, video });
    const stream = await (wantsVideo ? get(CAMERA).catch(() => get(false)) : get(false));
    this.#listen(stream);
    if (this.#choices) stream.getVideoTracks()[0]?.stop();
    else this.#take(stream.getVideoTracks()[0], "camera");
    if (this.#isClosed) this.close();
  }
  setMuted(isMuted) {
    if (this.audio) this.audio.enabled = !isMuted;
    if (this.audio?.readyState === "ended" && !isMuted) this.#reopen();
    this.sending = { ...this.sending, isMuted };
    this.changed();
  }
  async show(source) {
    const [choice, before, devices] = [++this.#choices, this.sending.shows, navigator.mediaDevices];
    const stream = source && await (source === "camera" ? devices.getUserMedia({ video: CAMERA }) : devices.getDisplayMedia());
    const track = stream?.getVideoTracks()[0];
    if (choice !== this.#choices) return track?.stop();
    this.#take(track, source);
    if (track && source === "screen" && before === "camera") track.onended = () => void this.show(before).catch(() => this.#take());
  }
  close() {
    this.#isClosed = true;
    this.#choices++;
    for (const track of [this.audio, this.video]) track?.stop();
  }
  #listen(stream) {
    this.audio?.stop();
    this.audio = stream.getAudioTracks()[0];
    this.audio.onended = () => this.#reopen();
    this.setMuted(this.sending.isMuted);
    if (this.#isClosed) this.audio.stop();
  }
  /** A headset was unplugged. Without another microphone, the user is shown as muted. */
  #reopen() {
    navigator.mediaDevices.getUserMedia({ audio: true }).then((stream) => this.#listen(stream), () => this.setMuted(true));
  }
  /** Stopping the old track turns the light of the camera off. */
  #take(track, source) {
    this.video?.stop();
    [this.video, this.preview] = [track, track && new MediaStream([track])];
    if (track) track.onended = () => this.#take();
    this.sending = { ...this.sending, shows: track && source };
    this.changed();
  }
};

// src/calls/session.ts
var ask = (client, channel, action, call2, party = 0, video = false) => client.call("ask", "CALL", { channel, action, call: call2, party, video });
var pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
var CallSession = class {
  constructor(client, channel, configuration, changed) {
    this.client = client;
    this.channel = channel;
    this.configuration = configuration;
    this.changed = changed;
    this.over = new Promise((resolve) => this.#settle = resolve);
  }
  client;
  channel;
  configuration;
  changed;
  media = new Media(() => {
    for (const link of this.#links.values()) link.sendMedia();
    this.changed();
  });
  /** Settles when the call is over. */
  over;
  #settle;
  isOver = false;
  /** Settles when no CALL of this session is in flight. */
  quiet = Promise.resolve();
  /** The number of the call, once this page has a place in it. */
  #call = 0;
  #party = crypto.getRandomValues(new Uint32Array(1))[0];
  /** By user. */
  #links = /* @__PURE__ */ new Map();
  /** By user: the parties whose late signals are ignored. */
  #gone = /* @__PURE__ */ new Map();
  #declined = /* @__PURE__ */ new Set();
  #early = [];
  #ringing;
  #since;
  #timer = setInterval(() => this.#tick(), TICK_MS);
  get snapshot() {
    const peers = [...this.#links.values()].map(({ peer }) => peer);
    if (peers.some(({ status: status2 }) => status2 === "connected")) this.#since ??= Date.now();
    const status = this.#since ? "connected" : peers.length ? "connecting" : this.#call ? "ringing" : "starting";
    return { channel: this.channel, status, since: this.#since, video: this.media.preview, peers, ...this.media.sending };
  }
  get hasPath() {
    return [...this.#links.values()].some(({ peer }) => peer.status === "connected");
  }
  /** Answers a call or, with 0, starts one. `previous`: a CALL of an earlier session, which must not overtake this one's. */
  begin(call2, isVideo, previous) {
    const fail = (error) => this.isOver || this.end(Promise.reject(error));
    this.configuration().catch(() => {
    });
    const opened = this.media.open(isVideo).catch(fail);
    const allowed = Media.isAllowed(isVideo).then((isAllowed) => isAllowed || Promise.race([opened, this.over]));
    this.quiet = Promise.all([allowed, previous]).then(() => this.#enter(call2, isVideo)).catch(fail);
    if (!call2) this.quiet.then(() => this.#replaceAbandoned(isVideo)).catch(fail);
  }
  /** Those who have vanished keep their places for a while (W-CALL-7), and would not be rung. */
  async #replaceAbandoned(isVideo) {
    if (!this.#links.size) return;
    await Promise.race([pause(ABANDONED_MS), this.over]);
    const links = [...this.#links.values()];
    if (this.isOver || links.some(({ isHeard }) => isHeard) || this.client.state.snapshot.status !== "online") return;
    const left = this.#leave();
    for (const link of links) this.#close(link);
    this.#call = 0;
    const entered = left.then(() => this.#enter(0, isVideo));
    this.quiet = entered.catch(() => {
    });
    await entered;
  }
  async #enter(call2, isVideo) {
    for (const end = Date.now() + CONNECTING_MS; !call2 && !this.isOver && this.client.state.snapshot.status !== "online"; await pause(TICK_MS)) {
      if (Date.now() > end) throw thrown(failure("offline", "there is no connection"));
    }
    if (this.isOver) return;
    const enter = () => ask(this.client, this.channel, call2 ? "join" : "start", call2, this.#party, isVideo);
    const asked = enter().catch(async (error) => {
      if (error.code === "forbidden") await pause(CONSENT_MS);
      return error.code === "forbidden" && !this.isOver ? enter() : Promise.reject(error);
    });
    const state = await asked.catch((error) => error.code === "no_target" ? void 0 : Promise.reject(error));
    const own = state?.participants.findIndex(({ user, party }) => user === this.client.user && party === this.#party) ?? -1;
    if (!state || own < 0) return this.end(state?.call ? "elsewhere" : "ended");
    this.#call = state.call;
    if (this.isOver) return this.#leave();
    for (const other of state.participants.slice(0, own)) this.#links.set(other.user, new Link(other, true, this));
    if (own) this.#tell({ type: "stop", call: state.call, from: this.#party }, { user: this.client.user, call: state.call });
    else this.#ringing = { isVideo, until: Date.now() + RINGING_MS, at: 0 };
    for (const early of this.#early.splice(0)) this.receive(...early);
    this.#tick();
    this.changed();
  }
  receive(signal, note) {
    if (!this.#call) return void (note.type !== "stop" && this.#early.length < EARLY_MAX && this.#early.push([signal, note]));
    const { user, device } = signal;
    const known2 = this.#links.get(user);
    if (note.type === "stop" && user === this.client.user && signal.call === this.#call && note.from !== this.#party) {
      for (const link2 of this.#links.values()) this.#close(link2);
      this.#ringing = void 0;
      return this.end("elsewhere");
    }
    if (note.type === "bye" && note.call === this.#call) {
      if (known2?.other.party === note.from) return this.drop(known2, "ended");
      if (this.#ringing && this.#ringing.at < Infinity && !this.#declined.has(user)) this.#ringing.at = 0;
      if (this.#ringing) this.#declined.add(user);
    }
    const isMine = note.type === "link" && signal.call === this.#call && note.to === this.#party && user !== this.client.user;
    if (!isMine) return;
    if (known2?.other.party === note.from) return known2.receive(note);
    const gone = this.#gone.get(user) ?? [];
    if (gone.includes(note.from) || gone.length >= LINKS_PER_USER_MAX) return;
    const link = new Link({ user, device, party: note.from }, false, this);
    if (known2) this.#close(known2);
    this.#links.set(user, link);
    link.receive(note);
    this.changed();
  }
  send({ user, device, party }, batch) {
    const note = { type: "link", from: this.#party, to: party, ...batch };
    return sendNote(signalsOf(this.client), this.channel, note, { user, device, call: this.#call });
  }
  drop(link, ending) {
    if (this.#links.get(link.other.user) !== link) return;
    this.#close(link);
    if (this.#links.size) this.changed();
    else this.end(ending);
  }
  /** The network has changed. */
  restart() {
    for (const link of this.#links.values()) link.restart();
  }
  end(result) {
    if (this.isOver) return;
    this.isOver = true;
    clearInterval(this.#timer);
    this.media.close();
    if (this.#call) this.quiet = this.#leave();
    for (const link of this.#links.values()) this.#close(link);
    this.#settle(result);
    this.changed();
  }
  async #leave() {
    const call2 = this.#call;
    for (const { other: { user, device } } of this.#links.values()) this.#tell({ type: "bye", call: call2, from: this.#party }, { user, device });
    if (this.#ringing) this.#tell({ type: "stop", call: call2 });
    await ask(this.client, this.channel, "leave", call2, this.#party).catch(() => {
    });
  }
  #close(link) {
    link.close();
    this.#links.delete(link.other.user);
    this.#gone.set(link.other.user, [...this.#gone.get(link.other.user) ?? [], link.other.party]);
  }
  #tick() {
    for (const link of [...this.#links.values()]) link.tick();
    const [ringing, now] = [this.#ringing, Date.now()];
    if (!ringing || this.isOver) return;
    const isDirect = this.client.channel(this.channel).info.snapshot.class === "direct";
    if (this.#links.size && (isDirect || now >= ringing.until)) this.#ringing = void 0;
    else if (now >= ringing.until) this.end("missed");
    else if (now >= ringing.at) {
      const wait = ringing.until - now > RINGING_MS - FIRST_RING_MS ? FIRST_RING_MS : RING_MS;
      ringing.at = Infinity;
      sendNote(signalsOf(this.client), this.channel, { type: "ring", video: ringing.isVideo }, { call: this.#call }).catch((error) => isFinal(error) && this.end(isDirect && !this.#links.size ? "declined" : "ended")).then(() => ringing.at = Date.now() + wait);
    }
  }
  /** Sends a signal whose loss only delays something. */
  #tell(note, options) {
    sendNote(signalsOf(this.client), this.channel, note, options).catch(() => {
    });
  }
};

// src/calls/records.ts
var STATUSES = ["ongoing", "ended", "missed", "declined", "lost"];
function callOf(message, events) {
  const value = message.attributes.get(CALL_ATTRIBUTE);
  if (!value) return void 0;
  const last = events.findLast((event) => event.type === 9 /* Call */ && known(event)?.call === message.seq);
  const { status = "unanswered", participants = 1, seconds = 0 } = (last && known(last)) ?? {};
  return { isVideo: value[0] === 1, status, participants, seconds };
}
var updates = /* @__PURE__ */ new WeakMap();
function known(event) {
  if (!updates.has(event)) updates.set(event, updateOf(event));
  return updates.get(event);
}
function updateOf({ body }) {
  try {
    const reader = new Reader(body);
    const status = STATUSES[reader.uint(1)];
    return status && { status, participants: reader.uint(1), call: reader.varint(), seconds: reader.varint() };
  } catch {
    return void 0;
  }
}

// src/calls/index.ts
function calls(client, options) {
  const { token, url } = checkType(options, "options", "object");
  httpAddressOf("/", url);
  return new Phone(client, iceOf({ token: checkType(token, "token", "function"), url }));
}
function checkRing(ring) {
  checkId(demand(ring, "ring", Number.isSafeInteger(ring?.call) && ring.call > 0, "one of snapshot.rings").channel, "channel");
  return ring;
}
var Phone = class extends Source {
  constructor(client, ice) {
    super({ rings: [], call: void 0 });
    this.client = client;
    this.ice = ice;
    const { signal } = this.#end;
    signal.addEventListener("abort", signalsOf(client).listen((received) => this.#receive(received)));
    globalThis.addEventListener?.("online", () => this.#session?.restart(), { signal });
    globalThis.addEventListener?.("pagehide", () => this.hangUp(), { signal });
  }
  client;
  ice;
  #rings = /* @__PURE__ */ new Map();
  /** Channel and number of the calls that must not ring again, oldest first. */
  #dismissed = [];
  #session;
  /** The same, also after its end. */
  #last;
  #end = new AbortController();
  async start(channel, { video = false } = {}) {
    return this.#begin(checkId(channel, "channel"), 0, video);
  }
  async answer(ring, { video } = {}) {
    return this.#begin(checkRing(ring).channel, ring.call, video ?? ring.isVideo);
  }
  decline(ring) {
    const { channel, call: call2, caller } = checkRing(ring);
    const signals = signalsOf(this.client);
    this.#dismiss(channel, call2);
    sendNote(signals, channel, { type: "stop", call: call2 }, { user: this.client.user }).catch(() => {
    });
    const tellCaller = () => sendNote(signals, channel, { type: "bye", call: call2, from: 0 }, { user: caller });
    ask(this.client, channel, "leave", call2).then(tellCaller).catch(() => {
    });
  }
  hangUp() {
    this.#session?.end("left");
  }
  setMuted(isMuted) {
    this.#session?.media.setMuted(isMuted);
  }
  async show(source) {
    await this.#session?.media.show(source);
  }
  async close() {
    this.#end.abort();
    this.hangUp();
    for (const channel of this.#rings.keys()) this.#silence(channel);
    if (this.#last) await Promise.race([this.#last.quiet, new Promise((resolve) => setTimeout(resolve, LEAVING_MS))]);
  }
  #begin(channel, call2, isVideo) {
    if (this.#session?.channel === channel) return this.#session.over;
    this.hangUp();
    const session = new CallSession(this.client, channel, this.ice, () => this.#publish());
    const previous = this.#last?.channel === channel ? this.#last.quiet : void 0;
    this.#session = this.#last = session;
    this.#silence(channel);
    session.begin(call2, isVideo, previous);
    return session.over;
  }
  #receive(signal) {
    const [{ channel, user, call: call2 }, note] = [signal, noteOf(signal)];
    if (!note) return;
    const known2 = this.#rings.get(channel);
    const mayStop = (stopped) => user === this.client.user || user === known2?.ring.caller && stopped === known2.ring.call;
    if (note.type === "stop" && mayStop(note.call)) this.#dismiss(channel, note.call);
    if (this.#session?.channel === channel) return this.#session.receive(signal, note);
    if (note.type !== "ring" || !call2 || user === this.client.user || this.#dismissed.includes(`${channel} ${call2}`)) return;
    clearTimeout(known2?.timer);
    const ring = known2?.ring.call === call2 ? known2.ring : { channel, call: call2, caller: user, isVideo: note.video === true };
    this.#rings.set(channel, { ring, timer: setTimeout(() => this.#silence(channel), RING_LIFE_MS) });
    if (ring !== known2?.ring) this.#publish();
  }
  #dismiss(channel, call2) {
    this.#dismissed = [...this.#dismissed.slice(1 - DISMISSED_MAX), `${channel} ${Number(call2)}`];
    if (this.#rings.get(channel)?.ring.call === call2) this.#silence(channel);
  }
  #silence(channel) {
    clearTimeout(this.#rings.get(channel)?.timer);
    this.#rings.delete(channel);
    this.#publish();
  }
  #publish() {
    if (this.#session?.isOver) this.#session = void 0;
    this.set({ rings: [...this.#rings.values()].map(({ ring }) => ring), call: this.#session?.snapshot });
  }
};
export {
  callOf,
  calls
};
