//! Limits of the database and its tables, and how they were derived.

use core::time::Duration;

/// People or groups on one page of a search.
pub const FOUND_MAX: usize = 20;

/// Matching people after which a search stops. It ranks them, and offers them in pages.
pub const FOUND_PEOPLE_MAX: usize = 200;

/// The same for groups, of which one account can list many.
pub const FOUND_GROUPS_MAX: usize = 1_000;

/// Entries of the index that a search reads for each piece of its text, in as many rounds as it needs. The last round reads
/// 4 MB of ids. A person has two entries for a surname, so that is enough for one that 6 % of a million people share.
pub(crate) const NAME_KEYS_PER_ROUND: [usize; 3] = [2_048, 16_384, 131_072];

/// Candidates whose names a search reads. It needs more than it finds if they are disabled, or do not match after all.
pub(crate) const CANDIDATES_MAX: usize = 2_000;

/// Grants of larger allowances. Every process reads all of them every two seconds.
pub const GRANTS_MAX: i64 = 500;

/// Wrong one-time codes for an account, in the whole cluster: this many at once, and then one for each [`OTP_GUESS_EVERY`]. Three
/// codes are valid at a time, so someone who knows the password has a chance of 1 in 14,000 a day.
pub const OTP_GUESSES: i64 = 10;

/// Time after which one wrong code is forgotten.
pub const OTP_GUESS_EVERY: Duration = Duration::from_hours(1);

/// Keys of one bot.
pub const KEYS_PER_BOT: i64 = 10;

/// Incoming webhooks of one channel.
pub const INCOMING_PER_CHANNEL: i64 = throng_wire::limits::CHANNEL_WEBHOOKS_MAX as i64;

/// Outgoing webhooks of one bot. A bot in more chats uses a session.
pub const OUTGOING_PER_BOT: u64 = 20;

/// Outgoing webhooks that the bots of one person have for one channel. Each sends a copy of every message.
pub const OUTGOING_PER_CHANNEL: u64 = 5;

/// Outgoing webhooks of one service.
pub const OUTGOING_PER_SERVICE: u64 = 100;

/// Outgoing webhooks for all channels of one tenant. Each has a row for every channel with news.
pub const OUTGOING_PER_TENANT: u64 = 10;

/// A new webhook also gets the events of this time before, because the clock of a shard may be behind.
pub const OUTGOING_CLOCK_LEAD: Duration = Duration::from_secs(1);

/// Requests to receivers in one lane. All four take half of the descriptors that the HTTP service reserves.
pub const DELIVERIES_PER_LANE: usize = 128;

/// Requests in one lane for the bots of one account, or the services of one tenant, in the whole cluster.
pub const DELIVERIES_PER_ACCOUNT: i64 = 8;

/// Channels in one request to a receiver.
pub const DELIVERY_CHANNELS_MAX: usize = 50;

/// The lease of a delivery: 5 s to prepare it, 10 s for the receiver, and 5 s for the difference between clocks.
pub const DELIVERY_LEASE: Duration = Duration::from_secs(20);

/// Maximum number of default groups. A sign-up joins them at the same time, and each counts as one of its new chats.
pub const DEFAULT_GROUPS_MAX: u32 = 20;

/// Maximum number of a user's settings.
pub const PREFERENCES_MAX: usize = 100;

/// How long a request waits for each of: a database that is being opened, a free connection, a host, and a BEGIN.
pub const DATABASE_WAIT_MAX: Duration = Duration::from_secs(5);

/// How long a statement may take. None reads more than a few thousand rows.
pub const STATEMENT_TIME_MAX: Duration = Duration::from_secs(10);

/// How long the steps that change the tables may take, including the wait for another process that applies them.
pub const MIGRATION_TIME_MAX: Duration = Duration::from_secs(300);

/// A database whose tables are not ready this long after the start counts as down.
pub const OPENING_TIME_MAX: Duration = Duration::from_secs(20);

/// How long a process waits for the first node of its cluster to set up an empty database, before it reports that.
pub const CLAIM_WAIT_MAX: Duration = Duration::from_secs(2);

/// Pause between two looks at the database during that time.
pub const CLAIM_PAUSE: Duration = Duration::from_millis(50);

/// How long SQLite waits for another process that writes. A write takes milliseconds.
pub const SQLITE_LOCK_WAIT_MAX: Duration = Duration::from_secs(4);

