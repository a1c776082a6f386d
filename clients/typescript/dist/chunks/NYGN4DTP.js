// src/wire/values.ts
var isEncrypted = (channel) => channel.endsWith("e2e2e2e2e2");
var USER_BYTES = 16;
var MEMBERSHIP_BYTES = 20;
var CALL_ATTRIBUTE = 8;
var ALSO_IN_CHAT = 1;
var EVERYONE = 0;
var ROLES = ["member", "owner", "admin", "reader"];
var bitsOf = (value, mask) => (value & mask) / (mask & -mask);

export {
  isEncrypted,
  USER_BYTES,
  MEMBERSHIP_BYTES,
  CALL_ATTRIBUTE,
  ALSO_IN_CHAT,
  EVERYONE,
  ROLES,
  bitsOf
};
