// src/wire/values.ts
var EVERYONE = 0;
var ROLES = ["member", "owner", "admin", "reader"];
var bitsOf = (value, mask) => (value & mask) / (mask & -mask);

export {
  EVERYONE,
  ROLES,
  bitsOf
};
