/** What a client asks for when it opens a channel. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { connect } from "../src/index.js";
import { Freshness } from "../src/wire/values.js";
import { FakeServer } from "./support/server.js";
import { until } from "./support/until.js";

test("clients ask for the same page after SUBSCRIBED, however old the last event in their lists is", async (context) => {
  for (const missed of [0, 3, 49, 50, 120]) {
    const server = new FakeServer();
    const direct = server.direct("alice", "bob");
    while (direct.events.length < 300 - missed) server.say(direct, "bob", "old");
    const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => "alice:1" });
    context.after(() => client.close());
    await until(() => client.channels.snapshot[0]?.last?.sender);
    while (direct.events.length < 300) server.say(direct, "bob", "new", true);
    const { frames } = server.session;
    frames.length = 0;
    const { events } = client.channel(direct.id);
    events.subscribe(() => {});
    await until(() => !events.snapshot.loading && events.snapshot.events.length >= 50);
    await client.close();
    const asked = frames.flatMap((frame) =>
      frame.name === "FETCH" ? [[frame.after, frame.limit, frame.freshness]] : [],
    );
    assert.deepEqual([frames[0]!.name, asked], ["SUBSCRIBE", [[250, 50, Freshness.AtLeast]]], `${missed} missed`);
    const [shown, stored] = [events.snapshot.events, direct.events].map((all) => all.slice(-50).map(({ seq }) => seq));
    assert.deepEqual(shown, stored);
  }
});
