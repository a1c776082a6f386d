// Keys, a real node and its users, for the checks of this folder. `./x phones` sets the variables.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHash, createPrivateKey, generateKeyPairSync, randomBytes } from "node:crypto";
import fs from "node:fs";
import { createRequire } from "node:module";
import os from "node:os";
import { setTimeout as sleep } from "node:timers/promises";

export const library = (modules, name) => createRequire(`${process.env[modules]}/`)(name);
export const jose = library("JOSE_MODULES", "jose");

const folder = fs.mkdtempSync(`${os.tmpdir()}/throng-phones-`);
const children = [];
process.on("exit", () => {
  for (const child of children) child.kill("SIGKILL");
  fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

// The stand-ins have the names of the real servers. Only processes of these checks trust their certificate.
const names = "subjectAltName=DNS:api.push.apple.com,DNS:api.sandbox.push.apple.com,DNS:*.googleapis.com";
const flags = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout key.pem -out cert.pem";
execFileSync("openssl", [...flags.split(" "), "-addext", names, "-addext", "basicConstraints=CA:FALSE"], { cwd: folder, stdio: "pipe" });
export const certificate = { key: fs.readFileSync(`${folder}/key.pem`), cert: fs.readFileSync(`${folder}/cert.pem`) };

const newKey = (...kind) => generateKeyPairSync(...kind).privateKey.export({ type: "pkcs8", format: "pem" });
const apple = (name, keyId, teamId, host) => ({ keyId, teamId, host, topic: `org.example.${name}`, key: newKey("ec", { namedCurve: "P-256" }) });
const google = (project_id) => ({
  type: "service_account",
  project_id,
  client_email: `push@${project_id}.example`,
  private_key: newKey("rsa", { modulusLength: 2048 }),
  token_uri: "https://oauth2.googleapis.com/token",
});
export const APNS = {
  ios: apple("ios", "KEY0000001", "TEAM000001", "api.push.apple.com"),
  beta: apple("beta", "KEY0000002", "TEAM000002", "api.sandbox.push.apple.com"),
};
export const FCM = { android: google("chat-1"), tablet: google("chat-2") };

let settings = "[limits]\npresence_grace_ms = 200\nhttp_idle_ms = 240000\n";
for (const [name, { key, keyId, teamId, topic, host }] of Object.entries(APNS)) {
  fs.writeFileSync(`${folder}/${name}.p8`, key);
  settings += `[push.apns.${name}]\nkey = "${name}.p8"\nkey_id = "${keyId}"\nteam_id = "${teamId}"\n`;
  settings += `bundle_id = "${topic}"\nsandbox = ${host.includes("sandbox")}\n`;
}
for (const [name, account] of Object.entries(FCM)) {
  fs.writeFileSync(`${folder}/${name}.json`, JSON.stringify(account));
  settings += `[push.fcm.${name}]\naccount = "${name}.json"\n`;
}
fs.writeFileSync(`${folder}/throng.toml`, settings);

/** Repeats a step until it no longer throws. */
export async function eventually(step, seconds = 120) {
  for (const end = Date.now() + seconds * 1000; ; await sleep(200)) {
    try {
      return await step();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

export class Node {
  /** It reaches the stand-ins as it would reach the internet through a proxy. */
  static async start(providers, ...flags) {
    const dir = `${folder}/node-${children.length}`;
    const listeners = ["--listen", "--peer-listen", "--ops-listen"].flatMap((flag) => [flag, "127.0.0.1:0"]);
    const files = ["--data-dir", dir, "--config", "throng.toml", "--ready-file", `${dir}.ready`];
    const env = { HTTPS_PROXY: providers.proxy, SSL_CERT_FILE: `${folder}/cert.pem` };
    const options = { env, cwd: folder, stdio: ["pipe", "ignore", fs.openSync(`${dir}.log`, "a")] };
    const child = spawn(process.env.THRONG_BIN, ["serve", ...listeners, ...files, "--exit-with-parent", ...flags], options);
    children.push(child);
    const ready = await eventually(() => child.exitCode ?? JSON.parse(fs.readFileSync(`${dir}.ready`)));
    const node = Object.assign(new Node(), { dir, ready });
    assert.equal(child.exitCode, null, node.log());
    return node;
  }

  log() {
    return fs.readFileSync(`${this.dir}.log`, "utf8");
  }

  async metric(name) {
    const metrics = await (await fetch(`http://${this.ready.ops}/metrics`)).text();
    return Number(new RegExp(`^throng_push_${name} (.*)`, "m").exec(metrics)[1]);
  }

  /** Logs a user in on a new device. With `app`, it subscribes. */
  async device(name, app) {
    this.key ??= createPrivateKey({ key: fs.readFileSync(`${this.dir}/keys/token.pk8`), format: "der", type: "pkcs8" });
    const claims = new jose.SignJWT({ iss: "throng", aud: "throng", sub: name, dev: randomBytes(8).toString("hex") });
    const login = await claims.setProtectedHeader({ alg: "EdDSA" }).setIssuedAt().setExpirationTime("1h").sign(this.key);
    const user = createHash("sha256").update(`throng-user\0throng\0${name}`).digest("hex").slice(0, 32); // SPEC W-ID-1
    const token = app in APNS ? randomBytes(32).toString("hex") : `id:APA91b${randomBytes(100).toString("base64url")}`;
    const device = Object.assign(new Device(), { url: `http://${this.ready.websocket}`, login, user, app, token });
    if (app) await device.ask("PUT", "/v1/devices/self/push", { app, token });
    return device;
  }
}

class Device {
  async ask(method, path, body) {
    const headers = { authorization: `Bearer ${this.login}`, "content-type": "application/json" };
    const [status, text] = await eventually(async () => {
      const answer = await fetch(this.url + path, { method, headers, body: JSON.stringify(body), signal: AbortSignal.timeout(60_000) });
      const text = await answer.text();
      assert(![429, 503].includes(answer.status), text);
      return [answer.status, text];
    });
    assert(status < 300, `${method} ${path}: ${status} ${text}`);
    return text && JSON.parse(text);
  }

  /** Sends a message to a new group with the users of these devices. */
  async writeTo(...devices) {
    const { id } = await this.ask("POST", "/v1/channels", { class: "group", members: devices.map(({ user }) => user) });
    return this.writeAgain({ channel: id });
  }

  async writeAgain({ channel }) {
    return { channel, seq: (await this.ask("POST", `/v1/channels/${channel}/messages`, { text: "hello" })).seq };
  }

  read({ channel, seq }) {
    return this.ask("PUT", `/v1/channels/${channel}/read`, { seq });
  }
}
