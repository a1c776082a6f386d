/** Accounts of a browser, with its two kinds of storage in memory. */

import assert from "node:assert/strict";
import { afterEach, beforeEach, test } from "node:test";
import { Accounts } from "../src/accounts.js";

const { fetch } = globalThis;
let logins = 0;

beforeEach(() => {
  provide("localStorage");
  openWindow();
  globalThis.fetch = async (_, init) => {
    const { name } = JSON.parse(String(init?.body));
    const device = (++logins).toString(16).padStart(16, "0");
    const profile = { id: "0".repeat(32), name, display_name: name };
    return Response.json({ access_token: "a", expires_in: 600, refresh_token: "r", device, profile });
  };
});

afterEach(() => {
  globalThis.fetch = fetch;
});

test("a new window chooses among the accounts of the browser, and keeps its choice", async () => {
  const accounts = new Accounts({ url: "http://throng" });
  const alice = await accounts.signUp("alice", "correct horse");
  openWindow();
  assert.equal(accounts.current, undefined);
  const bob = await accounts.login("bob", "correct horse");
  assert.deepEqual(accounts.current, bob);
  assert.deepEqual(accounts.all, [alice, bob]);
  openWindow();
  assert.deepEqual(accounts.use(alice.device), alice);
  assert.deepEqual(accounts.current, alice);
  assert.throws(() => accounts.use("ff"), { code: "misconfigured" });
  assert.deepEqual(accounts.current, alice);
});

/** `sessionStorage` belongs to a window. */
const openWindow = () => provide("sessionStorage");

/** Storage keeps its entries as properties, as in browsers. */
const STORAGE = {
  getItem(this: Record<string, string>, key: string) {
    return this[key] ?? null;
  },
  setItem(this: Record<string, string>, key: string, value: string) {
    this[key] = value;
  },
  removeItem(this: Record<string, string>, key: string) {
    delete this[key];
  },
};

function provide(name: string): void {
  Object.defineProperty(globalThis, name, { value: Object.create(STORAGE), configurable: true });
}
