//! Reading entries command by command; bodies are borrowed from the entry.

use bytes::Bytes;
use throng_wire::event::EventKind;
use throng_wire::frame::{ChannelClass, FlagChange, Mark, Measure, Role};
use throng_wire::ids::{ChannelId, ClientMsgId, DeviceId, Seq, ServerTs, ShardId, UserId};
use throng_wire::limits::{MENTION_SENDERS_MAX, MENTIONS_OF_ALL_MAX};
use throng_wire::peer::{Admission, InboxRow, Joined, Shared};
use throng_wire::push::PushKey;
use throng_wire::{Attempt, AttributesRef};

use super::{
    Change, Command, Configure, Create, EntryError, FIRST_VERSION, Flag, HEADER_LEN, HidePresence, HideReads,
    Hold, InboxUpdate, LogOut, MEASURE_BAN, MEASURE_MUTE, MEASURE_ROLE, Moderate, MoveAhead, OutboxClear,
    Publish, Push, PushGone, Pushed, Quiet, ROW_JOINED, ROW_LARGE, ROW_LEFT, ROW_MENTIONS, ROW_OWN,
    ROW_SAME_CHANNEL, ROW_SHARED, Read, Receipt, Received, Retain, Seen, VERSION, class_of, consent, since,
    since_settings, tag,
};
use crate::codec::{Corrupt, Reader};
use crate::everyone::read_mentions;
use crate::group_limits::GroupLimits;
use crate::limits::ENTRY_COMMANDS_MAX;
use crate::own::read_runs;
use crate::retraction::read_retractions;
use crate::salt::Salt;
use crate::user::push::{read_address, read_subscription};

/// Reads an entry. Bodies share the entry's memory.
#[derive(Debug)]
pub struct EntryReader<'a> {
    payload: &'a Bytes,
    at: usize,
    left: u32,
    ts: ServerTs,
    version: u8,
}

impl<'a> EntryReader<'a> {
    /// Reads the header. An empty payload is the entry that Raft itself adds at the start of a term; it has no
    /// commands.
    ///
    /// # Errors
    /// [`EntryError`] if the version is unknown or the header does not parse.
    pub fn new(payload: &'a Bytes) -> Result<Self, EntryError> {
        if payload.is_empty() {
            return Ok(Self { payload, at: 0, left: 0, ts: ServerTs(0), version: FIRST_VERSION });
        }
        let version = payload[0];
        if !(FIRST_VERSION..=VERSION).contains(&version) {
            return Err(EntryError::Version(version));
        }
        let mut reader = Reader::at(payload, 1);
        let ts = ServerTs(reader.u64("ts")?);
        let left = reader.u32("count")?;
        if left as usize > ENTRY_COMMANDS_MAX {
            return Err(EntryError::Corrupt("count"));
        }
        debug_assert_eq!(reader.position(), HEADER_LEN);
        Ok(Self { payload, at: HEADER_LEN, left, ts, version })
    }

    /// The proposer's wall clock when the entry was sealed.
    pub fn ts(&self) -> ServerTs {
        self.ts
    }

    /// The machine version that the entry needs.
    pub fn version(&self) -> u8 {
        self.version
    }

    /// Number of commands left.
    pub fn left(&self) -> usize {
        self.left as usize
    }

    /// The next command; `None` after the last.
    ///
    /// # Errors
    /// [`EntryError`] if the command is unknown or does not parse.
    pub fn read(&mut self) -> Result<Option<Command>, EntryError> {
        let mut reader = Reader::at(self.payload, self.at);
        if self.left == 0 {
            reader.end("end of entry")?;
            return Ok(None);
        }
        let command = self.command(&mut reader)?;
        self.at = reader.position();
        self.left -= 1;
        Ok(Some(command))
    }

