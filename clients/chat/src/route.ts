/** Where the app is, in the address after `#`, so that reloading, "Back" and links work. */

import type { ChannelId } from "@throng/client";
import { Value } from "./value.ts";

export type Route =
  | { readonly page: "chats" }
  | { readonly page: "new" }
  /** An invitation to an open group. */
  | { readonly page: "join"; readonly id: ChannelId }
  /** `seq`: a message to scroll to. */
  | { readonly page: "chat"; readonly id: ChannelId; readonly seq?: number };

export const hrefOf = {
  chats: "#/",
  new: "#/new",
  signUp: "#/sign-up",
  chat: (id: ChannelId) => `#/chat/${id}`,
  join: (id: ChannelId) => `#/join/${id}`,
  message: (id: ChannelId, seq: number) => `#/chat/${id}/${seq}`,
};

export const route = new Value<Route>(parse());
const update = () => {
  const next = parse();
  if (JSON.stringify(next) !== JSON.stringify(route.snapshot)) route.set(next);
};
addEventListener("hashchange", update);

/** Takes effect at once, so that the next key already goes to the new page. The browser's event comes later. */
export function go(href: string): void {
  location.hash = href;
  update();
}

/** Takes the place of the current address, so that "Back" does not return to it. */
export function replace(href: string): void {
  history.replaceState(history.state, "", href);
  update();
}

function parse(): Route {
  const [page, id = "", seq = ""] = location.hash.replace(/^#\/?/, "").split("/");
  if (page === "new") return { page };
  const isId = /^[0-9a-f]{32}$/.test(id);
  if (page === "join" && isId) return { page, id };
  if (page === "chat" && isId) return { page, id, ...(/^\d+$/.test(seq) && { seq: Number(seq) }) };
  return { page: "chats" };
}
