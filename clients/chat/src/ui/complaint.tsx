/** Says for a while why something outside of a form or a conversation was refused. */

import { useEffect } from "preact/hooks";
import { Value } from "../base/value.ts";
import { type Action, sentence } from "../model/errors.ts";
import { Problem } from "./field.tsx";
import { useView } from "./hooks.ts";

const SHOWN_MS = 8_000;

export const complaint = new Value("");

export const complain = (error: unknown, action: Action): void => complaint.set(sentence(error, action));

export function Complaint() {
  const text = useView(complaint);
  useEffect(() => {
    const timer = setTimeout(() => complaint.set(""), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <div class="complaint">
      <Problem>{text}</Problem>
    </div>
  );
}
