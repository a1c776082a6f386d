import {
  RETIRED,
  TABLE,
  nameOf,
  open,
  settled
} from "./chunks/LGZPL6WX.js";
import {
  connect,
  noticeOf,
  presenceOf
} from "./chunks/BAPCD6MC.js";
import {
  checkStore,
  tally
} from "./chunks/CBB45CEY.js";
import {
  SignedOut
} from "./chunks/LSY6HNDM.js";
import {
  profileOf
} from "./chunks/DGTZS7NF.js";
import {
  SavedRecords,
  inherit
} from "./chunks/JDAFKPUB.js";
import {
  SafeStorage,
  inRegion,
  learn,
  requestAnywhere
} from "./chunks/A6KYZB4W.js";
import {
  checkId,
  checkIds,
  checkNumber,
  checkType,
  demand
} from "./chunks/46XYUH5D.js";
import {
  FRESH_MS,
  IDS_MAX,
  PROFILES_MAX,
  TAB_ANSWER_MS
} from "./chunks/P4MNVE7P.js";
import {
  MISCONFIGURED,
  closed,
  thrown
} from "./chunks/JNFHIPCI.js";
import {
  encodeText,
  fromHex,
  randomHex,
  toHex
} from "./chunks/ZEZED7CE.js";

// src/ids.ts
var hex = (value, name, digits) => checkNumber(value, name).toString(16).padStart(digits, "0");
async function hash(text, suffix = "") {
  const bytes = [...encodeText(text), ...fromHex(suffix, suffix.length / 2)];
  return new Uint8Array(await crypto.subtle.digest("SHA-256", Uint8Array.from(bytes))).slice(0, 16);
}
async function userId(issuer, subject) {
  const text = `throng-user\0${checkType(issuer, "issuer", "string")}\0${checkType(subject, "subject", "string")}`;
  return toHex(await hash(text));
}
async function directChannelId(one, other, tenant = 0) {
  const users = checkIds([one, other], "users").sort().join("");
  const id = await hash("throng-direct\0", users + (tenant ? hex(tenant, "tenant", 8) : ""));
  id[0] |= 128;
  return toHex(id);
}
var messageId = (channel, event) => hex(event?.time, "time", 12) + hex(event.seq, "seq", 16) + checkId(channel, "channel");
function parseMessageId(id) {
  const [, time, seq, channel] = /^([0-9a-f]{12})([0-9a-f]{16})([0-9a-f]{32})$/.exec(id) ?? [];
  return channel ? { channel, seq: parseInt(seq, 16), time: parseInt(time, 16) } : void 0;
}

