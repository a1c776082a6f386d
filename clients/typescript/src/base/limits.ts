/** Limits and durations. */

// Sessions

/** An attempt of this age is given up when the network is back. */
export const HANGING_MS = 5000;
/** From the start of a race to WELCOME. Long, because clients that give up early start over and slow a busy server. */
export const CONNECT_MS_MAX = 30_000;
/** How long the token callback may take. A `fetch` on a dead network may never end. */
export const TOKEN_MS_MAX = 30_000;
/** The bound of the first random delay, which doubles up to the maximum (W-CLOSE-2). */
export const BACKOFF_MS = 500;
export const BACKOFF_MS_MAX = 60_000;
/** The bound of the first delay before a better transport is tried again, which doubles up to the maximum. */
export const UPGRADE_MS = 10_000;
export const UPGRADE_MS_MAX = 300_000;
/** While an answer is due, this much silence leads to a PING. */
export const PROBE_AFTER_MS = 2000;
/** Otherwise, the silence of this many heartbeat intervals does, so that every second PING asks for an answer. */
export const PROBE_AFTER_BEATS = 1.8;
/**
 * If the answer is this late, plus twice the time of the handshake, a race begins: a killed process sends no reset over
 * UDP. Any data ends that race, so a network that only stalls keeps its session.
 */
export const SUSPECT_MS = 400;
/** Each such race doubles that wait, until no answer has been late for this long. */
export const ALARM_MS = 60_000;
/** The server has this long to answer a PING, plus the time that the slowest uplink needs for what was sent before. */
export const PROBE_MS = 5000;
export const UPLINK_BYTES_PER_MS = 4;
export const UPLINK_MS_MAX = 16_000;
/**
 * A WebSocket reports only whole messages. While a page is due, the answer to a PING may therefore also take as long as
 * the largest frame needs at this rate: 11.6 s. On a slower line the client moves to polls, which report every byte.
 */
export const DOWNLINK_BYTES_PER_MS = 6;
/** That time is granted only to a session that had a sign of life at most this long before it asked for the page. */
export const QUIET_MS = 1000;
/** A server that still answers PINGs but nothing else for this long has lost a request: a new session repeats it. */
export const ANSWER_MS = 60_000;
/** A session of this length resets the backoff and the count of refused tokens. */
export const STABLE_MS = 5000;
/** Tokens refused in a row before the client stops. */
export const REFUSALS_MAX = 3;
/** How long the old transport stays open after a move. */
export const LEAVE_MS = 5000;
export const FRAME_MAX_BEFORE_WELCOME = 4096;

// Transports that are cut. The Rust SDK has the same rule (clients/scenarios.json).

/** A session that is lost before this age counts against its transport. */
export const YOUNG_MS = 30_000;
/** A young session is probed as if its heartbeat interval were at most this long. */
export const YOUNG_BEAT_MS = 5000;
/** After so many such sessions in a row, or one that fell silent, the transport is avoided. */
export const RESETS_MAX = 2;
/** For how long. Each further such session doubles the time, and the patience with that transport. */
export const AVOID_MS = 60_000;
export const AVOID_MS_MAX = 1_800_000;
export const PATIENCE_MAX = 8;

// Races between attempts

/**
 * The head start of a gateway over the next one. Above the 250 ms of RFC 8305, because it includes TLS and the upgrade.
 */
export const GATEWAY_MS = 400;
/** The head start of a transport over the next one. */
export const TRANSPORT_MS = 1000;
/** The head start of WebTransport. It is short, because a network that drops UDP gives no answer. */
export const UDP_MS = 300;
/** The head start of the other transports over one that is avoided. */
export const AVOIDED_MS = 5000;
/**
 * A gateway that has accepted a transport gets this long for WELCOME. More attempts would slow a busy cluster further.
 */
export const WELCOME_MS = 2000;

// Lists of gateways

/** How long a client waits for discovery if it has no list, or if all gateways of its list have failed. */
export const DISCOVERY_MS = 1000;
/** Gateways that are kept of a list, and endpoints of a gateway. */
export const LISTED_MAX = 8;
/** Gateways that one round of attempts or one request tries, in addition to the given one. */
export const TRIED_MAX = 3;
/** How long after its expiry a list is still good for a password: one day. */
export const LOGIN_GRACE_MS = 86_400_000;
/** Hosts whose failure is remembered: those of a list and of a GOAWAY, twice over. */
export const FAILED_MAX = 4 * LISTED_MAX;
/** Tickets that wait for a client to use their token. */
export const TICKETS_MAX = 64;
export const TICKET_BYTES_MAX = 256;
export const TTL_S_MAX = 86_400;

// Renewing tokens

/** The bound of the first pause after a failure, which doubles up to the maximum. */
export const RENEW_MS = 1000;
export const RENEW_MS_MAX = 60_000;

// Long polling

/** With the poll and a PING, that leaves the app one of the six connections that a browser opens to a host. */
export const CALLS_MAX = 3;
export const FRAMES_MAX = 16;
/** The smallest `frame_max` (W-LIM-1). A larger frame gets a request of its own. */
export const BATCH_BYTES = 20_480;
/** The longest silence of a request. A poll waits 25 s. */
export const POLL_MS_MAX = 35_000;
export const RETRY_AFTER_S_MAX = 3600;

// HTTP requests

/** The longest silence of a request. */
export const HTTP_MS_MAX = 20_000;
/** How long requests share a token of the app's callback. */
export const TOKEN_KEPT_MS = 60_000;
/** Characters of a foreign answer in an error. */
export const QUOTE_MAX = 100;

// The engine

