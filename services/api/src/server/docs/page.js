// Shows the operations of the OpenAPI document, each with a form to send a request.
"use strict";

let token = null;

/** Creates an element. Text is never interpreted as HTML. */
function element(name, properties, ...children) {
  const created = Object.assign(document.createElement(name), properties);
  created.append(...children);
  return created;
}

/** Returns the schema that a reference points to. */
function resolve(api, schema) {
  return schema.$ref ? schema.$ref.slice(2).split("/").reduce((at, key) => at[key], api) : schema;
}

/** Returns an example of a request body, from the examples of its fields. Of several kinds of body, it is the first. */
function example(api, operation) {
  const schema = resolve(api, operation.requestBody.content["application/json"].schema);
  const fields = Object.entries((schema.oneOf?.[0] ?? schema).properties);
  const value = (of) => of.example ?? of.enum?.[0] ?? "";
  return JSON.stringify(Object.fromEntries(fields.map(([name, of]) => [name, value(of)])), null, 2);
}

/** Sends a request and returns the response as text. */
async function send(method, path, parameters, body) {
  const given = (place) => parameters.filter(({ at, value }) => at === place && value !== "");
  const pairs = (place) => given(place).map(({ name, value }) => [name, value]);
  const headers = Object.fromEntries(pairs("header"));
  if (typeof body === "string") headers["Content-Type"] = "application/json";
  if (token) headers.Authorization = `Bearer ${token}`;
  const named = given("path").reduce((at, { name, value }) => at.replace(`{${name}}`, encodeURIComponent(value)), path);
  const query = new URLSearchParams(pairs("query")).toString();
  const response = await fetch(query ? `..${named}?${query}` : `..${named}`, { method, headers, body });
  const text = await response.text();
  const status = `${response.status} ${response.statusText}`;
  if (!text) return status;
  const answer = JSON.parse(text);
  if (answer.access_token) token = answer.access_token;
  if (answer.profile) document.getElementById("who").textContent = `You are logged in as ${answer.profile.name}.`;
  return `${status}\n${JSON.stringify(answer, null, 2)}`;
}

/** Creates the form of one operation. */
function form(api, method, path, operation) {
  const inputs = (operation.parameters ?? []).map((parameter) => {
    const input = element("input", { name: parameter.name });
    return { input, at: parameter.in, label: element("label", {}, `${parameter.name}: ${parameter.description ?? ""}`, input) };
  });
  const isJson = operation.requestBody?.content["application/json"];
  const file = operation.requestBody && element("input", { type: "file" });
  const body = isJson ? element("textarea", { rows: 5, value: example(api, operation) }) : file;
  const output = element("pre", {});
  const created = element("form", {}, ...inputs.map(({ label }) => label));
  if (body) created.append(element("label", {}, "Body", body));
  created.append(element("button", {}, "Send"), output);
  created.addEventListener("submit", async (event) => {
    event.preventDefault();
    const parameters = inputs.map(({ input, at }) => ({ name: input.name, value: input.value, at }));
    output.textContent = await send(method.toUpperCase(), path, parameters, isJson ? body.value : body?.files[0]).catch(String);
  });
  return created;
}

async function main() {
  const api = await (await fetch("openapi.json")).json();
  document.getElementById("about").textContent = api.info.description ?? "";
  const list = document.getElementById("operations");
  for (const [path, methods] of Object.entries(api.paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      const title = element("summary", {}, element("code", {}, `${method.toUpperCase()} ${path}`), ` ${operation.summary}`);
      const about = element("p", {}, operation.description ?? "");
      list.append(element("details", {}, title, about, form(api, method, path, operation)));
    }
  }
}

main().catch((error) => {
  document.getElementById("operations").textContent = `The document cannot be shown: ${error}`;
});
