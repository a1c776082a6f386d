import {
  lost
} from "./LROHMUYS.js";
import {
  httpAddressOf,
  request
} from "./773TFW2F.js";
import {
  DISCOVERY_MS,
  FAILED_MAX,
  LISTED_MAX,
  LOGIN_GRACE_MS,
  TICKETS_MAX,
  TICKET_BYTES_MAX,
  TRIED_MAX,
  TTL_S_MAX
} from "./P4MNVE7P.js";
import {
  MISCONFIGURED
} from "./JNFHIPCI.js";
import {
  fromBase64
} from "./ZEZED7CE.js";

// src/storage.ts
var SafeStorage = class {
  #memory = /* @__PURE__ */ new Map();
  #storage;
  constructor(storage2) {
    this.#storage = storage2;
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

// src/webtransport-loader.ts
var hasWebTransport = () => "WebTransport" in globalThis;
var webTransport = {
  name: "webtransport",
  scheme: /^quic:/,
  open(url, events) {
    let link;
    let isClosed = false;
    import("../webtransport.js").then(({ open }) => isClosed || (link = open(url, events))).catch((error) => isClosed || events.closed(lost(String(error))));
    return {
      get buffered() {
        return link?.buffered ?? 0;
      },
      send: (frame) => link?.send(frame),
      close(code) {
        isClosed = true;
        link?.close(code);
      }
    };
  }
};

// src/gateways.ts
var storage = /* @__PURE__ */ new SafeStorage(() => localStorage);
var tickets = /* @__PURE__ */ new Map();
var baseOf = (url) => httpAddressOf("/", url).href.slice(0, -1);
var keyOf = (url) => `throng-gateways:${baseOf(url)}`;
var hostOf = (gateway) => new URL(gateway[0]).host;
function listingOf(url) {
  const text = storage.get(keyOf(url));
  return text ? JSON.parse(text) : void 0;
}
var save = (url, listing) => storage.set(keyOf(url), JSON.stringify(listing));
var isObsolete = (listing) => listing?.isWithdrawn && listing.expires < Date.now();
function mirror(url, copy) {
  const key = keyOf(url);
  const text = storage.get(key) ?? copy.get(key);
  for (const place of [storage, copy]) place.set(key, text);
}
var inRegion = (path, { region }) => region ? `${path}?region=${encodeURIComponent(region)}` : path;
var isLoopback = (url) => /^(localhost|127[.\d]+|\[::1])$/.test(new URL(url.replace(/^quic/, "ws")).hostname);
function usable(url, gateways) {
  const scheme = baseOf(url).startsWith("https:") ? /^(http|ws)s:/ : /^(http|ws)s?:/;
  const isUsable = (endpoint) => (scheme.test(endpoint) || /^quic:/.test(endpoint) && hasWebTransport()) && URL.canParse(endpoint) && (!isLoopback(endpoint) || isLoopback(baseOf(url)));
  const found = gateways.map((endpoints) => endpoints.filter(isUsable).slice(0, LISTED_MAX));
  return found.filter(({ length }) => length).slice(0, LISTED_MAX);
}
var endpointsOf = ({ endpoints, webtransport }) => [
  ...endpoints.filter((url) => !/^quic:/.test(url)),
  ...webtransport ? [[`quic://${webtransport.url.split("/")[2]}`, ...webtransport.certificate_hashes].join("#")] : []
];
function learn({ url, region }, answer) {
  try {
    const { gateways: listed, ttl_s, ticket } = answer.discovery;
    const gateways = usable(url, listed.map(endpointsOf));
    const last = listingOf(url);
    if (!gateways.length && last?.gateways.length) save(url, { ...last, region, isWithdrawn: true });
    else save(url, { gateways, region, expires: Date.now() + Math.min(ttl_s, TTL_S_MAX) * 1e3 });
    const bytes = Uint8Array.from(fromBase64(ticket ?? ""), (text) => text.charCodeAt(0));
    if (tickets.size >= TICKETS_MAX) tickets.clear();
    if (bytes.length && bytes.length <= TICKET_BYTES_MAX) tickets.set(answer.access_token, bytes);
  } catch {
  }
}
async function requestAnywhere(url, method, path, body, token) {
  try {
    return await request(url, method, path, body, token);
  } catch (error) {
    const { rule, code } = error;
    const isDown = rule === "retry" ? code !== "rate_limited" : code === MISCONFIGURED;
    const listing = isDown ? listingOf(url) : void 0;
    const isOld = !listing || isObsolete(listing) || listing.expires + LOGIN_GRACE_MS < Date.now();
    const repeatable = isOld ? /^\/v1\/(token|logout)/ : /^\/v1\/(token|logout|login)/;
    if (method === "POST" && !repeatable.test(path)) throw error;
    const others = listing?.gateways.flat().filter((other) => /^http/.test(other) && baseOf(other) !== baseOf(url));
    for (const other of others?.slice(0, TRIED_MAX) ?? []) {
      try {
        return await request(other, method, path, body, token);
      } catch (refusal) {
        const { rule: rule2, code: code2 } = refusal;
        const isWrongPassword = code2 === "forbidden" && path.startsWith("/v1/login");
        if (rule2 === "reauthenticate" || code2 === "rate_limited" || isWrongPassword) throw refusal;
      }
    }
    throw error;
  }
}
var Gateways = class {
  #place;
  #given;
  #owner;
  #redirects = [];
  /** Hosts that have failed, with the time before which they must not be tried again. */
  #failed = /* @__PURE__ */ new Map();
  #discovery;
  /** Whether the list or the ticket has proven useless. */
  #isSpent = false;
  /** `owner` has the record in the store, which must be loaded before the first call of a method. */
  constructor(place, owner) {
    const base = baseOf(place.url);
    this.#place = place;
    this.#given = [`${base.replace("http", "ws")}/v1/ws`, base];
    this.#owner = owner;
  }
  get #route() {
    return this.#owner.meta.route ??= {};
  }
  /** The newest ticket for AUTH. Gateways ignore one that they do not accept (W-AUTH-3). */
  get ticket() {
    return this.#route.ticket ?? new Uint8Array();
  }
  set ticket(ticket) {
    if (ticket.length) this.#route.ticket = ticket;
  }
  /** The time until some gateway may be tried again. */
  get restMs() {
    return Math.max(Math.min(...[...this.#listed(), this.#given].map((gateway) => this.#restOf(gateway))) - Date.now(), 0);
  }
  /** Takes the newest list, and the ticket that came with this token. */
  update(token) {
    const route = this.#route;
    const { url } = this.#place;
    if (route.listing && route.base === baseOf(url) && !listingOf(url)) save(url, route.listing);
    route.base = baseOf(url);
    route.listing = listingOf(url);
    this.ticket = tickets.get(token) ?? this.ticket;
    tickets.delete(token);
  }
  /** Returns the gateways for a round of attempts, the best first. */
  async choose(token) {
    this.update(token);
    const { listing } = this.#route;
    const { region = listing?.region } = this.#place;
    const mustWait = this.#isSpent || !listing || listing.region !== region;
    this.#isSpent = false;
    if (mustWait || listing.expires < Date.now()) this.#discovery ??= this.#discover(token);
    if (mustWait) await Promise.race([this.#discovery, new Promise((resolve) => setTimeout(resolve, DISCOVERY_MS))]);
    const isRested = (gateway) => this.#restOf(gateway) <= Date.now();
    const listed = this.#listed().filter(isRested).sort((a, b) => this.#restOf(a) - this.#restOf(b));
    const chosen = listed.slice(0, TRIED_MAX);
    const place = isObsolete(this.#route.listing) ? this.#redirects.length : TRIED_MAX;
    if (isRested(this.#given)) chosen.splice(place, 0, this.#given);
    return chosen;
  }
  /** Puts the endpoints of a GOAWAY in front, until the next session. */
  redirect(endpoints) {
    const withHashes = (url) => this.#listed().flat().find((known) => known.startsWith(`${url}#`)) ?? url;
    this.#redirects = usable(this.#place.url, endpoints.map((endpoint) => [withHashes(endpoint)]));
    for (const gateway of this.#redirects) this.#failed.delete(hostOf(gateway));
  }
  /** Puts a gateway behind the others, and leaves it out for `retryAfterMs`. */
  failed(gateway, retryAfterMs = 0) {
    if (this.#failed.size >= FAILED_MAX) this.#failed.clear();
    this.#failed.set(hostOf(gateway), Math.max(Date.now() + retryAfterMs, this.#restOf(gateway)));
  }
  connected(gateway) {
    this.#failed.delete(hostOf(gateway));
    this.#redirects = [];
    const { url } = this.#place;
    const listing = listingOf(url);
    if (gateway !== this.#given || !isObsolete(listing)) return;
    save(url, this.#route.listing = { ...listing, gateways: [] });
  }
  /** Makes the next round of attempts begin with discovery. */
  rediscover() {
    this.#isSpent = true;
  }
  #listed() {
    return [...this.#redirects, ...this.#route.listing?.gateways ?? []];
  }
  #restOf(gateway) {
    return this.#failed.get(hostOf(gateway)) ?? 0;
  }
  async #discover(token) {
    const place = this.#place;
    const path = inRegion("/v1/discover", place);
    const discovery = await requestAnywhere(place.url, "GET", path, void 0, token).catch(() => {
    });
    learn(place, { access_token: token, discovery });
    this.update(token);
    for (const [host, until] of this.#failed) if (discovery && until <= Date.now()) this.#failed.delete(host);
    this.#discovery = void 0;
  }
};

export {
  SafeStorage,
  hasWebTransport,
  webTransport,
  mirror,
  inRegion,
  learn,
  requestAnywhere,
  Gateways
};
