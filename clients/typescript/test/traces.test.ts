/**
 * The sessions in wire/tests/vectors/traces: the codec reads them, and the client acts on the server's side of them.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import { connect } from "../src/index.js";
import { decode, type Frame, split } from "../src/wire/frames.js";
import { FakeServer } from "./support/server.js";
import { until } from "./support/until.js";
import { FRAME_MAX, RULES, traces, unhex } from "./support/vectors.js";

test("every frame has the type of the trace", () => {
  const found = traces();
  assert.ok(found.length >= 16);
  for (const { name, steps } of found) {
    for (const { type, hex } of steps) {
      if (type) assert.equal(decode(split(unhex(hex), FRAME_MAX)[0]!)?.name, type, name);
    }
  }
});

for (const { name, about, steps } of traces()) {
  test(`${name}: ${about}`, async () => {
    const frames = steps.filter(({ from }) => from === "server").map(({ hex }) => unhex(hex));
    const last = decode(split(frames.at(-1)!, FRAME_MAX)[0]!)!;
    const server = new FakeServer();
    server.intercept = (frame, session) => {
      if (frame.name === "AUTH" && server.sessions.length === 1) for (const bytes of frames) session.sendRaw(bytes);
      return true;
    };
    const states: string[] = [];
    let tokens = 0;
    const client = connect({
      url: "http://throng.test",
      webSocket: server.WebSocket,
      token: async () => `${++tokens}`,
    });
    client.state.subscribe(() => states.push(client.state.snapshot.status));
    try {
      if (last.name === "CLOSE") {
        const rule = RULES[last.rule]!;
        if (rule === "give up") await until(() => states.at(-1) === "closed");
        else if (rule === "reauthenticate") await until(() => tokens === 2);
        else await until(() => states.includes("offline"));
      } else {
        // The session continues: the client still answers.
        await until(() => server.sessions[0]?.frames.some(({ name }) => name === "SYNC"));
        server.session.send("PING", { wantsAnswer: true, nonce: 2n ** 61n });
        const isAnswer = (frame: Frame) => frame.name === "PONG" && frame.nonce === 2n ** 61n;
        await until(() => server.session.frames.some(isAnswer));
      }
      const [first, second] = server.sessions[0]!.frames;
      assert.deepEqual([first!.name, second!.name], ["HELLO", "AUTH"]);
    } finally {
      await client.close();
    }
  });
}

test("malformed frames end the session with their code, never the page", async () => {
  const server = new FakeServer();
  const client = connect({ url: "http://throng.test", webSocket: server.WebSocket, token: async () => "alice:1" });
  await until(() => client.state.snapshot.status === "online");
  server.session.sendRaw(Uint8Array.of(4, 9, 0, 0x40, 0x2a));
  await until(() => server.sessions[0]!.closedWith === 4002);
  client.reconnect();
  await until(() => server.sessions.length === 2 && client.state.snapshot.status === "online");
  await client.close();
  assert.equal(server.session.closedWith, 1000);
});
