/**
 * Accounts that Throng keeps itself, over HTTP.
 *
 * Logins are in `localStorage`, each under its device, and `sessionStorage` names the one of this window. Two windows of
 * a browser can therefore be two people.
 */
import type { Account, AccountsApi, Devices, PeopleList, Profile, Store, UserSettings } from "./api.js";
export interface AccountsOptions {
    /** Where the server is. Default: the origin of the page. */
    url?: string;
    /** The same as for `connect`, which then needs no request to find the gateways of that region. */
    region?: string;
    /** The name of new logins in the list of devices: 1 to 64 characters. */
    deviceName?: string;
    /** Keeps the login outside browsers: a store of `fileStore` or `createStore`. Default: web storage, or memory. */
    store?: Store;
}
export declare class Accounts implements AccountsApi {
    #private;
    constructor(options?: AccountsOptions);
    get current(): Account | undefined;
    get all(): readonly Account[];
    use(device: string): Account;
    signUp(name: string, password: string, displayName?: string): Promise<Account>;
    login(name: string, password: string): Promise<Account>;
    readonly token: ({ refused }?: {
        refused?: boolean | undefined;
    }) => Promise<string>;
    refresh(): Promise<string>;
    logout(): Promise<void>;
    changePassword(password: string, newPassword: string): Promise<Account>;
    me(): Promise<Profile>;
    rename(displayName: string): Promise<Profile>;
    settings(changes?: Partial<UserSettings>): Promise<UserSettings>;
    find(name: string): Promise<Profile | undefined>;
    profiles(ids: readonly string[]): Promise<readonly Profile[]>;
    enter(path: string, body: object): Promise<Account>;
    /** A request with the access token, repeated once with a new one. */
    request<T = unknown>(method: string, path: string, body?: object): Promise<T>;
}
/** The user's contacts. People are not notified when they are added. Those who add each other get a direct chat. */
export declare const contacts: (accounts: AccountsApi) => PeopleList;
/** The people who can neither write to the user directly, nor add the user to a group, nor mention the user in one. */
export declare const blocks: (accounts: AccountsApi) => PeopleList;
/** The devices on which the user is logged in. */
export declare const devices: (accounts: AccountsApi) => Devices;
