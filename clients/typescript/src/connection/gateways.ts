/**
 * Which gateways to try: those that GOAWAY names, those that discovery lists, and last the one that the app has given.
 *
 * The last list is in `localStorage`, where accounts and all tabs share it, and in the store, for other runtimes.
 */

import type { ConnectOptions, ThrongError } from "../api.js";
import { steadyNow } from "../base/clock.js";
import { MISCONFIGURED } from "../base/errors.js";
import { httpAddressOf, request } from "../base/http.js";
import {
  DISCOVERY_MS,
  FAILED_MAX,
  LISTED_MAX,
  LOGIN_GRACE_MS,
  TICKET_BYTES_MAX,
  TICKETS_MAX,
  TRIED_MAX,
  TTL_S_MAX,
} from "../base/limits.js";
import { SafeStorage, webStorage } from "../base/storage.js";
import type { Discovered } from "../openapi.js";
import { fromBase64 } from "../wire/bytes.js";
import { hasWebTransport } from "./webtransport-loader.js";

/** The endpoints of one gateway. There is at least one. */
export type Gateway = readonly string[];

interface Listing {
  gateways: Gateway[];
  /** After this time the list is still used, while a new one is requested. */
  expires: number;
  /** The region that the client has asked for. */
  region?: string | undefined;
  /** Whether a later answer was empty. The operator may have given up these hosts. */
  isWithdrawn?: boolean;
}

/** Where a cluster is. */
type Place = Pick<ConnectOptions, "url" | "region">;

/** What a device's store keeps for the next start. */
export interface Route {
  /**
   * The server whose list this is. A client with another URL drops the list, so that its token reaches no other
   * cluster.
   */
  base?: string;
  listing?: Listing | undefined;
  ticket?: Uint8Array;
}

const storage = /* @__PURE__ */ new SafeStorage(() => webStorage("localStorage"));
/** Tickets from discovery, by the token that they were issued for. */
const tickets = new Map<string, Uint8Array>();

/** The base of the HTTP paths of a server, without a slash at the end. */
const baseOf = (url: string | undefined): string => httpAddressOf("/", url).href.slice(0, -1);
const keyOf = (url: string | undefined): string => `throng-gateways:${baseOf(url)}`;
const hostOf = (gateway: Gateway): string => new URL(gateway[0]!).host;

function listingOf(url: string | undefined): Listing | undefined {
  const text = storage.get(keyOf(url));
  return text ? JSON.parse(text) : undefined;
}

const save = (url: string | undefined, listing: Listing): void => storage.set(keyOf(url), JSON.stringify(listing));

/** Such a list is the last resort. */
const isObsolete = (listing: Listing | undefined) => listing?.isWithdrawn && listing.expires < Date.now();

/** Keeps the list in the store of `Accounts` too, which needs it after a restart before any client has a token. */
export function mirror(url: string | undefined, copy: SafeStorage): void {
  const key = keyOf(url);
  const text = storage.get(key) ?? copy.get(key);
  for (const place of [storage, copy]) place.set(key, text);
}

/** Adds the region to the path of a request whose answer has a list. */
export const inRegion = (path: string, { region }: Place): string =>
  region ? `${path}?region=${encodeURIComponent(region)}` : path;

const isLoopback = (url: string): boolean =>
  /^(localhost|127[.\d]+|\[::1])$/.test(new URL(url.replace(/^quic/, "ws")).hostname);

/**
 * Leaves out endpoints that are malformed or of other clients, those without TLS if the given URL has it (W-GO-3), and
 * those on loopback if the given URL is elsewhere.
 */
function usable(url: string | undefined, gateways: readonly Gateway[]): Gateway[] {
  const scheme = baseOf(url).startsWith("https:") ? /^(http|ws)s:/ : /^(http|ws)s?:/;
  const isUsable = (endpoint: string) =>
    (scheme.test(endpoint) || (/^quic:/.test(endpoint) && hasWebTransport())) &&
    URL.canParse(endpoint) &&
    (!isLoopback(endpoint) || isLoopback(baseOf(url)));
  const found = gateways.map((endpoints) => endpoints.filter(isUsable).slice(0, LISTED_MAX));
  return found.filter(({ length }) => length).slice(0, LISTED_MAX);
}

