//! Building entries: commands are encoded directly into the entry that will carry them.

use bytes::{BufMut, Bytes};
use throng_wire::event::EventKind;
use throng_wire::frame::{ChannelClass, FlagChange, Mark, Measure, NotifyLevel};
use throng_wire::ids::{ChannelId, ClientMsgId, DeviceId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::peer::{InboxRow, OwnRun};
use throng_wire::{Attempt, AttributesRef};

use super::{
    Change, Command, Configure, EVERYONE_VERSION, FIRST_VERSION, Flag, HEADER_LEN, HidePresence, HideReads,
    Hold, LARGE_VERSION, LogOut, MEASURE_BAN, MEASURE_MUTE, MEASURE_ROLE, Moderate, Push, PushGone, Pushed,
    Quiet, ROW_JOINED, ROW_LARGE, ROW_LEFT, ROW_MENTIONS, ROW_OWN, ROW_SAME_CHANNEL, ROW_SHARED, Read,
    Receipt, Retain, class_byte, since, since_content, since_settings, tag,
};
use crate::codec::put_var;
use crate::everyone::put_mentions;
use crate::group_limits::GroupLimits;
use crate::limits::TS_MAX;
use crate::own::put_runs;
use crate::retraction::put_retractions;
use crate::salt::Salt;
use crate::user::push::{put_address, put_subscription};

/// An entry under construction.
#[derive(Debug, Default)]
pub struct EntryBuilder {
    bytes: Vec<u8>,
    count: u32,
    /// The newest version that any of its commands needs.
    version: u8,
}

impl EntryBuilder {
    /// An entry without commands. It allocates nothing until the first command.
    pub fn new() -> Self {
        Self::default()
    }

    /// Number of commands so far.
    pub fn len(&self) -> usize {
        self.count as usize
    }

    /// Whether there is no command yet.
    pub fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Size so far in bytes.
    pub fn bytes(&self) -> usize {
        self.bytes.len()
    }

    /// Stamps the entry and closes it.
    pub fn seal(self, ts: ServerTs) -> Bytes {
        let mut bytes = self.bytes;
        if bytes.is_empty() {
            bytes.put_slice(&[0; HEADER_LEN]);
        }
        bytes[0] = self.version.max(FIRST_VERSION);
        bytes[1..9].copy_from_slice(&ts.0.min(TS_MAX).to_be_bytes());
        bytes[9..13].copy_from_slice(&self.count.to_be_bytes());
        bytes.into()
    }

    /// Makes room for this many more bytes.
    pub(crate) fn reserve(&mut self, bytes: usize) {
        self.bytes.reserve(bytes);
    }

    /// Raises the entry's version, for a command that older versions accept but apply differently.
    pub(crate) fn require(&mut self, version: u8) {
        self.version = self.version.max(version);
    }

    /// Adds any command.
    pub fn push(&mut self, command: &Command) {
        match command {
            Command::Noop => drop(self.begin(tag::NOOP)),
            Command::Publish(p) => {
                let content = (p.kind, p.attributes.as_ref(), &p.body[..]);
                self.publish(
                    p.channel,
                    (p.tenant, p.user),
                    p.device,
                    (p.client_msg_id, p.attempt),
                    p.salt,
                    content,
                );
            }
            Command::Create(c) => {
                let tag = if c.needs_consent { tag::CREATE_INVITING } else { tag::CREATE };
                put_create(self.begin(tag), c.channel, (c.tenant, c.user), c.class, &c.members);
            }
            Command::Invite(change) => put_change(self.begin(tag::INVITE), change),
            Command::Replies(replies) => self.replies(replies),
            Command::RepliesStored(replies) => self.replies_stored(replies),
            Command::SetListed(change) => self.set_listed(change),
            Command::Join(change) => self.join(change),
            Command::Leave(change) => self.leave(change),
            Command::Configure(configure) => self.configure(configure),
            Command::Moderate(moderate) => self.moderate(moderate),
            Command::Block(change) => self.block(change, true),
            Command::Unblock(change) => self.block(change, false),
            Command::InboxUpdate(update) => self.inbox_update(update.from, &update.rows),
            Command::Read(read) => self.read(read),
            Command::Flag(flag) => self.flag(flag),
            Command::LogOut(log_out) => self.log_out(log_out),
            Command::OutboxClear(clear) => self.outbox_clear(clear.dest, &clear.rows),
            Command::Retain(retain) => self.retain(retain),
            Command::Hold(hold) => self.hold(hold),
            Command::Seen(seen) => self.seen(&seen.users),
            Command::Received(received) => self.received(&received.marks),
            Command::HideReads(choice) => self.hide_reads(choice),
            Command::HidePresence(choice) => self.hide_presence(choice),
            Command::Quiet(quiet) => self.quiet(quiet),
            Command::Push(push) => self.set_push(push),
            Command::Pushed(pushed) => self.pushed(pushed),
            Command::PushGone(gone) => self.push_gone(gone),
            Command::Limit(limits) => self.limit(limits),
            Command::MoveAhead(ahead) => {
                self.move_ahead(ahead.channel, (ahead.head, ahead.ts), &ahead.users, &ahead.silent)
            }
        }
    }

    /// Adds a send.
    pub fn publish(
        &mut self,
        channel: ChannelId,
        (tenant, user): (Tenant, UserId),
        device: DeviceId,
        (id, attempt): (ClientMsgId, Attempt),
        salt: Salt,
        (kind, attributes, body): (EventKind, AttributesRef<'_>, &[u8]),
    ) {
        let since =
            since_content(kind, attributes).expect("the router refuses what this program does not know");
        self.version = self.version.max(since);
        let out = self.begin(tag::PUBLISH);
        out.put_slice(&channel.0);
        put_var(out, u64::from(tenant.0));
        out.put_slice(&user.0);
        out.put_u64(device.0);
        put_var(out, id.0);
        let (oldest, after) = attempt.distances(id);
        out.put_u8(u8::from(attempt.is_retry));
        put_var(out, oldest);
        put_var(out, after);
        out.put_slice(&salt.0);
        out.put_u8(kind.0);
        put_var(out, attributes.as_bytes().len() as u64);
        out.put_slice(attributes.as_bytes());
        put_var(out, body.len() as u64);
        out.put_slice(body);
    }

    /// Adds the creation of a channel whose members need not consent.
    pub fn create(
        &mut self,
        channel: ChannelId,
        creator: (Tenant, UserId),
        class: ChannelClass,
        members: &[UserId],
    ) {
        put_create(self.begin(tag::CREATE), channel, creator, class, members);
    }

    /// Adds a join.
    pub fn join(&mut self, change: &Change) {
        put_change(self.begin(tag::JOIN), change);
    }

    /// Adds a removal.
    pub fn leave(&mut self, change: &Change) {
        put_change(self.begin(tag::LEAVE), change);
    }

    /// Adds a change of settings.
    pub fn configure(&mut self, configure: &Configure) {
        let Configure { channel, tenant, user, salt, changes } = configure;
        self.require(since_settings(changes.as_ref()));
        let out = self.begin(tag::CONFIGURE);
        out.put_slice(&channel.0);
        put_var(out, u64::from(tenant.0));
        out.put_slice(&user.0);
        out.put_slice(&salt.0);
        let changes = changes.as_ref().as_bytes();
        put_var(out, changes.len() as u64);
        out.put_slice(changes);
    }

    /// Adds a change of a member's role or restriction.
    pub fn moderate(&mut self, moderate: &Moderate) {
        let &Moderate { channel, tenant, actor, user, measure } = moderate;
        let out = self.begin(tag::MODERATE);
        put_change(out, &Change { channel, tenant, actor, user });
        let (kind, value) = match measure {
            Measure::Role(role) => (MEASURE_ROLE, role.number().into()),
            Measure::Mute(until) => (MEASURE_MUTE, until.0),
            Measure::Ban(until) => (MEASURE_BAN, until.0),
        };
        out.put_u8(kind);
        put_var(out, value);
    }

    /// Adds a read mark.
    pub fn read(&mut self, read: &Read) {
        let out = self.begin(tag::READ);
        put_var(out, u64::from(read.tenant.0));
        out.put_slice(&read.user.0);
        out.put_slice(&read.channel.0);
        put_var(out, read.mark.seq.0);
        put_var(out, read.mark.messages);
    }

    /// Adds a change of a flag.
    pub fn flag(&mut self, flag: &Flag) {
        if flag.change == FlagChange::Notify(NotifyLevel::Every) {
            self.version = self.version.max(LARGE_VERSION);
        }
        let out = self.begin(tag::FLAG);
        put_var(out, u64::from(flag.tenant.0));
        out.put_slice(&flag.user.0);
        out.put_slice(&flag.channel.0);
        let (number, value) = flag.change.numbers();
        out.put_u8(number);
        put_var(out, value);
    }

    /// Adds a logout.
    pub fn log_out(&mut self, log_out: &LogOut) {
        let out = self.begin(tag::LOG_OUT);
        put_var(out, u64::from(log_out.tenant.0));
        out.put_slice(&log_out.user.0);
        out.put_u32(log_out.tokens_s);
        let revocation = &log_out.revocation;
        out.put_u32(revocation.issued_before_s);
        out.put_u8(u8::from(revocation.devices.is_some()));
        if let Some(devices) = &revocation.devices {
            put_var(out, devices.len() as u64);
            devices.iter().for_each(|device| out.put_u64(device.0));
        }
    }

    /// Adds limits for the channels of the shard.
    pub fn limit(&mut self, limits: &GroupLimits) {
        limits.encode(self.begin(tag::LIMIT));
    }

    /// Adds the command that moves rows of a large channel.
    pub fn move_ahead(
        &mut self,
        channel: ChannelId,
        (head, ts): (Mark, ServerTs),
        users: &[(Tenant, UserId)],
        silent: &[OwnRun],
    ) {
        let out = self.begin(if silent.is_empty() { tag::MOVE_AHEAD } else { tag::MOVE_AHEAD_SILENT });
        out.put_slice(&channel.0);
        put_var(out, head.seq.0);
        put_var(out, head.messages);
        put_var(out, ts.0);
        put_var(out, users.len() as u64);
        for (tenant, user) in users {
            put_var(out, u64::from(tenant.0));
            out.put_slice(&user.0);
        }
        if !silent.is_empty() {
            put_runs(out, silent);
        }
    }

    /// Adds an inbox update.
    pub fn inbox_update(&mut self, from: ShardId, rows: &[InboxRow]) {
        if rows.iter().any(|row| row.is_large) {
            self.version = self.version.max(LARGE_VERSION);
        }
        if rows.iter().any(|row| row.shared.is_some()) {
            self.require(EVERYONE_VERSION);
        }
        let out = self.begin(tag::INBOX_UPDATE);
        out.put_u32(from.0);
        put_var(out, rows.len() as u64);
        let mut before = None;
        for row in rows {
            let of = Some((row.tenant, row.channel));
            put_row(out, row, core::mem::replace(&mut before, of) == of);
        }
    }

    /// Adds the command that clears outbox rows.
    pub fn outbox_clear(&mut self, dest: ShardId, rows: &[(ChannelId, Seq)]) {
        let out = self.begin(tag::OUTBOX_CLEAR);
        out.put_u32(dest.0);
        put_var(out, rows.len() as u64);
        for (channel, head) in rows {
            out.put_slice(&channel.0);
            put_var(out, head.0);
        }
    }

    /// Adds the command that blocks a user, or lifts the block.
    pub fn block(&mut self, change: &Change, is_blocked: bool) {
        let out = self.begin(if is_blocked { tag::BLOCK } else { tag::UNBLOCK });
        put_change(out, change);
    }

    /// Adds the command that raises a floor.
    pub fn retain(&mut self, retain: &Retain) {
        let out = self.begin(tag::RETAIN);
        out.put_slice(&retain.channel.0);
        put_var(out, retain.floor.0);
    }

    /// Adds the command that sets or lifts a hold.
    pub fn hold(&mut self, hold: &Hold) {
        let out = self.begin(tag::HOLD);
        out.put_slice(&hold.channel.0);
        out.put_u8(u8::from(hold.is_held));
    }

    /// Adds the times at which users were last online.
    pub fn seen(&mut self, users: &[(Tenant, UserId, ServerTs)]) {
        let out = self.begin(tag::SEEN);
        put_var(out, users.len() as u64);
        for (tenant, user, at) in users {
            put_var(out, u64::from(tenant.0));
            out.put_slice(&user.0);
            put_var(out, at.0);
        }
    }

    /// Adds marks of what has arrived on the devices of users.
    pub fn received(&mut self, marks: &[Receipt]) {
        let out = self.begin(tag::RECEIVED);
        put_var(out, marks.len() as u64);
        for (tenant, user, channel, seq) in marks {
            put_var(out, u64::from(tenant.0));
            out.put_slice(&user.0);
            out.put_slice(&channel.0);
            put_var(out, seq.0);
        }
    }

    /// Adds a choice whether others see what a user reads.
    pub fn hide_reads(&mut self, choice: &HideReads) {
        let out = self.begin(tag::HIDE_READS);
        put_var(out, u64::from(choice.tenant.0));
        out.put_slice(&choice.user.0);
        out.put_u8(u8::from(choice.is_hidden));
    }

    /// Adds the copy of a block for the shard of the blocked user.
    pub fn hide_presence(&mut self, choice: &HidePresence) {
        let out = self.begin(tag::HIDE_PRESENCE);
        put_var(out, u64::from(choice.tenant.0));
        out.put_slice(&choice.user.0);
        out.put_u8(u8::from(choice.is_hidden));
        out.put_slice(&choice.blocker.0);
    }

    /// Adds the time before which a user gets no notifications.
    pub fn quiet(&mut self, quiet: &Quiet) {
        let out = self.begin(tag::QUIET);
        put_var(out, u64::from(quiet.tenant.0));
        out.put_slice(&quiet.user.0);
        put_var(out, quiet.until.0);
    }

    /// Adds a change of a push subscription.
    pub fn set_push(&mut self, push: &Push) {
        let out = self.begin(tag::PUSH);
        put_var(out, u64::from(push.tenant.0));
        out.put_slice(&push.user.0);
        out.put_u64(push.device.0);
        out.put_u32(push.issued_s);
        out.put_u8(u8::from(push.subscription.is_some()));
        if let Some(subscription) = &push.subscription {
            put_subscription(out, subscription);
        }
    }

    /// Adds the command that closes a notification.
    pub fn pushed(&mut self, pushed: &Pushed) {
        let out = self.begin(tag::PUSHED);
        put_var(out, u64::from(pushed.key.tenant.0));
        out.put_slice(&pushed.key.user.0);
        out.put_slice(&pushed.key.channel.0);
        put_var(out, pushed.seq.0);
    }

    /// Adds the command that ends an unknown push subscription.
    pub fn push_gone(&mut self, gone: &PushGone) {
        let out = self.begin(tag::PUSH_GONE);
        put_var(out, u64::from(gone.tenant.0));
        out.put_slice(&gone.user.0);
        out.put_u64(gone.device.0);
        put_address(out, &gone.address);
    }

    pub(super) fn begin(&mut self, tag: u8) -> &mut Vec<u8> {
        if self.bytes.is_empty() {
            self.bytes.put_slice(&[0; HEADER_LEN]);
        }
        self.count += 1;
        let since = since(tag).expect("every command has the version that introduced it");
        self.version = self.version.max(since);
        self.bytes.put_u8(tag);
        &mut self.bytes
    }
}

/// Appends a row of an inbox update. Most rows have only flags, user, head and number of messages.
fn put_row(out: &mut Vec<u8>, row: &InboxRow, is_same_channel: bool) {
    let same = if is_same_channel { ROW_SAME_CHANNEL } else { 0 };
    let joined = if row.joined.is_some() { ROW_JOINED } else { 0 };
    let left = if row.has_left { ROW_LEFT } else { 0 };
    let own = if row.own.is_empty() { 0 } else { ROW_OWN };
    let mentions = if row.mentions.is_empty() { 0 } else { ROW_MENTIONS };
    let large = if row.is_large { ROW_LARGE } else { 0 };
    let shared = if row.shared.is_some() { ROW_SHARED } else { 0 };
    out.put_u8(same | joined | left | own | mentions | large | shared);
    if !is_same_channel {
        put_var(out, u64::from(row.tenant.0));
        out.put_slice(&row.channel.0);
    }
    out.put_slice(&row.user.0);
    put_var(out, row.head.0);
    put_var(out, row.messages);
    if let Some(joined) = row.joined {
        out.put_u8(class_byte(joined.class));
        if joined.class == ChannelClass::Direct {
            out.put_slice(&joined.peer.0);
        }
        put_var(out, joined.mark.seq.0);
        put_var(out, joined.mark.messages);
        out.put_slice(&joined.by.0);
        out.put_u8(joined.admission.number());
    }
    if !row.own.is_empty() {
        put_runs(out, &row.own);
    }
    if !row.mentions.is_empty() {
        put_runs(out, &row.mentions);
    }
    if let Some(shared) = &row.shared {
        put_mentions(out, &shared.mentions);
        put_mentions(out, &shared.senders);
        put_runs(out, &shared.silent);
        put_retractions(out, &shared.retractions);
    }
}

fn put_create(
    out: &mut Vec<u8>,
    channel: ChannelId,
    (tenant, user): (Tenant, UserId),
    class: ChannelClass,
    members: &[UserId],
) {
    out.put_slice(&channel.0);
    put_var(out, u64::from(tenant.0));
    out.put_slice(&user.0);
    out.put_u8(class_byte(class));
    put_var(out, members.len() as u64);
    members.iter().for_each(|member| out.put_slice(&member.0));
}

fn put_change(out: &mut Vec<u8>, change: &Change) {
    out.put_slice(&change.channel.0);
    put_var(out, u64::from(change.tenant.0));
    out.put_slice(&change.actor.0);
    out.put_slice(&change.user.0);
}