// src/accounts.ts
var LOGIN = "throng:";
var ENDED = "throng-ended:";
var tokensOf = ({ access_token, expires_in, refresh_token }) => ({
  access: access_token,
  expires: Date.now() + expires_in * 1e3,
  refresh: refresh_token,
  refreshId: void 0
});
var Accounts = class {
  #options;
  #logins = new SafeStorage(() => this.#store?.storage ?? localStorage);
  #window = new SafeStorage(() => this.#store?.storage ?? sessionStorage);
  #known = /* @__PURE__ */ new Map();
  /** Exchanges in progress, by device. */
  #refreshing = /* @__PURE__ */ new Map();
  /** The last task of `#exclusively`, where the browser has no locks. */
  #last = Promise.resolve();
  /** The token that {@link token} returned last. */
  #shown = "";
  constructor(options = {}) {
    checkStore(checkType(options, "options", "object").store);
    this.#options = options;
  }
  get #store() {
    return this.#options.store?.logins;
  }
  get current() {
    return this.#account(this.#current);
  }
  get all() {
    return this.#devices(LOGIN).flatMap((device) => this.#account(device) ?? []);
  }
  use(device) {
    const account = this.#account(device);
    this.#window.set("throng", demand(device, "device", account, "one of accounts.all"));
    return account;
  }
  signUp(name, password, displayName) {
    return this.enter("/v1/accounts", { name, password, display_name: displayName });
  }
  login(name, password) {
    return this.enter("/v1/login", { name, password });
  }
  token = async ({ refused = false } = {}) => this.#shown = await this.#tokenOf(this.#current, refused ? this.#shown : "");
  refresh() {
    return this.#refresh(this.#current);
  }
  /** Returns a token other than `refused`. */
  async #tokenOf(device, refused) {
    const { access, expires } = this.#signedIn(device);
    return expires > Date.now() + FRESH_MS && access !== refused ? access : this.#refresh(device);
  }
  async #refresh(device) {
    const { access } = this.#signedIn(device);
    let token = this.#refreshing.get(device);
    if (!token) {
      token = this.#renew(device, access).finally(() => this.#refreshing.delete(device));
      this.#refreshing.set(device, token);
    }
    return token;
  }
  async logout() {
    const login = this.#loginOf(this.#current);
    if (!login) return;
    try {
      await this.request("POST", "/v1/logout");
    } catch {
    }
    this.#forget(login);
    for (const device of [login.device, ...login.before]) globalThis.indexedDB?.deleteDatabase(nameOf(device));
    this.#store?.loggedOut(login.profile.id);
    await this.#store?.saved();
  }
  async changePassword(password, newPassword) {
    const device = this.#current;
    const token = await this.#tokenOf(device, "");
    return this.#exclusively(device, async () => {
      const body = { password, new_password: newPassword };
      const json = await this.#fetchTokens("/v1/me/password", body, token);
      const old = this.#signedIn(device);
      this.#retire(old);
      const account = this.#begin(json);
      this.#forget(old);
      return account;
    });
  }
  me() {
    return this.#own("GET");
  }
  rename(displayName) {
    return this.#own("PATCH", { display_name: displayName });
  }
  async settings(changes) {
    const { readReceipts, quietUntil, app } = changes ?? {};
    const body = { read_receipts: readReceipts, quiet_until: quietUntil, app };
    const json = await this.request(changes ? "PATCH" : "GET", "/v1/me/settings", changes && body);
    return { readReceipts: json.read_receipts, quietUntil: json.quiet_until, app: json.app };
  }
  async find(name) {
    const { users } = await this.request("GET", `/v1/users?name=${encodeURIComponent(name)}`);
    return users.map(profileOf)[0];
  }
  async profiles(ids) {
    const missing = [...new Set(checkIds(ids, "ids"))].filter((id) => !this.#known.has(id));
    if (this.#known.size + missing.length > PROFILES_MAX) this.#known.clear();
    for (let at = 0; at < missing.length; at += IDS_MAX) {
      const { users } = await this.request("GET", `/v1/users?ids=${missing.slice(at, at + IDS_MAX).join()}`);
      for (const user of users) this.#known.set(user.id, profileOf(user));
    }
    return ids.flatMap((id) => this.#known.get(id) ?? []);
  }
  #account(name) {
    const login = this.#loginOf(name);
    return login && { device: login.device, profile: login.profile, before: login.before };
  }
  /** The device of this window's account, or an empty text. */
  get #current() {
    return this.#window.get("throng") ?? "";
  }
  #loginOf(device) {
    const login = this.#logins.get(LOGIN + device);
    return login && { before: [], ...JSON.parse(login) };
  }
  #signedIn(device) {
    const login = this.#loginOf(device);
    if (!login) throw new SignedOut("no account is signed in; call accounts.login()");
    return login;
  }
  /** Devices with a key that begins with this. */
  #devices(prefix) {
    return this.#logins.keys().flatMap((key) => key.startsWith(prefix) ? key.slice(prefix.length) : []).sort();
  }
  #save(login) {
    this.#logins.set(LOGIN + login.device, JSON.stringify(login));
  }
  #forget({ device }) {
    this.#logins.set(LOGIN + device, void 0);
    if (this.#current === device) this.#window.set("throng", void 0);
  }
  /** Reads or changes the profile of the current account. The window may switch to another one in the meantime. */
  async #own(method, body) {
    const device = this.#current;
    const profile = profileOf(await this.request(method, "/v1/me", body));
    this.#known.set(profile.id, profile);
    const login = this.#loginOf(device);
    if (login) this.#save({ ...login, profile });
    return profile;
  }
  async enter(path, body) {
    const account = this.#begin(
      await this.#fetchTokens(path, { ...body, device_name: this.#options.deviceName })
    );
    await this.#store?.saved();
    return account;
  }
  #begin(json) {
    const { device } = json;
    const profile = profileOf(json.profile);
    const ended = this.#devices(ENDED).filter((device2) => this.#logins.get(ENDED + device2) === profile.id);
    this.#store?.began(profile.id);
    this.#save({ ...tokensOf(json), device, profile, before: ended });
    for (const device2 of ended) this.#logins.set(ENDED + device2, void 0);
    return this.use(device);
  }
  /** Deletes the chats of a login that the server has ended, and keeps its unsent messages for the next one. */
  #retire({ device, before, profile }) {
    for (const ended of [device, ...before]) this.#logins.set(ENDED + ended, profile.id);
    this.#store?.ended(profile.id);
    open(device, RETIRED).then((database) => database.close(), () => {
    });
  }
  /** Exchanges a device's refresh token. Only one tab does so at a time; the others take its result. */
  #renew(device, access) {
    return this.#exclusively(device, async () => {
      const login = this.#signedIn(device);
      if (login.access !== access) return login.access;
      const { refreshId = randomHex(16) } = login;
      this.#save({ ...login, refreshId });
      await this.#store?.saved({ ...login, refreshId });
      try {
        const body = { refresh_token: login.refresh, request_id: refreshId };
        const json = await this.#fetchTokens("/v1/token", body);
        this.#save({ ...this.#signedIn(device), ...tokensOf(json) });
        return json.access_token;
      } catch (error) {
        if (error.rule === "retry" || error.code === MISCONFIGURED) throw error;
        if (this.#loginOf(device)) this.#retire(login);
        this.#forget(login);
        throw new SignedOut("the login has ended");
      }
    });
  }
  /** Runs a task that replaces the tokens of a device while no other one does, in any tab. */
  #exclusively(device, task) {
    const locks = globalThis.navigator?.locks;
    return locks ? locks.request(`throng-token-${device}`, task) : this.#last = this.#last.then(task, task);
  }
  /** A request with the access token, repeated once with a new one. */
  async request(method, path, body) {
    const device = this.#current;
    const token = await this.#tokenOf(device, "");
    try {
      return await this.#fetch(method, path, body, token);
    } catch (error) {
      if (error.rule !== "reauthenticate") throw error;
      return this.#fetch(method, path, body, await this.#tokenOf(device, token));
    }
  }
  /** A request whose answer has tokens, and with them a list of gateways. */
  async #fetchTokens(path, body, token) {
    const json = await this.#fetch("POST", inRegion(path, this.#options), body, token);
    learn(this.#options, json);
    this.#store?.mirror(this.#options.url, this.#logins);
    return json;
  }
  #fetch(method, path, body, token) {
    this.#store?.mirror(this.#options.url, this.#logins);
    return requestAnywhere(this.#options.url, method, path, body, token);
  }
};
function peopleAt(accounts, path) {
  return {
    list: async () => (await accounts.request("GET", path)).users.map(profileOf),
    add: (user) => accounts.request("PUT", `${path}/${encodeURIComponent(user)}`),
    remove: (user) => accounts.request("DELETE", `${path}/${encodeURIComponent(user)}`)
  };
}
var contacts = (accounts) => peopleAt(accounts, "/v1/me/contacts");
var blocks = (accounts) => peopleAt(accounts, "/v1/me/blocks");
var deviceOf = ({ id, name, refreshed, is_current }) => ({
  id,
  name: name ?? void 0,
  refreshedAt: refreshed,
  isCurrent: is_current
});
var devices = (accounts) => ({
  list: async () => (await accounts.request("GET", "/v1/me/devices")).devices.map(deviceOf),
  logout: (device, password) => accounts.request("POST", `/v1/me/devices/${encodeURIComponent(device)}/logout`, { password })
});