/** So many channels of the list load their last event when the client starts. */
export const PREVIEWS_MAX = 100;
/** Pause between two requests for the inbox. */
export const SYNC_MS = 1000;
/** Requests for an inbox that lacks events which a timeline has skipped. Some events never move it (W-SYNC-2). */
export const RECOUNTS_MAX = 30;
/** Number of slots that requests leave free for sends (W-LIM-3). */
export const SLOTS_FOR_SENDS = 16;
/** Requests that may go at once after the background has used all that it can. */
export const FOREGROUND = 16;
/** Pause before checking again whether the server's limits allow more. Answers lead to a check at once. */
export const RETRY_MS = 100;

// Requests

/** Requests of the app fail after this time. */
export const REQUEST_MS_MAX = 30_000;
/** A line is slow if its handshake, or its last page for a chat that no screen shows, took longer than this. */
export const SLOW_MS = 1500;
/** There, such pages may ask for this many events at a time, plus as many as have arrived in the given time. */
export const BACKLOG_EVENTS = 50;
export const BACKLOG_MS = 2000;

// Sends

export const WINDOW_MAX = 16;
/** Unsent messages of a channel. A further one replaces the oldest that has failed, or is refused. */
export const SENDS_MAX = 1000;
/** Outcomes that a tab may ask for again. */
export const OUTCOMES_MAX = 100;
/** How often a send gets a higher id because another program has passed it. */
export const RENUMBERED_MAX = 8;
/** The longest wait of a send after RATE_LIMITED. Slow mode may be turned off meanwhile (W-SET-7). */
export const SEND_PAUSE_MS_MAX = 15_000;
/** A timeline does not report a limit that ends sooner, so that a burst does not make the screen flicker. */
export const LIMIT_SHOWN_MS = 1000;
/** How long a reserved turn lasts unless it is renewed. The timers of a hidden tab may run only once a minute. */
export const RESERVATION_MS = 90_000;
/** The pause after a failure to look up the people whom a send mentions. */
export const MENTIONS_AGAIN_MS = 2000;
/** The people whom a message can mention, and the same with `"here"` in a channel that is not encrypted. */
export const MENTIONS_MAX = 50;
export const HERE_MENTIONS_MAX = 200;
/** The members about whom one ONLINE can ask. */
export const ONLINE_MAX = 1000;
/** How long a change of members waits for earlier messages. */
export const EARLIER_SENDS_MS = 10_000;
/** The pause after a store has refused a write that a send must wait for. */
export const SAVE_AGAIN_MS = 1000;

// The first screen

export const FIRST_CHANNELS = 50;
/**
 * Bytes of history. With the list and the last messages, which take about 28 KB, a first screen has less than 64 KB.
 */
export const HISTORY_BYTES = 32_000;
/** An event without its body, at most. */
export const EVENT_BYTES = 48;
/** The rest of the list waits for the first screen, but not for longer. */
export const FIRST_SCREEN_MS = 10_000;
/** After this much silence, plus the time of the handshake, the session's requests replace the one over HTTP. */
export const DOWNLOAD_MS = 3000;

// Loading events

/** Events in a page of history. */
export const PAGE = 50;
/**
 * Longer gaps are skipped, and those above a page unless a screen shows the events before. `older()` loads them again.
 */
export const GAP_MAX = 200;
/** Events in a page of `history`, and how many of them precede the one that a window moves to. */
export const HISTORY_PAGE = 100;
export const BEFORE_ANCHOR = 35;
/** Events in a window: about 25 screens of one-line messages. */
export const WINDOW_EVENTS = 1000;
/** Events that are held while the gap before them is fetched. The rest is fetched, too. */
export const HELD_MAX = 256;
/** Live events drop the oldest ones above this number. */
export const EVENTS_MAX = 5000;

// Read marks

/**
 * Pauses after READ (W-READ-4): before the next mark, and before the same one again. The second one doubles every time,
 * because the server never shows the marks of some very large channels.
 */
export const MARK_NEXT_MS = 1000;
export const MARK_REPEAT_MS = 5000;
/** How often a flag that must follow a mark looks whether that is stored. */
export const MARK_POLL_MS = 50;
/** How long an arrival waits for the user to read it (W-READ-7), and the pause before that of another channel. */
export const ARRIVAL_MS = 500;
export const ARRIVALS_MS = 100;

// Presence and typing

/** Length of the watch list. */
export const WATCHED_MAX = 200;
/** Pause between two reports that the user is typing (W-TYP-2). */
export const TYPING_MS = 3000;
/** Nobody is typing any more after this time without a report (W-TYP-5). */
export const TYPING_MS_MAX = 12_000;

// Accounts

/** A token that expires sooner than this is renewed before use. */
export const FRESH_MS = 30_000;
export const IDS_MAX = 100;
export const PROFILES_MAX = 10_000;

// Stores and tabs

/** Recent events of a channel in the store. */
export const SAVED_EVENTS = 50;
/** Changes are written this long after the first one. */
export const SAVE_MS = 500;
/** A visible tab takes the lock by force if the tab that has it does not answer for this long. */
export const TAB_ANSWER_MS = 5000;

// React

/** A client without components is closed after this time. React may remove components and add them again at once. */
export const UNUSED_MS = 1000;

/** Fewer rows than these are loaded over the session, which needs no new connection. */
export const ROWS_MIN = 3;
/** Events and groups in one request for rows, and the members that come with a group (the server's limits). */
export const ROW_EVENTS_MAX = 200;
export const ROW_GROUPS_MAX = 1000;
export const ROW_MEMBERS = 6;
/** After this much silence the session's requests replace that one. The server takes up to 2 s. */
export const ROWS_MS = 10_000;
/** Reactions and edits look like a new name in the list, so the name of a group is checked at most this often. */
export const LABEL_MS = 2000;
/** The same for large channels, where thousands of members ask at once. */
export const LARGE_LABEL_MS = 60_000;
