//! Requests that change something: validated without looking at any state, then queued for the log.

use core::time::Duration;

use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::event::EventKind;
use throng_wire::frame::{self, Blob, Done, FlagChange, NotifyLevel, OpKind, Published, SyncEntry};
use throng_wire::ids::{ChannelId, ClientMsgId, ShardId, Tenant, UserId};
use throng_wire::limits::{
    ATTRIBUTES_MAX, BODY_MAX_CAP, CREATE_MEMBERS_MAX, FRAME_OVERHEAD_MAX, LOG_OUT_DEVICES_MAX,
    ONLINE_USERS_MAX, PUSH_ADDRESS_MAX, SIGNAL_TO_ALL_BODY_MAX, WATCHED_USERS_MAX,
};
use throng_wire::link::{Op, Request};
use throng_wire::{Action, AttributesRef, Setting, varint};

use super::Router;
use super::in_flight::InFlightKey;
use super::lead::unavailable;
use super::loads::Reading;
use super::queue::Waiter;
use super::reads::registration;
use crate::channel::takes_kept_id;
use crate::context::Link;
use crate::entry::{
    Change, Close, Collected, Command, Configure, Consumed, Create, EntryBuilder, EraseMessages,
    FROZEN_VERSION, Flag, HISTORY_VERSION, HideReads, LogOut, MarkThread, Moderate, Push, Quiet,
    RETENTION_VERSION, Read, Redeem, Retain, SetListed, SetPhoto, Upload, VERSION, knows_content,
};
use crate::limits::{BUSY_RETRY_MS, UNAVAILABLE_RETRY_MS, UNHURRIED_MARKS_MAX};
use crate::machines::Effects;
use crate::user::possible_mark;

/// Whether these changes have a setting that the machines before [`FROZEN_VERSION`] refuse.
fn has_later_settings(changes: AttributesRef<'_>) -> bool {
    changes.iter().any(|(id, _)| id >= Setting::ARCHIVED)
}

impl<S: StateRead> Router<S> {
    /// Handles a gateway's request.
    pub(super) fn request(&mut self, link: Link, request: Request) {
        let shard = ShardId::of_slot(request.op.slot(&request.user), self.config.shards);
        match request.op.info().kind {
            OpKind::Read => {
                if let Some((register, _)) = registration(&request.op) {
                    self.hasten_registration(link.gateway, register.session);
                }
                self.pages.begin(&request.op);
                let begun = self.begin_read(Reading::new(shard, link, request));
                self.stop_on_error(begun);
            }
            OpKind::Command => match self.pace(shard, link, request) {
                Ok(Some(request)) => self.propose_request(shard, link, request),
                Ok(None) => {}
                Err(reason) => self.stop(reason),
            },
        }
    }

    /// Refuses a request that this node cannot or must not carry out; returns whether it may go on.
    pub(super) fn admit(&mut self, shard: ShardId, link: &Link, request: &Request) -> bool {
        // Clients repeat a command that is refused with BUSY, which must not use up their budgets.
        let is_command = matches!(request.op.info().kind, OpKind::Command);
        // A read that this replica can satisfy from its own state needs no leader (contract C6).
        let refusal = if !self.serves(shard) && !self.can_serve_locally(request) {
            unavailable(self.leaders.other(shard))
        } else if let Some(cause) = self.fault(&request.op) {
            cause.into()
        } else if !(is_command && self.is_full(shard))
            && let Err(refusal) = self.charge(request)
        {
            refusal
        } else {
            return true;
        };
        self.outputs.reply(link, request.id, Err(refusal));
        false
    }