/**
 * Puts the endpoint for QUIC last, because the first one names the gateway. Its fragment has the hashes of
 * certificates.
 */
const endpointsOf = ({ endpoints, webtransport }: Discovered["gateways"][number]): Gateway => [
  ...endpoints.filter((url) => !/^quic:/.test(url)),
  ...(webtransport ? [[`quic://${webtransport.url.split("/")[2]}`, ...webtransport.certificate_hashes].join("#")] : []),
];

/** Takes the list and the ticket from the answer to a sign-up, a login or a refresh. */
export function learn({ url, region }: Place, answer: { access_token: string; discovery?: unknown }): void {
  try {
    const { gateways: listed, ttl_s, ticket } = answer.discovery as Discovered;
    const gateways = usable(url, listed.map(endpointsOf));
    const last = listingOf(url);
    if (!gateways.length && last?.gateways.length) save(url, { ...last, region, isWithdrawn: true });
    else save(url, { gateways, region, expires: Date.now() + Math.min(ttl_s, TTL_S_MAX) * 1000 });
    const bytes = Uint8Array.from(fromBase64(ticket ?? ""), (text) => text.charCodeAt(0));
    if (tickets.size >= TICKETS_MAX) tickets.clear();
    if (bytes.length && bytes.length <= TICKET_BYTES_MAX) tickets.set(answer.access_token, bytes);
  } catch {
    // A missing or malformed list, such as the answer of a captive portal, changes nothing.
  }
}

/**
 * Like `request`. If the server does not answer, a request that is safe to repeat goes to the gateways that its
 * discovery has listed. A password never goes to those of a list that is obsolete or long expired, whose names may have
 * new owners.
 */
export async function requestAnywhere<T>(
  url: string | undefined,
  method: string,
  path: string,
  body?: object,
  token?: string,
): Promise<T> {
  try {
    return await request(url, method, path, body, token);
  } catch (error) {
    const { rule, code } = error as ThrongError;
    const isDown = rule === "retry" ? code !== "rate_limited" : code === MISCONFIGURED;
    const listing = isDown ? listingOf(url) : undefined;
    const isOld = !listing || isObsolete(listing) || listing.expires + LOGIN_GRACE_MS < Date.now();
    const repeatable = isOld ? /^\/v1\/(token|logout)/ : /^\/v1\/(token|logout|login)/;
    if (method === "POST" && !repeatable.test(path)) throw error;
    const others = listing?.gateways.flat().filter((other) => /^http/.test(other) && baseOf(other) !== baseOf(url));
    for (const other of others?.slice(0, TRIED_MAX) ?? []) {
      try {
        return await request(other, method, path, body, token);
      } catch (refusal) {
        // Other refusals may be due to that gateway's settings, and must not end a login.
        const { rule, code } = refusal as ThrongError;
        const isWrongPassword = /^(forbidden|otp_)/.test(code) && path.startsWith("/v1/login");
        if (rule === "reauthenticate" || code === "rate_limited" || isWrongPassword) throw refusal;
      }
    }
    throw error;
  }
}

export class Gateways {
  readonly #place: Place;
  readonly #given: Gateway;
  readonly #owner: { readonly meta: { route?: Route } };
  #redirects: Gateway[] = [];
  /** Hosts that have failed, with the time before which they must not be tried again. */
  readonly #failed = new Map<string, number>();
  #discovery: Promise<void> | undefined;
  /** Whether the list or the ticket has proven useless. */
  #isSpent = false;

  /** `owner` has the record in the store, which must be loaded before the first call of a method. */
  constructor(place: Place, owner: { readonly meta: { route?: Route } }) {
    const base = baseOf(place.url);
    this.#place = place;
    this.#given = [`${base.replace("http", "ws")}/v1/ws`, base];
    this.#owner = owner;
  }

  get #route(): Route {
    return (this.#owner.meta.route ??= {});
  }

