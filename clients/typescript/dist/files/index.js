import {
  sendFiles,
  shorten
} from "../chunks/7U2L6JHM.js";
import {
  exchange
} from "../chunks/6JAWZCNF.js";
import {
  isEncrypted
} from "../chunks/NYGN4DTP.js";
import {
  checkId,
  checkNumber,
  checkType,
  demand
} from "../chunks/46XYUH5D.js";
import {
  httpAddressOf,
  request
} from "../chunks/773TFW2F.js";
import {
  failure,
  thrown
} from "../chunks/JNFHIPCI.js";
import {
  filesOf
} from "../chunks/XWQ5TU6W.js";
import {
  encodeText,
  fromBase64
} from "../chunks/ZEZED7CE.js";

// src/files/upload.ts
var PIECE_BYTES = 8 * 2 ** 20;
var PIECES_MAX = 500;
var FAILURES_MAX = 10;
var PAUSE_MS_MAX = 15e3;
var TUS = { "tus-resumable": "1.0.0" };
var Upload = class {
  constructor(server, channel, content, options) {
    this.server = server;
    this.channel = channel;
    this.content = content;
    this.options = options;
  }
  server;
  channel;
  content;
  options;
  #failures = 0;
  #isRefused = false;
  async run() {
    const { size } = this.content;
    const name = shorten(this.options.name ?? this.content.name ?? "file");
    const { text } = await (size > PIECE_BYTES ? this.#inPieces(name) : this.#atOnce(name));
    this.options.onProgress?.(size);
    const { id, type, width, height, placeholder, name: stored = name, size: kept = size } = JSON.parse(text);
    const bytes = placeholder && Uint8Array.from(fromBase64(placeholder), (character) => character.charCodeAt(0));
    return { id, name: stored, type, size: kept, width, height, placeholder: bytes };
  }
  #atOnce(name) {
    const { asFile, onProgress } = this.options;
    const query = `${new URLSearchParams({ name })}${asFile ? "&as_file=true" : ""}`.replaceAll("+", "%20");
    const address = httpAddressOf(`/v1/channels/${this.channel}/files?${query}`, this.server.url);
    const headers = { "content-type": "application/octet-stream" };
    return this.#persist(() => this.#ask({ method: "POST", address, headers, body: this.content, onProgress }));
  }
  async #inPieces(name) {
    const { resume, onResumable } = this.options;
    if (resume) {
      try {
        return await this.#complete(httpAddressOf(`/v1/uploads/${encodeURIComponent(resume)}`, this.server.url), void 0);
      } catch (error) {
        if (error.status !== 404) throw error;
      }
    }
    const address = await this.#persist(() => this.#create(name));
    onResumable?.(decodeURIComponent(address.pathname.split("/").pop()));
    return this.#complete(address, 0);
  }
  async #complete(address, offset) {
    const { signal, onResumable } = this.options;
    try {
      await this.#fill(address, offset);
      return await this.#persist(() => this.#ask({ method: "POST", address: new URL(`${address}/file`) }));
    } catch (error) {
      if (onResumable && !signal?.aborted && error.rule === "retry") throw error;
      this.#ask({ method: "DELETE", address, headers: TUS }, AbortSignal.timeout(PAUSE_MS_MAX)).catch(() => {
      });
      throw error;
    }
  }
  async #create(name) {
    const address = httpAddressOf(`/v1/channels/${this.channel}/uploads`, this.server.url);
    const metadata = `filename ${btoa(String.fromCharCode(...encodeText(name)))}${this.options.asFile ? ",as_file" : ""}`;
    const headers = { ...TUS, "upload-length": `${this.content.size}`, "upload-metadata": metadata };
    return new URL(required(await this.#ask({ method: "POST", address, headers }), "location"), address);
  }
  /** `offset` is undefined while it is not known how much has arrived. */
  async #fill(address, offset) {
    const { content, options: { onProgress } } = this;
    const piece = Math.max(PIECE_BYTES, Math.ceil(content.size / PIECES_MAX));
    let reached = 0;
    const step = async () => {
      const from = offset;
      offset = void 0;
      const answer = await this.#ask(from === void 0 ? { method: "HEAD", address, headers: TUS } : {
        method: "PATCH",
        address,
        headers: { ...TUS, "content-type": "application/offset+octet-stream", "upload-offset": `${from}` },
        body: content.slice(from, from + piece),
        onProgress: (bytes) => onProgress?.(from + bytes)
      });
      const next = Number(required(answer, "upload-offset"));
      if (!(next > (from ?? -1) && next <= content.size)) throw thrown(failure("protocol", `the offset is ${next}`));
      if (next > reached) [reached, this.#failures] = [next, 0];
      offset = next;
      onProgress?.(next);
    };
    while (offset !== content.size) await this.#persist(step);
  }
  async #ask(request2, signal = this.options.signal) {
    const authorization = `Bearer ${await this.server.token({ refused: this.#isRefused })}`;
    this.#isRefused = false;
    return exchange({ ...request2, headers: { ...request2.headers, authorization } }, signal);
  }
  /** Repeats a step after errors that may pass. */
  async #persist(step) {
    for (; ; ) {
      try {
        return await step();
      } catch (error) {
        const { rule, status, retryAfterMs } = error;
        const mayPass = rule === "retry" && status !== 507 || rule === "reauthenticate" || status === 409;
        if (!mayPass || retryAfterMs > PAUSE_MS_MAX || ++this.#failures >= FAILURES_MAX) throw error;
        this.#isRefused = rule === "reauthenticate";
        const pause = Math.min(125 * 2 ** this.#failures, PAUSE_MS_MAX) * (0.5 + Math.random() / 2);
        await sleep(retryAfterMs + pause, this.options.signal);
      }
    }
  }
};
function required(answer, name) {
  const value = answer.header(name);
  if (value === null) throw thrown(failure("protocol", `the answer has no header ${name}; a proxy may remove it`, "give up"));
  return value;
}
function sleep(ms, signal) {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : ms);
    signal?.addEventListener("abort", end);
  });
}

