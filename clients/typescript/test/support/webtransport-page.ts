/** Runs in a browser without a driver. It tries WebTransport, and posts what it has seen to the server of its page. */

import { userId } from "../../src/base/ids.js";
import { connect } from "../../src/index.js";
import type { Discovered } from "../../src/openapi.js";
import { fromHex } from "../../src/wire/bytes.js";
import { until } from "./until.js";

const { url, tokens } = (await (await fetch("/setup")).json()) as { url: string; tokens: Record<string, string> };
const seen: Record<string, unknown> = {};
const sessions: WebTransport[] = [];
/** The types of the frames that have arrived in datagrams. */
const datagramTypes = new Set<number>();
globalThis.WebTransport = class extends WebTransport {
  constructor(...words: ConstructorParameters<typeof WebTransport>) {
    super(...words);
    sessions.push(this);
    const [readable, copy] = this.datagrams.readable.tee();
    Object.defineProperty(this.datagrams, "readable", { value: readable });
    copy.pipeTo(new WritableStream({ write: (bytes) => void datagramTypes.add(bytes[3]) })).catch(() => {});
  }
};

/** Opens a session without the SDK. Returns the code with which it ends, or "refused". */
async function raw(path: string, bytes: number[]): Promise<unknown> {
  const { gateways } = (await (await fetch("/discover")).json()) as Discovered;
  const listed = gateways[0]!.webtransport!;
  const values = listed.certificate_hashes.map((hash) => new Uint8Array(fromHex(hash, 32)));
  const hashes = values.map((value) => ({ algorithm: "sha-256", value }));
  const session = new WebTransport(listed.url.replace("/v1/wt", path), { serverCertificateHashes: hashes });
  const closed = session.closed.then(({ closeCode }) => closeCode, String);
  if (
    !(await session.ready.then(
      () => true,
      () => false,
    ))
  )
    return "refused";
  const { writable, readable } = await session.createBidirectionalStream();
  readable.pipeTo(new WritableStream()).catch(() => {});
  await writable.getWriter().write(new Uint8Array(bytes));
  return closed;
}

async function talk(): Promise<void> {
  const start = (name: string) => connect({ url, token: async () => tokens[name]!, transports: ["webtransport"] });
  const [ann, ben] = [start("ann"), start("ben")];
  const [annId, benId] = [await userId("throng", "ann"), await userId("throng", "ben")];
  const toAnn = await ben.open(annId);
  const toBen = await ann.open(benId);
  const texts = new Set<string>();
  toBen.events.subscribe(() => {});
  toAnn.events.subscribe(() => {
    for (const { kind, text } of toAnn.events.snapshot.events) if (kind === "message") texts.add(text);
  });
  for (let first = 0; first < 1000; first += 50) {
    if (first === 500) for (const session of sessions.slice(0, 2)) session.close({ closeCode: 1 });
    await Promise.all(Array.from({ length: 50 }, (_, at) => toBen.send(`${first + at}`)));
    await until(() => texts.size >= first + 50);
  }
  seen.messages = texts.size;
  seen.hasResumed = sessions.length >= 4;
  await until(() => {
    toBen.typing();
    return toAnn.events.snapshot.typing.includes(annId);
  });
  ben.presence.subscribe(() => {});
  await until(() => ben.presence.snapshot.get(annId)?.isOnline);
  seen.state = ann.state.snapshot;
  await ann.close();
  await until(() => !ben.presence.snapshot.get(annId)?.isOnline);
  seen.hasDatagrams = datagramTypes.has(0x48) && datagramTypes.has(0x58);
}

try {
  if (location.hostname === "localhost") {
    seen.otherOrigin = await raw("/v1/wt", [0]);
  } else {
    await talk();
    [seen.otherPath, seen.garbage] = await Promise.all([raw("/v2/wt", [0]), raw("/v1/wt", [2, 0, 0])]);
  }
} catch (error) {
  seen.error = String(error);
}
await fetch("/seen", { method: "POST", body: JSON.stringify(seen) });
if (location.hostname !== "localhost") location.hostname = "localhost";
