/** The numbers of a device. The Rust SDK has the same, with their reasons. */

export const DAY_MS = 86_400_000;

export const STOCK = 12;
export const STOCK_MIN = 4;
export const RESTOCK_MS = 30 * DAY_MS;
export const REFILL_MS = 3_600_000;
export const PACKAGE_LIFETIME = { notBefore: 0n, notAfter: 2n ** 40n };
export const PACKAGES_KEPT = 256;
export const SENDS_PER_KEY_EPOCH = 250;
export const KEY_LIFE_MS = 7 * DAY_MS;
export const ATTEMPTS_MAX = 32;
export const WAITS_MAX = 6;
export const WAIT_MS = 250;
export const SPREAD_MS = 50;
export const SPREAD_MS_MAX = 400;
export const RETURN_MS = 600_000;
export const RESET_MS = 30_000;
export const TREE_WIDTH_MAX = 1_024;
export const LEAF_BYTES_MAX = 2_048;
export const BATCH_BYTES = 48 * 1024;
export const OPEN_BATCHES_MAX = 64;
export const ROWS_AT_ONCE = 512;
export const NAME_MAX = 64;
export const SHARE_BYTES = 512 * 1024;
export const SHARES_MAX = 10_000;
export const REARCHIVED = 100;
export const EXPIRE_MS = DAY_MS;
export const UPKEEP_MS = 300_000;
export const RANGES_AT_ONCE = 8;
export const PADDING = 128;
export const FUTILE_COMMITS_MAX = 8;
export const LOOK_BACK = 2_000;
export const REQUESTED_MAX = 500;
export const TAG_BYTES = 6;
export const RETRIES_MS = [3_600_000, DAY_MS, 7 * DAY_MS, 30 * DAY_MS];
export const WRONG_KEYS_MAX = 16;
export const REQUESTS_MAX = 96;
export const MEMBER_REQUESTS_MAX = 24;
export const GRANTS_ENOUGH = 3;
export const GRANTS_MAX = 8;
export const RECOVERY_MS = 600_000;
export const GRANT_COST = 1_000;
export const FAILURES_MAX = 32;
export const FAILURES_PERIOD_MS = 3_600_000;
export const POSTERS_MAX = 1_000;
export const SIGHTED_MAX = 10_000;
export const READER_CHANGES_MAX = 2 * TREE_WIDTH_MAX;

/** Of SPEC §15. */
export const PIECE_BYTES = 16_384;
export const PIECES_MAX = 48;
export const LEAVES_MAX = 800;
export const MEMBERS_MAX = 250;
export const PAGE_MEMBERS = 200;
export const PAGE_SEGMENTS = 64;
export const DEVICES_MAX = 20;
export const MEMBER_EMOJI_MAX = 8;
export const MESSAGE_EMOJI_MAX = 32;

/** The messages of a leaf in one key epoch (SPEC W-KEY-3). Each one that is skipped costs a step of a ratchet. */
export const GENERATIONS_MAX = 256;
/** Unsent messages of a channel, and the outcomes that it remembers for repeated calls. */
export const UNSENT_MAX = 200;
export const OUTCOMES_MAX = 64;
/** Delivered events that wait for their turn. Others are fetched. */
export const DELIVERED_MAX = 200;
/** Messages and groups that stay in memory. */
export const MESSAGES_CACHED = 10_000;
export const GROUPS_CACHED = 32;
/** Chats that work at a time although no one waits for them, and how long their rows are collected for one snapshot. */
export const BACKGROUND_MAX = 4;
export const ROWS_MS = 100;
/** The pause after a failure that may pass. */
export const RETRY_MS = 3_000;
/** How long after a new message it is archived. */
export const ARCHIVE_MS = 20_000;
/** How often a new device looks for what the others archive when they learn of it. */
export const LATE_READS = 20;
/** How long a new message may wait to be saved together with its ciphertext. */
export const UNSAVED_MS = 100;
/** How long a snapshot waits for the cipher, whose steps would otherwise wait until the page has drawn it. */
export const UNDRAWN_MS = 20;
/** How long `close()` waits until the newest sends are in the vault. */
export const SETTLE_MS = 2_000;
export const HITS_MAX = 50;
/** A clock that differs from the server's by more is reported. */
export const CLOCK_ERROR_MS = 600_000;
/** The users who are remembered for one name. */
export const NAMESAKES_MAX = 16;
