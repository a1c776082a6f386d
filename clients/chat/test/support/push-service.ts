/** The push service of a browser: takes encrypted messages (RFC 8291), and decrypts them as the browser does. */

import { createDecipheriv, createECDH, hkdfSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";

export class PushService {
  readonly messages: string[] = [];
  /** The statuses with which it refuses subscriptions, by their numbers from 1. */
  readonly refusals = new Map<number, number>();
  readonly #keys = createECDH("prime256v1");
  readonly #secret = randomBytes(16);
  readonly #server = createServer(async (request, response) => {
    const message = this.#decrypt(Buffer.concat(await request.toArray()));
    const refusal = this.refusals.get(Number(request.url?.slice(1)));
    if (!refusal) this.messages.push(message);
    response.writeHead(refusal ?? 201).end();
  });

  static async start(): Promise<PushService> {
    const service = new PushService();
    service.#keys.generateKeys();
    service.#server.listen(0, "127.0.0.1");
    await once(service.#server, "listening");
    service.#server.unref(); // a test that fails does not stop it
    return service;
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /**
   * The page subscribes here, because a browser under test has no push service. After `unsubscribe`, it gets the next
   * number, unless `localStorage.pushIsStuck` is set.
   */
  async serve(page: Page): Promise<void> {
    const origin = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    const keys = { p256dh: this.#keys.getPublicKey("base64url"), auth: this.#secret.toString("base64url") };
    await page.addInitScript(
      ({ origin, keys }) => {
        const current = async () => {
          const number = Number(localStorage.pushNumber ?? 1);
          const endpoint = `${origin}/${number}`;
          const unsubscribe = async () => !localStorage.pushIsStuck && !!(localStorage.pushNumber = number + 1);
          const subscription = { endpoint, options: {}, unsubscribe, toJSON: () => ({ endpoint, keys }) };
          return subscription as unknown as PushSubscription;
        };
        Object.assign(PushManager.prototype, { subscribe: current, getSubscription: current });
      },
      { origin, keys },
    );
  }

  #decrypt(body: Buffer): string {
    const [salt, sender, text] = [body.subarray(0, 16), body.subarray(21, 86), body.subarray(86)];
    const derive = (key: Buffer, salt: Buffer, info: Buffer | string, length: number) =>
      Buffer.from(hkdfSync("sha256", key, salt, info, length));
    const info = Buffer.concat([Buffer.from("WebPush: info\0"), this.#keys.getPublicKey(), sender]);
    const key = derive(this.#keys.computeSecret(sender), this.#secret, info, 32);
    const nonce = derive(key, salt, "Content-Encoding: nonce\0", 12);
    const cipher = createDecipheriv("aes-128-gcm", derive(key, salt, "Content-Encoding: aes128gcm\0", 16), nonce);
    cipher.setAuthTag(text.subarray(-16));
    const padded = Buffer.concat([cipher.update(text.subarray(0, -16)), cipher.final()]);
    return padded.subarray(0, padded.lastIndexOf(2)).toString();
  }
}
