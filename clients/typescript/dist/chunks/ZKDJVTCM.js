import {
  profileOf
} from "./DGTZS7NF.js";
import {
  exchange
} from "./6JAWZCNF.js";
import {
  checkId,
  checkNumber,
  checkType,
  demand
} from "./46XYUH5D.js";
import {
  httpAddressOf,
  request
} from "./773TFW2F.js";
import {
  HTTP_MS_MAX
} from "./P4MNVE7P.js";
import {
  failure,
  thrown
} from "./JNFHIPCI.js";

// src/directory/requests.ts
var cardOf = ({ id, name, topic, avatar, members }) => ({ id, name: name ?? "", topic: topic ?? "", avatar: avatar ?? "", members });
var channelPath = (id) => `/v1/channels/${checkId(id, "channel")}`;
var query = (text) => new URLSearchParams({ q: checkType(text, "text", "string") });
function invitationPath(code) {
  if (/^[\w-][\w.~-]*$/.test(checkType(code, "code", "string"))) return `/v1/invitations/${code}`;
  throw thrown(failure("not_found", "this is not the code of an invitation", "give up"));
}
async function raw({ url }, method, path, token, body) {
  const headers = token ? { authorization: `Bearer ${token}` } : void 0;
  const signal = body ? void 0 : AbortSignal.timeout(HTTP_MS_MAX);
  try {
    return JSON.parse((await exchange({ method, address: httpAddressOf(path, url), headers, body }, signal)).text);
  } catch (error) {
    throw error.rule ? error : thrown(failure("offline", error.message));
  }
}
async function call(server, method, path, body) {
  const send = async (refused) => {
    const token = await server.token({ refused });
    if (body instanceof Blob) return raw(server, method, path, token, body);
    return request(server.url, method, path, body, token);
  };
  return send(false).catch((error) => error.rule === "reauthenticate" ? send(true) : Promise.reject(error));
}
function putPhoto(server, path, photo) {
  demand(photo, "photo", photo === null || photo instanceof Blob, "a Blob, or null");
  return call(server, photo ? "PUT" : "DELETE", `${path}/photo`, photo ?? void 0);
}
function httpDirectory({ token, url }) {
  httpAddressOf("/", url);
  const server = { token: checkType(token, "token", "function"), url };
  return {
    people: async (text) => (await call(server, "GET", `/v1/users?${query(text)}`)).users.map(profileOf),
    async groups(text = "") {
      const path = text ? `/v1/directory?${query(text)}` : "/v1/directory";
      return (await call(server, "GET", path)).groups.map(cardOf);
    },
    async setFindable(isFindable) {
      return profileOf(await call(server, "PATCH", "/v1/me", { findable: checkType(isFindable, "isFindable", "boolean") }));
    },
    isListed: async (id) => !!(await call(server, "GET", channelPath(id))).settings.listed,
    async setListed(id, isListed) {
      await call(server, "PATCH", channelPath(id), { listed: checkType(isListed, "isListed", "boolean") });
    },
    setPhoto: async (photo) => profileOf(await putPhoto(server, "/v1/me", photo)),
    setGroupPhoto: async (id, photo) => void await putPhoto(server, channelPath(id), photo),
    invite: async (id, days = 7) => call(server, "POST", `${channelPath(id)}/invitations`, { days: checkNumber(days, "days") }),
    async invitation(code) {
      const { group, inviter, expires } = await raw(server, "GET", invitationPath(code));
      return { group: cardOf(group), inviter: inviter ? profileOf(inviter) : void 0, expires };
    },
    accept: async (code) => (await call(server, "POST", invitationPath(code))).id,
    revoke: async (id) => call(server, "DELETE", `${channelPath(id)}/invitations`),
    webhooks: async (id) => (await call(server, "GET", `${channelPath(id)}/hooks`)).hooks,
    async addWebhook(id, name) {
      const { path, ...hook } = await call(server, "POST", `${channelPath(id)}/hooks`, { name });
      return { ...hook, url: String(httpAddressOf(path, url)) };
    },
    removeWebhook: async (id, hook) => call(server, "DELETE", `${channelPath(id)}/hooks/${checkId(hook, "webhook")}`),
    deleteGroup: async (id) => call(server, "DELETE", channelPath(id))
  };
}

export {
  call,
  httpDirectory
};
