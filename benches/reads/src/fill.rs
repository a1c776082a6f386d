//! Creates a data directory with a long history in a fraction of the time that sending it would take.
//!
//! The node's own machines apply the commands, and the node's own state store writes and compacts their rows. There is
//! no log, and the members' inboxes stay empty.
//!
//! A node that receives messages for all channels at once has the oldest nine tenths of each channel on its last
//! level, most of the rest one level above, and the newest in a few files on level 0. Reads must search all of these.
//! [`PASSES`] builds such a tree. Each pass writes in key order, so RocksDB moves most files without merging them.

use std::ops::Range;
use std::path::Path;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use throng_router_core::entry::{Create, EntryBuilder, OutboxClear};
use throng_router_core::machines::{Machines, MemoryLimits, NoEffects, first_replicas};
use throng_router_core::salt::Salt;
use throng_router_core::{Applied, Outcome};
use throng_storage::{OpenOptions, RocksState};
use throng_storage_core::state::Table;
use throng_wire::frame::ChannelClass;
use throng_wire::ids::{ClientMsgId, DeviceId, NodeId, ServerTs, ShardId, Tenant, UserId};
use throng_wire::{Attempt, AttributesRef, EventKind};

use crate::Result;
use crate::history::{self, History, LENGTH_STEP, MEMBERS};
use crate::writer::Writer;

/// The messages that each pass adds to every channel, in thousandths of its length.
const PASSES: [Range<u64>; 5] = [0..900, 900..990, 990..996, 996..998, 998..LENGTH_STEP];

/// The default of a node.
const SHARDS: u32 = 64;

/// A memtable of this size becomes a file of about 32 MiB, like those that a node flushes.
const MEMTABLE_BYTES: usize = 44 << 20;

/// How long compactions may take after a pass, and how often they are checked.
const COMPACTION_MAX: Duration = Duration::from_secs(600);
const COMPACTION_POLL: Duration = Duration::from_millis(20);

/// The options of a filled directory.
pub(crate) fn options() -> OpenOptions {
    OpenOptions::new([1; 16], NodeId(1), SHARDS)
}

/// Fills `dir`, which must not be a data directory yet, and describes the result.
pub(crate) fn run(dir: &Path, history: History, body_bytes: usize) -> Result<Value> {
    if throng_storage::read_format(dir)?.is_some() {
        return Err(format!("{} is a data directory already", dir.display()).into());
    }
    let began = Instant::now();
    let mut options = options();
    options.state.write_buffer_bytes = MEMTABLE_BYTES;
    let state = throng_storage::open(dir, &options)?.state;
    let mut channels: Vec<u64> = (0..history.channels).collect();
    channels.sort_by_cached_key(|&channel| {
        let id = history::channel_id(channel);
        (id.slot().0, id.0)
    });
    let scale = history.length / LENGTH_STEP;
    for messages in PASSES.map(|pass| pass.start * scale..pass.end * scale) {
        let writer = Writer::start(state.clone());
        // A pass never returns to a channel, so nothing needs to stay in memory.
        let memory = MemoryLimits { event_bytes: 0, object_bytes: 0 };
        let applied = Author::new(state.clone(), memory, body_bytes).and_then(|mut author| {
            for &channel in &channels {
                author.send(channel, messages.clone(), &writer)?;
            }
            author.finish(&writer)
        });
        writer.finish().and(applied)?;
        await_compactions(&state)?;
    }
    Ok(json!({
        "messages": history.channels * history.length,
        "channels": history.channels,
        "body_bytes": body_bytes,
        "state_bytes": state.file_bytes()?,
        "event_files_by_level": state.files_by_level(Table::Events)?,
        "fill_seconds": began.elapsed().as_secs(),
    }))
}

pub(crate) fn await_compactions(state: &RocksState) -> Result<()> {
    let began = Instant::now();
    while state.is_compacting()? {
        if began.elapsed() > COMPACTION_MAX {
            return Err(format!("compactions did not end within {COMPACTION_MAX:?}").into());
        }
        std::thread::sleep(COMPACTION_POLL);
    }
    Ok(())
}

/// Adds messages to channels.
pub(crate) struct Author {
    machines: Machines<RocksState>,
    members: [UserId; 2],
    body: Vec<u8>,
    outcomes: Vec<Outcome>,
}

impl Author {
    pub(crate) fn new(state: RocksState, memory: MemoryLimits, body_bytes: usize) -> Result<Self> {
        let machines = Machines::load(state, &first_replicas(SHARDS), 1, memory)?;
        let members = MEMBERS.map(history::user_id);
        Ok(Self { machines, members, body: vec![0; body_bytes], outcomes: Vec::new() })
    }

    /// Returns whether that has completed a batch.
    pub(crate) fn send(&mut self, channel: u64, messages: Range<u64>, writer: &Writer) -> Result<bool> {
        for first in messages.clone().step_by(LENGTH_STEP as usize) {
            self.apply(channel, first..messages.end.min(first + LENGTH_STEP))?;
        }
        let is_complete = self.machines.wants_flush();
        if is_complete && let Some(written) = writer.submit(self.machines.cut())? {
            self.machines.handle_flushed(written);
        }
        Ok(is_complete)
    }

    pub(crate) fn finish(mut self, writer: &Writer) -> Result<()> {
        writer.submit(self.machines.cut()).map(drop)
    }

    fn apply(&mut self, channel: u64, messages: Range<u64>) -> Result<()> {
        let shard = ShardId::of_channel(&history::channel_id(channel), SHARDS);
        let at = Applied { index: self.machines.applied(shard).index + 1, term: 1 };
        let entry = self.entry(channel, messages.clone()).seal(ServerTs(throng_runtime::unix_millis()));
        self.outcomes.clear();
        self.machines.apply(shard, at, &entry, &mut self.outcomes, &mut NoEffects)?;
        let head = history::seq_before(messages.end);
        match self.outcomes.iter().rfind(|outcome| **outcome != Outcome::Done) {
            Some(Outcome::Published { seq, duplicate: false, .. }) if *seq == head => Ok(()),
            other => Err(format!("channel {channel} does not end with event {}: {other:?}", head.0).into()),
        }
    }

    fn entry(&mut self, channel: u64, messages: Range<u64>) -> EntryBuilder {
        let id = history::channel_id(channel);
        let [reader, author] = self.members;
        let mut entry = EntryBuilder::new();
        let sender = (Tenant(0), author);
        if messages.start == 0 {
            let tenant = Tenant(0);
            let class = ChannelClass::Group;
            let members = vec![reader];
            entry.create(&Create { channel: id, tenant, user: author, class, members, needs_consent: false });
        }
        for message in messages.clone() {
            let sent = ClientMsgId(message + 1);
            history::write_body(channel, message, &mut self.body);
            let content = (EventKind::MESSAGE, AttributesRef::NONE, &self.body[..]);
            // Any salt but `Salt::NONE` gives the row its real size.
            entry.publish(id, sender, DeviceId(1), (sent, Attempt::first(sent)), Salt([1; 16]), content);
        }
        // Otherwise the node would update two inboxes for every channel while it is being measured.
        for member in self.members {
            let rows = vec![(id, history::seq_before(messages.end))];
            entry.outbox_clear(&OutboxClear {
                dest: ShardId::of_user(&member, SHARDS),
                rows,
                pages: Vec::new(),
            });
        }
        entry
    }
}