    fn command(&self, reader: &mut Reader<'a>) -> Result<Command, EntryError> {
        let tag = reader.u8("tag")?;
        if since(tag).is_none_or(|since| since > self.version) {
            return Err(EntryError::UnknownCommand(tag)); // the version of the entry does not have this command
        }
        Ok(match tag {
            tag::NOOP => Command::Noop,
            tag::PUBLISH => {
                let publish = self.publish(reader)?;
                if publish.since().is_none_or(|since| since > self.version) {
                    return Err(EntryError::UnknownContent);
                }
                Command::Publish(publish)
            }
            tag::CREATE => Command::Create(create(reader, false)?),
            tag::CREATE_INVITING => Command::Create(create(reader, true)?),
            tag::INVITE => Command::Invite(change(reader)?),
            tag::REPLIES => Command::Replies(consent::replies(reader)?),
            tag::REPLIES_STORED => Command::RepliesStored(consent::replies(reader)?),
            tag::SET_LISTED => Command::SetListed(consent::set_listed(reader)?),
            tag::JOIN => Command::Join(change(reader)?),
            tag::LEAVE => Command::Leave(change(reader)?),
            tag::CONFIGURE => {
                let configure = configure(reader)?;
                if since_settings(configure.changes.as_ref()) > self.version {
                    return Err(EntryError::UnknownContent);
                }
                Command::Configure(configure)
            }
            tag::MODERATE => Command::Moderate(moderate(reader)?),
            tag::BLOCK => Command::Block(change(reader)?),
            tag::UNBLOCK => Command::Unblock(change(reader)?),
            tag::INBOX_UPDATE => Command::InboxUpdate(inbox_update(reader)?),
            tag::READ => Command::Read(read(reader)?),
            tag::FLAG => Command::Flag(flag(reader)?),
            tag::LOG_OUT => Command::LogOut(log_out(reader)?),
            tag::OUTBOX_CLEAR => Command::OutboxClear(outbox_clear(reader)?),
            tag::RETAIN => Command::Retain(retain(reader)?),
            tag::HOLD => Command::Hold(hold(reader)?),
            tag::SEEN => Command::Seen(seen(reader)?),
            tag::RECEIVED => Command::Received(received(reader)?),
            tag::HIDE_READS => Command::HideReads(hide_reads(reader)?),
            tag::HIDE_PRESENCE => Command::HidePresence(hide_presence(reader)?),
            tag::QUIET => Command::Quiet(quiet(reader)?),
            tag::PUSH => Command::Push(push(reader)?),
            tag::PUSHED => Command::Pushed(pushed(reader)?),
            tag::PUSH_GONE => Command::PushGone(push_gone(reader)?),
            tag::LIMIT => Command::Limit(GroupLimits::read(reader)?),
            tag::MOVE_AHEAD => Command::MoveAhead(move_ahead(reader, false)?),
            tag::MOVE_AHEAD_SILENT => Command::MoveAhead(move_ahead(reader, true)?),
            unknown => return Err(EntryError::UnknownCommand(unknown)),
        })
    }

    fn publish(&self, reader: &mut Reader<'a>) -> Result<Publish, Corrupt> {
        let channel = ChannelId(reader.array("publish.channel")?);
        let tenant = reader.tenant("publish.tenant")?;
        let user = UserId(reader.array("publish.user")?);
        let device = DeviceId(reader.u64("publish.device")?);
        let client_msg_id = ClientMsgId(reader.var("publish.id")?);
        let is_retry = match reader.u8("publish.retry")? {
            retry @ (0 | 1) => retry == 1,
            _ => return Err(Corrupt("publish.retry")),
        };
        let (oldest, after) = (reader.var("publish.oldest")?, reader.var("publish.after")?);
        let attempt = Attempt::from_distances(client_msg_id, oldest, after, is_retry);
        let attempt = attempt.ok_or(Corrupt("publish.oldest"))?;
        let salt = Salt(reader.array("publish.salt")?);
        let kind = EventKind(reader.u8("publish.kind")?);
        let len = reader.count(1, "publish.attributes")?;
        let attributes = AttributesRef::decode(reader.take(len, "publish.attributes")?);
        let attributes = attributes.map_err(|_| Corrupt("publish.attributes"))?.into();
        let len = reader.count(1, "publish.length")?;
        let from = reader.position();
        reader.take(len, "publish.body")?;
        let body = self.payload.slice(from..from + len);
        Ok(Publish { channel, tenant, user, device, client_msg_id, attempt, kind, salt, attributes, body })
    }
}

