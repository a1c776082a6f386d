import type { ConnectOptions, ThrongError } from "../api.js";
import { mistake } from "../base/errors.js";
import { request } from "../base/http.js";
import { SignedOut } from "../base/signed-out.js";

/** Returns the `token` for `connect` of a bot. Its key needs the scopes `read`, `send` and `manage`. */
export function botToken({ url, key }: Pick<ConnectOptions, "url"> & { key: string }): () => Promise<string> {
  if (!String(key).startsWith("thb_")) throw mistake("key must be the key of a bot, which begins with thb_");
  const refused = (error: ThrongError) =>
    Promise.reject(["token_invalid", "forbidden"].includes(error.code) ? new SignedOut(error.message) : error);
  const ask = () => request<{ access_token: string }>(url, "POST", "/v1/bots/token", undefined, key.trim());
  return async () => (await ask().catch(refused)).access_token;
}
