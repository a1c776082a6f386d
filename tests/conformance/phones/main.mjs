// Runs all checks at once, each with a separate node and stand-ins. The argument is the number of people who are away.

import assert from "node:assert/strict";
import { crowd } from "./crowd.mjs";
import { compare } from "./libraries.mjs";
import { connections, outage, pushRole, tokens } from "./outages.mjs";
import { Providers } from "./providers.mjs";
import { Node, library } from "./rig.mjs";
import { badTokens, offline, serverErrors, stuckConnection } from "./rules.mjs";

const checks = {
  "everyone is notified, and only dead devices are removed": (...rig) => crowd(...rig, Number(process.argv[2])),
  "requests equal those of node-apn and firebase-admin": compare,
  "a provider that is down is logged once, and delays no other": outage,
  "closed and silent connections are replaced": connections,
  "a connection on which APNs refuses every token is replaced": stuckConnection,
  "revoked and expired access tokens are replaced": tokens,
  "repetitions wait as long as the providers demand, but newer messages do not": serverErrors,
  "a bad device token ends once another one has proven the settings": badTokens,
  "neither a busy chat nor a removal displaces what waits for an offline phone": offline,
  "a process with the push role reaches apps": pushRole,
};

// Loading them later would keep the stand-ins from answering.
library("APN_MODULES", "@parse/node-apn");
library("FIREBASE_MODULES", "firebase-admin/app");
library("FIREBASE_MODULES", "firebase-admin/messaging");

let failed = 0;
async function run([name, check]) {
  const providers = await Providers.start();
  const node = await Node.start(providers, "--shards", "4", "--role", "gateway,router,storage");
  try {
    const figures = await check(providers, node, await node.device("alice"));
    assert.equal(providers.faults.length, 0);
    console.log(`ok ${name}`, figures ?? "");
  } catch (error) {
    failed += 1;
    console.log(`FAILED ${name}`, error, providers.faults[0] ?? "", node.log().slice(-2_000));
  }
}
await Promise.all(Object.entries(checks).map(run));
console.log(`${Object.keys(checks).length - failed} passed, ${failed} failed`);
process.exit(failed ? 1 : 0);
