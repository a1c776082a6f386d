/** What went wrong and what to do about it, in a sentence, by the code of the error. */

import type { ThrongError } from "@throng/client";
import { language, t } from "../language/texts.ts";
import { duration } from "./time.ts";

export type Action =
  | "sign up"
  | "log in"
  | "rename"
  | "notify"
  | "find"
  | "open"
  | "create"
  | "join"
  | "add"
  | "leave"
  | "send"
  | "change"
  | "pin"
  | "configure"
  | "moderate"
  | "flag"
  | "list"
  | "device"
  | "password"
  | "request"
  | "edit"
  | "forward"
  | "photo"
  | "invite"
  | "accept"
  | "delete"
  | "webhook"
  | "manage";

const SENTENCES: Partial<Record<string, string | Partial<Record<Action, string>>>> = {
  offline: t("error-server-cant-reached-check"),
  timeout: t("error-server-took-too-long"),
  closed: t("error-connection-closed-reload-page"),
  unavailable: t("error-server-cant-do-right"),
  busy: t("error-server-very-busy-try"),
  overloaded: t("error-server-very-busy-try"),
  going_away: t("error-server-restarting-try-again"),
  internal: t("error-server-ran-into-error"),
  conflict: {
    "sign up": t("error-name-taken-choose-another"),
    send: t("error-server-mistook-earlier-message"),
  },
  protocol: t("error-servers-answer-contradicts-what"),
  wrong_key: t("error-not-recovery-key-check"),
  unsupported: t("error-server-cant-do-reload"),
  token_expired: t("error-login-ended-reload-page"),
  limit: {
    rename: t("error-names-1-64-characters"),
    create: t("error-more-people-than-group"),
    add: t("error-group-full-too-many"),
    join: t("error-this-group-is-full"),
    accept: t("error-this-group-is-full"),
    list: t("error-this-list-is-full"),
    send: t("error-message-mentions-too-many"),
    edit: t("error-message-mentions-too-many"),
    forward: t("error-no-room-files"),
    pin: t("error-chat-room-50-pinned"),
    change: t("error-message-many-different-reactions"),
    configure: t("error-text-too-long-characters"),
  },
  auth_required: { "log in": t("error-name-password-dont-match") },
  token_invalid: { "log in": t("error-name-password-dont-match") },
  forbidden: {
    "log in": t("error-name-password-dont-match"),
    "sign up": t("error-server-doesnt-let-people"),
    open: t("error-cant-write-person"),
    add: t("error-person-banned-here-only"),
    join: t("error-banned-group"),
    photo: t("error-cant-change-group"),
    invite: t("error-role-group-does-not"),
    delete: t("error-only-owners-can-delete"),
    send: t("error-you-cant-write-here"),
    password: t("error-not-current-password"),
    change: t("error-cant-change-message"),
    edit: t("error-cant-change-message"),
    forward: t("error-cant-write-chat"),
    pin: t("error-only-who-can-change"),
    configure: t("error-cant-change-group"),
    moderate: t("error-cant-do-role-theirs"),
  },
  not_found: {
    "log in": t("error-name-password-dont-match"),
    send: t("error-not-chat-time"),
    change: t("no-longer-chat"),
    edit: t("no-longer-chat"),
    forward: t("error-message-deleted-no-longer"),
    open: t("error-account-no-longer-exists"),
    list: t("error-account-no-longer-exists"),
    device: t("error-device-logged-out-already"),
    request: t("error-this-request-was-withdrawn"),
    join: t("error-cant-join-group-link"),
    accept: t("error-link-expired-revoked-cant"),
    add: t("error-no-longer-group"),
    leave: t("error-left-group-already"),
    configure: t("error-no-longer-group"),
    flag: t("no-longer-chat"),
    moderate: t("error-person-no-longer-group"),
  },
  no_target: t("error-message-deleted-meantime"),
  body_too_large: t("error-message-too-long-split"),
  unknown_outcome: t("error-connection-broke-before-server"),
};

let refusalText = (reason: string) => reason;

/** The first screen does without `refusals.ts`, which arrives before anyone can have filled in a form. */
export function provideRefusals(text: (reason: string) => string): void {
  refusalText = text;
}

const translate = (reason: string) => (language === "en" ? reason : refusalText(reason));

export function sentence(error: unknown, action: Action): string {
  const { code = "", message = "", retryAfterMs = 0 } = (error ?? {}) as Partial<ThrongError>;
  if (code === "rate_limited") {
    return t("error-too-often-try-again", { duration: duration(Math.max(retryAfterMs, 1_000)) });
  }
  // Only the server knows which passwords are common, which names are reserved, and what a query lacks.
  if (code === "limit" && ["sign up", "password", "find"].includes(action))
    return translate(message.replace("limit: ", ""));
  const isVerbatim =
    action === "manage" ||
    action === "webhook" ||
    (action === "device" && code === "forbidden") ||
    (action === "invite" && /password|provider/.test(message));
  if (isVerbatim && /^(limit|forbidden|not_found|conflict|unsupported|unavailable|otp_required)$/.test(code)) {
    return message.includes("password is wrong")
      ? t("error-not-password")
      : translate(message.replace(`${code}: `, ""));
  }
  // The SDK reports this itself, and the server may be idle.
  if (code === "busy" && message.includes("unsent")) return t("error-earlier-messages-here-must");
  if (code === "limit" && message.includes('"here"')) return t("error-too-many-for-here");
  if (code === "no_target" && action === "send") return t("error-what-answers-deleted-files");
  const found = SENTENCES[code];
  const text = typeof found === "string" ? found : found?.[action];
  return text ?? t("error-something-went-wrong-reload");
}

/** Whether sending a rejected message again can help. */
export function mayHelpAgain(error: ThrongError | undefined): boolean {
  return error?.rule !== "give up" || ["conflict", "forbidden", "not_found"].includes(error.code);
}
