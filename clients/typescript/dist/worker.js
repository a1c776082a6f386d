import {
  SignedOut
} from "./chunks/LSY6HNDM.js";
import {
  request
} from "./chunks/773TFW2F.js";

// src/worker.ts
var nameOf = (user) => `/throng-login/${user}`;
async function copy({ device, profile, refresh, refreshId }) {
  const name = nameOf(profile.id);
  if (!await caches.has(name)) return;
  const value = { device, refresh_token: refresh, request_id: refreshId };
  await (await caches.open(name)).put(name, Response.json(value));
}
async function unshareLogin(user) {
  await globalThis.caches?.delete(nameOf(user)).catch(() => {
  });
}
function workerLogins() {
  const store = {
    kind: "throng-store",
    logins: {
      // A copy that cannot be replaced must not stay.
      saved: async (login) => login && copy(login).catch(() => unshareLogin(login.profile.id)),
      loggedOut: unshareLogin,
      ended: unshareLogin,
      began() {
      },
      mirror() {
      }
    }
  };
  return store;
}
async function shareLogin(accounts) {
  const user = accounts.current?.profile.id;
  if (user && await isLoginShared(user)) return;
  if (user) await caches.open(nameOf(user));
  await accounts.refresh();
}
var read = async (user) => (await caches.match(nameOf(user)))?.json();
var isLoginShared = async (user) => !!await read(user);
async function sharedToken(user, url) {
  const { device } = await read(user) ?? {};
  return navigator.locks.request(`throng-token-${device}`, async () => {
    const found = await read(user);
    if (!found || found.device !== device) throw new SignedOut("the login is not shared");
    const body = { refresh_token: found.refresh_token, request_id: found.request_id };
    try {
      return (await request(url, "POST", "/v1/token", body)).access_token;
    } catch (error) {
      if (error.rule !== "reauthenticate") throw error;
      await unshareLogin(user);
      throw new SignedOut("the login has ended");
    }
  });
}
export {
  isLoginShared,
  shareLogin,
  sharedToken,
  unshareLogin,
  workerLogins
};
