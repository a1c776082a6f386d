/** The push service of a browser: takes encrypted messages (RFC 8291), and decrypts them as the browser does. */

import { createDecipheriv, createECDH, hkdfSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";

export class PushService {
  readonly messages: string[] = [];
  readonly #keys = createECDH("prime256v1");
  readonly #secret = randomBytes(16);
  readonly #server = createServer(async (request, response) => {
    this.messages.push(this.#decrypt(Buffer.concat(await request.toArray())));
    response.writeHead(201).end();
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

  /** The page subscribes here, because a browser under test has no push service. */
  async serve(page: Page): Promise<void> {
    const subscription = {
      endpoint: `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/alice`,
      keys: { p256dh: this.#keys.getPublicKey("base64url"), auth: this.#secret.toString("base64url") },
    };
    await page.addInitScript((json) => {
      PushManager.prototype.subscribe = async () => ({ toJSON: () => json }) as unknown as PushSubscription;
    }, subscription);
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
