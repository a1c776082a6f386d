/** The messages of a thread: the newest answers at first, and earlier ones on demand. */

import type { Channel, ChannelEvent } from "@throng/client";
import { withChanges } from "@throng/client/window";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { sentence } from "../model/errors.ts";
import { useView } from "./hooks.ts";

/** Answers in memory. Earlier ones are still in the chat. */
const ANSWERS_MAX = 5_000;

interface Loaded {
  readonly root: ChannelEvent | undefined;
  readonly answers: readonly ChannelEvent[];
  readonly isComplete: boolean;
}

interface ThreadMessages {
  /** The first message is among them once there is no gap below it. Undefined until the first page is there. */
  readonly messages: readonly ChannelEvent[] | undefined;
  readonly replies: number;
  readonly older: () => void;
  readonly problem: string;
}

export function useThread(channel: Channel, seq: number): ThreadMessages {
  const { events } = useView(channel.events);
  const [loaded, setLoaded] = useState<Loaded>();
  const [problem, setProblem] = useState("");
  const fail = (error: unknown) => setProblem(sentence(error, "find"));

  // Changes come from the chat's newest events. If these have skipped or dropped some, the thread is loaded again.
  const start = useRef(0);
  start.current = Math.max(start.current, events[0]?.seq ?? 0);
  useEffect(() => {
    Promise.all([channel.history({ after: seq - 1 }), channel.thread(seq)]).then(([[first], answers]) => {
      const root = first?.seq === seq ? first : undefined;
      setLoaded({ root, answers, isComplete: !answers.length || (root !== undefined && answers.length >= root.replies) });
      setProblem("");
    }, fail);
  }, [channel, seq, start.current]);

  const asked = useRef<Loaded | undefined>(undefined);
  const older = () => {
    if (!loaded || loaded.isComplete || asked.current === loaded || loaded.answers.length >= ANSWERS_MAX) return;
    asked.current = loaded;
    const add = (page: readonly ChannelEvent[]) =>
      setLoaded((now) => (now === loaded ? { ...now, answers: [...page, ...now.answers], isComplete: !page.length } : now));
    channel.thread(seq, loaded.answers[0]?.seq).then(add, (error) => {
      fail(error);
      setTimeout(() => (asked.current = undefined), 1_000); // the message draws the panel again, which would ask at once
    });
  };

  const all = useMemo(() => {
    if (!loaded) return undefined;
    const fetched = withChanges([...(loaded.root ? [loaded.root] : []), ...loaded.answers], { events });
    const oldest = loaded.isComplete ? 0 : (loaded.answers[0]?.seq ?? 0);
    const live = events.filter((event) => event.seq === seq || (event.thread === seq && event.seq >= oldest));
    const found = new Map([...fetched, ...live].map((event) => [event.seq, event]));
    return [...found.values()].sort((one, other) => one.seq - other.seq);
  }, [loaded, events]);
  const answers = all?.filter((event) => event.seq !== seq);
  const replies = Math.max(answers?.length ?? 0, all?.find((event) => event.seq === seq)?.replies ?? 0);
  return { messages: loaded?.isComplete ? all : answers, replies, older, problem };
}
