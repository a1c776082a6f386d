/** A load balancer in front of some nodes, with an address for one browser. */

import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";

export class Balancer {
  /** While this is false, pages load but get no session. */
  isOpen = true;
  readonly #ports: readonly number[];
  readonly #server = createServer((browser) => void this.#admit(browser));
  readonly #sessions = new Set<Socket>();

  private constructor(ports: readonly number[]) {
    this.#ports = ports;
  }

  /** Connections go to the first of these ports that accepts them. */
  static async open(ports: readonly number[]): Promise<Balancer> {
    const balancer = new Balancer(ports);
    balancer.#server.listen(0, "127.0.0.1");
    await once(balancer.#server, "listening");
    return balancer;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Ends all sessions, and refuses new ones. */
  shut(): void {
    this.isOpen = false;
    for (const session of this.#sessions) session.destroy();
  }

  close(): void {
    this.shut();
    this.#server.close();
  }

  async #admit(browser: Socket): Promise<void> {
    browser.on("error", () => browser.destroy());
    browser.once("data", async (request: Buffer) => {
      browser.pause();
      const isSession = request.toString("latin1").startsWith("GET /v1/ws");
      const node = isSession && !this.isOpen ? undefined : await this.#reach();
      if (!node) {
        browser.destroy();
        return;
      }
      if (isSession) this.#sessions.add(browser);
      for (const [one, other] of [
        [browser, node],
        [node, browser],
      ] as const) {
        one.on("error", () => one.destroy());
        one.on("close", () => other.destroy());
      }
      browser.on("close", () => this.#sessions.delete(browser));
      node.write(request);
      node.pipe(browser).pipe(node);
    });
  }

  async #reach(): Promise<Socket | undefined> {
    for (const port of this.#ports) {
      const socket = connect(port, "127.0.0.1");
      try {
        await once(socket, "connect");
        return socket;
      } catch {
        // The node is gone; the next one may be there.
      }
    }
    return undefined;
  }
}
