/** Messages from the real load generator. */

import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Cluster } from "../../../clients/chat/test/support/cluster.ts";
import { note } from "../../../clients/typescript/test/support/scenario.ts";

/** The program. Without it, the tests do not run. */
export const LOADGEN = process.env.THRONG_LOADGEN_BIN ?? "";

/** What a run has measured. */
export interface Measured {
  readonly hlog: string;
  /** The percentiles of the report, such as `p99_ms`. */
  readonly ack: Readonly<Record<string, number>>;
}

/** Starts sending to all nodes. */
export function send(cluster: Cluster, words: readonly string[]): ChildProcess {
  const targets = cluster.nodes.flatMap(({ port }) => ["--target", `ws://127.0.0.1:${port}`]);
  const all = ["run", "messenger", "--quiet", "--warmup", "0s", "--key", cluster.signingKey, ...targets, ...words];
  const generator = spawn(LOADGEN, all, { stdio: ["ignore", "ignore", "pipe"] });
  generator.stderr.on("data", (data) => note("load generator", String(data)));
  return generator;
}

/** Sends 400 messages, and disconnects. */
export async function measure(cluster: Cluster): Promise<Measured> {
  const folder = mkdtempSync(join(tmpdir(), "throng-load-"));
  const [hlog, json] = [join(folder, "run.hlog"), join(folder, "run.json")];
  try {
    const words = ["--pairs", "10", "--rate", "200", "--messages", "400", "--hlog", hlog, "--json", json];
    await once(send(cluster, words), "exit");
    return { hlog: readFileSync(hlog, "utf8"), ack: JSON.parse(readFileSync(json, "utf8")).phases[0].ack.corrected };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
