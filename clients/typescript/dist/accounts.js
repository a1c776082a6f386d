// src/database.ts
var TABLE = "records";
var FORMAT = 3;
var RETIRED = 2 ** 30;
var nameOf = (device) => `throng-${device}`;
var settled = (request2) => new Promise((resolve, reject) => {
  request2.onsuccess = () => resolve(request2.result);
  request2.onerror = () => reject(request2.error);
});
async function open(device, version = FORMAT) {
  const opening = indexedDB.open(nameOf(device), version);
  opening.onupgradeneeded = ({ oldVersion }) => {
    if (!oldVersion) return void opening.result.createObjectStore(TABLE);
    const table = opening.transaction.objectStore(TABLE);
    table.delete("inbox");
    table.delete(IDBKeyRange.bound("c/", "c0"));
  };
  return settled(opening);
}

// src/errors.ts
var failure = (code, message, rule = "retry", retryAfterMs = 0) => ({
  name: "ThrongError",
  code,
  message: `${code}: ${message}`,
  rule,
  retryAfterMs
});
var thrown = (from) => Object.assign(new Error(from.message), from);

// src/http.ts
var ANSWER_MS_MAX = 2e4;
function addressOf(path, url = globalThis.location?.origin) {
  const server = new URL(url, globalThis.location?.href);
  return new URL(server.pathname.replace(/(\/v1\/ws)?\/?$/, "") + path, server);
}
async function request(url, method, path, body, token) {
  const headers = {};
  if (body) headers["content-type"] = "application/json";
  if (token) headers["authorization"] = `Bearer ${token}`;
  let answer;
  let json;
  try {
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
    const content = body && { body: JSON.stringify(body) };
    answer = await fetch(addressOf(path, url), { method, headers, signal, ...content });
    json = await answer.text().then((text) => text ? JSON.parse(text) : void 0);
  } catch (error) {
    throw thrown(failure("offline", `${method} ${path}: ${error}`));
  }
  if (answer.ok) return json;
  const { code, rule, detail, title, retry_after_ms } = json ?? {};
  const known = rule === "give up" || rule === "reauthenticate" ? rule : "retry";
  throw thrown(failure(code ?? `http_${answer.status}`, detail ?? title ?? answer.statusText, known, retry_after_ms));
}

// src/signed-out.ts
var SignedOut = class extends Error {
  // The package's entry points are bundled separately, so the name identifies the class, not `instanceof`.
  name = "SignedOut";
};

