// src/database.ts
var TABLE = "records";
var FORMAT = 3;
var RETIRED = 2 ** 30;
var nameOf = (device) => `throng-${device}`;
var settled = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});
async function open(device, version = FORMAT) {
  const opening = indexedDB.open(nameOf(device), version);
  opening.onupgradeneeded = ({ oldVersion }) => {
    if (!oldVersion) return void opening.result.createObjectStore(TABLE);
    const table = opening.transaction.objectStore(TABLE);
    table.delete("inbox");
    table.delete(IDBKeyRange.bound("c/", "c0"));
  };
  return settled(opening);
}

export {
  TABLE,
  RETIRED,
  nameOf,
  settled,
  open
};
