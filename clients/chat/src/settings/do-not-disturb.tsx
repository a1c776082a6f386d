/** Pauses notifications on all devices. */

import { useEffect } from "preact/hooks";
import { full } from "../model/time.ts";
import { notifierOf } from "../session/notifier.ts";
import { Problem } from "../ui/field.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { useAttempt } from "../ui/use-attempt.ts";

const HOUR_MS = 3_600_000;
/** "Until tomorrow" ends at this hour, because notifications that resume at midnight would wake people. */
const MORNING = 8;
const ENDLESS = Number.MAX_SAFE_INTEGER;

const ENDS: Readonly<Record<string, (now: Date) => number>> = {
  "For 1 hour": (now) => now.getTime() + HOUR_MS,
  "Until tomorrow": (now) => new Date(now.getFullYear(), now.getMonth(), now.getDate() + 1, MORNING).getTime(),
  "Until switched off": () => ENDLESS,
};
const OFF: typeof ENDS = { "Switch off": () => 0 };

export function DoNotDisturb() {
  const { quiet } = notifierOf(useSession());
  const until = useView(quiet);
  const [problem, attempt] = useAttempt("notify");
  useEffect(() => attempt(quiet.load()), [quiet]);
  const isOn = until > Date.now();
  return (
    <section class="switch" aria-label="Do not disturb">
      <b>Do not disturb</b>
      <small class="soft" role="status">
        {isOn ? `No notifications until ${endOf(until)}.` : "Pauses notifications on all your devices."}
      </small>
      <p class="acts">
        {Object.entries({ ...ENDS, ...(isOn && OFF) }).map(([label, end]) => (
          <button key={label} type="button" class="btn sm" onClick={() => attempt(quiet.change(end(new Date())))}>
            {label}
          </button>
        ))}
      </p>
      <Problem>{problem}</Problem>
    </section>
  );
}

/** The server accepts times beyond the range of `Date`. */
const endOf = (until: number) => (Number.isNaN(new Date(until).getTime()) ? "you switch this off" : full(until));
