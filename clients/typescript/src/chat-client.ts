/** The objects that chats use. */

import { INVISIBLE, PRESENCE, withStates } from "./activity.js";
import type { ConnectOptions, SendOutcome } from "./api.js";
import { Attribute, Kind, attributeOf } from "./changes.js";
import type {
  Channel, ChannelEvent, ChannelFlags, ChannelInfo, ChannelSettings, Client, Mention, OwnRole, Presence, Role,
  SendOptions, Timeline,
} from "./chat-api.js";
import { ChatEngine } from "./chat-engine.js";
import { ChannelView, ClientView, Source, type Call, type Content } from "./client.js";
import { thrown } from "./errors.js";
import { ACCEPTED_FLAG, consentOf, flagChanges, flagsOf } from "./flags.js";
import { allMembers } from "./loader.js";
import type { RequestName } from "./requests.js";
import { settingsOf, writeSettings } from "./settings.js";
import { CHAT_LAYOUTS } from "./wire/chat-frames.js";
import { addLayouts, type Fields } from "./wire/frames.js";

/** The end of a mute or a ban that does not end. */
const FOR_GOOD = 2 ** 48 - 1;

class ChatChannel extends ChannelView implements Channel {
  declare unlisted: ChannelInfo;
  declare readonly info: Source<ChannelInfo>;
  declare readonly events: Source<Timeline>;

  constructor(id: string, call: Call) {
    super(id, call);
    this.info.snapshot = this.unlisted = {
      ...this.unlisted, isLarge: false, unread: 0, mentions: 0, ...flagsOf({ state: 0, mutedUntil: 0 }),
      ...consentOf({ state: 0 }),
    };
    this.events.snapshot = { ...this.events.snapshot, typing: [], readers: new Map() };
  }

  override async send(content: Content, { mentions = [], thread, ...options }: SendOptions = {}): Promise<SendOutcome> {
    const attributes = new Map(options.attributes);
    if (thread) attributes.set(...attributeOf(Attribute.Thread, thread));
    if (mentions.length) {
      const members = mentions === "everyone" ? [0] : await this.call("numbersOf", this.id, mentions);
      if (members.length) attributes.set(...attributeOf(Attribute.Mentions, ...members));
    }
    return super.send(content, { ...options, attributes });
  }

  edit(seq: number, content: Content): Promise<void> {
    return this.#change(Kind.Edit, seq, content);
  }

  delete(seq: number): Promise<void> {
    return this.#change(Kind.Delete, seq, "");
  }

  react(seq: number, emoji: string, isAdded = true): Promise<void> {
    return this.#change(Kind.Reaction, seq, (isAdded ? "\x01" : "\0") + emoji);
  }

  pin(seq: number, isPinned = true): Promise<void> {
    return this.#change(Kind.Pin, seq, isPinned ? "\x01" : "\0");
  }

  async pins(): Promise<readonly ChannelEvent[]> {
    const found: ChannelEvent[] = [];
    for (let more = true; more; ) {
      const page = await this.call("listed", this.id, 0, { before: found.at(-1)?.seq ?? 0 });
      found.push(...page.events);
      more = page.more;
    }
    return found.reverse();
  }

  async thread(first: number, before = 0): Promise<readonly ChannelEvent[]> {
    return [...(await this.call("listed", this.id, 1, { first, before })).events].reverse();
  }

  async history(from: { after: number } | { since: number }): Promise<readonly ChannelEvent[]> {
    if ("after" in from) return this.call("history", this.id, Math.max(from.after, 0));
    return (await this.call("listed", this.id, 2, from)).events;
  }

