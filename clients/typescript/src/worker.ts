/**
 * Lets a service worker make requests as a user of `Accounts`, for example to fetch the text of a notification.
 *
 * A worker cannot read `localStorage`, and must not rotate the refresh token: the pages would present a used one, which
 * ends the login. So it only repeats the last refresh of the pages, which the server answers with a new access token.
 *
 *     page     lock ─► copy (token 7, id) ─► refresh ─► has token 8 ─► unlock
 *     worker   lock ─► read the copy ─► the same refresh ─► drops token 8 ─► unlock
 */

import type { AccountsApi, Store, ThrongError, UserId } from "./api.js";
import { request } from "./base/http.js";
import { SignedOut } from "./base/signed-out.js";
import type { Refreshing, Reusable } from "./engine/store.js";
import type * as Http from "./openapi.js";

const PREFIX = "/throng-login/";

/** The name of a user's cache, and the address of its only entry. The cache exists while the login is shared. */
const nameOf = (user: UserId): string => PREFIX + user;

type Copy = Http.Refresh & { readonly device: string };

async function copy({ device, profile, refresh, refreshId }: Refreshing): Promise<void> {
  const name = nameOf(profile.id);
  if (!(await caches.has(name))) return;
  const value: Copy = { device, refresh_token: refresh, request_id: refreshId };
  await (await caches.open(name)).put(name, Response.json(value));
}

/** Ends what {@link shareLogin} has begun. A logout does the same, and so does a login that the server ends. */
export async function unshareLogin(user: UserId): Promise<void> {
  await globalThis.caches?.delete(nameOf(user)).catch(() => {});
}

/**
 * The option `store` of `Accounts` for pages that call {@link shareLogin}. Logins stay in web storage. Every page of
 * the origin must pass it: after a refresh that it has not seen, the worker's next request would end the login.
 */
export function workerLogins(): Store {
  const store: Reusable = {
    kind: "throng-store",
    logins: {
      // A copy that cannot be replaced must not stay.
      saved: async (login) => login && copy(login).catch(() => unshareLogin(login.profile.id)),
      loggedOut: unshareLogin,
      ended: unshareLogin,
      began() {},
      mirror() {},
    },
  };
  return store;
}

/**
 * Lets service workers of this origin act as the current account. Call it at every start: it makes one request at most.
 */
export async function shareLogin(accounts: AccountsApi): Promise<void> {
  const user = accounts.current?.profile.id;
  if (user && (await isLoginShared(user))) return;
  if (user) await caches.open(nameOf(user));
  await accounts.refresh();
}

const read = async (user: UserId): Promise<Copy | undefined> => (await caches.match(nameOf(user)))?.json();

/** Whether {@link sharedToken} has a login of this user. */
export const isLoginShared = async (user: UserId): Promise<boolean> => !!(await read(user));

/** The users for whom {@link shareLogin} was called, and whose logins have not ended. */
export const sharedLogins = async (): Promise<UserId[]> =>
  (await caches.keys()).flatMap((name) => (name.startsWith(PREFIX) ? [name.slice(PREFIX.length)] : []));

/**
 * Returns a new access token in a service worker. `url` is that of `Accounts`. Rejects with a ThrongError, or with
 * {@link SignedOut} if the login is not shared or has ended.
 */
export async function sharedToken(user: UserId, url?: string): Promise<string> {
  const { device } = (await read(user)) ?? {};
  return navigator.locks.request(`throng-token-${device}`, async () => {
    // A page may have refreshed while this waited for the lock.
    const found = await read(user);
    if (!found || found.device !== device) throw new SignedOut("the login is not shared");
    const body: Http.Refresh = { refresh_token: found.refresh_token, request_id: found.request_id };
    try {
      return (await request<Http.Tokens>(url, "POST", "/v1/token", body)).access_token;
    } catch (error) {
      if ((error as ThrongError).rule !== "reauthenticate") throw error;
      await unshareLogin(user);
      throw new SignedOut("the login has ended");
    }
  });
}
