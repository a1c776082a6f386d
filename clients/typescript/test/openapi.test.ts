/** The types of the HTTP API are generated from the node's OpenAPI document. `npm run openapi` writes them. */

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { compile, type JSONSchema } from "json-schema-to-typescript";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";

const FILE = "src/openapi.ts";
const BANNER = "// Generated from /v1/openapi.json by `npm run openapi`. Do not edit.";
/** The schemas that the SDK uses. Those that they refer to are included. */
const USED = [
  "Confirmation",
  "Credentials",
  "Devices",
  "IceConfiguration",
  "Login",
  "NewAccount",
  "PasswordChange",
  "People",
  "Problem",
  "ProfileChange",
  "Profiles",
  "PushKey",
  "Refresh",
  "UserSettings",
  "UserSettingsChange",
];

/**
 * Leaves out the descriptions, so that only a change of a type changes the file. An object without properties is a map.
 */
function reduce(key: string, value: JSONSchema | null): unknown {
  if (key === "description" && typeof value === "string") return undefined;
  return value?.type === "object" && !value.properties ? { ...value, additionalProperties: true } : value;
}

scenario("the HTTP types are those of the node's OpenAPI document", skip, async () => {
  const server = await Throng.start();
  const text = await fetch(`${server.url}/v1/openapi.json`)
    .then((answer) => answer.text())
    .finally(() => server.stop());
  const { components } = JSON.parse(text, reduce) as { components: { schemas: Record<string, JSONSchema> } };
  for (const [name, schema] of Object.entries(components.schemas)) schema.title = name;
  const properties = Object.fromEntries(USED.map((name) => [name, { $ref: `#/components/schemas/${name}` }]));
  const options = { bannerComment: BANNER, additionalProperties: false };
  const types = await compile({ type: "object", properties, components }, "Schemas", options);
  if (process.env.THRONG_WRITE_TYPES) writeFileSync(FILE, types);
  assert.equal(readFileSync(FILE, "utf8"), types, `${FILE} is out of date: run \`npm run openapi\``);
});
