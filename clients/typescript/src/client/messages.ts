/** Single messages: loading one by its number, whom it notifies, who has reacted, its preview, and copies of its files for another channel. */

import type { AccountsApi, ChannelEvent, ChannelId, Client, UserId } from "../api.js";
import { checkId, checkNumber } from "../base/arguments.js";
import { PAGE } from "../base/limits.js";
import { numberIn, numbersIn } from "../engine/changes.js";
import type { Answer } from "../wire/frames.js";
import { Attribute, EVERYONE, MemberList, SILENT_ATTRIBUTE } from "../wire/values.js";
import { type Attachment, filesOf } from "./attachments.js";
import type { ClientView } from "./client.js";

/** The members that one request can list. */
const MEMBERS_PAGE = 200;

type Requester = Pick<AccountsApi, "request">;

/** A person who has reacted to a message. */
export interface Reactor {
  /** The person's number in the channel, by which the list is sorted. */
  readonly member: number;
  readonly user: UserId;
  readonly emoji: readonly string[];
}

/** What a web page says about itself. The texts are a stranger's, so show them as plain text, with the host of `url`. */
export interface LinkPreview {
  /** The link, as the message has it. */
  readonly url: string;
  readonly title: string;
  readonly description?: string;
  readonly site?: string;
  /** A small picture, as a `data:` URL. */
  readonly image?: string;
}

/** One event as it is now. Undefined if the channel does not have it, or no longer. */
export async function eventAt(client: Client, id: ChannelId, seq: number): Promise<ChannelEvent | undefined> {
  const after = Math.max(checkNumber(seq, "seq") - 1, 0);
  const [event] = await (client as ClientView).call("history", checkId(id, "channel"), after, 1);
  if (event?.seq !== seq) return undefined;
  return event.sender === client.user ? { ...event, own: true } : event;
}

/** Like {@link eventAt}, but follows a change to its message. A `Mention` names an edit if that has added the user. */
export async function messageAt(client: Client, id: ChannelId, seq: number): Promise<ChannelEvent | undefined> {
  const event = await eventAt(client, id, seq);
  const target = event?.kind === "change" && numberIn(event.attributes, Attribute.Target);
  return target ? eventAt(client, id, target) : event;
}

/** The newest event through `seq` that is neither a `change` nor only in a thread, for a row of a list. */
export async function previewAt(client: Client, id: ChannelId, seq: number): Promise<ChannelEvent | undefined> {
  checkId(id, "channel");
  for (let end = checkNumber(seq, "seq"), most = 1; end; most = PAGE) {
    const limit = Math.min(most, end);
    const page = await (client as ClientView).call("history", id, end - limit, limit, "backward");
    const event = page.findLast((one) => one.seq <= end && one.kind !== "change" && !one.threadOnly);
    if (event) return event.sender === client.user ? { ...event, own: true } : event;
    end = page[0] && !page[0].isOldest ? Math.min(page[0].seq, end) - 1 : 0;
  }
  return undefined;
}

/** Whether the sender of a message has asked that it notify no one. */
export const isSilent = ({ attributes }: Pick<ChannelEvent, "attributes">): boolean => attributes.has(SILENT_ATTRIBUTE);

/** Those of a channel's events that mention the user or everyone: messages, and edits that add the user. */
export async function mentioning(
  client: Client,
  id: ChannelId,
  events: readonly ChannelEvent[],
): Promise<readonly ChannelEvent[]> {
  const named = ({ attributes }: ChannelEvent) => numbersIn(attributes, Attribute.Mentions);
  if (!events.some((event) => named(event).length)) return [];
  const asked = (client as ClientView).call("ask", "DESCRIBE", { channel: checkId(id, "channel") });
  const { member } = (await asked) as Answer<"DESCRIBE">;
  return events.filter((event) => named(event).some((one) => one === member || one === EVERYONE));
}

/** The people whom a message mentions, whatever their names are today. "Everyone" is not listed. */
export async function mentionedIn(client: Client, id: ChannelId, event: ChannelEvent): Promise<readonly UserId[]> {
  const channel = checkId(id, "channel");
  const users: UserId[] = [];
  let missing = numbersIn(event.attributes, Attribute.Mentions).filter((member) => member !== EVERYONE);
  while (missing.length) {
    const after = Math.min(...missing) - 1;
    const limit = Math.min(Math.max(...missing) - after, MEMBERS_PAGE);
    const asked = (client as ClientView).call("ask", "MEMBERS", { list: MemberList.All, channel, after, limit });
    const { members } = (await asked) as Answer<"MEMBERS">;
    users.push(...members.flatMap(({ member, user }) => (missing.includes(member) ? user : [])));
    missing = missing.filter((member) => member > after + limit);
  }
  return users;
}

/** Up to 100 people who have reacted to a message. `after`: the `member` of the last one of the previous page. */
export async function reactors(
  accounts: Requester,
  id: ChannelId,
  seq: number,
  after = 0,
): Promise<{ readonly reactors: readonly Reactor[]; readonly more: boolean }> {
  const message = `/v1/channels/${checkId(id, "channel")}/messages/${checkNumber(seq, "seq")}`;
  return accounts.request("GET", `${message}/reactions?after=${checkNumber(after, "after")}`);
}

/**
 * The preview of a message's first link, which the server fetches within about 10 s. Undefined if there is none, as in
 * encrypted channels, or unless `accounts.me()` has `linkPreviews`. Ask for few at a time, and again after an edit.
 */
export async function linkPreview(accounts: Requester, id: ChannelId, seq: number): Promise<LinkPreview | undefined> {
  return accounts.request("GET", `/v1/channels/${checkId(id, "channel")}/messages/${checkNumber(seq, "seq")}/preview`);
}

/**
 * Copies the files of a message to another channel, for `sendFiles` there within a day. The copies stay if the original
 * is deleted. A message without files needs no request.
 */
export async function copyFiles(
  accounts: Requester,
  from: ChannelId,
  message: ChannelEvent,
  to: ChannelId,
): Promise<readonly Attachment[]> {
  const originals = filesOf(message);
  if (!originals.length) return [];
  const [path, body] = [`/v1/channels/${checkId(to, "channel")}/files/copies`, { channel: from, seq: message.seq }];
  const { files } = await accounts.request<{ files: { id: string }[] }>("POST", path, body);
  // The copies are in the order of the message, where a poster follows its video.
  const copyOf = (file: Attachment): Attachment[] =>
    files.splice(0, 1).map(({ id }) => ({ ...file, id, poster: file.poster && copyOf(file.poster)[0] }));
  return originals.flatMap(copyOf);
}
