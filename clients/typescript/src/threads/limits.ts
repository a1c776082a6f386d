/** Replies in a window: ten pages, which is several screens in each direction. */
export const REPLIES_MAX = 500;
/** Events that the first guess for the next page covers. A page has 50 replies, so it also overlaps the known ones. */
export const SPAN_MIN = 40;
/** Guesses for one page. Each one quadruples the span or halves the range, so 2^53 events need fewer. */
export const GUESSES_MAX = 100;
/** The server keeps this many threads for each user. */
export const FOLLOWED_MAX = 200;
/** The least time between two loads of the list, and between two rounds of marks. */
export const LOAD_MS = 1000;
export const MARK_MS = 300;
/** The pause after a failed request. */
export const RETRY_MS = 5000;
/** The user's own reply changes no count, and reaches the list within this time. */
export const OWN_REPLY_MS = 2500;
