/** The backend of docs/use/backend.md, with the types that openapi-typescript makes. Arguments: the URL and a service token. */

import createClient from "openapi-fetch";
import type { components, paths } from "./throng.mjs";

declare const process: { argv: string[] };
type Problem = components["schemas"]["Problem"];

const [baseUrl, serviceToken] = process.argv.slice(2);
const clientOf = (token: string) => createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}` } });
const pause = () => new Promise((resolve) => setTimeout(resolve, 200));

/** Repeats a request while its rule says so, as during the first election. */
async function call<T>(request: () => Promise<{ data?: T; error?: Problem }>): Promise<T> {
  for (; ; await pause()) {
    const { data, error } = await request();
    if (!error) return data as T;
    if (error.rule !== "retry") throw new Error(error.detail);
  }
}

function expect(seen: unknown, expected: string): void {
  if (String(seen) !== expected) throw new Error(`${seen} is not ${expected}`);
}

const shop = clientOf(serviceToken);
const header = { "Throng-User": "sub:seller" };
const { id: channel } = await call(() =>
  shop.POST("/v1/channels", {
    params: { header: { ...header, "Idempotency-Key": "order 1042" } },
    body: { class: "group", members: ["sub:buyer"] },
  }),
);
const params = { path: { channel }, header };
await call(() => shop.PATCH("/v1/channels/{channel}", { params, body: { name: "Order 1042" } }));
await call(() =>
  shop.PUT("/v1/channels/{channel}/members/{user}", { params: { path: { channel, user: "sub:courier" }, header } }),
);
await call(() =>
  shop.POST("/v1/channels/{channel}/messages", {
    params: { path: { channel }, header: { ...header, "Idempotency-Key": "thanks 1042" } },
    body: { text: "Thank you for your order." },
  }),
);

const device = { subject: "buyer", device: "00112233aabbccdd" };
const buyer = clientOf((await call(() => shop.POST("/v1/service/tokens", { body: device }))).access_token);
const { events } = await call(() =>
  buyer.GET("/v1/channels/{channel}/events", { params: { path: { channel }, query: { after: 0 } } }),
);
expect(events.filter(({ kind }) => kind === "message").map(({ text }) => text), "Thank you for your order.");
const { error } = await buyer.PATCH("/v1/channels/{channel}", { params: { path: { channel } }, body: { name: "Mine" } });
expect(error?.code, "forbidden");

const erasure = { params: { path: { user: "sub:buyer" } } };
await call(() => shop.POST("/v1/service/users/{user}/erasure", erasure));
while ((await call(() => shop.GET("/v1/service/users/{user}/erasure", erasure))).state !== "erased") await pause();
console.log("the backend in TypeScript is done");
