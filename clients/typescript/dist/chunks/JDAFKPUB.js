import {
  SAVED_EVENTS,
  SAVE_MS
} from "./P4MNVE7P.js";
import {
  disowned
} from "./JNFHIPCI.js";

// src/records.ts
var SavedRecords = class {
  kind = "throng-store";
  #disk;
  #changed = /* @__PURE__ */ new Map();
  #timer;
  #isClosed = false;
  constructor(disk, share) {
    this.#disk = disk;
    this.share = share;
  }
  async load() {
    const records = await this.#disk.read();
    if (!this.#isClosed) globalThis.document?.addEventListener("visibilitychange", this.#saveAll);
    return (engine) => restore(engine, records);
  }
  change(key, value) {
    this.#changed.set(key, value);
    if (this.#isClosed) return;
    if (isSend(key)) void this.#save([...this.#changed].filter(([other]) => other === "meta" || isSend(other)));
    else this.#timer ??= setTimeout(this.#saveAll, SAVE_MS);
  }
  write(entries) {
    return this.#disk.write(entries.map(pack), true);
  }
  #saveAll = () => {
    clearTimeout(this.#timer);
    this.#timer = void 0;
    return this.#save([...this.#changed]);
  };
  async #save(entries) {
    for (const [key] of entries) this.#changed.delete(key);
    try {
      await this.#disk.write(entries.map(pack), false);
    } catch {
      for (const [key, value] of entries) if (!this.#changed.has(key)) this.#changed.set(key, value);
    }
  }
  async close(isOwner) {
    this.#isClosed = true;
    globalThis.document?.removeEventListener("visibilitychange", this.#saveAll);
    clearTimeout(this.#timer);
    if (isOwner) await this.#saveAll();
    this.#disk.close();
  }
};
var isSend = (key) => key.startsWith("s/");
function pack([key, value]) {
  if (!value || !key.startsWith("c/")) return [key, value];
  const { class: kind, peer, moved, names, mark, line } = value;
  const facts = { class: kind, peer, moved, names, mark };
  return [key, moved ? { facts, line: { ...line, events: line.events.slice(-SAVED_EVENTS) } } : void 0];
}
function restore(engine, records) {
  Object.assign(engine.meta, records.get("meta"));
  Object.assign(engine.inbox, records.get("inbox"));
  for (const [key, { facts, line }] of under(records, "c/")) {
    const chan = engine.channel(key.slice(2));
    Object.assign(chan, facts);
    Object.assign(chan.line, line);
  }
  for (const [key, value] of under(records, "b/")) engine.botRecords.set(key.slice(2), value);
  for (const send of sendsIn(records)) engine.sender.enqueue(engine.channel(send.channel), send);
}
var under = (records, prefix) => [...records].filter(([key]) => key.startsWith(prefix));
var sendsIn = (records) => under(records, "s/").map(([, send]) => revive(send)).sort((a, b) => a.id - b.id || a.time - b.time);
var inherit = (records) => sendsIn(records).map((send) => {
  const device = records.get("meta")?.device;
  const error = disowned();
  return [`s/${send.key}`, send.error || !send.tried ? send : { ...send, device, state: "unknown", error }];
});
function revive(send) {
  const tried = send.state !== "new";
  const state = send.error || !tried ? send.state : "ready";
  return { ...send, state, tried, hidden: false };
}

export {
  SavedRecords,
  inherit
};
