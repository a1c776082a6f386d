// What `./x bench interfaces` does with the TypeScript SDK, with the arguments of `throng-reads sdk`.

import assert from "node:assert/strict";
import { connect } from "../../clients/typescript/dist/index.js";

/** Rows of the inbox, and the fewest messages of a page. */
const SCREEN = 50;

const [action, url, token, channel, times] = process.argv.slice(2);
const client = connect({ url, token: async () => token });

/** @returns {Promise<void>} */
function firstScreen() {
  return new Promise((resolve) => {
    client.channels.subscribe(() => {
      if (client.channels.snapshot.length >= SCREEN) resolve();
    });
  });
}

/** @type {Record<string, () => Promise<void>>} */
const actions = {
  inbox: firstScreen,
  async history() {
    const events = await client.channel(channel).history({ after: 0 });
    assert.ok(events.length >= SCREEN, `only ${events.length} events`);
  },
  async send() {
    const { outcome } = await client.channel(channel).send("See you at six.");
    assert.equal(outcome, "stored");
  },
};

// An app opens a chat from its inbox.
if (action !== "inbox") await firstScreen();
for (let done = 0; done < Number(times); done++) await actions[action]();
await client.close();
