/** Frames over a WebSocket (SPEC §3). */

import { Code, codeOfWebSocket, WebSocketCode } from "../wire/codes.js";
import { type Adapter, lost } from "./transport.js";

/** `WebSocket.OPEN`, which not every runtime has as a global. */
const SOCKET_OPEN = 1;

export const webSocket: Adapter = {
  name: "websocket",
  scheme: /^wss?:/,
  open(url, events, options) {
    const socket = new ((options.webSocket ?? WebSocket) as typeof WebSocket)(url, "throng.v1.bin");
    socket.binaryType = "arraybuffer";
    socket.onopen = () => events.open(true);
    socket.onmessage = ({ data }) => events.message(data);
    socket.onclose = ({ code }) => events.closed(lost("the connection was lost", codeOfWebSocket(code)));
    socket.onerror = () => {}; // `onclose` follows, but the package `ws` throws an error that has no listener
    return {
      get buffered() {
        return socket.bufferedAmount;
      },
      send(frame) {
        if (socket.readyState === SOCKET_OPEN) socket.send(frame);
      },
      close(code) {
        socket.onopen = socket.onmessage = socket.onclose = null;
        // Browsers may send only 1000 and codes from 3000 (W-WS-6).
        socket.close(code === Code.NORMAL ? WebSocketCode.Normal : WebSocketCode.Private + code);
      },
    };
  },
};
