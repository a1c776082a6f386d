/** The adapter for WebTransport. Its code is loaded with the first attempt, so other runtimes never get it. */

import { type Adapter, type Link, lost } from "./transport.js";

export const hasWebTransport = (): boolean => "WebTransport" in globalThis;

export const webTransport: Adapter = {
  name: "webtransport",
  scheme: /^quic:/,
  open(url, events) {
    let link: Link | undefined;
    let isClosed = false;
    import("./webtransport.js")
      .then(({ open }) => isClosed || (link = open(url, events)))
      .catch((error) => isClosed || events.closed(lost(String(error))));
    return {
      get buffered() {
        return link?.buffered ?? 0;
      },
      send: (frame) => link?.send(frame),
      close(code) {
        isClosed = true;
        link?.close(code);
      },
    };
  },
};
