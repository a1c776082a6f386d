/** A name in a message that notifies no one must not look as if it did. */

import { t } from "../language/texts.ts";
import { EVERYONE, isCrowd, type Mentionable, unreached } from "../model/mentions.ts";
import type { Session } from "../session/session.ts";

/** The names that mention everyone in other chat systems. */
const ALIASES = ["all", "channel"];

/** The sender's warning about the names in a text, if one is needed. `place`: a chat, or a thread in it. */
export async function whyUnreached(
  session: Session,
  place: string,
  text: string,
  people: readonly Mentionable[],
  beforeEdit?: string,
): Promise<string> {
  const { client, me, people: known } = session;
  const info = client.channels.snapshot.find(({ id }) => place.startsWith(id));
  // A direct chat is the usual place to talk about others.
  if (!info || info.class === "direct") return "";
  const crowdsIn = (text: string) => unreached(text, []).filter((name) => isCrowd(name) && !known.named(name));
  const added = beforeEdit !== undefined && crowdsIn(text).find((name) => !crowdsIn(beforeEdit).includes(name));
  if (added) return t("edit-cannot-notify-everyone", { name: added });
  // A new message waits until the server has said who these are.
  const deferred = beforeEdit === undefined ? session.unknownNames(info.id, text) : [];
  const names = unreached(text, people).filter((name) => known.named(name)?.id !== me && !deferred.includes(name));
  if (!names.length) return "";
  const isLoaded = known.members(info)?.every(({ user }) => known.profile(user));
  if (!isLoaded || client.state.snapshot.status !== "online") {
    return t("name-not-notified-because", { name: names[0]! });
  }
  const crowd = names.find(isCrowd);
  const mayCallAll = people.some(({ name }) => name === EVERYONE);
  if (crowd) return mayCallAll ? t("here-only-in-chat") : t("everyone-notifies-no-one", { name: crowd });
  // Other words after an @, such as @media, are no attempt to mention someone.
  const alias = names.find((name) => ALIASES.includes(name));
  if (alias) return t("name-notifies-no-one", { name: alias });
  const exists = (name: string) => session.accounts.find(name).then(Boolean, () => false);
  const absent = names.find((name) => known.named(name)) ?? ((await exists(names[0]!)) && names[0]);
  return absent ? t("name-not-notified-only", { name: absent }) : "";
}
