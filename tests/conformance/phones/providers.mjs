// Stand-ins for APNs, FCM and Google's token service, on the HTTP/2 server of Node.js. `jose` verifies the tokens.

import assert from "node:assert/strict";
import { createPublicKey, randomUUID } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import net from "node:net";
import { text } from "node:stream/consumers";
import { APNS, FCM, certificate, jose } from "./rig.mjs";

export const fcmError = (code, status, errorCode, field) => {
  const details = [
    errorCode && { "@type": "type.googleapis.com/google.firebase.fcm.v1.FcmError", errorCode },
    field && { "@type": "type.googleapis.com/google.rpc.BadRequest", fieldViolations: [{ field }] },
  ];
  return [code, { error: { code, status, details: details.filter(Boolean) } }];
};

/** Answers for a failure that passes, for a device that is gone, and for a refusal of one notification. */
export const ANSWERS = {
  apns: {
    failed: [[400, { reason: "IdleTimeout" }], [429, { reason: "TooManyRequests" }], "reset"],
    dead: [[410, { reason: "Unregistered" }], [410, { reason: "ExpiredToken" }]],
    refused: [[403, { reason: "Forbidden" }], [413, { reason: "PayloadTooLarge" }]],
  },
  fcm: {
    failed: [fcmError(503, "UNAVAILABLE"), fcmError(429, "RESOURCE_EXHAUSTED", "QUOTA_EXCEEDED"), "reset"],
    dead: [fcmError(404, "NOT_FOUND", "UNREGISTERED"), fcmError(400, "INVALID_ARGUMENT", "INVALID_ARGUMENT", "message.token")],
    refused: [fcmError(400, "INVALID_ARGUMENT", "INVALID_ARGUMENT", "message.data"), fcmError(403, "PERMISSION_DENIED")],
  },
};

const NEVER_REPEATED = ["BadDeviceToken", "DeviceTokenNotForTopic", "Forbidden", "ExpiredToken", "Unregistered", "PayloadTooLarge"];

/** The seconds after which the provider's documentation allows a request to be repeated. */
function pauseAfter(provider, [status, body]) {
  if (provider === "fcm") return [400, 403, 404].includes(status) ? Infinity : 10;
  if (NEVER_REPEATED.includes(body?.reason)) return Infinity;
  return status >= 500 ? 15 * 60 : 0;
}

async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server.address().port;
}

export class Providers {
  /** Gets a valid request, and whether it is a repetition. Returns an answer, or nothing to accept it. */
  interfere = () => {};
  /** The hosts that cannot be reached. */
  down = new Set();
  /** What was wrong in requests. */
  faults = [];
  /** Verified tokens of both providers, with the names of their apps. */
  tokens = new Map();
  /** The requests for access tokens. */
  grants = [];
  sessions = [];
  #accepted = new Map();
  /** When each request that was not accepted may come again. */
  #notBefore = new Map();
  #tunnels = [];

