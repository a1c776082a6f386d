/** Three real nodes on this machine. */

import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { note } from "../../../typescript/test/support/scenario.ts";
import { until } from "../../../typescript/test/support/until.ts";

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

  private constructor(folder: string, process: ChildProcess, nodes: readonly Node[]) {
    this.#folder = folder;
    this.#process = process;
    this.nodes = nodes;
  }

  static async start(): Promise<Cluster> {
    const folder = mkdtempSync(join(tmpdir(), "throng-cluster-"));
    const words = ["cluster", "start", "--nodes", "3", "--port", "0", "--data-dir", folder];
    const cluster = spawn(THRONG, words, { stdio: ["ignore", "pipe", "pipe"] });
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

  async stop(): Promise<void> {
    const ended = new Promise((resolve) => this.#process.once("exit", resolve));
    if (this.#process.exitCode === null && this.#process.kill("SIGTERM")) await ended;
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