fn create(reader: &mut Reader<'_>, needs_consent: bool) -> Result<Create, Corrupt> {
    let channel = ChannelId(reader.array("create.channel")?);
    let tenant = reader.tenant("create.tenant")?;
    let user = UserId(reader.array("create.user")?);
    let class = class_of(reader.u8("create.class")?).ok_or(Corrupt("create.class"))?;
    let count = reader.count(UserId::LEN, "create.count")?;
    let members =
        (0..count).map(|_| Ok(UserId(reader.array("create.member")?))).collect::<Result<_, Corrupt>>()?;
    Ok(Create { channel, tenant, user, class, members, needs_consent })
}

fn change(reader: &mut Reader<'_>) -> Result<Change, Corrupt> {
    Ok(Change {
        channel: ChannelId(reader.array("change.channel")?),
        tenant: reader.tenant("change.tenant")?,
        actor: UserId(reader.array("change.actor")?),
        user: UserId(reader.array("change.user")?),
    })
}

fn configure(reader: &mut Reader<'_>) -> Result<Configure, Corrupt> {
    let channel = ChannelId(reader.array("configure.channel")?);
    let tenant = reader.tenant("configure.tenant")?;
    let user = UserId(reader.array("configure.user")?);
    let salt = Salt(reader.array("configure.salt")?);
    let len = reader.count(1, "configure.changes")?;
    let changes = AttributesRef::decode(reader.take(len, "configure.changes")?);
    let changes = changes.map_err(|_| Corrupt("configure.changes"))?.into();
    Ok(Configure { channel, tenant, user, salt, changes })
}

fn moderate(reader: &mut Reader<'_>) -> Result<Moderate, Corrupt> {
    let Change { channel, tenant, actor, user } = change(reader)?;
    let (kind, value) = (reader.u8("moderate.kind")?, reader.var("moderate.value")?);
    let role = || u8::try_from(value).ok().and_then(Role::from_number).ok_or(Corrupt("moderate.role"));
    let until =
        || Some(ServerTs(value)).filter(|until| *until <= ServerTs::MAX).ok_or(Corrupt("moderate.until"));
    let measure = match kind {
        MEASURE_ROLE => Measure::Role(role()?),
        MEASURE_MUTE => Measure::Mute(until()?),
        MEASURE_BAN => Measure::Ban(until()?),
        _ => return Err(Corrupt("moderate.kind")),
    };
    Ok(Moderate { channel, tenant, actor, user, measure })
}

fn read(reader: &mut Reader<'_>) -> Result<Read, Corrupt> {
    Ok(Read {
        tenant: reader.tenant("read.tenant")?,
        user: UserId(reader.array("read.user")?),
        channel: ChannelId(reader.array("read.channel")?),
        mark: mark(reader)?,
    })
}

fn flag(reader: &mut Reader<'_>) -> Result<Flag, Corrupt> {
    Ok(Flag {
        tenant: reader.tenant("flag.tenant")?,
        user: UserId(reader.array("flag.user")?),
        channel: ChannelId(reader.array("flag.channel")?),
        change: FlagChange::from_numbers(reader.u8("flag.number")?, reader.var("flag.value")?)
            .ok_or(Corrupt("flag.value"))?,
    })
}

fn seen(reader: &mut Reader<'_>) -> Result<Seen, Corrupt> {
    let count = reader.count(1 + UserId::LEN + 1, "seen.count")?;
    let user = |reader: &mut Reader<'_>| -> Result<_, Corrupt> {
        let (tenant, user) = (reader.tenant("seen.tenant")?, UserId(reader.array("seen.user")?));
        Ok((tenant, user, ServerTs(reader.var("seen.time")?)))
    };
    Ok(Seen { users: (0..count).map(|_| user(reader)).collect::<Result<_, Corrupt>>()? })
}

fn received(reader: &mut Reader<'_>) -> Result<Received, Corrupt> {
    let count = reader.count(1 + UserId::LEN + ChannelId::LEN + 1, "received.count")?;
    let mark = |reader: &mut Reader<'_>| -> Result<Receipt, Corrupt> {
        let (tenant, user) = (reader.tenant("received.tenant")?, UserId(reader.array("received.user")?));
        let channel = ChannelId(reader.array("received.channel")?);
        Ok((tenant, user, channel, Seq(reader.var("received.seq")?)))
    };
    Ok(Received { marks: (0..count).map(|_| mark(reader)).collect::<Result<_, Corrupt>>()? })
}

