/** The frames of SPEC §22. */

import { bytes, device, flag, id, layout, list, oneOf, struct, varint, varint32, wide } from "./fields.js";

const request = varint;
const data = bytes(16_384);
const keyPackage = bytes(768);
const piece = { id: wide, pieces: varint32, commitBytes: varint32, added: list(800, varint32), data };

export const ENCRYPTION_LAYOUTS = {
  ENROLL: layout(0x25, {
    replaces: flag(1),
    request,
    batch: varint,
    lastResort: keyPackage,
    packages: list(16, keyPackage),
  }),
  DEVICES: layout(0x26, { request, user: id }),
  CLAIM: layout(0x27, { request, user: id, known: list(20, varint32) }),
  KEYS: layout(0x28, { request, channel: id, key: varint32 }),
  COMMIT: layout(0x29, { request, channel: id, keyEpoch: varint, changes: varint, piece: varint32, ...piece }),
  READ_COMMIT: layout(0x2a, { request, channel: id, keyEpoch: varint, piece: varint32 }),
  ARCHIVE: layout(0x2b, { request, segment: data, signature: bytes(64) }),
  READ_ARCHIVE: layout(0x2c, { request, from: varint }),
  RELAY: layout(0x2d, { request, channel: id, data }),
  DEVICE_LIST: layout(0x66, {
    request,
    userKey: bytes(32),
    devices: list(20, struct({ device, stock: varint32, package: keyPackage })),
  }),
  KEY_STATE: layout(0x68, {
    stale: flag(1),
    request,
    keyEpoch: varint,
    oldest: varint,
    changes: varint,
    head: varint,
    firstEpoch: varint,
    firstSeq: varint,
    tenant: varint32,
    members: list(250, struct({ user: id, changed: oneOf([false, true]) })),
  }),
  COMMIT_PIECE: layout(0x6a, { request, ...piece }),
  ARCHIVE_PAGE: layout(0x6c, { request, next: varint, segments: list(64, data) }),
};
