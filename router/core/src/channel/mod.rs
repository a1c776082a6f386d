//! The channel machine: one channel, decoded, as commands see it when they are applied.
//!
//! ```text
//!   publish ─► dedup record ─► member? ─► append ─► seq = head + 1, ts = max(entry, last), chain = H(chain, event)
//!   edit, delete, react ───► message? ─► allowed? ─► append, change the message's rows
//!   create, join, leave ─────► allowed? ─► append JOINED or LEFT
//!   configure, moderate ─────► allowed? ─► append SETTINGS or ROLE
//!   accept, decline ─────────► still invited? ─► append ACCEPTED or LEFT
//!   call ────────────────────► allowed? ─► append a message or CALL, change the participants
//!   commit ──────────────────► this key epoch? ─► append COMMIT
//!   block, unblock ──────────► change the list of users who have blocked the other
//! ```
//!
//! It uses no clock and no randomness: the result depends only on the rows and the entry (contract C1).

mod backwards;
mod blocks;
mod calls;
mod chain;
mod change;
mod changes;
mod closing;
mod consent;
mod dedup;
mod devices;
mod erasure;
mod event_row;
mod frozen;
mod history;
mod import;
mod invitations;
mod key_epoch;
mod members;
mod membership;
mod opening;
pub(crate) mod outbox;
mod page;
mod person;
mod publish;
mod recount;
mod retention;
mod rights;
mod row;
mod settings;
mod shared;
mod shown;
mod standing;
mod threads;
mod unsent_replies;
mod verify;

