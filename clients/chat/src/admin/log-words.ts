/** The entries of the audit log as sentences. */

import { t } from "../language/texts.ts";
import { ageText, full } from "../model/time.ts";

export interface Deed {
  readonly action: string;
  readonly detail: string;
}

/** Roles, and the reasons of reports. */
const WORDS: Partial<Record<string, string>> = {
  member: t("log-word-member"),
  moderator: t("log-word-moderator"),
  admin: t("log-word-admin"),
  spam: t("log-word-spam"),
  abuse: t("log-word-abuse"),
  illegal: t("log-word-illegal"),
  other: t("log-word-other"),
};
const SIGN_UP: Partial<Record<string, string>> = {
  closed: t("log-allowed-no-one-sign"),
  invitation: t("log-allowed-invited-people-sign"),
  open: t("log-allowed-anyone-sign-up"),
};

/** `person`: whom the entry is about. `groupOf` names a group by the beginning of its id. */
export function deedText(
  { action, detail: stored }: Deed,
  person: string,
  groupOf: (id: string) => string,
  nameOf: (id: string) => string = String,
): string {
  const detail = detailText(stored);
  const sentences: Partial<Record<string, () => string>> = {
    add: () => t("log-created-the-account-person", { person }),
    address: () => t("mail-log-address", { person }),
    admit: () =>
      stored === "as guest" ? t("guest-log-admitted", { person }) : t("log-admitted-person-detail", { person, detail }),
    "claim through provider": () => t("mail-log-claim", { person }),
    "close report": () => t("log-dismissed-report-about-person", { person, detail }),
    colleague: () => t("guest-log-colleague", { person }),
    "default group": () => t("log-made-group-default-group", { group: groupOf(detail) }),
    "delete messages": () => t("log-deleted-reported-messages-person", { person, detail }),
    disable: () => t("log-disabled-person", { person }),
    "download export": () => t("log-downloaded-export-person", { person }),
    enable: () => t("log-enabled-person", { person }),
    "end programs": () => t("log-ended-bot-keys-webhooks", { person }),
    erase: () => t("log-erased-person", { person }),
    export: () => t("log-exported-person", { person }),
    grant: () => t("log-gave-person-detail", { person, detail }),
    guest: () =>
      stored
        ? t("guest-log-made-until", { person, time: full(Number(stored.replace("until ", ""))) })
        : t("guest-log-made", { person }),
    "hand over": () => t("leaver-log-hand-over", { person, heir: nameOf(stored) }),
    invite: () => t("log-made-invitation-detail", { detail }),
    "link-previews": () => (stored === "on" ? t("previews-log-on") : t("previews-log-off")),
    "list belongings": () => t("leaver-log-list", { person }),
    "mail unclaimed": () => t("mail-log-claims"),
    "meeting-url": () => (stored === "none" ? t("meetings-log-none") : t("meetings-log-set", { address: stored })),
    "no default group": () => t("log-removed-group-default-groups", { group: groupOf(detail) }),
    password: () => t("log-set-password-person", { person }),
    "provider link": () => t("log-made-link-single-sign", { person }),
    "remove second factor": () => t("log-removed-second-factor-person", { person }),
    rename: () => t("log-changed-username-person", { person }),
    "reset link": () => t("log-made-link-resets-password", { person }),
    retention: () => retentionText(detail, groupOf),
    role: () => t("log-gave-person-role-detail", { person, detail }),
    "scim add": () => t("scim-log-add", { person }),
    "scim address": () => t("scim-log-address", { person }),
    "scim disable": () => t("scim-log-disable", { person }),
    "scim display name": () => t("scim-log-display-name", { person }),
    "scim enable": () => t("scim-log-enable", { person }),
    "scim keep address": () => t("scim-log-keep-address", { person }),
    "scim match": () => t("scim-log-match", { person }),
    "scim off": () => t("scim-log-off"),
    "scim release address": () => t("scim-log-release-address", { person }),
    "scim token": () => t("scim-log-token"),
    "scim unmatch": () => t("scim-log-unmatch", { person }),
    "sign-up": () => SIGN_UP[detail] ?? t("log-allowed-detail-sign-up", { detail }),
    "test mail": () => t("mail-log-test"),
    "use provider link": () => t("log-linked-person-single-sign", { person }),
    "use reset link": () => t("log-reset-password-person-link", { person }),
    withdraw: () => t("log-withdrew-an-invitation"),
  };
  return sentences[action]?.() ?? [action, person, detail].filter(Boolean).join(" · ");
}

function retentionText(detail: string, groupOf: (id: string) => string): string {
  const [isKnown, seconds, id] =
    /^(?:no limit|(\d+) s) for (?:all channels|channel (\w+)…) of tenant 0$/.exec(detail) ?? [];
  if (!isKnown) return t("log-set-how-long-messages", { detail });
  const place = id ? groupOf(id) : t("log-all-chats");
  if (!seconds) return t("log-removed-rule-deletes-old", { place });
  const age = ageText(Number(seconds));
  return t("log-set-messages-place-deleted", { place, age });
}

/** The server words these in English. Others stay as they are. */
function detailText(detail: string): string {
  const [, uses, given] = /^(?:(\d+) )?as (\w+)$/.exec(detail) ?? [];
  const role = WORDS[given ?? ""];
  if (role) {
    return uses ? t("log-uses-as-role", { uses, role }) : t("log-as-role", { role });
  }
  const [, factor] = /^(\d+) times the allowances$/.exec(detail) ?? [];
  if (factor) return t("log-times-allowances", { factor });
  const [, mapped] = /^(\w+), by the groups at the provider$/.exec(detail) ?? [];
  return mapped ? t("log-role-from-provider", { role: detailText(mapped) }) : (WORDS[detail] ?? detail);
}