fn hide_reads(reader: &mut Reader<'_>) -> Result<HideReads, Corrupt> {
    let (tenant, user) = (reader.tenant("hide.tenant")?, UserId(reader.array("hide.user")?));
    let is_hidden = match reader.u8("hide.choice")? {
        choice @ (0 | 1) => choice == 1,
        _ => return Err(Corrupt("hide.choice")),
    };
    Ok(HideReads { tenant, user, is_hidden })
}

fn hide_presence(reader: &mut Reader<'_>) -> Result<HidePresence, Corrupt> {
    let HideReads { tenant, user, is_hidden } = hide_reads(reader)?; // both begin with the same fields
    Ok(HidePresence { tenant, user, blocker: UserId(reader.array("hide.blocker")?), is_hidden })
}

fn quiet(reader: &mut Reader<'_>) -> Result<Quiet, Corrupt> {
    let (tenant, user) = (reader.tenant("quiet.tenant")?, UserId(reader.array("quiet.user")?));
    Ok(Quiet { tenant, user, until: ServerTs(reader.var("quiet.until")?) })
}

fn log_out(reader: &mut Reader<'_>) -> Result<LogOut, Corrupt> {
    let tenant = reader.tenant("logout.tenant")?;
    let user = UserId(reader.array("logout.user")?);
    let tokens_s = reader.u32("logout.tokens")?;
    let issued_before_s = reader.u32("logout.issued")?;
    let devices = match reader.u8("logout.scope")? {
        0 => None,
        1 => {
            let count = reader.count(8, "logout.count")?;
            Some((0..count).map(|_| reader.u64("logout.device").map(DeviceId)).collect::<Result<_, _>>()?)
        }
        _ => return Err(Corrupt("logout.scope")),
    };
    Ok(LogOut { tenant, user, revocation: throng_wire::Revocation { devices, issued_before_s }, tokens_s })
}

fn push(reader: &mut Reader<'_>) -> Result<Push, Corrupt> {
    let (tenant, user) = (reader.tenant("push.tenant")?, UserId(reader.array("push.user")?));
    let device = DeviceId(reader.u64("push.device")?);
    let issued_s = reader.u32("push.issued")?;
    let subscription = match reader.u8("push.set")? {
        0 => None,
        1 => Some(read_subscription(reader)?),
        _ => return Err(Corrupt("push.set")),
    };
    Ok(Push { tenant, user, device, issued_s, subscription })
}

fn pushed(reader: &mut Reader<'_>) -> Result<Pushed, Corrupt> {
    let (tenant, user) = (reader.tenant("pushed.tenant")?, UserId(reader.array("pushed.user")?));
    let key = PushKey { tenant, user, channel: ChannelId(reader.array("pushed.channel")?) };
    Ok(Pushed { key, seq: Seq(reader.var("pushed.seq")?) })
}

fn push_gone(reader: &mut Reader<'_>) -> Result<PushGone, Corrupt> {
    let (tenant, user) = (reader.tenant("push.tenant")?, UserId(reader.array("push.user")?));
    let device = DeviceId(reader.u64("push.device")?);
    Ok(PushGone { tenant, user, device, address: read_address(reader)? })
}

fn mark(reader: &mut Reader<'_>) -> Result<Mark, Corrupt> {
    Ok(Mark { seq: Seq(reader.var("mark.seq")?), messages: reader.var("mark.messages")? })
}

fn inbox_update(reader: &mut Reader<'_>) -> Result<InboxUpdate, Corrupt> {
    let from = ShardId(reader.u32("inbox.from")?);
    let count = reader.count(1 + UserId::LEN + 2, "inbox.count")?;
    let mut rows = Vec::with_capacity(count);
    for _ in 0..count {
        rows.push(inbox_row(reader, rows.last())?);
    }
    Ok(InboxUpdate { from, rows })
}

