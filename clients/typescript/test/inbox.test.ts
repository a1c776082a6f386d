/** A long inbox on a real server. */

import assert from "node:assert/strict";
import { Crowd, firstScreen } from "./support/inbox.js";
import { scenario } from "./support/scenario.js";
import { Throng, skip } from "./support/throng.js";

scenario("a new device shows the newest of 2,000 channels after a small download", skip, async () => {
  const server = await Throng.start();
  try {
    const crowd = await Crowd.gather(server, "alice", 2000, 1);
    await crowd.write("old", 1);
    await crowd.arrived(2000);
    await crowd.write("new", 1, 50);
    await crowd.arrived(2050);
    crowd.close();
    const { last, bytes, requests } = await firstScreen(server, "alice", 2, 50);
    assert.deepEqual(last.filter((text) => !text.startsWith("new")), []);
    assert.ok(bytes <= 64 * 1024 && requests <= 120, `${bytes} bytes, ${requests} requests`);
  } finally {
    await server.stop();
  }
});