    /// Queues the command for a request, or refuses it.
    pub(super) fn propose_request(&mut self, shard: ShardId, link: Link, request: Request) {
        if !self.admit(shard, &link, &request) {
            return;
        }
        let Request { id, tenant, user, device, grant, .. } = request;
        let is_arrival = matches!(request.op, Op::Read(frame::Read { is_arrival: true, .. }));
        if !is_arrival {
            self.rounds.handle_request(self.now, link.gateway, user);
        }
        if !is_arrival && request.op.slot(&user) == user.slot() && !self.is_full(shard) {
            // A command of the user finds the inbox as its sessions know it.
            let news = self.exchange.release(shard, (tenant, user));
            self.push_news(shard, news);
        }
        match request.op {
            Op::Publish { channel, client_msg_id, attempt, kind, attributes, body } => {
                self.store_limits(shard);
                if is_planted(Bug::SequenceBeforeCommit) {
                    self.answer_with_expected(shard, &link, id, &channel, tenant, &user);
                }
                let salt = self.salts.draw();
                let content = (kind, attributes.as_ref(), &body[..]);
                // Until every node has this version, edits, reactions and replies are applied as in the earlier ones.
                let is_about_message = kind != EventKind::MESSAGE || attributes.as_ref().thread().is_some();
                let version = match attributes.as_ref().is_here() {
                    true => Some(FROZEN_VERSION),
                    false => (is_about_message && self.allows(HISTORY_VERSION)).then_some(HISTORY_VERSION),
                };
                self.command(
                    shard,
                    link,
                    id,
                    InFlightKey { channel, sender: Some((user, device)), grant },
                    None,
                    |entry| {
                        entry.publish(
                            channel,
                            (tenant, user),
                            device,
                            (client_msg_id, attempt),
                            salt,
                            content,
                        );
                        if let Some(version) = version {
                            entry.require(version);
                        }
                    },
                );
            }
            Op::Read(frame::Read { channel, mark, is_arrival: true }) => {
                let receipt = (tenant, user, channel, mark.seq);
                if let Err(reason) = self.receipts.handle_arrival(&mut context!(self), receipt) {
                    return self.stop(reason);
                }
                self.outputs.reply(&link, id, Ok(Done.into()));
            }
            Op::Read(frame::Read { channel, mark, is_arrival: false }) => {
                self.read_mark(shard, link, id, &Read { tenant, user, channel, mark });
            }
            _ => match self.command_for(shard, request) {
                Some((key, command)) => {
                    let version = self.version_for(&command);
                    self.command(shard, link, id, key, None, |entry| {
                        entry.push(&command);
                        if let Some(version) = version {
                            entry.require(version);
                        }
                    })
                }
                None => self.outputs.refuse(&link, id, Cause::UnknownRequest, 0),
            },
        }
    }

    /// The machine version that a command needs because of its content.
    fn version_for(&self, command: &Command) -> Option<u8> {
        match command {
            // Until every node has this version, sanctions search fewer ids for the owner of a program.
            Command::Moderate(it) if it.user.is_program() && self.allows(HISTORY_VERSION) => {
                Some(HISTORY_VERSION)
            }
            Command::Configure(it) if has_later_settings(it.changes.as_ref()) => Some(FROZEN_VERSION),
            _ => None,
        }
    }

    /// Adds the caller to a request, and says what it counts towards. `None` for a request that gateways handle.
    fn command_for(&mut self, shard: ShardId, request: Request) -> Option<(InFlightKey, Command)> {
        let Request { tenant, user, device, needs_consent, is_of_backend, op, .. } = request;
        let of_channel = InFlightKey::of_channel;
        let change = |channel, other| Change { channel, tenant, actor: user, user: other };
        let own = of_user(&user);
        Some(match op {
            Op::Create(frame::Create { channel, class, members }) => {
                self.store_limits(shard);
                let create = Create { channel, tenant, user, class, members, needs_consent };
                let command = if is_of_backend { Command::CreateManaged } else { Command::Create };
                (of_channel(channel), command(create))
            }
            Op::Join(join) => {
                self.store_limits(shard);
                let command = if needs_consent { Command::Invite } else { Command::Join };
                (of_channel(join.channel), command(change(join.channel, join.user)))
            }
            Op::Leave(leave) => {
                (of_channel(leave.channel), Command::Leave(change(leave.channel, leave.user)))
            }
            Op::Configure(frame::Configure { channel, changes }) => {
                let salt = self.salts.draw();
                (of_channel(channel), Command::Configure(Configure { channel, tenant, user, salt, changes }))
            }
            Op::Moderate(frame::Moderate { channel, user: other, measure }) => {
                let moderate = Moderate { channel, tenant, actor: user, user: other, measure };
                (of_channel(channel), Command::Moderate(moderate))
            }
            Op::Flag(frame::Flag { channel, change }) => {
                if change == FlagChange::Notify(NotifyLevel::Every) {
                    self.exchange.handle_followed(self.now);
                }
                (own, Command::Flag(Flag { tenant, user, channel, change }))
            }
            Op::LogOut(frame::LogOut { revocation, tokens_s }) => {
                (own, Command::LogOut(LogOut { tenant, user, revocation, tokens_s }))
            }
            Op::Push(frame::Push { subscription, issued_s }) => {
                (own, Command::Push(Push { tenant, user, device, issued_s, subscription }))
            }
            Op::Quiet(frame::Quiet { until, hours }) => {
                (own, Command::Quiet(Quiet { tenant, user, until, hours }))
            }
            Op::SetListed(frame::SetListed { list, user: other, is_listed }) => {
                (own, Command::SetListed(SetListed { tenant, user, list, other, is_listed }))
            }
            Op::HideReads(frame::HideReads { is_hidden }) => {
                (own, Command::HideReads(HideReads { tenant, user, is_hidden }))
            }
            Op::Call(call) => (
                of_channel(call.channel),
                Command::Call(self.call_command(shard, ((tenant, user), device), call)),
            ),
            Op::Enroll(enroll) => (own, Command::Enroll((tenant, user, device, enroll))),
            Op::PermitKey(_) => (own, Command::PermitKey((tenant, user, device))),
            Op::Claim(claim) => (own, Command::Claim((tenant, user, claim))),
            Op::Commit(commit) => (of_channel(commit.channel), Command::Commit((tenant, user, commit))),
            Op::Archive(archive) => (own, Command::Archive((tenant, user, device, archive))),
            Op::Relay(relay) => (of_channel(relay.channel), Command::Relay((tenant, user, relay))),
            op => return self.service_command(shard, (tenant, user), op),
        })
    }

