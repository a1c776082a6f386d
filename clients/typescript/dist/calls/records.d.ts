/** The calls in a timeline (SPEC §21). */
import type { ChannelEvent } from "../api.js";
import type { CallRecord } from "./api.js";
/** Describes the call that a message began, with what `events` say about it. Undefined for other messages. */
export declare function callOf(message: ChannelEvent, events: readonly ChannelEvent[]): CallRecord | undefined;