use bytes::Bytes;
use throng_base::ChunkedDeque;
use throng_wire::attributes::{Attributes, AttributesRef};
use throng_wire::event::{Event, EventKind, Origin};
use throng_wire::frame::ChannelClass;
use throng_wire::ids::{ChannelId, MemberNo, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::SILENT_RUNS_MAX;

pub use backwards::Block;
pub(crate) use chain::{Chain, StoredEvent};
pub(crate) use change::Retracted;
pub(crate) use event_row::decode_event;
pub(crate) use frozen::Stretch;
pub(crate) use key_epoch::Piece;
pub(crate) use members::{Disk, Entry, MemberRecord};
pub(crate) use membership::takes_kept_id;
pub(crate) use page::{Page, PageLimits};
pub(crate) use retention::Passed;
pub(crate) use row::{blobs_in_event_row, check_row, photo_in_settings_row};
pub(crate) use verify::{BadEvents, EventCheck};

use chain::{ContentHash, Seal, content_hash};
use changes::{Changed, Changes};
use devices::Devices;
use members::Members;
use settings::Settings;

use crate::fatal::Fatal;
use crate::hash::Keyed;
use crate::runs::Runs;
use crate::salt::Salt;

/// One channel.
#[derive(Clone, Debug)]
pub(crate) struct Channel {
    pub(crate) id: ChannelId,
    /// The creator's tenant. For users of other tenants the channel does not exist.
    pub(crate) tenant: Tenant,
    class: ChannelClass,
    /// The first member, or the service if a backend has created the channel, or a mark while it is being imported.
    creator: UserId,
    /// A fingerprint of the CREATE request or of the import, to tell a repeated one from a conflicting one.
    content: u64,
    /// Newest event. Invariant: events `1..=head` exist, each once.
    pub(crate) head: Seq,
    /// The oldest event that is kept and can be fetched; `head + 1` if there is none. Invariant: never falls.
    pub(crate) floor: Seq,
    /// The chain through the event before the floor, from which the kept events can be verified.
    floor_chain: Chain,
    /// Whether a legal hold keeps the floor from rising.
    pub(crate) is_held: bool,
    /// Set once an owner has deleted the channel.
    closed: Option<Box<closing::Closed>>,
    call: Option<Box<calls::Ongoing>>,
    /// Set once a volume has reserved some of its events.
    frozen: Option<Box<frozen::Frozen>>,
    /// Set if the channel is encrypted.
    pub(crate) keys: Option<Box<key_epoch::KeyEpoch>>,
    /// Whether the members' inboxes know the channel as large: its events do not move their rows.
    pub(crate) is_large: bool,
    /// Members of a direct channel who have blocked the other. Invariant: at most two, sorted.
    blockers: Vec<UserId>,
    /// Time stamp of the newest event. Invariant: never falls.
    last_ts: ServerTs,
    /// Number of events that count as unread.
    pub(crate) messages: u64,
    /// The newest messages that cause no notification, because they are silent or deleted. Invariant: at most
    /// [`SILENT_RUNS_MAX`] runs, without gaps.
    pub(crate) silent: Runs,
    /// The newest event that deleted a message; 0 before the first.
    pub(crate) last_deletion: Seq,
    /// No message above this one has a row of changes, so pages need not search for any. 0 before the first change.
    last_changed: Seq,
    /// The mentions that the last command has ended, until they are in the outbox.
    retracted: Option<Box<Retracted>>,
    pub(crate) chain: Chain,
    pub(crate) members: Members,
    settings: Settings,
    devices: Devices,
    changes: Changes,
    /// Bytes that deletions have freed in `recent` since the memory accounting was updated.
    freed: usize,
    /// The newest events. Invariant: consecutive, the last one is `head`.
    recent: ChunkedDeque<StoredEvent, EVENTS_PER_CHUNK>,
    /// The member who has accepted with the current command, until the outbox has recorded it.
    newly_accepted: Option<MemberNo>,
}

/// An event that has no sequence number yet.
struct Draft {
    kind: EventKind,
    sender: MemberNo,
    origin: Option<Origin>,
    attributes: Attributes,
    body: Bytes,
    /// Hash of kind, attributes and body.
    hash: ContentHash,
    salt: Salt,
}

impl Channel {
    /// A channel without events or members, the starting point of a CREATE.
    fn empty(
        id: ChannelId,
        tenant: Tenant,
        class: ChannelClass,
        creator: UserId,
        content: u64,
        keyed: Keyed,
        shards: u32,
    ) -> Self {
        Self {
            id,
            tenant,
            class,
            creator,
            content,
            head: Seq(0),
            floor: Seq(1),
            floor_chain: [0; 16],
            is_held: false,
            closed: None,
            call: None,
            frozen: None,
            keys: id.is_encrypted().then(Box::default),
            is_large: false,
            blockers: Vec::new(),
            last_ts: ServerTs(0),
            messages: 0,
            silent: Runs::default(),
            last_deletion: Seq(0),
            last_changed: Seq(0),
            retracted: None,
            chain: [0; 16],
            members: Members::new(id, class, keyed, shards),
            settings: Settings::default(),
            devices: Devices::default(),
            changes: Changes::default(),
            freed: 0,
            recent: ChunkedDeque::new(),
            newly_accepted: None,
        }
    }

    /// Appends an event and assigns its sequence number. Nothing else writes `head`.
    fn append(&mut self, ts: ServerTs, draft: Draft) -> Seq {
        let seq = self.head.next();
        let ts = self.last_ts.max(ts);
        let Draft { kind, sender, origin, attributes, body, hash, salt } = draft;
        let event = Event { seq, kind, sender, ts, origin, attributes, body };
        let is_message = event.counts_as_message();
        if is_message && event.attributes.as_ref().is_silent() {
            self.silence(seq);
        }
        let seal = chain::seal(&salt, &hash);
        self.chain = chain::extend(&self.chain, &event, &seal);
        self.messages += u64::from(is_message);
        self.recent.push_back(match kind {
            EventKind::EDIT => StoredEvent::without_content(&event, self.messages, seal),
            _ => StoredEvent { event, messages: self.messages, seal: Seal::Salt(salt) },
        });
        self.head = seq;
        self.last_ts = ts;
        assert_eq!(
            self.recent.back().map(|stored| stored.event.seq),
            Some(self.head),
            "the newest event is the head"
        );
        seq
    }

    /// Records that a message causes no notification.
    fn silence(&mut self, message: Seq) {
        self.silent.insert(message);
        self.silent.keep_newest(SILENT_RUNS_MAX);
    }

    /// Appends an event of the server: one that no client can send.
    fn append_own(&mut self, ts: ServerTs, kind: EventKind, sender: MemberNo, body: Bytes) -> Seq {
        self.append_salted(ts, kind, sender, body, Salt::NONE)
    }

    /// Appends an event of the server whose body may be erased.
    fn append_salted(
        &mut self,
        ts: ServerTs,
        kind: EventKind,
        sender: MemberNo,
        body: Bytes,
        salt: Salt,
    ) -> Seq {
        let attributes = Attributes::NONE;
        let hash = content_hash(kind, AttributesRef::NONE, &body);
        self.append(ts, Draft { kind, sender, origin: None, attributes, body, hash, salt })
    }

    /// Time of the newest event.
    pub(crate) fn last_ts(&self) -> ServerTs {
        self.last_ts
    }

    /// The class.
    pub(crate) fn class(&self) -> ChannelClass {
        self.class
    }

    /// The user behind a member number.
    pub(crate) fn user_of(&self, disk: Disk<'_>, number: MemberNo) -> Result<UserId, Fatal> {
        Ok(self.members.given(disk, number)?.user)
    }

    /// The size of the row that a changed message has in memory, bytes.
    pub(crate) fn changed_bytes(&self, seq: Seq) -> usize {
        self.changes.in_memory(seq).map_or(0, Changed::bytes)
    }

    /// The other user of a direct channel, or the user itself if it is alone. Nil for other classes.
    pub(crate) fn peer_of(&self, disk: Disk<'_>, user: &UserId) -> Result<UserId, Fatal> {
        if self.class != ChannelClass::Direct {
            return Ok(UserId::NIL);
        }
        self.members
            .with_roster(disk, |all| all.iter().map(|it| it.1).find(|other| other != user).unwrap_or(*user))
    }

    /// Events after `after` that are in memory.
    pub(crate) fn recent_after(&self, after: Seq) -> impl Iterator<Item = &StoredEvent> {
        let skip = after.next().0.saturating_sub(self.recent_first().0) as usize;
        self.recent.iter_from(skip)
    }

    /// The oldest event in memory; `head + 1` if there is none.
    pub(crate) fn recent_first(&self) -> Seq {
        Seq(self.head.0 + 1 - self.recent.len() as u64)
    }

    /// Evicts the oldest event from memory and returns its size in bytes. The caller must know that it is flushed.
    pub(crate) fn evict_oldest(&mut self) -> Option<usize> {
        self.recent.pop_front().as_ref().map(event_bytes)
    }

    /// Memory used by the events in memory, in bytes.
    pub(crate) fn recent_bytes(&self) -> usize {
        self.recent.iter().map(event_bytes).sum()
    }

    /// The shards of the present members.
    pub(crate) fn dests(&self) -> impl Iterator<Item = ShardId> + '_ {
        self.members.dests()
    }

    /// The shard of a user's inbox.
    pub(crate) fn dest_of(&self, user: &UserId) -> ShardId {
        self.members.dest_of(user)
    }

    /// Bytes that deletions have freed among the recent events since the last call.
    pub(crate) fn take_freed(&mut self) -> usize {
        core::mem::take(&mut self.freed)
    }

    /// Whether rows of members or devices need to be written.
    pub(crate) fn has_changed_rows(&self) -> bool {
        self.members.is_changed() || self.devices.is_changed()
    }

    /// Approximate memory used by the object, without its recent events but with the unused room around them.
    pub(crate) fn bytes(&self) -> usize {
        let rows = self.members.bytes() + self.settings.bytes() + self.devices.bytes() + self.changes.bytes();
        let call = self.call.as_ref().map_or(0, |_| calls::Ongoing::BYTES);
        let keys = self.keys.as_ref().map_or(0, |keys| keys.bytes());
        let room = self.recent.spare() * size_of::<StoredEvent>();
        let frozen = self.frozen.as_deref().map_or(0, size_of_val);
        size_of::<Self>() + rows + frozen + call + keys + room + size_of_val(self.silent.runs())
    }
}

/// Recent events of a channel in one allocation. All busy channels of a node grow at the same time, so growing must not
/// move their events. Four is the least that a `VecDeque` allocates, so all chunks have one size, and can take each other's place.
const EVENTS_PER_CHUNK: usize = 4;

/// Approximate memory used by an event.
pub(crate) fn event_bytes(stored: &StoredEvent) -> usize {
    size_of::<StoredEvent>() + stored.event.content_len()
}
