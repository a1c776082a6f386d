/** More messages at once than the client keeps in memory. */

import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Client } from "../src/api.js";
import { connect } from "../src/index.js";
import { SENDS_MAX } from "../src/limits.js";
import { FakeServer } from "./support/server.js";
import { until } from "./support/until.js";

let client: Client;
afterEach(() => client.close());

/** alice's chat with bob. */
async function stage() {
  const server = new FakeServer();
  const direct = server.direct("alice", "bob");
  client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => "alice:1" });
  await until(() => client.channels.snapshot[0]?.last);
  return { server, direct, channel: client.channel(direct.id) };
}

test("stored messages do not fill the outbox of a channel that no screen shows", async () => {
  const { server, direct, channel } = await stage();
  // The inbox is slower than the sends, or does not follow the channel because it is large.
  server.intercept = ({ name }) => name === "SYNC";
  for (let sent = 0; sent <= SENDS_MAX; sent += 100) {
    const outcomes = await Promise.all(Array.from({ length: 100 }, () => channel.send("a")));
    assert.deepEqual(outcomes.find(({ outcome }) => outcome !== "stored"), undefined, `after ${sent}`);
  }
  assert.equal(server.messages(direct), SENDS_MAX + 100);
});