    /// Does the same for the requests that only the HTTP service makes.
    fn service_command(
        &mut self,
        shard: ShardId,
        (tenant, user): (Tenant, UserId),
        op: Op,
    ) -> Option<(InFlightKey, Command)> {
        let own = of_user(&user);
        let of_channel = InFlightKey::of_channel;
        let upload = |channel, id| Upload { blob: Blob { tenant, channel, id }, user };
        Some(match op {
            Op::AddBlob(add) => (own, Command::AddBlob(upload(add.channel, add.blob))),
            Op::ReleaseBlob(release) => (own, Command::ReleaseBlob(upload(release.channel, release.blob))),
            Op::SetPhoto(frame::SetPhoto { blob }) => {
                (own, Command::SetPhoto(SetPhoto { tenant, user, blob }))
            }
            Op::Collected(_) | Op::Consumed(_) | Op::RaiseFloor(_) if user != UserId::SERVICE => return None,
            Op::Collected(frame::Collected { channel, blobs, has_more }) => {
                (own, Command::Collected(Collected { tenant, channel, blobs, has_more }))
            }
            Op::Consumed(frame::Consumed { consumer, cursor, .. }) => {
                (own, Command::Consumed(Consumed { consumer, cursor }))
            }
            Op::MarkThread(frame::MarkThread { channel, first, mark }) => {
                (own, Command::MarkThread(MarkThread { tenant, user, thread: (channel, first), mark }))
            }
            Op::Redeem(frame::Redeem { channel, invitation }) => {
                self.store_limits(shard);
                (of_channel(channel), Command::Redeem(Redeem { channel, tenant, user, invitation }))
            }
            Op::CloseChannel(frame::CloseChannel { channel }) => {
                (of_channel(channel), Command::Close(Close { channel, tenant, user }))
            }
            Op::EraseMessages(frame::EraseMessages { channel, messages }) => (
                of_channel(channel),
                Command::EraseMessages(EraseMessages { channel, tenant, user, messages }),
            ),
            Op::Depart(frame::Depart { channel }) => {
                (of_channel(channel), Command::Depart(Close { channel, tenant, user }))
            }
            Op::EraseInbox(_) => (own, Command::EraseInbox((tenant, user))),
            Op::RaiseFloor(frame::RaiseFloor { channel, floor }) if self.allows(RETENTION_VERSION) => {
                (of_channel(channel), Command::Retain(Retain { channel, floor }))
            }
            Op::Import(_) | Op::FinishImport(_) if user != UserId::SERVICE => return None,
            Op::Import(import) if self.allows(FROZEN_VERSION) => {
                self.store_limits(shard);
                (of_channel(import.channel), Command::Import((tenant, self.salts.draw(), import)))
            }
            Op::ImportBlob(add) if self.allows(FROZEN_VERSION) => {
                (of_channel(add.channel), Command::ImportBlob(upload(add.channel, add.blob)))
            }
            Op::FinishImport(frame::FinishImport { channel }) if self.allows(FROZEN_VERSION) => {
                (of_channel(channel), Command::FinishImport((tenant, channel)))
            }
            _ => return None,
        })
    }

