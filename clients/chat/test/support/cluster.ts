/** Three real nodes on this machine. */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { userId } from "../../../typescript/src/base/ids.ts";
import { note } from "../../../typescript/test/support/scenario.ts";
import { PUBLIC_LIMITS } from "../../../typescript/test/support/throng.ts";
import { until, untilIs } from "../../../typescript/test/support/until.ts";
import { Balancer } from "./balancer.ts";

/** The program. Without it, tests with a cluster do not run. */
export const THRONG = process.env.THRONG_BIN ?? "";

interface Node {
  readonly pid: number;
  readonly port: number;
  /** Host and port for operations. */
  readonly ops: string;
}

export class Cluster {
  readonly nodes: readonly Node[];
  readonly #folder: string;
  readonly #process: ChildProcess;
  readonly #balancers: Balancer[] = [];

  private constructor(folder: string, process: ChildProcess, nodes: readonly Node[]) {
    this.#folder = folder;
    this.#process = process;
    this.nodes = nodes;
  }

  /** With `settings`, the configuration file, killed nodes start again. */
  static async start(settings?: string, env: NodeJS.ProcessEnv = PUBLIC_LIMITS): Promise<Cluster> {
    const folder = mkdtempSync(join(tmpdir(), "throng-cluster-"));
    const words = ["cluster", "start", "--nodes", "3", "--port", "0", "--data-dir", folder];
    if (settings !== undefined) {
      writeFileSync(`${folder}.toml`, settings);
      words.push("--restart", "--config", `${folder}.toml`);
    }
    const cluster = spawn(THRONG, words, { stdio: ["ignore", "pipe", "pipe"], env });
    let output = "";
    for (const stream of [cluster.stdout, cluster.stderr]) {
      stream.on("data", (data) => {
        output += data;
        note("cluster", String(data));
      });
    }
    const nodes = () => [...output.matchAll(/node \d \(pid (\d+)\): clients \S+?:(\d+), operations (\S+)\n/g)];
    await until(() => nodes().length === 3 || cluster.exitCode !== null);
    return new Cluster(
      folder,
      cluster,
      nodes().map(([, pid, port, ops = ""]) => ({ pid: Number(pid), port: Number(port), ops })),
    );
  }

  /** The file with the key that signs tokens. */
  get signingKey(): string {
    return join(this.#folder, "keys", "token.pk8");
  }

  token(user: string, device: string): string {
    const words = ["token", "--user", user, "--device", device, "--data-dir", this.#folder];
    return execFileSync(THRONG, words, { encoding: "utf8" }).trim();
  }

  /**
   * Opens the app on a new device, through a load balancer that prefers one of the nodes. `names`: the people that it
   * can find.
   */
  async logIn(page: Page, name: string, node: number, names: readonly string[], isPolling = false): Promise<Balancer> {
    const ports = this.nodes.map(({ port }) => port);
    const balancer = await Balancer.open([...ports.slice(node), ...ports.slice(0, node)]);
    if (isPolling) balancer.upgrades = "refuse";
    const id = this.#balancers.push(balancer).toString(16).padStart(16, "0");
    const people = await Promise.all(
      names.map(async (name) => ({ id: await userId("throng", name), name, display_name: name })),
    );
    // Accounts in a cluster need PostgreSQL. The nodes accept tokens without it, so only names come from here.
    await page.route("**/v1/users?*", (route) => {
      const query = new URL(route.request().url()).searchParams;
      const ids = query.get("ids")?.split(",") ?? [];
      const users = people.filter((person) => ids.includes(person.id) || person.name === query.get("q"));
      return route.fulfill({ json: { users } });
    });
    await page.route(/\/v1\/me\/(contacts|blocks)$/, (route) => route.fulfill({ json: { users: [] } }));
    const profile = { id: await userId("throng", name), name, displayName: name };
    const login = { device: id, profile, access: this.token(name, id), expires: Date.now() + 3_000_000, refresh: "" };
    await page.addInitScript(
      ([device, login]) => {
        localStorage.setItem(`throng:${device}`, login);
        sessionStorage.setItem("throng", device);
      },
      [id, JSON.stringify(login)] as const,
    );
    await page.goto(balancer.url);
    await page.locator(".self").getByText(name).waitFor();
    return balancer;
  }

  /** Kills each node, and waits until it is ready again. `meanwhile` runs after each kill. */
  async killInTurn(meanwhile?: () => Promise<void>): Promise<void> {
    for (const { ops } of this.nodes) {
      const pidIfReady = async (): Promise<number | undefined> => {
        if (!(await fetch(`http://${ops}/readyz`)).ok) return undefined;
        return (await (await fetch(`http://${ops}/status`)).json()).ready.pid;
      };
      const ready = (not?: number) =>
        untilIs(
          () => pidIfReady().catch(() => {}),
          (pid) => pid && pid !== not,
        );
      const pid = (await ready())!;
      process.kill(pid, "SIGKILL");
      await Promise.all([meanwhile?.(), ready(pid)]);
    }
  }

  async stop(): Promise<void> {
    for (const balancer of this.#balancers) balancer.close();
    const ended = new Promise((resolve) => this.#process.once("exit", resolve));
    if (this.#process.exitCode === null && this.#process.kill("SIGTERM")) await ended;
    for (const path of [this.#folder, `${this.#folder}.toml`]) rmSync(path, { recursive: true, force: true });
  }
}
