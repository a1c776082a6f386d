import {
  FILES,
  FILES_MAX,
  ID_BYTES,
  WAVEFORM_MAX,
  filesOf
} from "../chunks/HOMRWGXS.js";
import {
  numbered
} from "../chunks/F6U3GLP5.js";
import {
  checkId,
  checkNumber,
  checkType,
  demand
} from "../chunks/XVRCIMIL.js";
import {
  httpAddressOf,
  request
} from "../chunks/WAWLNOF2.js";
import {
  failure,
  thrown
} from "../chunks/CY37SCEU.js";
import {
  Writer,
  encodeText,
  fromBase64,
  fromHex,
  varints
} from "../chunks/SSITZSWU.js";

// src/files/send.ts
var ROOM = 992;
var NAME_BYTES = 160;
var NAME_END = 12;
async function sendFiles(channel, caption, files, options = {}) {
  demand(files, "files", Array.isArray(files) && files.length, "an array with at least one file");
  const { thread, mentions = [], attributes = /* @__PURE__ */ new Map() } = checkType(options, "options", "object");
  const room = [...attributes.values()].reduce((left, { length }) => left - length - 6, ROOM - 4 * mentions.length);
  const messages = [];
  for (const file of files) {
    const entries = file.poster ? [entryOf(file), entryOf(file.poster, true)] : [entryOf(file)];
    const joined = [...messages.at(-1) ?? [], ...entries];
    if (joined.length <= FILES_MAX && join(joined).length <= room) messages.splice(-1, 1, joined);
    else messages.push(entries);
  }
  const sends = messages.map(
    (entries, at) => at < messages.length - 1 ? channel.send("", { thread, attributes: /* @__PURE__ */ new Map([[FILES, join(entries)]]) }) : channel.send(caption, { ...options, attributes: new Map(attributes).set(FILES, join(entries)) })
  );
  return Promise.all(sends);
}
var join = (entries) => Uint8Array.from(entries.flatMap((entry) => [...entry]));
function entryOf(file, isPoster = false) {
  const number = (name) => file[name] ? varints(checkNumber(Math.round(file[name]), name)) : void 0;
  const fields = [
    [1 /* Name */, file.name && !isPoster ? encodeText(shorten(file.name)) : void 0],
    [2 /* Type */, file.type ? encodeText(file.type) : void 0],
    [3 /* Size */, number("size")],
    [4 /* Width */, number("width")],
    [5 /* Height */, number("height")],
    [6 /* Placeholder */, file.placeholder],
    [7 /* Duration */, number("durationMs")],
    [8 /* Waveform */, file.waveform?.subarray(0, WAVEFORM_MAX)],
    [9 /* IsPoster */, isPoster ? new Uint8Array() : void 0]
  ];
  const writer = new Writer();
  writer.put(fromHex(file.id, ID_BYTES));
  numbered.write(writer, new Map(fields.filter((field) => !!field[1])));
  return writer.done();
}
function shorten(name) {
  if (encodeText(name).length <= NAME_BYTES) return name;
  const characters = [...name];
  const end = `\u2026${characters.splice(-NAME_END).join("")}`;
  const start = characters.slice(0, NAME_BYTES);
  while (encodeText(start.join("") + end).length > NAME_BYTES) start.pop();
  return start.join("") + end;
}

// src/files/exchange.ts
var STALLED_MS = 6e4;
var SILENT_MS = 3e5;
async function exchange(request2, signal) {
  signal?.throwIfAborted();
  const end = new AbortController();
  const abort = () => end.abort();
  let timer;
  const wait = (ms) => {
    clearTimeout(timer);
    timer = setTimeout(abort, ms);
  };
  signal?.addEventListener("abort", abort);
  wait(SILENT_MS);
  let answer;
  try {
    const hasProgress = request2.body && typeof XMLHttpRequest === "function";
    answer = await (hasProgress ? withProgress(request2, end.signal, wait) : plain(request2, end.signal));
  } catch {
    signal?.throwIfAborted();
    throw thrown(failure("offline", `${request2.address.origin} did not answer`));
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
  if (answer.status >= 200 && answer.status < 300) return answer;
  throw Object.assign(refusalIn(answer), { status: answer.status });
}
async function plain({ method, address, headers, body }, signal) {
  const answer = await fetch(address, { method, headers, body, signal, redirect: "manual" });
  return { status: answer.status, text: await answer.text(), header: (name) => answer.headers.get(name) };
}
function withProgress(request2, signal, wait) {
  return new Promise((resolve, reject) => {
    const xhr = new XMLHttpRequest();
    xhr.open(request2.method, request2.address);
    for (const [name, value] of Object.entries(request2.headers ?? {})) xhr.setRequestHeader(name, value);
    xhr.upload.onprogress = ({ loaded, total }) => {
      wait(loaded < total ? STALLED_MS : SILENT_MS);
      request2.onProgress?.(loaded);
    };
    xhr.onload = () => resolve({ status: xhr.status, text: xhr.responseText, header: (name) => xhr.getResponseHeader(name) });
    xhr.onerror = xhr.onabort = reject;
    signal.addEventListener("abort", () => xhr.abort());
    wait(STALLED_MS);
    xhr.send(request2.body);
  });
}
function refusalIn({ status, text }) {
  let problem = {};
  try {
    problem = JSON.parse(text) ?? {};
  } catch {
  }
  const isPassing = status >= 500 || status === 408 || status === 429;
  const { code = `http_${status}`, detail = `the server answered ${status}`, retry_after_ms } = problem;
  const rule = problem.rule ?? (status === 401 ? "reauthenticate" : isPassing ? "retry" : "give up");
  return thrown(failure(status === 413 ? "body_too_large" : code, detail ?? "", rule, retry_after_ms ?? 0));
}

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
    const upload = new Upload(this.#server, checkId(channel, "channel"), content, checkType(options, "options", "object"));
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
