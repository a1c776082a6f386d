/**
 * A part of a channel's history, at any distance from its end.
 *
 *     events   1 … │ first … anchor … last │ … │ channel.events
 *          older() └─────── window ────────┘ newer()
 *
 * The window takes live changes from `channel.events`, and its events too where both meet.
 *
 * It leaves out changes and the replies of threads. After two pages with nothing else, it finds the next message by
 * bisection, since each page has the number of messages before it. It then misses notices, such as `joined`, in between.
 */
import type { ChannelEvent, ChannelId, Client, Timeline as Newest, View } from "./api.js";
export interface WindowSnapshot {
    /** The events from `first` to `last`, except those of the kind `change` and those with `threadOnly`. At most 1,000. */
    readonly events: readonly ChannelEvent[];
    readonly first: number;
    readonly last: number;
    readonly hasOlder: boolean;
    readonly hasNewer: boolean;
    /** What `moveTo` was called with; `Infinity` for the end. A new object for each move, and undefined before the first. */
    readonly anchor: {
        readonly seq: number;
    } | undefined;
}
/** Stays up to date while something subscribes to it. Its promises reject with a ThrongError. */
export interface TimelineWindow extends View<WindowSnapshot> {
    /** Loads the events around one, usually in one page. Without `seq`, goes to the end at once. The last call wins. */
    moveTo(seq?: number): Promise<void>;
    /** Loads a page before `first`. Calls during a call wait for the same page. */
    older(): Promise<void>;
    /** Loads a page after `last`. Once the window has reached the end, it grows with the channel. */
    newer(): Promise<void>;
    /** Names an event on the screen, or the end. A full window drops the events that are farthest from it. */
    hold(seq?: number): void;
    /** Like `channel.markRead`, for an event of the window. */
    markRead(seq: number): void;
}
/** A new window, which is empty until `moveTo` is called. */
export declare const timelineWindow: (client: Client, id: ChannelId) => TimelineWindow;
/** Events that `history` or `thread` has returned, with the later changes that are among the newest events. */
export declare function withChanges(events: readonly ChannelEvent[], newest: Pick<Newest, "events">): readonly ChannelEvent[];