// src/files/transfers.ts
var UPLOADS_MAX = 3;
var LINKS_MAX = 500;
var LINK_MS = 3e5;
var MARGIN_MS = 6e4;
var HttpTransfers = class {
  #server;
  #kept = /* @__PURE__ */ new Map();
  /** Starts the uploads that wait, in their order. */
  #waiting = /* @__PURE__ */ new Set();
  #running = 0;
  constructor({ token, url }) {
    httpAddressOf("/", url);
    this.#server = { token: checkType(token, "token", "function"), url };
  }
  async upload(channel, content, options = {}) {
    demand(content, "content", content instanceof Blob && content.size, "a Blob or File that is not empty");
    demand(channel, "channel", !isEncrypted(checkId(channel, "channel")) || "isEncrypted" in options, "plain; see `encryptedTransfers`");
    const upload = new Upload(this.#server, channel, content, checkType(options, "options", "object"));
    await this.#slot(options.signal);
    try {
      return await upload.run();
    } finally {
      this.#running--;
      for (const start of this.#waiting) if (this.#running < UPLOADS_MAX) start();
    }
  }
  #slot(signal) {
    signal?.throwIfAborted();
    return new Promise((resolve, reject) => {
      const leave = () => {
        this.#waiting.delete(start);
        signal?.removeEventListener("abort", leave);
        if (signal?.aborted) reject(signal.reason);
      };
      const start = () => {
        this.#running++;
        resolve();
        leave();
      };
      if (this.#running < UPLOADS_MAX) return start();
      this.#waiting.add(start);
      signal?.addEventListener("abort", leave);
    });
  }
  async discard(channel, { id, poster }) {
    if (poster) await this.discard(channel, poster);
    await this.#request("DELETE", `/v1/channels/${checkId(channel, "channel")}/files/${checkId(id, "file")}`);
  }
  async links(channel, seq, isRefused = false) {
    const path = `/v1/channels/${checkId(channel, "channel")}/messages/${checkNumber(seq, "seq")}/files`;
    let kept = this.#kept.get(path);
    if (!kept || kept.renewAt <= Date.now() || isRefused && kept.renewAt < Infinity) kept = this.#load(path);
    this.#kept.delete(path);
    this.#kept.set(path, kept);
    if (this.#kept.size > LINKS_MAX) this.#kept.delete(this.#kept.keys().next().value);
    return kept.links;
  }
  #load(path) {
    const askedAt = Date.now();
    const base = httpAddressOf("/", this.#server.url).href.slice(0, -1);
    const absolute = (url) => url.startsWith("/") ? base + url : url;
    const take = ({ expires, files }) => {
      kept.renewAt = Math.min(expires, askedAt + LINK_MS) - MARGIN_MS;
      return new Map(
        files.map(({ id, url, thumbnail_url: small }) => [id, { url: absolute(url), thumbnailUrl: small && absolute(small) }])
      );
    };
    const fail = (error) => {
      kept.renewAt = 0;
      throw error;
    };
    const kept = { links: this.#request("GET", path).then(take).catch(fail), renewAt: Infinity };
    return kept;
  }
  /** A request with the access token, repeated once with a new one. */
  async #request(method, path) {
    const { url, token } = this.#server;
    const ask = async (refused) => request(url, method, path, void 0, await token({ refused }));
    return ask(false).catch((error) => error.rule === "reauthenticate" ? ask(true) : Promise.reject(error));
  }
};

// src/files/index.ts
var transfers = (server) => new HttpTransfers(server);
var sendFiles2 = sendFiles;
export {
  filesOf,
  sendFiles2 as sendFiles,
  transfers
};