  /** The newest ticket for AUTH. Gateways ignore one that they do not accept (W-AUTH-3). */
  get ticket(): Uint8Array {
    return this.#route.ticket ?? new Uint8Array();
  }

  set ticket(ticket: Uint8Array) {
    if (ticket.length) this.#route.ticket = ticket;
  }

  /** The time until some gateway may be tried again. */
  get restMs(): number {
    return Math.max(
      Math.min(...[...this.#listed(), this.#given].map((gateway) => this.#restOf(gateway))) - steadyNow(),
      0,
    );
  }

  /** Takes the newest list, and the ticket that came with this token. */
  update(token: string): void {
    const route = this.#route;
    const { url } = this.#place;
    if (route.listing && route.base === baseOf(url) && !listingOf(url)) save(url, route.listing);
    route.base = baseOf(url);
    route.listing = listingOf(url);
    this.ticket = tickets.get(token) ?? this.ticket;
    tickets.delete(token);
  }

  /** Returns the gateways for a round of attempts, the best first. */
  async choose(token: string): Promise<Gateway[]> {
    this.update(token);
    const { listing } = this.#route;
    const { region = listing?.region } = this.#place;
    const mustWait = this.#isSpent || !listing || listing.region !== region;
    this.#isSpent = false;
    if (mustWait || listing!.expires < Date.now()) this.#discovery ??= this.#discover(token);
    if (mustWait) await Promise.race([this.#discovery, new Promise((resolve) => setTimeout(resolve, DISCOVERY_MS))]);
    const isRested = (gateway: Gateway) => this.#restOf(gateway) <= steadyNow();
    const listed = this.#listed()
      .filter(isRested)
      .sort((a, b) => this.#restOf(a) - this.#restOf(b));
    const chosen = listed.slice(0, TRIED_MAX);
    const place = isObsolete(this.#route.listing) ? this.#redirects.length : TRIED_MAX;
    if (isRested(this.#given)) chosen.splice(place, 0, this.#given);
    return chosen;
  }

  /** Puts the endpoints of a GOAWAY in front, until the next session. */
  redirect(endpoints: readonly string[]): void {
    const withHashes = (url: string) =>
      this.#listed()
        .flat()
        .find((known) => known.startsWith(`${url}#`)) ?? url;
    this.#redirects = usable(
      this.#place.url,
      endpoints.map((endpoint) => [withHashes(endpoint)]),
    );
    for (const gateway of this.#redirects) this.#failed.delete(hostOf(gateway));
  }

  /** Puts a gateway behind the others, and leaves it out for `retryAfterMs`. */
  failed(gateway: Gateway, retryAfterMs = 0): void {
    if (this.#failed.size >= FAILED_MAX) this.#failed.clear();
    this.#failed.set(hostOf(gateway), Math.max(steadyNow() + retryAfterMs, this.#restOf(gateway)));
  }

  connected(gateway: Gateway): void {
    this.#failed.delete(hostOf(gateway));
    this.#redirects = [];
    const { url } = this.#place;
    const listing = listingOf(url);
    if (gateway !== this.#given || !isObsolete(listing)) return;
    // Empty instead of missing, or a store with the old list would bring it back.
    save(url, (this.#route.listing = { ...listing!, gateways: [] }));
  }

  /** Makes the next round of attempts begin with discovery. */
  rediscover(): void {
    this.#isSpent = true;
  }

  #listed(): Gateway[] {
    return [...this.#redirects, ...(this.#route.listing?.gateways ?? [])];
  }

  #restOf(gateway: Gateway): number {
    return this.#failed.get(hostOf(gateway)) ?? 0;
  }

  async #discover(token: string): Promise<void> {
    const place = this.#place;
    const path = inRegion("/v1/discover", place);
    const discovery = await requestAnywhere(place.url, "GET", path, undefined, token).catch(() => {});
    learn(place, { access_token: token, discovery });
    this.update(token);
    // The new list is in the server's order, whatever has failed before.
    for (const [host, until] of this.#failed) if (discovery && until <= steadyNow()) this.#failed.delete(host);
    this.#discovery = undefined;
  }
}
