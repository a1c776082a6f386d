import {
  request
} from "./chunks/773TFW2F.js";

// src/push.ts
var SUBSCRIPTION = "/v1/devices/self/push";
async function subscribe(worker, { token, url }) {
  const { public_key: applicationServerKey } = await request(url, "GET", "/v1/push");
  const ask = () => worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const subscription = await ask().catch(async (error) => {
    if (error.name !== "InvalidStateError") throw error;
    await (await worker.pushManager.getSubscription())?.unsubscribe();
    return ask();
  });
  await request(url, "PUT", SUBSCRIPTION, subscription.toJSON(), await token({ refused: false }));
}
async function unsubscribe({ token, url }) {
  await request(url, "DELETE", SUBSCRIPTION, void 0, await token({ refused: false }));
}
export {
  subscribe,
  unsubscribe
};