// src/accounts.ts
var LOGIN = "throng:";
var ENDED = "throng-ended:";
var FRESH_MS = 3e4;
var IDS_MAX = 100;
var PROFILES_MAX = 1e4;
var profileOf = ({ id, name, display_name }) => ({ id, name, displayName: display_name });
var tokensOf = ({ access_token, expires_in, refresh_token }) => ({
  access: access_token,
  expires: Date.now() + expires_in * 1e3,
  refresh: refresh_token,
  refreshId: void 0
});
var Shelf = class {
  #memory = /* @__PURE__ */ new Map();
  #storage;
  constructor(storage) {
    this.#storage = storage;
  }
  /** Memory goes first: it has what did not fit into the storage. */
  get(key) {
    try {
      return this.#memory.get(key) ?? this.#storage().getItem(key) ?? void 0;
    } catch {
      return void 0;
    }
  }
  keys() {
    const keys = [...this.#memory.keys()];
    try {
      return [.../* @__PURE__ */ new Set([...keys, ...Object.keys(this.#storage())])];
    } catch {
      return keys;
    }
  }
  set(key, value) {
    this.#memory.delete(key);
    try {
      if (value === void 0) this.#storage().removeItem(key);
      else this.#storage().setItem(key, value);
    } catch {
      if (value !== void 0) this.#memory.set(key, value);
    }
  }
};
var Accounts = class {
  #options;
  #logins = new Shelf(() => localStorage);
  #window = new Shelf(() => sessionStorage);
  #known = /* @__PURE__ */ new Map();
  /** Exchanges in progress, by device. */
  #refreshing = /* @__PURE__ */ new Map();
  /** The last task of `#alone`, where the browser has no locks. */
  #last = Promise.resolve();
  /** The token that {@link token} returned last. */
  #shown = "";
  constructor(options = {}) {
    this.#options = options;
  }
  get current() {
    return this.#account(this.#current);
  }
  get all() {
    return this.#devices(LOGIN).flatMap((device) => this.#account(device) ?? []);
  }
  use(device) {
    const account = this.#account(device);
    if (!account) throw new RangeError(`no account ${device}`);
    this.#window.set("throng", device);
    return account;
  }
  signUp(name, password, displayName) {
    return this.#enter("/v1/accounts", { name, password, display_name: displayName });
  }
  login(name, password) {
    return this.#enter("/v1/login", { name, password });
  }
  token = async ({ refused = false } = {}) => this.#shown = await this.#tokenOf(this.#current, refused ? this.#shown : "");
  async refresh() {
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
  }
  async changePassword(password, newPassword) {
    const device = this.#current;
    const token = await this.#tokenOf(device, "");
    return this.#alone(device, async () => {
      const json = await this.#fetch("POST", "/v1/me/password", { password, new_password: newPassword }, token);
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
    const body = changes && { read_receipts: changes.readReceipts, quiet_until: changes.quietUntil, app: changes.app };
    const json = await this.request(body ? "PATCH" : "GET", "/v1/me/settings", body);
    return { readReceipts: json.read_receipts, quietUntil: json.quiet_until, app: json.app };
  }
  async find(name) {
    const { users } = await this.request("GET", `/v1/users?name=${encodeURIComponent(name)}`);
    return users[0] && profileOf(users[0]);
  }
  async profiles(ids) {
    const missing = [...new Set(ids)].filter((id) => !this.#known.has(id));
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
    if (!login) throw new SignedOut("no account is signed in");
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
  async #enter(path, body) {
    return this.#begin(await this.#fetch("POST", path, { ...body, device_name: this.#options.deviceName }));
  }
  #begin(json) {
    const { device } = json;
    const profile = profileOf(json.profile);
    const ended = this.#devices(ENDED).filter((device2) => this.#logins.get(ENDED + device2) === profile.id);
    this.#save({ ...tokensOf(json), device, profile, before: ended });
    for (const device2 of ended) this.#logins.set(ENDED + device2, void 0);
    return this.use(device);
  }
  /** Deletes the chats of a login that the server has ended, and keeps its unsent messages for the next one. */
  #retire({ device, before, profile }) {
    for (const ended of [device, ...before]) this.#logins.set(ENDED + ended, profile.id);
    open(device, RETIRED).then((database) => database.close(), () => {
    });
  }
  /** Exchanges a device's refresh token. Only one tab does so at a time; the others take its result. */
  #renew(device, access) {
    return this.#alone(device, async () => {
      const login = this.#signedIn(device);
      if (login.access !== access) return login.access;
      const { refreshId = crypto.getRandomValues(new Uint32Array(4)).join("-").padEnd(16, "-") } = login;
      this.#save({ ...login, refreshId });
      try {
        const json = await this.#fetch("POST", "/v1/token", { refresh_token: login.refresh, request_id: refreshId });
        this.#save({ ...this.#signedIn(device), ...tokensOf(json) });
        return json.access_token;
      } catch (error) {
        if (error.rule === "retry") throw error;
        if (this.#loginOf(device)) this.#retire(login);
        this.#forget(login);
        throw new SignedOut("the login has ended");
      }
    });
  }
  /** Runs a task that replaces the tokens of a device while no other one does, in any tab. */
  #alone(device, task) {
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
  #fetch(method, path, body, token) {
    return request(this.#options.url, method, path, body, token);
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
  name,
  refreshedAt: refreshed,
  isCurrent: is_current
});
var devices = (accounts) => ({
  list: async () => (await accounts.request("GET", "/v1/me/devices")).devices.map(deviceOf),
  logout: (device, password) => accounts.request("POST", `/v1/me/devices/${encodeURIComponent(device)}/logout`, { password })
});
export {
  Accounts,
  SignedOut,
  blocks,
  contacts,
  devices
};
