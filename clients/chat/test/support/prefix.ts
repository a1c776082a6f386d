/** A proxy that serves a node below a path, as nginx does with `location /chat/ { proxy_pass http://node/; }`. */

import { once } from "node:events";
import { createServer, request } from "node:http";
import { connect, type AddressInfo } from "node:net";

/** `strays` lists the requests outside of the path. */
export async function serveBelow(prefix: string, node: string) {
  const { hostname, port } = new URL(node);
  const strays: string[] = [];
  const inner = (url = "") => (url.startsWith(`${prefix}/`) ? url.slice(prefix.length) : void strays.push(url));
  const proxy = createServer((incoming, outgoing) => {
    const { method, headers } = incoming;
    const path = inner(incoming.url);
    if (!path) return void outgoing.writeHead(404).end();
    const passed = request({ hostname, port, path, method, headers, agent: false }, (answer) => {
      answer.pipe(outgoing.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    incoming.pipe(passed.on("error", () => outgoing.destroy()));
  });
  proxy.on("upgrade", ({ url, headers }, browser) => {
    const fields = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    const socket = connect(Number(port), hostname);
    socket.write(`GET ${inner(url)} HTTP/1.1\r\n${fields.join("")}\r\n`);
    socket.on("error", () => browser.destroy()).pipe(browser.on("error", () => socket.destroy())).pipe(socket);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}${prefix}/`;
  return { url, strays, close: () => proxy.close().closeAllConnections() };
}
