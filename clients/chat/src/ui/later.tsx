/** Loads the rarely used parts of the app after the first screen, so that they are there when someone needs them. */

import type { FunctionComponent } from "preact";
import { useEffect } from "preact/hooks";
import type { Session } from "../session.ts";
import { Value } from "../value.ts";
import { useView } from "./hooks.ts";

type Parts = typeof import("./more.ts");

/** Pause before the first and after a failed attempt. */
const PAUSE_MS = 1_000;

const parts = new Value<Parts | undefined>(undefined);
let loading: Promise<void> | undefined;

async function load(): Promise<void> {
  loading ??= import("./more.ts").then(parts.set.bind(parts));
  await loading.catch(() => (loading = undefined));
}

/** The parts as soon as they are loaded. */
export const useParts = () => useView(parts);

/** Does something with the parts, at once if they are loaded. */
export async function withParts(action: (loaded: Parts) => void): Promise<void> {
  if (!parts.snapshot) await load();
  if (parts.snapshot) action(parts.snapshot);
}

/** Starts loading when the first screen had its time, and then the notifications of the session. */
export function useLater(session: Session): void {
  useEffect(() => {
    let isDone = false;
    const start = ({ notifierOf }: Parts) => {
      if (!isDone) notifierOf(session);
      end();
    };
    const timer = setInterval(() => void withParts(start), PAUSE_MS);
    const end = () => {
      isDone = true;
      clearInterval(timer);
    };
    return end;
  }, [session]);
}

/** A component of `more.ts`. It appears as soon as it is loaded. */
export function later<K extends keyof Parts>(name: K): Parts[K] {
  const Later: FunctionComponent = (props) => {
    const Part = useView(parts)?.[name] as FunctionComponent | undefined;
    useEffect(() => void load(), []);
    return Part ? <Part {...props} /> : null;
  };
  return Later as Parts[K];
}
