/** Push subscriptions, with a browser and a server that only note what they are asked. */

import assert from "node:assert/strict";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { subscribe, unsubscribe } from "../src/push.js";

test("a subscription for an earlier key of the server is replaced", async () => {
  const log: string[] = [];
  const server = createServer(async (request, answer) => {
    const body = Buffer.concat(await request.toArray()).toString();
    log.push([request.method, request.url, request.headers.authorization, body].filter(Boolean).join(" "));
    if (request.method === "GET") answer.end('{"public_key":"new"}');
    else answer.writeHead(204).end();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const options = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: async () => "token" };

  let key: string | undefined = "old";
  const pushManager = {
    getSubscription: async () => ({ unsubscribe: async () => (key = undefined) }),
    subscribe: async ({ applicationServerKey }: { applicationServerKey: string }) => {
      if (key && key !== applicationServerKey) throw new DOMException("another key", "InvalidStateError");
      key = applicationServerKey;
      return { toJSON: () => ({ endpoint: "https://push.example" }) };
    },
  };
  await subscribe({ pushManager } as unknown as ServiceWorkerRegistration, options);
  await unsubscribe(options);
  server.close();
  assert.equal(key, "new");
  assert.deepEqual(log, [
    "GET /v1/push",
    'PUT /v1/devices/self/push Bearer token {"endpoint":"https://push.example"}',
    "DELETE /v1/devices/self/push Bearer token",
  ]);
});