fn inbox_row(reader: &mut Reader<'_>, before: Option<&InboxRow>) -> Result<InboxRow, Corrupt> {
    let flags = reader.u8("inbox.flags")?;
    if flags & !(ROW_JOINED | ROW_LEFT | ROW_OWN | ROW_MENTIONS | ROW_LARGE | ROW_SHARED | ROW_SAME_CHANNEL)
        != 0
    {
        return Err(Corrupt("inbox.flags"));
    }
    let (tenant, channel) = match flags & ROW_SAME_CHANNEL {
        0 => (reader.tenant("inbox.tenant")?, ChannelId(reader.array("inbox.channel")?)),
        _ => before.map(|row| (row.tenant, row.channel)).ok_or(Corrupt("inbox.channel"))?,
    };
    let user = UserId(reader.array("inbox.user")?);
    let (head, messages) = (Seq(reader.var("inbox.head")?), reader.var("inbox.messages")?);
    let joined = if flags & ROW_JOINED == 0 { None } else { Some(joined(reader)?) };
    let own = if flags & ROW_OWN == 0 { Vec::new() } else { read_runs(reader)? };
    let mentions = if flags & ROW_MENTIONS == 0 { Vec::new() } else { read_runs(reader)? };
    let shared = if flags & ROW_SHARED == 0 { None } else { Some(Box::new(shared(reader)?)) };
    let (has_left, is_large) = (flags & ROW_LEFT != 0, flags & ROW_LARGE != 0);
    Ok(InboxRow { tenant, user, channel, head, messages, joined, has_left, is_large, own, mentions, shared })
}

fn shared(reader: &mut Reader<'_>) -> Result<Shared, Corrupt> {
    Ok(Shared {
        mentions: read_mentions(reader, MENTIONS_OF_ALL_MAX)?,
        senders: read_mentions(reader, MENTION_SENDERS_MAX)?,
        silent: read_runs(reader)?,
        retractions: read_retractions(reader)?,
    })
}

fn move_ahead(reader: &mut Reader<'_>, has_silent: bool) -> Result<MoveAhead, Corrupt> {
    let (channel, head) = (ChannelId(reader.array("ahead.channel")?), mark(reader)?);
    let ts = ServerTs(reader.var("ahead.ts")?);
    let count = reader.count(1 + UserId::LEN, "ahead.count")?;
    let user = |reader: &mut Reader<'_>| -> Result<_, Corrupt> {
        Ok((reader.tenant("ahead.tenant")?, UserId(reader.array("ahead.user")?)))
    };
    let users = (0..count).map(|_| user(reader)).collect::<Result<_, Corrupt>>()?;
    let silent = if has_silent { read_runs(reader)? } else { Vec::new() };
    Ok(MoveAhead { channel, head, ts, users, silent })
}

fn joined(reader: &mut Reader<'_>) -> Result<Joined, Corrupt> {
    let class = class_of(reader.u8("joined.class")?).ok_or(Corrupt("joined.class"))?;
    let peer = match class {
        ChannelClass::Direct => UserId(reader.array("joined.peer")?),
        ChannelClass::Group | ChannelClass::Open => UserId::NIL,
    };
    let (mark, by) = (mark(reader)?, UserId(reader.array("joined.by")?));
    let admission = Admission::from_number(reader.u8("joined.admission")?);
    Ok(Joined { class, peer, mark, by, admission: admission.ok_or(Corrupt("joined.admission"))? })
}

fn outbox_clear(reader: &mut Reader<'_>) -> Result<OutboxClear, Corrupt> {
    let dest = ShardId(reader.u32("outbox.dest")?);
    let count = reader.count(17, "outbox.count")?;
    let row = |reader: &mut Reader<'_>| {
        Ok((ChannelId(reader.array("outbox.channel")?), Seq(reader.var("outbox.head")?)))
    };
    let rows = (0..count).map(|_| row(reader)).collect::<Result<_, Corrupt>>()?;
    Ok(OutboxClear { dest, rows })
}

fn retain(reader: &mut Reader<'_>) -> Result<Retain, Corrupt> {
    Ok(Retain {
        channel: ChannelId(reader.array("retain.channel")?),
        floor: Seq(reader.var("retain.floor")?),
    })
}

fn hold(reader: &mut Reader<'_>) -> Result<Hold, Corrupt> {
    let channel = ChannelId(reader.array("hold.channel")?);
    match reader.u8("hold.held")? {
        held @ (0 | 1) => Ok(Hold { channel, is_held: held == 1 }),
        _ => Err(Corrupt("hold.held")),
    }
}

impl From<Corrupt> for EntryError {
    fn from(corrupt: Corrupt) -> Self {
        Self::Corrupt(corrupt.0)
    }
}
