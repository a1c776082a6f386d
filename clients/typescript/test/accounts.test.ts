/** Accounts over HTTP, against a server that follows the API's documentation. */

import assert from "node:assert/strict";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, test } from "node:test";
import { Accounts } from "../src/accounts.js";

const PROFILE = { id: "a".repeat(32), name: "alice", display_name: "Alice" };

let server: Server;
let url: string;
/** Requests as "METHOD /path token". */
let asked: string[];
/** The number of the valid tokens. */
let valid: number;
let expiresIn: number;
let devices = 0;

beforeEach(async () => {
  [asked, valid, expiresIn] = [[], 1, 3600];
  server = createServer(async (request, answer) => {
    const { method, url: path, headers } = request;
    const [, bearer] = /^Bearer (.*)$/.exec(headers.authorization ?? "") ?? [];
    asked.push([method, path, bearer].filter((word) => word).join(" "));
    let text = "";
    for await (const part of request) text += part;
    const body = text ? JSON.parse(text) : {};
    const send = (status: number, json?: object) => answer.writeHead(status).end(json && JSON.stringify(json));
    const refuse = (status: number, code: string, rule: string) => send(status, { status, code, rule, detail: "no" });
    const tokens = () => ({
      access_token: `access-${valid}`,
      expires_in: expiresIn,
      refresh_token: `refresh-${valid}`,
    });
    if (path === "/v1/accounts" && body.name === "taken") return refuse(409, "conflict", "give up");
    const device = () => `${++devices}`.padStart(16, "0");
    if (path === "/v1/accounts") return send(201, { ...tokens(), device: device(), profile: PROFILE });
    if (path === "/v1/token") {
      if (body.refresh_token !== `refresh-${valid}`) return refuse(401, "token_invalid", "reauthenticate");
      valid++;
      return send(200, tokens());
    }
    if (bearer !== `access-${valid}`) return refuse(401, "token_expired", "reauthenticate");
    if (path === "/v1/logout") return send(204);
    if (path === "/v1/me") return send(200, { ...PROFILE, ...body });
    if (path === "/v1/users?name=alice" || path!.startsWith("/v1/users?ids=")) return send(200, { users: [PROFILE] });
    return send(200, { users: [] });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(() => void server.close());

async function signedUp(): Promise<Accounts> {
  const accounts = new Accounts({ url });
  await accounts.signUp("alice", "correct horse", "Alice");
  asked = [];
  return accounts;
}

test("sign up, look people up, log out", async () => {
  assert.equal(new Accounts({ url }).current, undefined);
  const accounts = new Accounts({ url });
  const taken = { name: "ThrongError", code: "conflict", rule: "give up" };
  await assert.rejects(accounts.signUp("taken", "correct horse"), taken);
  const { device, profile } = await accounts.signUp("alice", "correct horse", "Alice");
  assert.deepEqual([device.length, profile.displayName], [16, "Alice"]);
  assert.deepEqual(accounts.current, { device, profile, before: [] });
  assert.equal(await accounts.token(), "access-1");
  assert.equal((await accounts.find("alice"))!.id, PROFILE.id);
  assert.equal(await accounts.find("nobody"), undefined);
  assert.equal((await accounts.rename("Al")).displayName, "Al");
  assert.equal(accounts.current?.profile.displayName, "Al");
  await accounts.logout();
  assert.equal(accounts.current, undefined);
  await assert.rejects(accounts.token(), { name: "SignedOut" });
});

test("profiles are asked for once, a hundred at a time", async () => {
  const accounts = await signedUp();
  const ids = [PROFILE.id, ...Array.from({ length: 120 }, (_, at) => at.toString(16).padStart(32, "0"))];
  assert.equal((await accounts.profiles(ids)).length, 1);
  assert.equal(asked.length, 2);
  assert.equal((await accounts.profiles([PROFILE.id])).length, 1);
  assert.equal(asked.length, 2);
});

test("an expired or refused token is renewed once, whoever asks", async () => {
  const accounts = await signedUp();
  await accounts.token();
  const refused = { refused: true };
  const tokens = await Promise.all([accounts.token(refused), accounts.token(refused), accounts.refresh()]);
  assert.deepEqual(tokens, ["access-2", "access-2", "access-2"]);
  assert.deepEqual(asked, ["POST /v1/token"]);
  expiresIn = 10;
  await accounts.refresh();
  asked = [];
  await accounts.token();
  assert.deepEqual(asked, ["POST /v1/token"], "it would expire too soon");
});

test("a refresh belongs to the account that it began with", async ({ mock }) => {
  mock.method(globalThis, "fetch", async (_: URL, { body }: { body: string }) => {
    const { name, refresh_token: used } = JSON.parse(body);
    const tokens = { access_token: name ? `${name} 1` : `${used} 2`, expires_in: 3600, refresh_token: name ?? used };
    return Response.json({ ...tokens, device: name, profile: PROFILE });
  });
  const accounts = new Accounts({ url });
  for (const name of ["alice", "bob"]) await accounts.login(name, "correct horse");
  accounts.use("alice");
  const first = accounts.refresh();
  accounts.use("bob");
  assert.deepEqual(await Promise.all([first, accounts.refresh()]), ["alice 2", "bob 2"]);
  assert.equal(await accounts.token(), "bob 2");
  accounts.use("alice");
  assert.equal(await accounts.token(), "alice 2");
});

test("a refresh whose answer was lost is repeated with its id, and the next one has another", async ({ mock }) => {
  const accounts = await signedUp();
  const ids: string[] = [];
  mock.method(globalThis, "fetch", async (_: URL, { body }: { body: string }) => {
    if (ids.push(JSON.parse(body).request_id) === 1) throw new Error("the answer is lost");
    return Response.json({ access_token: `access-${ids.length}`, expires_in: 3600, refresh_token: "next" });
  });
  await assert.rejects(accounts.refresh(), { code: "offline" });
  await accounts.refresh();
  await accounts.refresh();
  assert.deepEqual(
    ids.map((id) => id === ids[0]),
    [true, true, false],
  );
  assert.ok(
    ids.every(({ length }) => length >= 16 && length <= 64),
    ids.join(),
  );
});

test("a logout is final, also for a refresh that ends after it", async ({ mock }) => {
  const accounts = await signedUp();
  let answer = (_: Response) => {};
  const answered = new Promise<Response>((resolve) => (answer = resolve));
  mock.method(globalThis, "fetch", async ({ pathname }: URL) => (pathname === "/v1/token" ? answered : new Response()));
  const refresh = assert.rejects(accounts.refresh(), { name: "SignedOut" });
  await accounts.logout();
  answer(Response.json({ access_token: "late", expires_in: 3600, refresh_token: "late" }));
  await refresh;
  assert.deepEqual([accounts.current, accounts.all], [undefined, []]);
});

test("a profile belongs to the account that asked for it", async ({ mock }) => {
  const profileOf = (name: string) => ({ id: name.padStart(32, "0"), name, display_name: name });
  type Request = { body?: string; headers: Record<string, string> };
  mock.method(globalThis, "fetch", async (path: URL, { body, headers }: Request) => {
    const { name = headers.authorization?.slice(7), display_name } = JSON.parse(body ?? "{}");
    if (path.pathname === "/v1/me") return Response.json({ ...profileOf(name), display_name });
    return Response.json({ access_token: name, expires_in: 3600, device: name, profile: profileOf(name) });
  });
  const accounts = new Accounts({ url });
  for (const name of ["alice", "bob"]) await accounts.login(name, "correct horse");
  accounts.use("alice");
  const renamed = accounts.rename("Al");
  accounts.use("bob");
  assert.equal((await renamed).displayName, "Al");
  assert.deepEqual(
    accounts.all.map(({ profile }) => profile.displayName),
    ["Al", "bob"],
  );
});

test("a full storage does not bring old tokens back", async (context) => {
  const stored = new Map<string, string>();
  let isFull = false;
  const storage = {
    getItem: (key: string) => stored.get(key) ?? null,
    removeItem: (key: string) => stored.delete(key),
    setItem(key: string, value: string) {
      if (isFull) throw new Error("full");
      stored.set(key, value);
    },
  };
  Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
  context.after(() => Reflect.deleteProperty(globalThis, "localStorage"));
  const accounts = await signedUp();
  isFull = true;
  assert.equal(await accounts.refresh(), "access-2");
  assert.equal(await accounts.token(), "access-2");
  assert.equal(await accounts.refresh(), "access-3");
});

test("only a logout deletes unsent messages", async (context) => {
  const deleted: string[] = [];
  Object.assign(globalThis, { indexedDB: { deleteDatabase: (name: string) => deleted.push(name) } });
  context.after(() => Reflect.deleteProperty(globalThis, "indexedDB"));
  const accounts = await signedUp();
  const first = accounts.current!;
  assert.deepEqual(first.before, []);
  valid = 9;
  await assert.rejects(accounts.refresh(), { name: "SignedOut" });
  assert.deepEqual([accounts.current, deleted], [undefined, []]);
  const second = await accounts.signUp("alice", "correct horse");
  assert.notEqual(second.device, first.device);
  assert.deepEqual(second.before, [first.device]);
  await accounts.logout();
  assert.deepEqual(
    deleted,
    [second, first].map(({ device }) => `throng-${device}`),
  );
  assert.deepEqual((await accounts.signUp("alice", "correct horse")).before, []);
});

test("a login that the server has ended signs out; one that it cannot check does not", async () => {
  const accounts = await signedUp();
  valid = 9;
  await assert.rejects(accounts.refresh(), { name: "SignedOut" });
  assert.equal(accounts.current, undefined);

  const others = await signedUp();
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  await assert.rejects(others.refresh(), { name: "ThrongError", code: "offline", rule: "retry" });
  assert.equal(others.current!.profile.name, "alice");
});