  async #change(kind: Kind, seq: number, content: Content): Promise<void> {
    const result = await this.publish(kind, content, [attributeOf(Attribute.Target, seq)]);
    if (result.outcome !== "stored" && result.error.code !== "unchanged") throw thrown(result.error);
  }

  async settings(): Promise<ChannelSettings & OwnRole> {
    const { settings, role, until } = await this.#ask<"SETTINGS">("DESCRIBE");
    return { ...settingsOf(settings), role, mutedUntil: until };
  }

  async configure(changes: Partial<ChannelSettings>): Promise<void> {
    await this.#ask("CONFIGURE", { settings: writeSettings(changes) });
  }

  async setRole(user: string, role: Role): Promise<void> {
    await this.#ask("MODERATE", { user, measure: 0, role });
  }

  async mute(user: string, until = FOR_GOOD): Promise<void> {
    await this.#ask("MODERATE", { user, measure: 1, until });
  }

  async ban(user: string, until = FOR_GOOD): Promise<void> {
    await this.#ask("MODERATE", { user, measure: 2, until });
  }

  banned(): Promise<Fields<"MEMBERS_PAGE">["members"]> {
    return allMembers((after) => this.#ask<"MEMBERS_PAGE">("MEMBERS", { list: 1, after, limit: 200 }));
  }

  async online(users: readonly string[]): Promise<ReadonlyMap<string, Presence>> {
    const { states } = await this.#ask<"ONLINE_LIST">("ONLINE", { users });
    return withStates([], states.map((state, at) => ({ ...state, user: users[at]! })));
  }

  #ask<N extends "SETTINGS" | "MEMBERS_PAGE" | "CHANNEL" | "ONLINE_LIST">(name: RequestName, fields = {}): Promise<Fields<N>> {
    return this.call("ask", name, { channel: this.id, ...fields });
  }

  typing(isTyping = true): void {
    void this.call("typing", this.id, isTyping);
  }

  markRead(seq?: number): void {
    void this.call("markRead", this.id, seq);
  }

  async setFlags(flags: Partial<ChannelFlags>): Promise<void> {
    await Promise.all(flagChanges(flags).map((change) => this.#ask("FLAG", change)));
  }

  async accept(): Promise<void> {
    await this.#ask("FLAG", { flag: ACCEPTED_FLAG, value: 1 });
  }

  async decline(): Promise<void> {
    await this.#ask("FLAG", { flag: ACCEPTED_FLAG, value: 0 });
  }
}

class ChatClient extends ClientView<ChatChannel> implements Client {
  declare readonly channels: Source<readonly ChannelInfo[]>;
  readonly presence = new Source<ReadonlyMap<string, Presence>>(new Map(), (change) =>
    void this.call("watch", PRESENCE, change),
  );
  /** The same states, for listeners that do not want the most recent people watched. */
  readonly states = new Source<ReadonlyMap<string, Presence>>(new Map());
  readonly invisible = new Source(false);

  constructor(options: ConnectOptions) {
    // If this tab takes over the connection, its engine starts with the latest choice of any tab.
    const current = { ...options };
    super(current, ChatEngine, ChatChannel);
    this.invisible.snapshot = !!options.invisible;
    this.invisible.subscribe(() => (current.invisible = this.invisible.snapshot));
    if (options.invisible) this.setInvisible(true); // another tab may be connected already
  }

  setInvisible(isInvisible: boolean): void {
    this.call("setInvisible", isInvisible).catch(() => {}); // fails only if the client is closed
  }

  async mentions(before = 0): Promise<readonly Mention[]> {
    return (await this.call("ask", "MENTIONS", { before, limit: 50 })).mentions;
  }

  override take(key: string, value: any): void {
    if (key === PRESENCE) for (const view of [this.presence, this.states]) view.set(value);
    else if (key === INVISIBLE) this.invisible.set(value);
    else super.take(key, value);
  }
}

export function presenceOf(client: Client, users: readonly string[]): Client["presence"] {
  const { states, call } = client as ChatClient;
  const chosen = new Set(users);
  const pick = () => new Map([...states.snapshot].filter(([user]) => chosen.has(user)));
  let end = () => {};
  const view = new Source(pick(), (change) => {
    if (change > 0) end = states.subscribe(() => view.set(pick()));
    else end();
    void call("watch", `${PRESENCE},${[...chosen].join()}`, change);
  });
  return view;
}

/** Connects a device to Throng. Returns at once; the views fill as answers arrive. */
export function connect(options: ConnectOptions): Client {
  addLayouts(CHAT_LAYOUTS);
  return new ChatClient(options);
}
