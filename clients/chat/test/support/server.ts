/** The server for tests that pass with any: the one at THRONG_URL, a node of the program in THRONG_BIN, or the stand-in. */

import { Throng } from "../../../typescript/test/support/throng.ts";
import { StandIn } from "./stand-in.ts";

export interface Server {
  readonly url: string;
  stop(): Promise<void> | void;
}

/** `settings`: the configuration file of a node that is started. */
export async function startServer(settings = ""): Promise<Server> {
  const url = process.env.THRONG_URL;
  if (url) return { url, stop() {} };
  if (process.env.THRONG_BIN) return Throng.startWith(settings);
  const standIn = new StandIn();
  return { url: await standIn.listen(), stop: () => standIn.close() };
}
