/** The codes of SPEC §14, as far as the client acts on them. */

import type { Rule } from "../api.js";

/** Codes that the client itself acts on or sends. */
export const enum Code {
  NORMAL = 0,
  GOING_AWAY = 1,
  PROTOCOL = 2,
  BAD_UTF8 = 3,
  FRAME_TOO_LARGE = 4,
  BODY_TOO_LARGE = 60,
  UNKNOWN_OUTCOME = 64,
  TOO_MANY_INFLIGHT = 65,
  LIMIT = 66,
}

/** Rules by their number in the flags of ERROR and CLOSE. */
export const enum RuleNo {
  Retry = 0,
  Resume = 1,
  Reauthenticate = 2,
  GiveUp = 3,
}

/** The rules as callers see them: both ways to repeat are one. */
const RULES: readonly Rule[] = ["retry", "retry", "reauthenticate", "give up"];
export const publicRule = (rule: number): Rule => RULES[rule]!;

/** Labels of the codes from 60 on. The client repeats requests after all others, so that callers never see them. */
const LABELS = [
  "body_too_large", "unsupported", "not_found", "conflict", "unknown_outcome", "too_many_inflight", "limit", "stale_epoch",
  "forbidden", "no_target", "unchanged",
];
export const labelOf = (code: number): string => LABELS[code - 60] ?? `code_${code}`;

const UNDONE = [41, 42, 43, 65];
/** Whether a send may have been stored although it got this code, which is not final (W-PUB-13). */
export const isOutcomeOpen = (code: number): boolean => !UNDONE.includes(code);

const REAUTHENTICATE = [20, 21, 22];
const GIVE_UP = [0, 2, 3, 4, 5, 11, 23];
/** The rule for a transport that closed with only a code (W-ERR-3). All labelled codes but one are final. */
export function ruleOf(code: number): RuleNo {
  if (REAUTHENTICATE.includes(code)) return RuleNo.Reauthenticate;
  const isFinal = GIVE_UP.includes(code) || (LABELS[code - 60] && code !== Code.TOO_MANY_INFLIGHT);
  return isFinal ? RuleNo.GiveUp : RuleNo.Resume;
}

/** Codes of a WebSocket with which a server refuses what the client sent, as PROTOCOL does (W-WS-6). */
const OF_PROTOCOL = [1002, 1007, 1009];
/** The code of a WebSocket that closed without CLOSE. Unknown ones mostly come from proxies on the way. */
export const codeOfWebSocket = (code: number): number =>
  code >= 4000 ? code - 4000 : OF_PROTOCOL.includes(code) ? Code.PROTOCOL : Code.GOING_AWAY;
