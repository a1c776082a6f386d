import {
  Chat,
  Device,
  addEncryption,
  contentOf,
  loadSuite
} from "../chunks/YTONJRH3.js";
import {
  browserVault
} from "../chunks/7LEP5ETB.js";
import {
  Connection
} from "../chunks/KFJASE7Y.js";
import {
  Requests
} from "../chunks/TUE4H4YI.js";
import {
  decodeText
} from "../chunks/ZEZED7CE.js";

// src/encryption/peek.ts
var TURN_MS = 500;
async function peek(server, user, channel, seq) {
  addEncryption();
  const [suite, vault, requests] = [await loadSuite(), await browserVault(user, true), new Requests()];
  const pump = () => {
    requests.expire(Date.now(), "");
    if (connection.welcome) requests.transmit(Date.now(), connection, 0, connection.allowance);
  };
  const connection = new Connection({ ...server, invisible: true, transports: ["websocket", "poll"] }, {
    meta: {},
    owedSince: 0,
    state() {
    },
    welcome: () => (requests.repeat(), pump()),
    frame: (frame) => void ("request" in frame && requests.take(frame))
  });
  const timer = setInterval(pump, TURN_MS);
  const ask = (name, fields) => {
    if (name === "ENROLL") return Promise.reject(new Error("the server was restored"));
    const answer = requests.add(name, fields, true);
    if (connection.welcome) pump();
    else connection.reconnect();
    return answer;
  };
  try {
    const device = new Device(user, suite, vault, ask);
    await device.load();
    const chat = new Chat(device, channel);
    if ((await chat.load()).cursor < seq) await chat.catchUp();
    const content = contentOf(await device.history.of(channel, seq));
    const isShown = content && !content.failure && !device.trustIn(content.sender)?.offered;
    return isShown ? { sender: content.sender, text: decodeText(content.body), attributes: content.attributes } : void 0;
  } finally {
    clearInterval(timer);
    connection.close();
    vault.close();
  }
}
export {
  peek
};
