/**
 * Lets a service worker make requests as a user of `Accounts`, for example to fetch the text of a notification.
 *
 * A worker cannot read `localStorage`, and must not rotate the refresh token: the pages would present a used one, which ends
 * the login. So it only repeats the last refresh of the pages, which the server answers with a new access token.
 *
 *     page     lock ─► copy (token 7, id) ─► refresh ─► has token 8 ─► unlock
 *     worker   lock ─► read the copy ─► the same refresh ─► drops token 8 ─► unlock
 */
import type { AccountsApi, Store, UserId } from "./api.js";
/** Ends what {@link shareLogin} has begun. A logout does the same, and so does a login that the server ends. */
export declare function unshareLogin(user: UserId): Promise<void>;
/**
 * The option `store` of `Accounts` for pages that call {@link shareLogin}. Logins stay in web storage. Every page of the
 * origin must pass it: after a refresh that it has not seen, the worker's next request would end the login.
 */
export declare function workerLogins(): Store;
/** Lets service workers of this origin act as the current account. Call it at every start: it makes one request at most. */
export declare function shareLogin(accounts: AccountsApi): Promise<void>;
/** Whether {@link sharedToken} has a login of this user. */
export declare const isLoginShared: (user: UserId) => Promise<boolean>;
/**
 * Returns a new access token in a service worker. `url` is that of `Accounts`. Rejects with a ThrongError, or with
 * {@link SignedOut} if the login is not shared or has ended.
 */
export declare function sharedToken(user: UserId, url?: string): Promise<string>;
