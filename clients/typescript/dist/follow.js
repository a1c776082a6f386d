import {
  checkNumber,
  checkType
} from "./chunks/46XYUH5D.js";

// src/follow.ts
async function* follow(client, id, options) {
  let { after, signal } = checkType(options, "options", "object");
  checkNumber(after, "after");
  const channel = client.channel(id);
  let [wasListed, isOver] = [false, false];
  let wake = () => {
  };
  const check = () => {
    const { status } = client.state.snapshot;
    const isListed = channel.info.snapshot.head > 0;
    isOver ||= signal?.aborted || status === "closed" || status === "signed-out" || wasListed && !isListed;
    wasListed = isListed;
    wake();
  };
  const ends = [client.state, channel.info, channel.events].map((view) => view.subscribe(check));
  signal?.addEventListener("abort", check);
  check();
  try {
    while (!isOver) {
      const changed = new Promise((resolve) => wake = resolve);
      const events = await eventsAfter(channel, after).catch((error) => {
        if (!isOver && error.code !== "timeout" && error.code !== "closed") throw error;
        isOver ||= error.code === "closed";
      });
      const before = after;
      for (const event of events ?? []) {
        if (isOver || event.unreadable === "locked" || event.unreadable === "loading") break;
        after = event.seq;
        yield event;
      }
      if (events && after === before && !isOver) await changed;
    }
  } finally {
    signal?.removeEventListener("abort", check);
    for (const end of ends) end();
  }
}
async function eventsAfter(channel, after) {
  const { events } = channel.events.snapshot;
  return after + 1 < (events[0]?.seq ?? 0) ? channel.history({ after }) : events.filter(({ seq }) => seq > after);
}
export {
  follow
};
