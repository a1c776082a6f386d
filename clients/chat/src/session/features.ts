/** What the admins have turned on for the whole server. Only the answer of `accounts.me` says so. */

import type { Profile } from "@throng/client";
import { Value } from "../base/value.ts";
import type { Session } from "./session.ts";

type Features = Pick<Profile, "linkPreviews" | "meetingUrl">;

const all = new WeakMap<Session, Value<Features>>();

/** Until the server has answered, they are those of the last visit. */
export function featuresOf(session: Session): Value<Features> {
  const features = all.get(session) ?? new Value<Features>(session.account.profile);
  all.set(session, features);
  return features;
}

/** Loads the user's own profile, which has them. After a failure, the old values stay. */
export function loadFeatures(session: Session): void {
  const take = (profile: Profile) => {
    session.people.remember([profile]);
    featuresOf(session).set(profile);
  };
  session.accounts.me().then(take, () => {});
}
