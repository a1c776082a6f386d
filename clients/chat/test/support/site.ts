/** Serves the stand-in below a path, without a browser's cache, and as any build. */

import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";

export class Site {
  network: "up" | "down" | "silent" = "up";
  /** Builds differ in the names of all their files. */
  build = 1;
  /** Paths that this server does not have, like one that is still to be upgraded. */
  missing: RegExp | undefined;
  #inner = "";
  readonly #server = createServer(async (request, response) => {
    const { method, url = "", headers } = request;
    if (this.network !== "up") return void (this.network === "down" && request.socket.destroy());
    const path = url.replace("/chat/", "/").replace(`-b${this.build}.`, ".");
    if (this.missing?.test(url)) return void response.writeHead(404).end();
    const body = method === "GET" ? null : Buffer.concat(await request.toArray());
    const authorization = headers.authorization ?? "";
    const answer = await fetch(this.#inner + path, { method, body, headers: { authorization } }).catch(() => {});
    if (!answer) return void response.destroy();
    const type = answer.headers.get("content-type") ?? "";
    const policy = answer.headers.get("content-security-policy") ?? "";
    const content = /html|javascript/.test(type)
      ? this.#rename(await answer.text())
      : Buffer.from(await answer.arrayBuffer());
    response.writeHead(answer.status, {
      "content-type": type,
      "content-security-policy": policy,
      "cache-control": "no-store",
    });
    response.end(content);
  }).on("upgrade", ({ headers }, browser) => {
    browser.on("error", () => {});
    if (this.network !== "up") return void browser.destroy();
    const node = connect(Number(new URL(this.#inner).port), "127.0.0.1").on("error", () => browser.destroy());
    node.write(
      `GET /v1/ws HTTP/1.1\r\n${Object.entries(headers)
        .map(([name, value]) => `${name}: ${value}\r\n`)
        .join("")}\r\n`,
    );
    node.pipe(browser).pipe(node);
  });

  #rename(text: string): string {
    const build = `-b${this.build}`;
    const renamed = text.replace(/(-[A-Z\d]{8}|-[a-f\d]{10})(\.(js|css|svg)")/g, `$1${build}$2`);
    return renamed.replace(/(id:"[a-f\d]{10})"/, `$1${build}"`);
  }

  /** `inner`: the address of the stand-in. */
  async listen(inner: string): Promise<string> {
    this.#inner = inner;
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/chat/`;
  }

  cut(): void {
    this.#server.closeAllConnections();
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }
}
