import assert from "node:assert/strict";
import { test } from "node:test";
import { Drafts } from "../../src/session/drafts.ts";

test("two tabs keep each other's drafts", () => {
  const stored = new Map<string, string>();
  const localStorage = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  };
  Object.defineProperty(globalThis, "localStorage", { value: localStorage, configurable: true });
  const [one, other] = [new Drafts("me"), new Drafts("me")];
  one.put("a", "from one");
  other.changed("throng.drafts.me");
  other.put("b", "from the other");
  one.changed("throng.drafts.me");
  one.put("a", "");
  assert.deepEqual([...new Drafts("me").snapshot], [["b", "from the other"]]);
});