    /// The error in an operation, if it can be found without any state.
    fn fault(&self, op: &Op) -> Option<Cause> {
        match op {
            Op::Commit(commit) if !commit.is_well_formed() => Some(Cause::KeyMaterial),
            Op::Publish { channel, client_msg_id, kind, attributes, body, .. } => {
                self.fault_of_send((channel, *client_msg_id), *kind, attributes.as_ref(), body)
            }
            Op::Import(import)
                if op.size() > BODY_MAX_CAP + FRAME_OVERHEAD_MAX
                    || import.events.iter().any(|event| event.body.len() > self.config.body_max) =>
            {
                Some(Cause::BodyTooLarge)
            }
            Op::LogOut(out) if out.revocation.device_count() > LOG_OUT_DEVICES_MAX => Some(Cause::LongList),
            Op::Create(create) if create.members.len() > CREATE_MEMBERS_MAX => Some(Cause::FirstMembers),
            Op::Create(create) if takes_kept_id(create.class, &create.channel) => Some(Cause::KeptId),
            Op::Watch(watch) if watch.users.len() > WATCHED_USERS_MAX => Some(Cause::LongList),
            Op::Signal(signal)
                if signal.user == UserId::NIL && signal.body.len() > SIGNAL_TO_ALL_BODY_MAX =>
            {
                Some(Cause::SignalToAll)
            }
            Op::Online(online) if online.users.len() > ONLINE_USERS_MAX => Some(Cause::LongList),
            // SPEC W-CH-7. LEAVE could not name such a member, because there the nil id means the sender.
            Op::Create(create)
                if create.channel == ChannelId::NIL || create.members.contains(&UserId::NIL) =>
            {
                Some(Cause::NilId)
            }
            Op::Join(join) if join.user == UserId::NIL => Some(Cause::NilId),
            Op::Configure(it) if has_later_settings(it.changes.as_ref()) && !self.allows(FROZEN_VERSION) => {
                Some(Cause::UnknownRequest)
            }
            Op::Configure(configure) => Setting::read_all(configure.changes.as_ref()).err(),
            Op::Push(frame::Push { subscription: Some(new), .. })
                if !(1..=PUSH_ADDRESS_MAX).contains(&new.address().len()) =>
            {
                Some(Cause::PushAddress)
            }
            _ => None,
        }
    }

    fn fault_of_send(
        &self,
        (channel, id): (&ChannelId, ClientMsgId),
        kind: EventKind,
        attributes: AttributesRef<'_>,
        body: &[u8],
    ) -> Option<Cause> {
        if body.len() > self.config.body_max {
            return Some(Cause::BodyTooLarge);
        }
        if !knows_content(kind, attributes) || (attributes.is_here() && !self.allows(FROZEN_VERSION)) {
            return Some(Cause::Kind); // SPEC W-ATT-2
        }
        if attributes.as_bytes().len() > ATTRIBUTES_MAX {
            return Some(Cause::Attributes); // SPEC W-ATT-3
        }
        if !(1..=varint::MAX).contains(&id.0) {
            return Some(Cause::MessageId); // SPEC W-PUB-1
        }
        Action::read_in(channel, kind, attributes, body).err()
    }

    /// Handles READ. Only a mark that rises is written to the log. Marks never fall, so that can be decided from
    /// applied state, even if it is not the newest.
    fn read_mark(&mut self, shard: ShardId, link: Link, id: u64, read: &Read) {
        let entry = match self.machines.read_entry(read.tenant, &read.user, read.channel) {
            Err(reason) => return self.stop(reason),
            Ok(entry) => entry,
        };
        let may_wait = self.in_flight.count(&of_user(&read.user)) < UNHURRIED_MARKS_MAX;
        let wait = self.rounds.unhurried_wait().filter(|_| may_wait);
        let has_news = self.exchange.has_news(shard, (read.tenant, read.user));
        if has_news && entry.is_some_and(|entry| !entry.is_large) {
            return self.command(shard, link, id, of_user(&read.user), wait, |log| log.read(read));
        }
        // The row of a large channel must know the event before the mark can get there.
        let entry = entry.map(|entry| match entry.is_large && entry.head < read.mark.seq {
            true => self.refresh_row((read.tenant, read.user), entry),
            false => entry,
        });
        // Without the head, a correct mark would be cut like one from the future.
        let lacks_head = |entry: &SyncEntry| {
            let is_cut = possible_mark(entry.head, read.mark.seq) < read.mark.seq;
            entry.is_large && is_cut && self.exchange.head(&entry.channel).is_none()
        };
        match entry {
            Some(entry)
                if entry.read.seq < possible_mark(entry.head, read.mark.seq) && !lacks_head(&entry) =>
            {
                self.command(shard, link, id, of_user(&read.user), wait, |log| log.read(read));
            }
            // The head is not known yet. Sessions repeat their marks, and HTTP requests are repeated by their clients.
            Some(entry) if entry.is_large && entry.head.max(entry.read.seq) < read.mark.seq => {
                self.outputs.refuse(&link, id, Cause::Unavailable, UNAVAILABLE_RETRY_MS);
            }
            entry => {
                if let Some(entry) = entry {
                    recipients!(self).read(shard, (read.tenant, read.user), &entry);
                    self.repeat_progress(read);
                }
                self.outputs.reply(&link, id, Ok(Done.into()));
            }
        }
    }

