import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounts, Client, ConnectionState, Profile } from "@throng/client";
import { People } from "../../src/people.ts";
import { Value } from "../../src/value.ts";

const profile = (id: string): Profile => ({ id, name: id, displayName: "" });

test("names load after a request for them failed", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const asked: string[] = [];
  const profiles = async (ids: readonly string[]) => {
    asked.push(ids.join());
    if (asked.length === 1) throw new Error("502");
    return ids.map(profile);
  };
  const accounts = { profiles } as Partial<Accounts> as Accounts;
  const state = new Value<ConnectionState>({ status: "online", transport: "websocket" });
  const client = { state } as Partial<Client> as Client;
  const people = new People(client, accounts, profile("me"));
  const settle = () => new Promise((resolve) => setImmediate(resolve));

  assert.equal(people.nameOf("bob"), undefined);
  await settle();
  assert.equal(people.nameOf("carol"), undefined);
  await settle();
  assert.deepEqual(asked, ["bob"]);
  mock.timers.tick(5_000);
  await settle();
  assert.deepEqual(asked, ["bob", "bob,carol"]);
  assert.deepEqual(["bob", "carol"].map(people.nameOf), ["bob", "carol"]);
});
