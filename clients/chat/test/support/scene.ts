/** A server on which alice has used Throng for a while. */

import { userOf } from "../../../typescript/test/support/server.ts";
import { StandIn } from "./stand-in.ts";

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

type Channel = ReturnType<StandIn["make"]>;

export interface Scene {
  readonly server: StandIn;
  readonly url: string;
  readonly demo: Channel;
  /** Stores a message at a time before now. */
  say(channel: Channel, name: string, text: string, ago?: number): void;
}

/** Alice has read the channel on another device. */
export const readAll = ({ read, events }: Channel) => read.set(userOf("alice"), events.length);

export async function stage(): Promise<Scene> {
  const server = new StandIn();
  for (const name of ["alice", "bob", "carol", "dave"]) server.register(name);
  const ids = new Map([...server.accounts].map(([name, { id }]) => [name, id]));
  const say = (channel: Channel, name: string, text: string, ago = 0) => {
    const sender = channel.members.indexOf(ids.get(name)) + 1;
    server.store(channel, { kind: 0, sender, body: Buffer.from(text), ts: Date.now() - ago });
  };
  const group = (digit: string, names: string[], ago: number) => {
    server.shiftMs = -ago;
    const channel = server.make(
      digit + userOf(names.join()).slice(1),
      "group",
      names.map((name) => ids.get(name) ?? ""),
    );
    server.shiftMs = 0;
    return channel;
  };
  const direct = (name: string, ago: number) => {
    server.shiftMs = -ago;
    const channel = server.direct("alice", name);
    server.shiftMs = 0;
    return channel;
  };

  say(group("7", ["bob", "alice", "dave"], 16 * DAY), "bob", "We need two more tenors", 15 * DAY);
  say(group("3", ["carol", "alice", "bob"], 9 * DAY), "carol", "The office is closed on the 24th", 4 * DAY);
  const dave = direct("dave", 3 * DAY);
  say(dave, "alice", "Is the second key with you?", 3 * DAY);
  say(dave, "dave", "See you at the station", 3 * DAY - MINUTE);
  const bob = direct("bob", DAY);
  say(bob, "bob", "Thursday or Friday?", 65 * MINUTE);

  const demo = group("5", ["carol", "alice", "bob", "dave"], DAY + 200 * MINUTE);
  const yesterday = (minutes: number) => DAY + (180 - minutes) * MINUTE;
  say(
    demo,
    "bob",
    "The room is ours on Friday from six. It holds forty people, and thirty-one have signed up.",
    yesterday(0),
  );
  say(demo, "bob", "There’s only one projector, so I’ll bring a spare cable.", yesterday(1));
  const order = [
    "18:00 Doors open, tables and chairs",
    "19:00 Welcome",
    "19:05 Questions from last time",
    "19:20 Live demo",
  ];
  say(
    demo,
    "carol",
    `Running order, so that nobody has to ask:\n${[...order, ...order, ...order, ...order].join("\n")}`,
    yesterday(14),
  );
  say(demo, "alice", "Could the live demo go first? Everyone’s still awake then.", yesterday(21));
  say(demo, "carol", "Good idea. I’ve swapped the first two in https://throng.dev/plan.", yesterday(23));
  say(
    demo,
    "dave",
    'Here’s the code for my second slide. Short enough?\n```\nconst chat = await throng.open(bob);\nawait chat.send("see you at six");\n```',
    70 * MINUTE,
  );
  say(demo, "alice", "Just right. People can type that along.", 62 * MINUTE);
  say(demo, "dave", "🎉", 61 * MINUTE);
  for (const channel of server.channels.values()) readAll(channel);
  return { server, url: await server.listen(), demo, say };
}
