import type { ConnectOptions, ThrongError } from "../api.js";
import { checkFields, checkId, checkNumber, checkType, demand } from "../base/arguments.js";
import { failure, thrown } from "../base/errors.js";
import { httpAddressOf, request } from "../base/http.js";
import { HTTP_MS_MAX } from "../base/limits.js";
import { profileOf } from "../base/profile.js";
import { tokenOf } from "../base/tokens.js";
import { exchange } from "../files/exchange.js";
import type * as Http from "../openapi.js";
import type { Directory, GroupCard, Newcomers, Webhook } from "./api.js";

type Server = Pick<ConnectOptions, "token" | "url">;
type Card = Pick<GroupCard, "id" | "members"> & Partial<GroupCard>;

const cardOf = ({ id, name, topic, avatar, members, archived }: Card): GroupCard => ({
  id,
  name: name ?? "",
  topic: topic ?? "",
  avatar: avatar ?? "",
  members,
  ...(archived && { archived }),
});

const channelPath = (id: string) => `/v1/channels/${checkId(id, "channel")}`;
/** URLSearchParams replaces half of a surrogate pair, at which encodeURIComponent throws. */
const query = (text: string) => new URLSearchParams({ q: checkType(text, "text", "string") });

/** Codes come from links, so a wrong one is not a mistake of the program. It must not lead to another path. */
function invitationPath(code: string): string {
  if (/^[\w-][\w.~-]*$/.test(checkType(code, "code", "string"))) return `/v1/invitations/${code}`;
  throw thrown(failure("not_found", "this is not the code of an invitation", "give up"));
}

/** For what {@link request} cannot do: a body that is not JSON, and `not_found` without a token. */
async function raw<T>({ url }: Server, method: string, path: string, token?: string, body?: Blob): Promise<T> {
  const headers = token ? { authorization: `Bearer ${token}` } : undefined;
  const signal = body ? undefined : AbortSignal.timeout(HTTP_MS_MAX);
  try {
    return JSON.parse((await exchange({ method, address: httpAddressOf(path, url), headers, body }, signal)).text);
  } catch (error) {
    throw (error as ThrongError).rule ? error : thrown(failure("offline", (error as Error).message));
  }
}

/** Makes a request with the access token, and once more with a new one if that is refused. */
export async function call<T = void>(server: Server, method: string, path: string, body?: object): Promise<T> {
  const send = async (refused: boolean) => {
    const token = await tokenOf(server.token, refused);
    if (body instanceof Blob) return raw<T>(server, method, path, token, body);
    return request<T>(server.url, method, path, body, token);
  };
  return send(false).catch((error) => (error.rule === "reauthenticate" ? send(true) : Promise.reject(error)));
}

function putPhoto<T>(server: Server, path: string, photo: Blob | null): Promise<T> {
  demand(photo, "photo", photo === null || photo instanceof Blob, "a Blob, or null");
  return call(server, photo ? "PUT" : "DELETE", `${path}/photo`, photo ?? undefined);
}

export function httpDirectory({ token, url }: Server): Directory {
  httpAddressOf("/", url);
  const server = { token: checkType(token, "token", "function"), url };
  return {
    people: async (text) => (await call<Http.Profiles>(server, "GET", `/v1/users?${query(text)}`)).users.map(profileOf),
    async profiles(id) {
      type Page = Http.Profiles & { members: { member: number }[]; more: boolean };
      const found: Http.Profile[] = [];
      for (let after: number | undefined = 0; after !== undefined;) {
        const path = `${channelPath(id)}/members?profiles=true&former=true&limit=200&after=${after}`;
        const page: Page = await call(server, "GET", path);
        found.push(...page.users);
        after = page.more ? page.members.at(-1)?.member : undefined;
      }
      return new Map(found.map((profile) => [profile.id, profileOf(profile)]));
    },
    async colleagues(cursor = "") {
      const path = `/v1/colleagues${cursor && `?${new URLSearchParams({ cursor: checkType(cursor, "cursor", "string") })}`}`;
      const { users, next } = await call<Http.Profiles & { next?: string }>(server, "GET", path);
      return { people: users.map(profileOf), next };
    },
    setStatus: async (status) =>
      profileOf(await call(server, "PATCH", "/v1/me", { status: checkType(status, "status", "string") })),
    async groups(text = "") {
      const path = text ? `/v1/directory?${query(text)}` : "/v1/directory";
      return (await call<{ groups: Card[] }>(server, "GET", path)).groups.map(cardOf);
    },
    async setFindable(isFindable) {
      return profileOf(
        await call(server, "PATCH", "/v1/me", { findable: checkType(isFindable, "isFindable", "boolean") }),
      );
    },
    isListed: async (id) =>
      !!(await call<{ settings: { listed?: boolean } }>(server, "GET", channelPath(id))).settings.listed,
    async setListed(id, isListed) {
      await call(server, "PATCH", channelPath(id), { listed: checkType(isListed, "isListed", "boolean") });
    },
    async makeOpen(id, options = {}) {
      const { isListed = false, showsHistory = false } = checkFields(options, "options", ["isListed", "showsHistory"]);
      const history = checkType(showsHistory, "showsHistory", "boolean") && { history_from: 0, hide_history: false };
      const listed = checkType(isListed, "isListed", "boolean");
      await call(server, "PATCH", channelPath(id), { open: true, listed, ...history });
    },
    setPhoto: async (photo) => profileOf(await putPhoto(server, "/v1/me", photo)),
    setGroupPhoto: async (id, photo) => void (await putPhoto(server, channelPath(id), photo)),
    async invite(id, days = 7, password, { admitsAs, guestUntil } = {}) {
      type Answer = { code: string; expires: number; admits: boolean };
      const { code, expires, admits } = await call<Answer>(server, "POST", `${channelPath(id)}/invitations`, {
        expires_in: checkNumber(days, "days") * 86_400,
        password,
        admits_as: admitsAs,
        guest_until: guestUntil === undefined ? undefined : checkNumber(guestUntil, "guestUntil"),
      });
      return { code, expires, admits };
    },
    async invitation(code) {
      type Terms = { admits: boolean; admits_as?: Newcomers["admitsAs"]; guest_until?: number };
      type Answer = Terms & { group: Card; inviter?: Http.Profile; expires: number; name_suffix?: string };
      const answer = await raw<Answer>(server, "GET", invitationPath(code));
      const { group, inviter, expires, admits, admits_as: admitsAs, guest_until: guestUntil, name_suffix } = answer;
      const newcomers = {
        ...(admitsAs && { admitsAs }),
        ...(guestUntil && { guestUntil }),
        ...(name_suffix && { nameSuffix: name_suffix }),
      };
      return { group: cardOf(group), inviter: inviter ? profileOf(inviter) : undefined, expires, admits, ...newcomers };
    },
    accept: async (code) => (await call<{ id: string }>(server, "POST", invitationPath(code))).id,
    revoke: async (id) => call(server, "DELETE", `${channelPath(id)}/invitations`),
    webhooks: async (id) => (await call<{ hooks: Webhook[] }>(server, "GET", `${channelPath(id)}/hooks`)).hooks,
    async addWebhook(id, name, password) {
      const { path, ...hook } = await call<Webhook & { path: string }>(server, "POST", `${channelPath(id)}/hooks`, {
        name,
        password,
      });
      return { ...hook, url: String(httpAddressOf(path, url)) };
    },
    removeWebhook: async (id, hook) => call(server, "DELETE", `${channelPath(id)}/hooks/${checkId(hook, "webhook")}`),
    deleteGroup: async (id) => call(server, "DELETE", channelPath(id)),
  };
}