// src/tabs.ts
var SHARED = ["user", "state", "invisible", "keys"];
var Tabs = class {
  #tab = randomHex(8);
  #broadcast;
  #calls = /* @__PURE__ */ new Map();
  #last = 0;
  /** The channels that this tab shows. */
  #shown = /* @__PURE__ */ new Map();
  /** In the leading tab: the engine, and the channels that other tabs show. */
  #engine;
  #others = /* @__PURE__ */ new Map();
  /** The newest values of {@link SHARED}, for tabs that arrive later. */
  #shared = /* @__PURE__ */ new Map();
  /** Names the engine that this tab knows of: the leading tab, and how often it has taken the lead. */
  #leader = "";
  #leads = 0;
  #isClosed = false;
  #end = new AbortController();
  #timer;
  #name;
  #start;
  #emit;
  constructor(name, start, emit) {
    this.#name = name;
    this.#start = start;
    this.#emit = emit;
    this.#broadcast = new BroadcastChannel(name);
    this.#broadcast.onmessage = ({ data }) => this.#receive(data);
    void this.#hold(`${name}-${this.#tab}`, {}, this.#probe);
    void this.#queue();
    globalThis.document?.addEventListener("visibilitychange", this.#probe);
  }
  call(name, args) {
    if (this.#isClosed) return Promise.reject(closed());
    if (name === "watch") {
      tally(this.#shown, ...args);
      return this.#deliver(name, args);
    }
    return new Promise((resolve, reject) => {
      const number = ++this.#last;
      this.#calls.set(number, { name, args, resolve, reject });
      this.#issue(number);
    });
  }
  async close() {
    this.#isClosed = true;
    globalThis.document?.removeEventListener("visibilitychange", this.#probe);
    clearTimeout(this.#timer);
    const engine = this.#engine;
    this.#engine = void 0;
    for (const { reject } of this.#calls.values()) reject(closed());
    this.#calls.clear();
    await engine?.close();
    this.#end.abort();
    this.#broadcast.close();
    this.#emit("state", { status: "closed", reason: "the client was closed" });
  }
  #post(message) {
    this.#broadcast.postMessage(message);
  }
  /** Holds a lock until the end, or until another tab steals it. */
  #hold(name, options, held) {
    const { signal } = this.#end;
    return navigator.locks.request(name, options.steal ? options : { signal, ...options }, () => {
      held();
      return new Promise((resolve) => signal.addEventListener("abort", () => resolve()));
    }).catch(() => {
    });
  }
  /** Waits for the lead, and waits again after it was stolen. */
  async #queue(steal = false) {
    await this.#hold(this.#name, { steal }, () => this.#lead());
    if (this.#end.signal.aborted || !this.#engine) return;
    const engine = this.#engine;
    this.#engine = void 0;
    this.#others.clear();
    void engine.close(false);
    this.#probe();
    void this.#queue();
  }
  #lead() {
    clearTimeout(this.#timer);
    this.#leader = `${this.#tab}/${++this.#leads}`;
    const engine = this.#start((...update) => {
      if (engine !== this.#engine) return;
      this.#emit(...update);
      if (SHARED.includes(update[0])) this.#shared.set(update[0], update);
      if (this.#others.size) this.#post({ type: "emit", update });
    });
    this.#engine = engine;
    this.#shared.clear();
    this.#post({ type: "lead", leader: this.#leader });
    this.#repeat();
  }
  /** Does everything again that a new engine has to know. */
  #repeat() {
    for (const [id, count] of this.#shown) void this.#deliver("watch", [id, count]);
    for (const number of this.#calls.keys()) this.#issue(number);
  }
  #issue(number) {
    const open2 = this.#calls.get(number);
    const engine = this.#engine;
    const done = (settle) => (value) => {
      if (engine === this.#engine && this.#calls.delete(number)) settle(value);
    };
    if (engine) engine.call(open2.name, open2.args).then(done(open2.resolve), done(open2.reject));
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number, name: open2.name, args: open2.args });
  }
  /** Makes a call without an answer. */
  async #deliver(name, args) {
    if (this.#engine) await this.#engine.call(name, args);
    else if (this.#leader) this.#post({ type: "call", tab: this.#tab, number: 0, name, args });
  }
  #receive(message) {
    if (message.type === "lead") {
      clearTimeout(this.#timer);
      if (this.#engine || message.leader === this.#leader) return;
      this.#leader = message.leader;
      if (message.tab !== this.#tab) this.#post({ type: "hello", tab: this.#tab });
      this.#repeat();
    } else if (message.type === "emit" && !this.#engine) {
      this.#emit(...message.update);
    } else if (message.type === "done" && message.tab === this.#tab) {
      const open2 = this.#calls.get(message.number);
      this.#calls.delete(message.number);
      if (message.error) open2?.reject(thrown(message.error));
      else open2?.resolve(message.value);
    } else if (this.#engine) {
      this.#serve(this.#engine, message);
    }
  }
  #serve(engine, message) {
    if (message.type === "hello") {
      this.#register(engine, message.tab);
      this.#post({ type: "lead", leader: this.#leader, tab: message.tab });
      if (this.#shared.has("user")) engine.flush("all rows");
      for (const update of this.#shared.values()) this.#post({ type: "emit", update });
    } else if (message.type === "call") {
      const { tab, number, name, args } = message;
      if (name === "watch") tally(this.#register(engine, tab), ...args);
      const done = (answer) => {
        if (engine === this.#engine) this.#post({ type: "done", tab, number, ...answer });
      };
      engine.call(name, args).then(
        (value) => done({ value }),
        (error) => done({ error: { ...error, message: error.message } })
      );
    }
  }
  /** Notes a tab, until its lock is free. */
  #register(engine, tab) {
    const known = this.#others.get(tab);
    if (known) return known;
    const shown = /* @__PURE__ */ new Map();
    this.#others.set(tab, shown);
    void navigator.locks.request(`${this.#name}-${tab}`, { signal: this.#end.signal }, () => {
      this.#others.delete(tab);
      if (engine === this.#engine) for (const [id, count] of shown) engine.watch(id, -count);
    }).catch(() => {
    });
    return shown;
  }
  /** Someone looks at this tab: make sure that the engine's tab is not frozen. */
  #probe = () => {
    clearTimeout(this.#timer);
    if (this.#engine || this.#end.signal.aborted) return;
    this.#post({ type: "hello", tab: this.#tab });
    if (globalThis.document?.hidden) return;
    this.#timer = setTimeout(() => void this.#queue(true), TAB_ANSWER_MS);
  };
};

// src/browser-store.ts
async function read(database) {
  const table = database.transaction(TABLE).objectStore(TABLE);
  const [keys, values] = await Promise.all([settled(table.getAllKeys()), settled(table.getAll())]);
  return new Map(keys.map((key, at) => [key, values[at]]));
}
var IndexedRecords = class {
  #database;
  #device;
  #before;
  constructor(device, before) {
    this.#device = device;
    this.#before = before;
  }
  async read() {
    this.#database = await open(this.#device);
    this.#database.onversionchange = () => this.close();
    const records = await read(this.#database);
    for (const device of this.#before) {
      const note = `from/${device}`;
      const isTaken = records.has(note) || await this.#adopt(device, note).catch(() => false);
      if (isTaken) indexedDB.deleteDatabase(nameOf(device));
    }
    return read(this.#database);
  }
  /**
   * Takes over the unsent messages of an earlier device. The note prevents that a crash before their deletion there
   * sends them twice.
   */
  async #adopt(device, note) {
    const database = await open(device, RETIRED);
    const entries = inherit(await read(database));
    database.close();
    if (!this.#database) return false;
    await this.write([...entries, [note, true]], true);
    return true;
  }
  write(entries, isStrict) {
    return new Promise((resolve, reject) => {
      if (!this.#database) return resolve();
      const change = this.#database.transaction(TABLE, "readwrite", { durability: isStrict ? "strict" : "relaxed" });
      change.oncomplete = () => resolve();
      change.onabort = () => reject(change.error);
      const table = change.objectStore(TABLE);
      for (const [key, value] of entries) void (value === void 0 ? table.delete(key) : table.put(value, key));
      change.commit();
    });
  }
  close() {
    this.#database?.close();
    this.#database = void 0;
  }
};
function browserStore(owner) {
  const { device, before } = typeof owner === "string" ? { device: owner, before: [] } : checkType(owner, "account", "object");
  if (!globalThis.indexedDB) return void 0;
  const share = (start, emit) => new Tabs(nameOf(device), start, emit);
  return new SavedRecords(new IndexedRecords(device, before), globalThis.navigator?.locks && share);
}

// src/index.ts
var connect2 = connect;
var browserStore2 = browserStore;
var noticeOf2 = noticeOf;
var presenceOf2 = presenceOf;
export {
  Accounts,
  SignedOut,
  blocks,
  browserStore2 as browserStore,
  connect2 as connect,
  contacts,
  devices,
  directChannelId,
  messageId,
  noticeOf2 as noticeOf,
  parseMessageId,
  presenceOf2 as presenceOf,
  userId
};
