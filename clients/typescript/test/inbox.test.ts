/** A long inbox on a real server. */

import assert from "node:assert/strict";
import { Crowd, firstScreen } from "./support/inbox.js";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";

scenario("a new device shows the newest of 2,000 channels after a small download", skip, async () => {
  const server = await Throng.startForFlood("crowd");
  try {
    const crowd = await Crowd.gather(server, "alice", 2000, 1);
    await crowd.write("old", 1);
    await crowd.arrived(2000);
    await crowd.write("new", 1, 50);
    await crowd.arrived(2050);
    crowd.close();
    const { last, bytes, requests } = await firstScreen(server, "alice", 2, 50, true);
    assert.deepEqual(
      last.filter((text) => !text.startsWith("new")),
      [],
    );
    assert.ok(bytes <= 64 * 1024 && requests <= 120, `${bytes} bytes, ${requests} requests`);

    // With HTTP it is one request. The session sends HELLO, AUTH, and perhaps the SYNC for the rest of the list.
    const screen = await firstScreen(server, "alice", 3, 50);
    assert.deepEqual([screen.last, screen.downloads], [last, 1]);
    assert.ok(screen.bytes <= 33 * 1024 && screen.requests <= 3, `${screen.bytes} bytes, ${screen.requests} frames`);
  } finally {
    await server.stop();
  }
});