    /// Reports again how far a user has got, in case the first report was lost.
    fn repeat_progress(&mut self, read: &Read) {
        match self.machines.read_progress(read.tenant, &read.user, &read.channel) {
            Err(reason) => self.stop(reason),
            Ok(progress) => recipients!(self).advanced((read.tenant, read.user), read.channel, progress),
        }
    }

    fn command(
        &mut self,
        shard: ShardId,
        link: Link,
        id: u64,
        counted_as: InFlightKey,
        wait: Option<Duration>,
        encode: impl FnOnce(&mut EntryBuilder),
    ) {
        let counted = if self.is_full(shard) { Err(Cause::Busy) } else { self.in_flight.begin(&counted_as) };
        if let Err(cause) = counted {
            return self.outputs.refuse(&link, id, cause, BUSY_RETRY_MS);
        }
        let since = self.now;
        let mut bytes = 0;
        self.push_within(shard, wait, Waiter::Request { link, id, counted_as, since }, |entry| {
            let before = entry.bytes();
            encode(entry);
            bytes = entry.bytes() - before;
        });
        let unflushed_max = self.config.unflushed_bytes_max();
        self.admission.count(self.now, bytes, self.machines.unflushed_bytes(), unflushed_max);
    }

    /// Whether the shard accepts no commands at present.
    fn is_full(&mut self, shard: ShardId) -> bool {
        !self.pressures.is_empty()
            || !self.admission.admits(self.now)
            || !self.queue(shard).has_room()
            || self.machines.unflushed_bytes() > self.config.unflushed_bytes_max()
    }

    /// [`Bug::SequenceBeforeCommit`]: answers with the number that the leader expects the publish to get.
    fn answer_with_expected(
        &mut self,
        shard: ShardId,
        link: &Link,
        id: u64,
        channel: &ChannelId,
        tenant: Tenant,
        user: &UserId,
    ) {
        let Ok(Some(view)) = self.machines.read_channel(channel, tenant, user) else { return };
        if !self.queue(shard).has_work() {
            let seq = view.head.next();
            let ts = self.wall;
            self.outputs.reply(link, id, Ok(Published { seq, ts, duplicate: false }.into()));
        }
    }

    /// Queues a command. The shard's queue must have room.
    pub(super) fn push(&mut self, shard: ShardId, waiter: Waiter, encode: impl FnOnce(&mut EntryBuilder)) {
        self.push_within(shard, None, waiter, encode);
    }

    /// Queues a command that may `wait` so long for another entry of its group.
    pub(super) fn push_within(
        &mut self,
        shard: ShardId,
        wait: Option<Duration>,
        waiter: Waiter,
        encode: impl FnOnce(&mut EntryBuilder),
    ) {
        let wall = self.wall;
        let deadline = wait.map(|wait| self.now + wait);
        let is_next = cfg!(feature = "next-version") && self.allows(VERSION);
        let is_time_in_doubt = self.retainer.doubts(wall);
        self.queue(shard).push(waiter, wall, deadline, |entry| {
            encode(entry);
            if is_time_in_doubt {
                entry.doubt_time();
            }
            if is_next {
                entry.require(VERSION);
            }
        });
        self.list(shard);
    }
}

/// Counts a command that changes a user's state. These are counted together for each user, separately from the commands
/// of channels.
fn of_user(user: &UserId) -> InFlightKey {
    InFlightKey::of_channel(ChannelId(user.0))
}
