import {
  Engine
} from "../chunks/CBB45CEY.js";
import {
  isEncrypted
} from "../chunks/NYGN4DTP.js";

// src/encryption/index.ts
var isEncrypted2 = isEncrypted;
var Gate = class extends Engine {
  #layer;
  #loading;
  #emit;
  constructor(options, store, emit) {
    super(options, store, (...update) => {
      if (this.#layer) return this.#layer.take(update);
      const [key, value] = update;
      const isSealed = key === "timeline" ? isEncrypted(value.channel) : /rows/.test(key) && this.#hide(value);
      if (isSealed) this.#load().catch(() => {
      });
      if (!isSealed || key !== "timeline") emit(...update);
    });
    this.#emit = emit;
  }
  /** Takes the ciphertext out of rows. Returns whether there was any. */
  #hide(rows) {
    return rows.filter((row) => isEncrypted(row[0].id) && (row[0] = { ...row[0], last: void 0 })).length > 0;
  }
  #load() {
    return this.#loading ??= import("./layer.js").then(
      ({ Layer }) => this.#layer = new Layer(this, this.#emit),
      (error) => (this.#loading = void 0, Promise.reject(error))
    );
  }
  async call(name, args) {
    const plain = () => super.call(name, args);
    return name === "keys" || name !== "watch" && isEncrypted(`${args[0]}`) ? (await this.#load()).call(name, args, plain) : plain();
  }
  async close(ownsStore = true) {
    if (ownsStore && this.#loading) await this.#loading.then((layer) => layer.settle(), () => {
    });
    return super.close(ownsStore);
  }
  watch(id, change) {
    this.#layer?.watched(id);
    super.watch(id, change);
  }
  frame(frame) {
    this.#layer?.frame(frame);
    super.frame(frame);
  }
};
var encryption = Gate;
export {
  encryption,
  isEncrypted2 as isEncrypted
};
