//! Applying entries.

use bytes::Bytes;
use throng_base::Key;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::StateRead;
use throng_wire::attributes::EVERYONE;
use throng_wire::cause::Cause;
use throng_wire::event::{Event, EventKind, Membership};
use throng_wire::frame::{ChangeKinds, ChannelClass, FlagChange, Mark, NotifyLevel};
use throng_wire::ids::{ChannelId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::ATTRIBUTES_MAX;
use throng_wire::peer::{InboxRow, Shared};
use throng_wire::push::PushKey;
use throng_wire::{AttributesRef, ChannelSettings, Setting};

use super::blobs::{Affected, named};
use super::erasure::refusal_of;
use super::notifications::Unread;
use super::{Applied, Effects, Machines, Shard};
use crate::channel::outbox::Outbox;
use crate::channel::{Channel, Disk, StoredEvent};
use crate::entry::{
    Change, Command, Configure, Create, EntryReader, Flag, GroupLimits, HideReads, InboxUpdate, LogOut,
    MoveAhead, OutboxClear, Publish, Read, Received,
};
use crate::fatal::{Fatal, check_version};
use crate::limits::AVATAR_KILOBYTES_MAX;
use crate::limits::TS_MAX;
use crate::outcome::Outcome;
use crate::state::keys::Replica;
use crate::state::store::Store;
use crate::user::Need;
use crate::user::followers::Follower;
use crate::user::mentions::{retracted, with_mentions};
use crate::user::{ThreadNews, User};

/// The content of an entry.
#[derive(Debug)]
pub(crate) struct Decoded {
    version: u8,
    ts: ServerTs,
    is_time_in_doubt: bool,
    pub(super) commands: Vec<Command>,
    /// Whether [`Machines::load_ahead`] has found all their objects.
    pub(super) is_loaded: bool,
}

impl<S: StateRead> Machines<S> {
    pub(crate) fn decode(&self, payload: &Bytes) -> Result<Decoded, Fatal> {
        let mut reader = EntryReader::new(payload)?;
        check_version(reader.version(), self.newest_version)?;
        let mut commands = Vec::with_capacity(reader.left());
        while let Some(command) = reader.read()? {
            commands.push(command);
        }
        Ok(Decoded {
            version: reader.version(),
            ts: ServerTs(reader.ts().0.min(TS_MAX)),
            is_time_in_doubt: reader.is_time_in_doubt(),
            commands,
            is_loaded: false,
        })
    }

    /// Applies the next entry of a shard and appends one outcome per command.
    ///
    /// # Errors
    /// [`Fatal`]: the replica must stop. Discard its memory; the flushed state is consistent.
    pub fn apply(
        &mut self,
        shard: ShardId,
        at: Applied,
        payload: &Bytes,
        outcomes: &mut Vec<Outcome>,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        self.apply_decoded(shard, at, self.decode(payload)?, outcomes, effects)
    }

    pub(crate) fn apply_decoded(
        &mut self,
        shard: ShardId,
        at: Applied,
        Decoded { version, ts, is_time_in_doubt, commands, .. }: Decoded,
        outcomes: &mut Vec<Outcome>,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let before = self.applied(shard);
        assert_eq!(at.index, before.index + 1, "entries are applied once, in order and without gaps");
        assert!(at.term >= before.term, "terms do not fall");
        self.shards[shard.0 as usize].feed.advance(ts, self.flush.events());
        self.shards[shard.0 as usize].outbox.grown.clear();
        self.claimed.clear();
        let passed = if is_time_in_doubt { ServerTs(0) } else { ts };
        self.expire_blobs(shard, passed)?;
        for command in commands {
            outcomes.push(self.command(shard, (ts, passed), version, command, effects)?);
        }
        let version = self.version_to_write(version);
        self.shards[shard.0 as usize].advance(at, version);
        self.flush.add(0, 0);
        Ok(())
    }

    /// `passed` is a time that has certainly passed.
    fn command(
        &mut self,
        shard: ShardId,
        (ts, passed): (ServerTs, ServerTs),
        version: u8,
        command: Command,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        match command {
            Command::Noop => Ok(Outcome::Done),
            Command::Publish(publish) => self.publish(shard, ts, version, publish, effects),
            Command::Create(create) => self.create(shard, ts, (&create, create.user), effects),
            Command::CreateManaged(create) => self.create(shard, ts, (&create, UserId::SERVICE), effects),
            Command::Join(change) => self.join(shard, ts, (&change, false), effects),
            Command::Invite(change) => self.join(shard, ts, (&change, true), effects),
            Command::Decisions(decisions) => self.decisions(shard, ts, &decisions, effects),
            Command::DecisionsStored(decisions) => Ok(self.decisions_stored(shard, &decisions)),
            Command::SetListed(change) => self.set_listed(shard, &change, effects),
            Command::Leave(change) => {
                let of = (change.channel, change.tenant);
                self.change(shard, of, effects, |channel, disk| channel.leave(disk, ts, &change))
            }
            Command::Configure(configure) => self.configure(shard, ts, &configure, effects),
            Command::Moderate(moderate) => {
                let of = (moderate.channel, moderate.tenant);
                self.change(shard, of, effects, |channel, disk| {
                    channel.moderate(disk, ts, &moderate, version)
                })
            }
            Command::Read(read) => self.read(shard, ts, &read, effects),
            Command::Flag(flag) => self.flag(shard, ts, &flag, effects),
            Command::LogOut(log_out) => self.log_out(shard, ts, &log_out, effects),
            Command::InboxUpdate(update) => self.inbox_update(shard, ts, &update, effects),
            Command::OutboxClear(clear) => self.outbox_clear(shard, &clear),
            Command::Retain(retain) => self.retain(shard, (ts, passed), &retain),
            Command::Hold(hold) => self.hold(shard, &hold),
            Command::Seen(seen) => Ok(self.store_seen(shard, &seen)),
            Command::Received(received) => self.received(shard, &received, effects),
            Command::HideReads(choice) => self.hide_reads(shard, &choice, effects),
            Command::Quiet(quiet) => self.quiet(shard, ts, &quiet, effects),
            Command::Push(push) => self.set_push(shard, ts, push, effects),
            Command::Pushed(pushed) => self.pushed(shard, ts, &pushed, effects),
            Command::PushGone(gone) => self.push_gone(shard, &gone, effects),
            Command::Limit(limits) => Ok(self.limit(shard, limits)),
            Command::MoveAhead(ahead) => self.move_ahead(shard, ts, &ahead, effects),
            Command::AddBlob(upload) => self.add_blob(shard, ts, &upload),
            Command::ReleaseBlob(upload) => self.release_blob(shard, &upload),
            Command::Collected(collected) => Ok(self.collected(shard, &collected)),
            Command::SetPhoto(photo) => self.set_photo(shard, &photo),
            Command::Consumed(consumed) => Ok(self.consumed(shard, &consumed)),
            Command::MarkThread(mark) => self.mark_thread(shard, ts, &mark, effects),
            Command::Redeem(redeem) => {
                let limits = self.shard(shard).limits.unwrap_or_default();
                self.change(shard, (redeem.channel, redeem.tenant), effects, |channel, disk| {
                    channel.redeem(disk, ts, &limits, &redeem)
                })
            }
            Command::Call(call) => self.call(shard, ts, &call, effects),
            Command::Enroll(enroll) => self.enroll(shard, ts, enroll),
            Command::PermitKey(device) => self.permit_key(shard, ts, device),
            Command::Claim(claim) => self.claim(shard, claim),
            Command::Commit(commit) => self.commit(shard, ts, &commit, effects),
            Command::Relay(relay) => self.relay(shard, ts, relay, effects),
            Command::Archive(segment) => self.archive(shard, segment),
            Command::Close(close) => self.close(shard, ts, &close, Channel::close, effects),
            Command::Dismantle(channel) => self.dismantle(shard, ts, channel, effects),
            Command::EraseMessages(erase) => self.erase_messages(shard, ts, &erase, effects),
            Command::Depart(from) => self.depart(shard, ts, &from, effects),
            Command::EraseInbox(whose) => self.erase_inbox(shard, whose),
            Command::Reserve(reserve) => self.reserve(shard, ts, &reserve),
            Command::Freeze(freeze) => self.freeze(shard, ts, freeze),
            Command::Thaw(thaw) => self.thaw(shard, ts, &thaw),
            Command::Retire(volume) => self.retire(shard, volume),
            Command::Forget(volume) => self.forget(shard, volume),
            Command::GiveUp(lost) => self.give_up(shard, ts, &lost),
            Command::Import(import) => self.import(shard, ts, &import),
            Command::ImportBlob(upload) => self.import_blob(shard, ts, &upload),
            Command::FinishImport(channel) => self.finish_import(shard, channel),
        }
    }

    fn join(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        (change, needs_consent): (&Change, bool),
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let limits = self.shard(shard).limits.unwrap_or_default();
        self.change(shard, (change.channel, change.tenant), effects, |channel, disk| {
            channel.join(disk, ts, &limits, change, needs_consent)
        })
    }

    fn limit(&mut self, shard: ShardId, limits: GroupLimits) -> Outcome {
        self.shards[shard.0 as usize].limit(limits);
        self.flush.add(1, 40);
        Outcome::Done
    }

    fn publish(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        version: u8,
        publish: Publish,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let Some(key) = self.find_visible(shard, &publish.channel, publish.tenant)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        let replica = self.shard(shard).replica;
        let limits = self.shard(shard).limits.unwrap_or_default();
        let channel = self.channels.get_mut(key).expect("it was found");
        let before = channel.head;
        let attributes = publish.attributes.as_ref();
        let changed = attributes.target().or_else(|| attributes.thread());
        let mentions_all = attributes.mentions_all() && !attributes.is_only_in_thread();
        let is_reply = changed.is_some() && publish.kind == EventKind::MESSAGE;
        let sender = publish.user;
        let blobs =
            Affected::by(&publish, (channel, &self.shards[shard.0 as usize].blobs), &self.state, replica)?;
        let outcome =
            channel.publish(&self.state, replica, (ts, &limits), version, publish, blobs.are_available)?;
        let freed = channel.take_freed();
        self.recent.forget(freed);
        if let Some(message) = changed.filter(|_| channel.head > before) {
            // The row of the changed message is written again, with its text, and perhaps that of a list or the event.
            self.flush.add(2, 40 + channel.changed_bytes(message));
        }
        self.record_appended(shard, key, before, effects)?;
        if let Outcome::Published { seq, duplicate: false, .. } = outcome {
            self.settle_blobs(shard, blobs)?;
            if is_reply {
                self.report_reply(shard, key, seq)?;
            }
            if mentions_all {
                self.mention_everyone(shard, key, (seq, sender));
            }
        }
        self.report_retracted(shard, key)?;
        Ok(outcome)
    }

    fn configure(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        configure: &Configure,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        self.flush.add(4, 4 * ATTRIBUTES_MAX); // the row of the settings, and the events of three earlier texts
        let named = named(configure.tenant, configure.channel);
        let photo = ChannelSettings::read(configure.changes.as_ref()).avatar;
        let is_pending = Setting::photo_in(&photo)
            .filter(|id| id.kilobytes() <= AVATAR_KILOBYTES_MAX)
            .is_some_and(|id| self.shard(shard).blobs.is_pending(named(id), configure.user));
        let mut photos = [None; 2];
        let outcome = self.try_change(
            shard,
            (configure.channel, configure.tenant),
            effects,
            |channel, state, replica| {
                let before = channel.photo();
                let outcome = channel.configure(state, replica, ts, configure, is_pending);
                photos = [before, channel.photo()];
                outcome
            },
        )?;
        self.replace_photo(shard, configure.user, photos.map(|id| id.map(named))).map(|()| outcome)
    }

    fn create(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        (create, creator): (&Create, UserId),
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let shards = self.shard_count();
        if ShardId::of_channel(&create.channel, shards) != shard {
            return Ok(Outcome::Refused(Cause::NotMember));
        }
        let found = self.find_channel(&create.channel)?;
        let before = found.map(|key| self.channels.get(key).expect("it was found"));
        let limits = self.shard(shard).limits.unwrap_or_default();
        if before.is_some_and(Channel::is_importing) {
            return Ok(Outcome::Refused(Cause::Busy));
        }
        if let Some(channel) = before.filter(|channel| !channel.is_reserved()) {
            let of = (channel.id, channel.tenant);
            return self
                .change(shard, of, effects, |channel, disk| channel.create_again(disk, ts, &limits, create));
        }
        if before.is_some_and(|reserved| reserved.is_blocked(&create.user)) {
            return Ok(Outcome::Refused(Cause::Blocked));
        }
        match Channel::create(
            (&self.state, self.shard(shard).replica),
            (create, creator),
            ts,
            &limits,
            self.keyed,
            shards,
        )? {
            Err(cause) => Ok(Outcome::Refused(cause)),
            Ok((channel, outcome)) => {
                let key = match found {
                    Some(key) => {
                        self.channels.get_mut(key).expect("it was found").begin(channel);
                        key
                    }
                    None => self.channels.insert(create.channel, channel),
                };
                self.record_appended(shard, key, Seq(0), effects)?;
                Ok(outcome)
            }
        }
    }

    /// Applies a command that needs no rows other than those of the channel and its members.
    pub(super) fn change(
        &mut self,
        shard: ShardId,
        of: (ChannelId, Tenant),
        effects: &mut impl Effects,
        apply: impl FnOnce(&mut Channel, Disk<'_>) -> Result<Outcome, Fatal>,
    ) -> Result<Outcome, Fatal> {
        self.try_change(shard, of, effects, |channel, state, replica| apply(channel, (state, replica)))
    }

    fn try_change(
        &mut self,
        shard: ShardId,
        (channel, tenant): (ChannelId, Tenant),
        effects: &mut impl Effects,
        apply: impl FnOnce(&mut Channel, &Store<S>, Replica) -> Result<Outcome, Fatal>,
    ) -> Result<Outcome, Fatal> {
        let Some(key) = self.find_visible(shard, &channel, tenant)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        let channel = self.channels.get_mut(key).expect("it was found");
        let before = channel.head;
        let outcome = apply(channel, &self.state, self.shards[shard.0 as usize].replica)?;
        self.recent.forget(channel.take_freed());
        self.record_appended(shard, key, before, effects)?;
        Ok(outcome)
    }

    fn inbox_update(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        update: &InboxUpdate,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let none = Shared::default();
        for rows in update.rows.chunk_by(|one, next| one.channel == next.channel) {
            let shared = rows[0].shared.as_deref().unwrap_or(&none);
            rows.iter().try_for_each(|row| self.move_row(shard, ts, row, shared, effects))?;
        }
        Ok(Outcome::Done)
    }

    pub(super) fn move_row(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        row: &InboxRow,
        shared: &Shared,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        if ShardId::of_user(&row.user, self.shard_count()) != shard {
            return Ok(()); // the user belongs to another shard: the sender's map is wrong, so ignore the row
        }
        let key = self.find_inbox(row.tenant, &row.user, Need::Update(row, shared))?;
        let user = self.users.get_mut(key).expect("it was found");
        if user.is_erased {
            self.queue_decisions(shard, refusal_of(row));
            return Ok(());
        }
        let row = &*user.without_blocked(with_mentions(row, &shared.mentions), shared);
        // Messages that were unread before the user left and came back do not count.
        let is_back = row.joined.is_some_and(|joined| joined.mark.seq > user.reported(row.channel));
        let notable = |user: &User| if is_back { 0 } else { user.notable(row.channel, ts, &shared.silent) };
        let before = (!user.push.is_empty()).then(|| (user.position(row.channel), notable(user)));
        // Most rows have no mentions, and need no other look-up.
        let has_mentions =
            !row.mentions.is_empty() || !shared.retractions.is_empty() || !shared.replies.is_empty();
        let reported = has_mentions.then(|| user.reported(row.channel));
        let stamp = self.shards[shard.0 as usize].limits.map(|_| ts);
        let consent_before = user.consent(row.channel);
        let newest = user.user_seq;
        let Some(user_seq) = user.update(row, stamp) else { return Ok(()) };
        let consent = user.consent(row.channel);
        let is_chat = user.is_chat(row.channel);
        if row.has_left || is_back {
            user.threads.forget(row.channel);
        }
        let mut news = ThreadNews::default();
        if let Some(reported) = reported {
            news = user.follow_threads(row, reported, &shared.replies);
            for seq in retracted(row, reported, &shared.retractions) {
                news.has_changed |= user.retract_mention(row.channel, seq);
            }
        }
        // Sessions that are subscribed to the channel do not sync after a hint.
        if news.has_changed || consent_before.is_some_and(|before| Some(before) != consent) {
            user.entry(row.channel).inspect(|entry| effects.read(shard, (row.tenant, row.user), entry));
        }
        let unread = before.map(|before| Unread::new(user, row.channel, ts, before, &shared.silent));
        if row.has_left || row.joined.is_some() {
            let follows = !row.has_left && user.follows(row.channel);
            self.note_follower(shard, (row.channel, row.tenant, row.user), follows);
        }
        if let Some(reported) = reported.filter(|_| is_chat) {
            self.list_mentions(shard, key, (row, shared), reported, &news.mentions);
        }
        let rows = if self.users.changed(key) { 2 } else { 1 };
        self.flush.add(rows, rows * 80);
        if consent.is_some() && user_seq > newest {
            effects.moved(shard, row, user_seq);
        }
        if row.joined.is_some() || !is_chat {
            self.reply_to_update(shard, key, row, effects);
        }
        if let Some(unread) = unread {
            self.note_unread(shard, ts, row, &unread, effects)?;
        }
        if is_back && row.channel.is_encrypted() { self.report_devices_late(shard, ts, row) } else { Ok(()) }
    }

    fn move_ahead(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        ahead: &MoveAhead,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let &MoveAhead { channel, head: to, ts: sent, ref users, ref silent } = ahead;
        for &(tenant, id) in users {
            if ShardId::of_user(&id, self.shard_count()) != shard {
                continue;
            }
            let key = self.find_inbox(tenant, &id, Need::Row(channel))?;
            let user = self.users.get_mut(key).expect("it was found");
            let before =
                (!user.push.is_empty()).then(|| (user.position(channel), user.notable(channel, ts, silent)));
            let Some(user_seq) = user.move_ahead(channel, to, sent.min(ts)) else { continue };
            let unread = before.map(|before| Unread::new(user, channel, ts, before, silent));
            let rows = if self.users.changed(key) { 2 } else { 1 };
            self.flush.add(rows, rows * 80);
            let row = InboxRow::of_large((tenant, id), channel, to);
            effects.moved(shard, &row, user_seq);
            if let Some(unread) = unread {
                self.note_unread(shard, ts, &row, &unread, effects)?;
            }
        }
        Ok(Outcome::Done)
    }

    fn read(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        read: &Read,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        if ShardId::of_user(&read.user, self.shard_count()) != shard {
            return Ok(Outcome::Read);
        }
        let key = self.find_inbox(read.tenant, &read.user, Need::Row(read.channel))?;
        let user = self.users.get_mut(key).expect("it was found");
        if let Some((entry, has_risen)) = user.read(read.channel, read.mark) {
            let is_clear = !user.push.is_empty() && user.notable(read.channel, ts, &[]) == 0;
            let progress = user.progress(&read.channel);
            if has_risen {
                let rows = if self.users.changed(key) { 2 } else { 1 };
                self.flush.add(rows, rows * 80);
            }
            effects.read(shard, (read.tenant, read.user), &entry);
            effects.advanced((read.tenant, read.user), read.channel, progress);
            if is_clear {
                let key = PushKey { tenant: read.tenant, user: read.user, channel: read.channel };
                self.end_notification(shard, ts, key, effects)?;
            }
        }
        Ok(Outcome::Read)
    }

    fn received(
        &mut self,
        shard: ShardId,
        received: &Received,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        for &(tenant, id, channel, seq) in &received.marks {
            if ShardId::of_user(&id, self.shard_count()) != shard {
                continue;
            }
            let key = self.find_inbox(tenant, &id, Need::Row(channel))?;
            let user = self.users.get_mut(key).expect("it was found");
            if user.receive(channel, seq) {
                let progress = user.progress(&channel);
                let rows = if self.users.changed(key) { 2 } else { 1 };
                self.flush.add(rows, rows * 80);
                effects.advanced((tenant, id), channel, progress);
            }
        }
        Ok(Outcome::Done)
    }

    fn hide_reads(
        &mut self,
        shard: ShardId,
        choice: &HideReads,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        if ShardId::of_user(&choice.user, self.shard_count()) == shard {
            let key = self.find_user(choice.tenant, &choice.user)?;
            self.users.get_mut(key).expect("it was found").hides_reads = choice.is_hidden;
            if self.users.changed(key) {
                self.flush.add(1, 80);
            }
            effects.reads_hidden(shard, (choice.tenant, choice.user), choice.is_hidden);
        }
        Ok(Outcome::Flagged)
    }

    fn flag(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        flag: &Flag,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        if ShardId::of_user(&flag.user, self.shard_count()) != shard {
            return Ok(Outcome::Refused(Cause::NotMember));
        }
        let is_limited = flag.change == FlagChange::Notify(NotifyLevel::Every);
        let key = self.find_inbox(
            flag.tenant,
            &flag.user,
            if is_limited { Need::All } else { Need::Row(flag.channel) },
        )?;
        if let FlagChange::Accepted(is_accepted) = flag.change {
            return Ok(self.answer_request(shard, key, flag.channel, is_accepted, effects));
        }
        let user = self.users.get_mut(key).expect("it was found");
        let begins_to_follow =
            flag.change == FlagChange::Notify(NotifyLevel::Every) && !user.follows(flag.channel);
        if begins_to_follow && !(user.may_follow() && self.shards[shard.0 as usize].followers.has_room()) {
            return Ok(Outcome::Refused(Cause::Followed)); // SPEC W-FLAG-5
        }
        let Some((entry, has_changed)) = user.flag(flag.channel, flag.change) else {
            return Ok(Outcome::Refused(Cause::NotInInbox));
        };
        if has_changed {
            let follows = user.follows(flag.channel);
            let is_muted = !user.push.is_empty() && user.notable(flag.channel, ts, &[]) == 0;
            let rows = if self.users.changed(key) { 2 } else { 1 };
            self.flush.add(rows, rows * 80);
            self.note_follower(shard, (flag.channel, flag.tenant, flag.user), follows);
            effects.read(shard, (flag.tenant, flag.user), &entry);
            if is_muted {
                let key = PushKey { tenant: flag.tenant, user: flag.user, channel: flag.channel };
                self.end_notification(shard, ts, key, effects)?;
            }
        }
        Ok(Outcome::Flagged)
    }

    /// Records whether a user wants to be notified of every message of a channel.
    pub(super) fn note_follower(&mut self, shard: ShardId, follower: Follower, follows: bool) {
        if self.shards[shard.0 as usize].followers.set(follower, follows) {
            self.flush.add(1, 60);
        }
    }

    fn log_out(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        log_out: &LogOut,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let LogOut { tenant, user, revocation, tokens_s } = log_out;
        if ShardId::of_user(user, self.shard_count()) == shard {
            let key = self.find_user(*tenant, user)?;
            let until = ServerTs(ts.0 + u64::from(*tokens_s) * 1_000);
            let found = self.users.get_mut(key).expect("it was found");
            found.logouts.add(ts, revocation, until);
            let subscribed = || found.push.all().iter().map(|(device, _)| *device).collect();
            let devices: Vec<_> = revocation.devices.clone().unwrap_or_else(subscribed);
            found.push.log_out(&devices);
            if self.users.changed(key) {
                self.flush.add(1, 80);
            }
            effects.logged_out(shard, (*tenant, *user), revocation, &devices);
            self.close_unless_subscribed(shard, (*tenant, *user), effects)?;
            self.unenroll(shard, ts, (*tenant, *user), revocation.devices.as_deref())?;
        }
        Ok(Outcome::LoggedOut)
    }

    fn outbox_clear(&mut self, shard: ShardId, clear: &OutboxClear) -> Result<Outcome, Fatal> {
        for (id, stored, members) in &clear.pages {
            self.shards[shard.0 as usize].outbox.clear_page(clear.dest, *id, *stored, members);
            self.flush.add(1, 64);
        }
        // A page that does not end its pass clears nothing else.
        for &(id, stored) in clear.rows.iter().filter(|(_, stored)| *stored > Seq(0)) {
            let Some(key) = self.find_own(shard, &id)? else { continue };
            let channel = self.channels.get(key).expect("it was found");
            let last = (!channel.is_large).then_some(channel.head);
            self.shards[shard.0 as usize].outbox.clear(clear.dest, id, stored, last);
            self.flush.add(1, 64);
        }
        Ok(Outcome::Done)
    }

    /// Finds a channel if it belongs to this shard; for all others, returns `None`.
    pub(super) fn find_own(&mut self, shard: ShardId, id: &ChannelId) -> Result<Option<Key>, Fatal> {
        if ShardId::of_channel(id, self.shard_count()) != shard {
            return Ok(None);
        }
        self.find_channel(id)
    }

    /// Finds a channel of this shard for a command of a tenant; channels of other tenants do not exist for it (SPEC
    /// W-TEN-1), and nor do those that are closed or being imported.
    pub(super) fn find_visible(
        &mut self,
        shard: ShardId,
        id: &ChannelId,
        tenant: Tenant,
    ) -> Result<Option<Key>, Fatal> {
        let found = self.find_own(shard, id)?;
        let is_visible = |it: &Channel| it.tenant == tenant && !it.is_closed() && !it.is_importing();
        Ok(found.filter(|&key| self.channels.get(key).is_some_and(is_visible)))
    }

    /// Handles the events that a command appended to a channel: memory accounting, outbox rows, effects.
    pub(super) fn record_appended(
        &mut self,
        shard: ShardId,
        key: Key,
        before: Seq,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let channel = self.channels.get_mut(key).expect("the command found it");
        if channel.head == before {
            // A refused retry may leave a record.
            if channel.has_changed_rows() && self.channels.changed(key) {
                self.flush.add(3, 400);
            }
            return Ok(());
        }
        let Shard { outbox, limits, replica, .. } = &mut self.shards[shard.0 as usize];
        let disk: Disk<'_> = (&self.state, *replica);
        let is_large = channel.class() != ChannelClass::Direct
            && channel.members.accepted() > limits.unwrap_or_default().small as usize;
        // When a channel becomes large, and when it is small again, all inboxes learn it with one more update.
        let has_crossed = limits.is_some() && is_large != channel.is_large;
        let to_all = !is_large || has_crossed;
        if has_crossed {
            channel.is_large = is_large;
            channel.dests().for_each(|dest| outbox.mark_size(dest, channel.id, channel.head));
        } else if to_all {
            channel.dests().for_each(|dest| outbox.mark_all(dest, channel.id, before.next()));
        }
        let opens = |stored: &StoredEvent| {
            stored.event.kind == EventKind::SETTINGS
                && AttributesRef::decode(&stored.event.body)
                    .is_ok_and(|it| ChannelSettings::read(it).is_opened)
        };
        if channel.is_opened() && (has_crossed || channel.recent_after(before).any(opens)) {
            channel.announce_class(disk, outbox)?;
        }
        if channel.is_large {
            effects.moved_large(shard, &channel.id);
        }
        if let Some(member) = channel.take_accepted() {
            let dest = channel.dest_of(&channel.user_of(disk, member)?);
            outbox.mark_accepted(dest, channel.id, member, channel.head);
        }
        let counts_own = to_all || limits.is_some();
        let mut kinds = ChangeKinds::EVENTS;
        for stored in channel.recent_after(before) {
            let event = &stored.event;
            if channel.changes_summary(event.kind) {
                kinds = kinds.with(ChangeKinds::SUMMARY);
            }
            if matches!(event.kind, EventKind::JOINED | EventKind::LEFT) {
                self.flush.add(5, 300); // the rows of the member
            }
            channel
                .tally(event)
                .into_iter()
                .for_each(|count| effects.counted(shard, &channel.id, event.seq, count));
            let sender = channel.user_of(disk, event.sender)?;
            if event.kind != EventKind::EDIT {
                effects.event(shard, &channel.id, event, sender);
            } else if let Some(target) = event.attributes.as_ref().target()
                && !channel.members.hidden_from(disk, target, 1)?.is_empty()
            {
                effects.withheld(shard, &channel.id, event.seq);
            } else {
                effects.event(shard, &channel.id, &channel.with_content(event), sender);
            }
            mark_personal(outbox, (channel, disk), (stored, sender), (to_all, counts_own))?;
        }
        let of = (channel.tenant, channel.id);
        self.note_change(shard, of, before.next(), kinds);
        self.note_events(shard, key, before);
        if self.channels.changed(key) {
            self.flush.add(3, 400);
        }
        Ok(())
    }
}

/// Records what an event changes in the inbox rows of single members: of the user who joined, left or sent a message,
/// and of those whom a message mentions.
fn mark_personal(
    outbox: &mut Outbox,
    (channel, disk): (&Channel, Disk<'_>),
    (stored, sender): (&StoredEvent, UserId),
    (to_all, counts_own): (bool, bool),
) -> Result<(), Fatal> {
    let StoredEvent { event, messages, .. } = stored;
    let about = || Membership::decode(&event.body).expect("membership events are written by this machine");
    match event.kind {
        EventKind::JOINED => {
            let about = about();
            let mark = Mark { seq: event.seq, messages: *messages };
            outbox.mark_joined(channel.dest_of(&about.user), channel.id, about.member, mark);
        }
        EventKind::LEFT => {
            let about = about();
            outbox.mark_left(channel.dest_of(&about.user), channel.id, about.member, event.seq);
        }
        EventKind::EDIT => mark_mentions(outbox, (channel, disk), &channel.with_content(event), to_all)?,
        _ if event.counts_as_message() => {
            // Messages in a large channel move only the rows of their senders and of those whom they mention.
            if counts_own && !is_planted(Bug::OwnMessagesUnread) {
                let dest = channel.dest_of(&sender);
                outbox.mark_own(dest, channel.id, event.sender, event.seq);
            }
            mark_mentions(outbox, (channel, disk), event, to_all)?;
        }
        _ => {}
    }
    Ok(())
}

/// Records whom a message mentions. In large channels, [`Machines::mention_everyone`] handles a mention of everyone.
fn mark_mentions(
    outbox: &mut Outbox,
    (channel, disk): (&Channel, Disk<'_>),
    event: &Event,
    to_all: bool,
) -> Result<(), Fatal> {
    let mut mentioned = event.attributes.as_ref().mentions();
    if channel.is_large && mentioned.first() == Some(&EVERYONE) {
        return Ok(()); // members whom it also names must not count it twice
    }
    if to_all && mentioned.first() == Some(&EVERYONE) {
        (mentioned, _) = channel.members.reached(disk, None, None)?; // a small channel has one page
    }
    for member in mentioned.into_iter().filter(|member| *member != event.sender) {
        if let Some(user) = channel.members.present_user(disk, member)? {
            outbox.mark_mention(channel.dest_of(&user), channel.id, member, event.seq);
        }
    }
    Ok(())
}