  static async start() {
    const providers = new Providers();
    const options = { ...certificate, allowHTTP1: true, settings: { maxConcurrentStreams: 1 } };
    const server = http2.createSecureServer(options, (...exchange) => providers.#serve(...exchange));
    providers.port = await listen(server.on("session", (session) => providers.sessions.push(session)));
    const proxy = http.createServer().on("connect", ({ url }, client) => providers.#tunnel(url, client.on("error", () => {})));
    providers.proxy = `http://127.0.0.1:${await listen(proxy)}`;
    return providers;
  }

  /** The requests that were accepted for a device. */
  of({ token }) {
    return this.#accepted.get(token) ?? [];
  }

  /** The requests that the provider would still have if the device had been offline. */
  storedFor(device) {
    if (device.app in APNS) return this.of(device).filter(({ headers }) => headers["apns-expiration"] !== "0").slice(-1);
    const keyOf = ({ body }) => body.message.android.collapse_key;
    const keyless = this.of(device).filter((request) => !keyOf(request));
    const newest = new Map(this.of(device).filter(keyOf).map((request) => [keyOf(request), request]));
    return keyless.length > 100 ? [] : [...keyless, ...[...newest.values()].slice(-4)];
  }

  /** What its app has got, in order. */
  seenBy(device, requests = this.of(device)) {
    return requests.map(({ app, body }) => {
      const { type, user, channel, seq, badge } = body.message?.data ?? { ...body, ...body.aps };
      assert.deepEqual([app, user], [device.app, device.user]);
      return { type, channel, seq: Number(seq), badge: Number(badge) };
    });
  }

  /** Open connections stay open, and carry nothing more. */
  silence() {
    for (const socket of this.#tunnels) socket.unpipe();
  }

  #tunnel(url, client) {
    if (this.down.has(url.split(":")[0])) return client.end("HTTP/1.1 502 Bad Gateway\r\n\r\n");
    const onward = net.connect(this.port, "127.0.0.1").setNoDelay().on("error", () => client.destroy());
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    client.pipe(onward).pipe(client);
    this.#tunnels.push(client, onward);
  }

  async #serve(request, response) {
    const body = await text(request).catch(() => null);
    if (body === null) return;
    const answer = await this.#answer(request, body).catch((fault) => {
      this.faults.push(fault);
      return [403, { reason: "InvalidProviderToken" }];
    });
    if (answer === "reset") return request.stream.close(http2.constants.NGHTTP2_REFUSED_STREAM);
    response.writeHead(answer[0], { "content-type": "application/json", ...(answer[0] === 429 && { "retry-after": "1" }) });
    response.end(JSON.stringify(answer[1]));
  }

  async #answer({ url, headers, httpVersion, stream }, text) {
    if (url.endsWith("/token")) return this.#grant(`https://${headers.host}${url}`, headers, new URLSearchParams(text));
    assert.equal(httpVersion, "2.0");
    const [body, bearer] = [JSON.parse(text), /^bearer (.*)/i.exec(headers.authorization)[1]];
    headers[":authority"] = headers[":authority"].replace(/:443$/, "");
    const provider = headers[":authority"] === "fcm.googleapis.com" ? "fcm" : "apns";
    const app = this.tokens.get(bearer) ?? (provider === "apns" && (await this.#verify(bearer)));
    if (!app) return fcmError(401, "UNAUTHENTICATED");
    if (provider === "fcm") assert.equal(url, `/v1/projects/${FCM[app].project_id}/messages:send`);
    else assert.deepEqual([headers[":authority"], headers["apns-topic"]], [APNS[app].host, APNS[app].topic]);
    // APNs allows a second stream only after a valid token.
    if (stream.session?.localSettings.maxConcurrentStreams === 1) stream.session.settings({ maxConcurrentStreams: 100 });
    const request = { provider, app, headers, bearer, body, session: stream.session, token: body.message?.token ?? /^\/3\/device\/(\w+)$/.exec(url)[1] };
    const notBefore = this.#notBefore.get(url + text);
    assert(!(performance.now() < notBefore), `${provider} does not allow this repetition: ${text}`);
    const refusal = this.interfere(request, notBefore !== undefined);
    if (refusal) {
      // The node's clock counts whole milliseconds.
      this.#notBefore.set(url + text, performance.now() + pauseAfter(provider, refusal === "reset" ? [] : refusal) * 1000 - 2);
      return refusal;
    }
    this.#accepted.set(request.token, [...this.of(request), request]);
    return provider === "fcm" ? [200, { name: `projects/${FCM[app].project_id}/messages/1` }] : [200];
  }

  async #verify(bearer) {
    const [app, { key, teamId }] = Object.entries(APNS).find(([, { keyId }]) => keyId === jose.decodeProtectedHeader(bearer).kid);
    await jose.jwtVerify(bearer, createPublicKey(key), { algorithms: ["ES256"], issuer: teamId, maxTokenAge: "1h" });
    this.tokens.set(bearer, app);
    return app;
  }

  async #grant(audience, headers, form) {
    const assertion = form.get("assertion");
    const [app, account] = Object.entries(FCM).find(([, { client_email }]) => client_email === jose.decodeJwt(assertion).iss);
    const { payload } = await jose.jwtVerify(assertion, createPublicKey(account.private_key), { algorithms: ["RS256"], audience });
    assert(payload.scope.split(" ").includes("https://www.googleapis.com/auth/firebase.messaging"));
    const [type, claims, life] = [headers["content-type"].split(";")[0], Object.keys(payload).sort(), payload.exp - payload.iat];
    this.grants.push({ audience, type, grant: form.get("grant_type"), claims, life });
    const access_token = randomUUID();
    this.tokens.set(access_token, app);
    return [200, { access_token, token_type: "Bearer", expires_in: this.tokenSeconds ?? 3599 }];
  }
}
