/**
 * The server for tests that pass with any: the one at THRONG_URL, a node of the program in THRONG_BIN, or the stand-in.
 */

import { Throng } from "../../../typescript/test/support/throng.ts";
import { Balancer, OVER_POLLS } from "./balancer.ts";
import { StandIn } from "./stand-in.ts";

export interface Server {
  readonly url: string;
  stop(): Promise<void> | void;
}

/** `settings`: the configuration file of a node that is started. */
export async function startServer(settings = ""): Promise<Server> {
  const url = process.env.THRONG_URL;
  if (url) return { url, stop() {} };
  if (process.env.THRONG_BIN) {
    const node = await Throng.startWith(settings);
    if (!OVER_POLLS) return node;
    const proxy = await Balancer.open([Number(new URL(node.url).port)]);
    return {
      url: proxy.url,
      stop: () => {
        proxy.close();
        return node.stop();
      },
    };
  }
  const standIn = new StandIn();
  return { url: await standIn.listen(), stop: () => standIn.close() };
}
