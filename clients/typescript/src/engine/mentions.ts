/** Turns the people whom a send mentions into their numbers in the channel, which may need the server. */

import type { ConnectOptions, Member, ThrongError } from "../api.js";
import { HERE } from "../base/arguments.js";
import { failure, thrown } from "../base/errors.js";
import { HERE_MENTIONS_MAX, MENTIONS_MAX, ONLINE_MAX } from "../base/limits.js";
import { varints } from "../wire/bytes.js";
import type { Attributes } from "../wire/frames.js";
import { Attribute, HERE_ATTRIBUTE, isEncrypted } from "../wire/values.js";
import type { Chan } from "./channel.js";
import type { Engine } from "./engine.js";

/** Ids of users, usernames after an @, and {@link HERE}. */
export type Mentioned = readonly string[];

const numbersOf = ({ names }: Chan, users: readonly (string | undefined)[]): number[] =>
  [...names].flatMap(([member, user]) => (user && users.includes(user) ? member : [])).sort((a, b) => a - b);

const withNumbers = (attributes: Attributes, numbers: readonly number[]): Attributes =>
  numbers.length ? new Map(attributes).set(Attribute.Mentions, varints(...numbers)) : attributes;

/** A refusal for good leaves people out. After any other error, the send waits for another attempt. */
const unlessFinal = (error: ThrongError): undefined | Promise<never> =>
  error.rule === "give up" ? undefined : Promise.reject(error);

const crowded = (why: string) =>
  thrown(failure("limit", `"here" is not possible: ${why}; mention everyone`, "give up"));

export class Mentions {
  constructor(
    private readonly engine: Pick<Engine, "ask" | "members" | "meta">,
    private readonly findUser: ConnectOptions["findUser"],
  ) {}

  /** The parts of a new send. It keeps `mentions` only if the device does not know all their numbers. */
  known(
    chan: Chan,
    attributes: Attributes,
    mentions: Mentioned = [],
  ): { attributes: Attributes; mentions?: Mentioned } {
    const numbers = numbersOf(chan, mentions);
    return numbers.length < mentions.length
      ? { attributes, mentions }
      : { attributes: withNumbers(attributes, numbers) };
  }

  /** The attributes with those of the people who are members. Rejects with `limit` if "here" means too many. */
  async load(chan: Chan, attributes: Attributes, mentions: Mentioned): Promise<Attributes> {
    const find = (one: string) => (one[0] === "@" ? this.findUser?.(one.slice(1)).catch(unlessFinal) : one);
    const members = await this.engine.members(chan.id).catch(unlessFinal);
    const named = await Promise.all(mentions.map(find));
    if (!mentions.includes(HERE)) return withNumbers(attributes, numbersOf(chan, named));
    const numbers = numbersOf(chan, [...named, ...(await this.#online(chan, members))]);
    // Devices of 0.1 reject an encrypted message with an attribute that they do not know.
    const isMarked = !isEncrypted(chan.id);
    const most = isMarked ? HERE_MENTIONS_MAX : MENTIONS_MAX;
    if (numbers.length > most) throw crowded(`more than ${most} members are online`);
    return withNumbers(isMarked ? new Map(attributes).set(HERE_ATTRIBUTE, new Uint8Array()) : attributes, numbers);
  }

  /** The other members who are online. */
  async #online({ id: channel }: Chan, members: readonly Member[] = []): Promise<readonly string[]> {
    if (members.length > ONLINE_MAX) throw crowded(`the channel has more than ${ONLINE_MAX} members`);
    const users = members.flatMap(({ user }) => (user === this.engine.meta.user ? [] : user));
    const answer = await this.engine.ask("ONLINE", { channel, users }).catch(unlessFinal);
    return users.filter((_, at) => answer?.states[at]?.status === "online");
  }
}