/// Pause before the next attempt to open a file that another process is creating.
pub const SQLITE_LOCK_PAUSE: Duration = Duration::from_millis(20);

/// Pause between two tests of the database, and between two attempts to open it.
pub const PROBE_PAUSE: Duration = Duration::from_secs(1);

/// How long the three round trips of such a test may take. With a slower database, logins would miss their time limit.
pub const PROBE_TIME_MAX: Duration = Duration::from_secs(3);

/// Minimum time between two log lines about failures of the database.
pub const DATABASE_LOG_EVERY: Duration = Duration::from_secs(30);

/// Default number of connections to PostgreSQL per process.
pub const DATABASE_CONNECTIONS: usize = 8;

/// Maximum that an operator can set.
pub const DATABASE_CONNECTIONS_MAX: usize = 1_024;

/// Maximum number of hosts in the URL of a database. Each one that is silent delays a new connection by 5 seconds.
pub const DATABASE_HOSTS_MAX: usize = 8;

/// Statements that may wait for a database connection. At 2 ms each on one connection, the last one waits for
/// 4 seconds.
pub const DATABASE_WAITERS_MAX: usize = 2_048;

/// Accounts, reports or entries of the audit log on one page.
pub const ADMIN_PAGE: u32 = 100;

/// How long the database keeps what administrators have done: more than the time between two yearly audits.
pub const ADMIN_LOG_LIFE: Duration = Duration::from_hours(400 * 24);

/// Open links for each purpose. Statements about them need no index. Mailed links to an account are exempt: it has at most one for
/// each purpose, and all accounts of an import get theirs at once.
pub const LINKS_MAX: u32 = 1_000;

/// Waiting mails in each lane of the queue, of about 1 KB each. A request for a further one is answered BUSY.
pub const MAILS_PER_LANE: u64 = 20_000;

/// How long a mail or a summary belongs to one process: 15 s for the shards, 135 s for the mail server, and a margin.
pub const MAIL_LEASE: Duration = Duration::from_secs(165);

/// Earlier links into an account that stay valid when a further one is mailed to the same address.
pub(crate) const EARLIER_MAILED_LINKS: i64 = 4;

/// How long an erasure remembers its channels: longer than any backup takes. A backup may have a channel from before the
/// erasure, and the empty inbox from after it.
pub const ERASED_CHANNELS_LIFE: Duration = Duration::from_hours(7 * 24);

/// How long the undelivered events of a backend's webhook keep a user from deleting their group. A backend that is gone must not do
/// that forever. Deleted data leaves the disks within the same time by default.
pub const UNDELIVERED_KEEP_MAX: Duration = Duration::from_hours(7 * 24);

/// Open reports of one person. With 20 KB each, an account can store 400 KB.
pub const OPEN_REPORTS_PER_PERSON: u64 = 20;

/// The moderators and admins who are notified of a report. Each costs a query and three commands.
pub const STAFF_NOTIFIED_MAX: u32 = 100;

/// How long a report about an erased person waits for a moderator. Its copies must not outlast the erasure forever.
pub const REPORT_LIFE: Duration = Duration::from_hours(90 * 24);

/// Rules of retention for channels and tenants. Each process looks at all of them whenever it looks for jobs.
pub const RETENTION_RULES_MAX: u32 = 10_000;

/// After this time, another process continues the job of one that has died.
pub const JOB_LEASE: Duration = Duration::from_secs(20);

/// The pause between rounds of retention, and before an erasure tries its held channels again.
pub const JOB_REPEAT: Duration = Duration::from_hours(1);

/// Unfinished erasures that the backends of one tenant may have. A process finishes about one a second, and those of others
/// wait behind them.
pub const TENANT_ERASURES_MAX: u64 = 100;

/// Channels of an erasure that are read from the database at a time.
pub const ERASURE_CHANNELS: u32 = 256;

/// Places with backups at which a cluster keeps a ledger. Each erasure and each hold is written to all of them.
pub const LEDGERS_MAX: usize = 16;

/// Entries for a ledger that are read from the database at a time.
pub(crate) const LEDGER_PAGE: u32 = 256;

/// Parameters of one statement. SQLite finds each by a linear search, so a thousand take about 20 ms.
pub(crate) const PARAMETERS_MAX: usize = 100;
