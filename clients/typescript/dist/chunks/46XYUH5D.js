import {
  mistake
} from "./JNFHIPCI.js";

// src/arguments.ts
function demand(value, name, isRight, wanted) {
  if (isRight) return value;
  const given = typeof value === "string" ? `"${value}"` : Object(value) === value ? `this ${typeof value}` : String(value);
  throw mistake(`${name} must be ${wanted}, not ${given}`);
}
var checkType = (value, name, type) => (
  // Errors end up in logs, so they must not quote a token.
  demand(name === "token" && typeof value === "string" ? "\u2026" : value, name, typeof value === type && value !== null, `of type ${type}`)
);
var checkNumber = (value, name) => demand(value, name, Number.isSafeInteger(value) && value >= 0, "an integer >= 0");
var checkChoice = (value, name, choices) => demand(value, name, choices.includes(value), `one of ${choices.join(", ")}`);
function checkPlain(options) {
  if (checkType(options, "options", "object").encrypted) throw mistake("use keysOf(client)");
  return options;
}
var checkId = (id, name = "user") => demand(
  id,
  name,
  typeof id === "string" && /^[0-9a-f]{32}$/.test(id),
  "an id of 32 hexadecimal digits (see accounts.find)"
);
var checkIds = (ids, name) => [...demand(ids, name, Array.isArray(ids), "an array")].map((id) => checkId(id));

export {
  demand,
  checkType,
  checkNumber,
  checkChoice,
  checkPlain,
  checkId,
  checkIds
};
