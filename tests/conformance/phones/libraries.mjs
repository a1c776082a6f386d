// Sends the same notification and the same removal with a node and with the usual libraries, and compares the requests.

import assert from "node:assert/strict";
import http2 from "node:http2";
import tls from "node:tls";
import { APNS, FCM, certificate, eventually, jose, library } from "./rig.mjs";

/** These fields name the program or describe the transfer. */
const IGNORED = /^(content-length|accept-encoding|x-firebase-client|x-goog-api-client|access_token_auth)$/;

function comparable({ provider, headers, body, bearer }) {
  const fields = Object.fromEntries(Object.entries(headers).filter(([name]) => !IGNORED.test(name)));
  const token = provider === "apns" && { ...jose.decodeProtectedHeader(bearer), ...jose.decodeJwt(bearer), iat: 0 };
  return { ...fields, authorization: headers.authorization.replace(bearer, ""), token, body };
}

/** The host names of `firebase-admin` are fixed, so all TLS connections of this process go to the stand-ins. */
function redirect({ port }) {
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) delete process.env[name];
  const connect = tls.connect;
  tls.connect = (...args) => {
    const { servername, ALPNProtocols } = args.find((arg) => typeof arg === "object");
    return connect({ host: "127.0.0.1", port, servername, ALPNProtocols, ca: certificate.cert });
  };
}

/** `firebase-admin` sends the scheme with a colon, which the server of Node.js refuses. */
function correctScheme() {
  const connect = http2.connect;
  http2.connect = (...args) => {
    const session = connect(...args);
    const request = session.request.bind(session);
    return Object.assign(session, { request: (headers) => request({ ...headers, ":scheme": "https" }) });
  };
}

async function withNodeApn({ app, token }, payload, expiry) {
  const apn = library("APN_MODULES", "@parse/node-apn");
  const { type, user, channel, badge } = payload;
  const shown = { alert: "New message", sound: "default", threadId: channel, mutableContent: true, collapseId: user + channel };
  const kind = type === "removal" ? { contentAvailable: true, priority: 5 } : shown;
  const notification = new apn.Notification({ topic: APNS[app].topic, pushType: "alert", expiry, badge, payload, ...kind });
  const { failed } = await new apn.Provider({ token: APNS[app], production: app === "ios", requestTimeout: 60_000 }).send(notification, token);
  assert.deepEqual(failed, []);
}

async function withFirebaseAdmin({ app, token }, payload) {
  const { cert, initializeApp } = library("FIREBASE_MODULES", "firebase-admin/app");
  const { getMessaging } = library("FIREBASE_MODULES", "firebase-admin/messaging");
  const messaging = getMessaging(initializeApp({ credential: cert(FCM[app]) }, payload.type));
  const data = { ...payload, seq: `${payload.seq}`, badge: `${payload.badge}` };
  const android = { priority: payload.type === "removal" ? "normal" : "high", ttl: 86_400_000 };
  assert.ifError((await messaging.sendEach([{ token, data, android }])).responses[0].error);
}

export async function compare(providers, node, author) {
  redirect(providers);
  correctScheme();
  const phones = await Promise.all(["ios", "beta", "android"].map((app) => node.device("bob", app)));
  const message = await author.writeTo(phones[0]);
  for (const [type, badge] of [["notification", 1], ["removal", 0]]) {
    for (const phone of phones) {
      await eventually(() => assert.equal(providers.seenBy(phone).at(-1).type, type));
      const ours = providers.of(phone).at(-1);
      const expiry = Number(ours.headers["apns-expiration"]);
      assert(phone.app in FCM || type === "removal" || Math.abs(expiry - Date.now() / 1000 - 86_400) < 600);
      await (phone.app in FCM ? withFirebaseAdmin : withNodeApn)(phone, { type, user: phone.user, ...message, badge }, expiry);
      assert.deepEqual(comparable(ours), comparable(providers.of(phone).at(-1)));
    }
    await phones[0].read(message);
  }
  assert.deepEqual(providers.grants[0], providers.grants.at(-1));
}
