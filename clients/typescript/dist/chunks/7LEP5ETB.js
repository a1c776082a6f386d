import {
  settled
} from "./LGZPL6WX.js";
import {
  closed
} from "./JNFHIPCI.js";

// src/encryption/vault.ts
var TABLE = "rows";
var vaultName = (user) => `throng-keys-${user}`;
async function browserVault(user, isReader = false) {
  const opening = indexedDB.open(vaultName(user));
  opening.onupgradeneeded = () => isReader ? opening.transaction.abort() : opening.result.createObjectStore(TABLE);
  const database = await settled(opening);
  database.onversionchange = () => database.close();
  const table = (mode, isStrict) => database.transaction(TABLE, mode, { durability: isStrict ? "strict" : "relaxed" }).objectStore(TABLE);
  const owner = Math.random();
  if (!isReader) await settled(table("readwrite").put(owner, "owner"));
  return {
    async get(...keys) {
      const rows = table();
      return Promise.all(keys.map((key) => settled(rows.get(key))));
    },
    async scan(prefix, after = prefix, limit) {
      const [rows, range] = [table(), IDBKeyRange.bound(after, `${prefix}~`, true)];
      const [keys, values] = await Promise.all([settled(rows.getAllKeys(range, limit)), settled(rows.getAll(range, limit))]);
      return keys.map((key, at) => [key, values[at]]);
    },
    write: (changes, isStrict) => new Promise((resolve, reject) => {
      if (isReader) return resolve();
      const rows = table("readwrite", isStrict);
      const [{ transaction }, found] = [rows, rows.get("owner")];
      found.onsuccess = () => found.result === owner || transaction.abort();
      for (const [key, value] of changes) void (value === void 0 ? rows.delete(key) : rows.put(value, key));
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error ?? closed("another tab has the keys"));
    }),
    close: () => database.close()
  };
}
function storeVault({ store, botRecords: rows }) {
  const own = (key) => `keys/${key}`;
  return {
    get: async (...keys) => keys.map((key) => structuredClone(rows.get(own(key)))),
    async scan(prefix, after = prefix, limit) {
      const keys = [...rows.keys()].filter((key) => key.startsWith(own(prefix)) && key > own(after));
      return keys.sort().slice(0, limit).map((key) => [key.slice(own("").length), rows.get(key)]);
    },
    async write(changes) {
      for (const [key, value] of changes) void (value === void 0 ? rows.delete(own(key)) : rows.set(own(key), structuredClone(value)));
      await store?.write([...changes].map(([key, value]) => [`b/${own(key)}`, value]));
    },
    close() {
    }
  };
}

export {
  vaultName,
  browserVault,
  storeVault
};
