/** Sentences for screen readers: new messages, and changes that others see. */

import { useEffect } from "preact/hooks";
import { Value } from "../base/value.ts";
import { useView } from "./hooks.ts";

const said = new Value("");

export function announce(text: string): void {
  // The same text twice is no change, so that it would not be read again.
  said.set(said.snapshot === text ? `${text}\u00a0` : text);
}

export function Announcer() {
  // The next account of this window must not get the last message of this one.
  useEffect(() => () => said.set(""), []);
  return (
    <p class="hush" role="status">
      {useView(said)}
    </p>
  );
}
