import {
  lost
} from "./chunks/LROHMUYS.js";
import {
  Reader,
  fromHex
} from "./chunks/ZEZED7CE.js";

// src/webtransport.ts
var TYPING = 6;
var PRESENCE_UPDATE = 88;
var FRAME_MAX = 1 << 24;
var LINGER_MS = 1e3;
function bounds(bytes, at) {
  const start = at + (1 << (bytes[at] >> 6));
  if (start > bytes.length) return void 0;
  return [start, bytes.subarray(at + 1, start).reduce((length, byte) => length * 256 + byte, bytes[at] & 63) + start];
}
function open(endpoint, events) {
  const [base, ...hashes] = endpoint.replace("quic", "https").split("#");
  const serverCertificateHashes = hashes.map((hash) => ({ algorithm: "sha-256", value: new Uint8Array(fromHex(hash, 32)) }));
  const session = new WebTransport(`${base}/v1/wt`, hashes.length ? { serverCertificateHashes } : {});
  let writer;
  let datagrams;
  let isClosed = false;
  let buffered = 0;
  let updates = 0;
  const ending = session.closed.then(({ closeCode }) => closeCode, () => 1 /* GOING_AWAY */);
  async function readStream() {
    await session.ready;
    const stream = await session.createBidirectionalStream();
    if (isClosed) return;
    writer = stream.writable.getWriter();
    events.open(true);
    readDatagrams().catch(() => {
    });
    const reader = stream.readable.getReader();
    for (let rest = new Uint8Array(); ; ) {
      const { value } = await reader.read();
      if (!value || isClosed) return;
      const bytes = new Uint8Array(rest.length + value.length);
      bytes.set(rest);
      bytes.set(value, rest.length);
      let whole = 0;
      for (let frame; whole < bytes.length && (frame = bounds(bytes, whole)); whole = frame[1]) {
        if (frame[1] > bytes.length && frame[1] - frame[0] <= FRAME_MAX) break;
        if (bytes[frame[0]] === PRESENCE_UPDATE) updates++;
      }
      rest = bytes.subarray(whole);
      if (whole) deliver(bytes.slice(0, whole));
    }
  }
  async function readDatagrams() {
    const duplex = session.datagrams;
    datagrams = (duplex.createWritable?.() ?? duplex.writable).getWriter();
    const reader = duplex.readable.getReader();
    for (let newest = 0; ; ) {
      const { value } = await reader.read();
      if (!value || isClosed) return;
      const fields = new Reader(value);
      const [number, after] = [fields.varint(), fields.varint()];
      const frame = fields.take(fields.left);
      if (number <= newest || after < updates && frame[bounds(frame, 0)[0]] === PRESENCE_UPDATE) continue;
      newest = number;
      deliver(frame.slice());
    }
  }
  function deliver({ buffer }) {
    try {
      events.message(buffer);
    } catch (error) {
      reportError(error);
    }
  }
  function end(closeCode) {
    try {
      session.close({ closeCode });
    } catch {
    }
  }
  const late = () => new Promise((resolve) => setTimeout(resolve, 3 * LINGER_MS, 1 /* GOING_AWAY */));
  void readStream().catch(() => {
  }).then(() => isClosed ? void 0 : Promise.race([ending, late()])).then((code) => isClosed || events.closed(lost("the connection was lost", code)));
  return {
    get buffered() {
      return buffered;
    },
    send(frame) {
      if (datagrams && frame[bounds(frame, 0)[0]] === TYPING) return void datagrams.write(frame).catch(() => {
      });
      if (!writer) return;
      const { length } = frame;
      buffered += length;
      writer.write(frame).then(() => buffered -= length, () => {
      });
    },
    close(code) {
      isClosed = true;
      const timer = setTimeout(end, writer ? LINGER_MS : 0, code);
      writer?.close().catch(() => {
      });
      void ending.then(() => clearTimeout(timer));
    }
  };
}
export {
  open
};
