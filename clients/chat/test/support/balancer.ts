/** A reverse proxy in front of some nodes. They have no public URL, so discovery shows browsers no way around it. */

import { once } from "node:events";
import { Agent, createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";
import { pipeline } from "node:stream/promises";

/** With THRONG_TRANSPORT=poll, every server of the tests refuses WebSockets. */
export const OVER_POLLS = process.env.THRONG_TRANSPORT === "poll";

interface Options {
  /** Serves the nodes below a path, as nginx does with `location /chat/ { proxy_pass http://node/; }`. */
  readonly prefix?: string;
  /** Each request goes to the next node. Otherwise all go to the first one that accepts them. */
  readonly isSpread?: boolean;
}

export class Balancer {
  /** While this is false, pages load but get no session. */
  isOpen = true;
  upgrades: "pass" | "refuse" | "hang" = OVER_POLLS ? "refuse" : "pass";
  /** Requests outside of the prefix. */
  readonly strays: string[] = [];
  /** The ports of the nodes that have answered a poll or a call. */
  readonly polled = new Set<number>();
  /** The polls in flight. */
  readonly polls = new Set<ServerResponse>();
  readonly sockets = new Set<Duplex>();
  readonly #ports: number[];
  readonly #options: Options;
  readonly #agent = new Agent({ keepAlive: true, timeout: 2000 });
  readonly #hanging = new Set<Duplex>();
  readonly #server = createServer((incoming, outgoing) => {
    this.#pass(incoming, outgoing).catch(() => outgoing.destroy());
  });

  private constructor(ports: readonly number[], options: Options) {
    this.#ports = [...ports];
    this.#options = options;
    this.#server.on("upgrade", (incoming, browser) => void this.#upgrade(incoming, browser));
  }

  static async open(ports: readonly number[], options: Options = {}): Promise<Balancer> {
    const balancer = new Balancer(ports, options);
    await once(balancer.#server.listen(0, "127.0.0.1"), "listening");
    return balancer;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}${this.#options.prefix ?? ""}`;
  }

  /** Ends all sessions, and refuses new ones. */
  shut(): void {
    this.isOpen = false;
    for (const session of [...this.sockets, ...this.polls, ...this.#hanging]) session.destroy();
  }

  close(): void {
    this.shut();
    this.#server.close().closeAllConnections();
    this.#agent.destroy();
  }

  /** The path at the nodes. */
  #inner(url = ""): string | undefined {
    const { prefix = "" } = this.#options;
    return url.startsWith(`${prefix}/`) ? url.slice(prefix.length) : void this.strays.push(url);
  }

  async #pass(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const { method, headers } = incoming;
    const path = this.#inner(incoming.url);
    if (!path) return void outgoing.writeHead(404).end();
    const isSession = /^\/v1\/(poll|call)\b/.test(path);
    if (isSession && !this.isOpen) return void outgoing.writeHead(502).end();
    if (path.startsWith("/v1/poll")) this.polls.add(outgoing);
    const gone = new AbortController();
    outgoing.on("close", () => {
      this.polls.delete(outgoing);
      if (!outgoing.writableFinished) gone.abort();
    });
    const body = Buffer.concat(await incoming.toArray());
    if (this.#options.isSpread) this.#ports.push(this.#ports.shift() ?? 0);
    for (const port of [...this.#ports]) {
      const passed = request({
        host: "127.0.0.1",
        port,
        path,
        method,
        headers,
        agent: this.#agent,
        signal: gone.signal,
      });
      passed.on("error", () => {}).end(body);
      const [answer] = await once(passed, "response").catch(() => []);
      if (!answer) continue; // the node is gone; the next one may be there
      if (isSession) this.polled.add(port);
      return pipeline(answer, outgoing.writeHead(answer.statusCode, answer.headers));
    }
    outgoing.writeHead(502).end();
  }

  async #upgrade({ url, headers }: IncomingMessage, browser: Duplex): Promise<void> {
    browser.on("error", () => browser.destroy());
    if (this.upgrades === "hang") return void this.#hanging.add(browser);
    if (this.upgrades === "refuse" || !this.isOpen) return void browser.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    for (const port of this.#ports) {
      const node = connect(port, "127.0.0.1");
      if (!(await once(node, "connect").catch(() => false))) continue;
      this.sockets.add(browser);
      node.on("error", () => node.destroy()).on("close", () => browser.destroy());
      browser.on("close", () => {
        node.destroy();
        this.sockets.delete(browser);
      });
      const fields = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
      node.write(`GET ${this.#inner(url)} HTTP/1.1\r\n${fields.join("")}\r\n`);
      return void node.pipe(browser).pipe(node);
    }
    browser.destroy();
  }
}
