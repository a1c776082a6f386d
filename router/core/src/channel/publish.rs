//! PUBLISH at apply.

use throng_base::planted::{Bug, is_planted};
use throng_wire::Action;
use throng_wire::cause::Cause;
use throng_wire::event::{EventKind, Origin};
use throng_wire::frame::Role;
use throng_wire::ids::{ClientMsgId, MemberNo, Seq, ServerTs, UserId};

use super::chain::{ContentHash, content_hash};
use super::dedup::{Lookup, Record, Sent};
use super::devices::DeviceKey;
use super::rights::{Operation, authorize};
use super::{Channel, Disk, Draft, MemberRecord};
use crate::entry::{GroupLimits, HISTORY_VERSION, Publish};
use crate::fatal::Fatal;
use crate::limits::{DEVICES_PER_MEMBER_KEPT, DEVICES_PER_MEMBER_MAX};
use crate::outcome::Outcome;
use crate::state::HistoryRead;
use crate::state::keys::Replica;

/// Largest client message id: it travels as a varint (SPEC).
const CLIENT_MSG_ID_MAX: u64 = throng_wire::varint::MAX;

/// Whether a send asks for the attention of others.
fn is_post(publish: &Publish) -> bool {
    publish.kind == EventKind::MESSAGE
        || (publish.kind == EventKind::EDIT && !publish.attributes.as_ref().mentions().is_empty())
}

/// Whether slow mode counts a send. A system message is not the member's own (SPEC W-SET-7).
fn is_paced(publish: &Publish) -> bool {
    is_post(publish) && publish.attributes.as_ref().get(throng_wire::attributes::SYSTEM).is_none()
}

impl Channel {
    /// Applies a send from an entry of this machine `version`.
    ///
    /// The dedup record is checked before membership, because it outlives membership: if a removed member retries a
    /// stored send, the retry gets the original number (C3) and reveals nothing but the member's own message (C7). A
    /// user who never was a member has no record and learns nothing.
    pub(crate) fn publish(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        (ts, limits): (ServerTs, &GroupLimits),
        version: u8,
        publish: Publish,
        are_blobs_available: bool,
    ) -> Result<Outcome, Fatal> {
        let Some(member) = self.members.find((state, replica), &publish.user)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        let action = match Action::read_in(&self.id, publish.kind, publish.attributes.as_ref(), &publish.body)
        {
            Ok(action) => action,
            Err(cause) => return Ok(Outcome::Refused(cause)),
        };
        if publish.client_msg_id.0 > CLIENT_MSG_ID_MAX {
            return Ok(Outcome::Refused(Cause::MessageId));
        }
        let MemberRecord { number, evicted, .. } = member;
        let key = (number, publish.device);
        let hash = content_hash(publish.kind, publish.attributes.as_ref(), &publish.body);
        let id = self.id;
        let sent = publish.client_msg_id;
        let attempt = publish.attempt;
        let new_record = Record::new(evicted > Seq(0));
        let record = self.devices.load(state, replica, &id, key, evicted)?.unwrap_or(&new_record);
        let lookup = record.look_up(sent, &attempt, short(&hash));
        Ok(match self.with_planted_bugs(lookup, ts) {
            Lookup::Remembered { seq, ts } => Outcome::Published { seq, ts, duplicate: true },
            Lookup::Conflict => Outcome::Refused(Cause::MessageIdTaken),
            Lookup::Forgotten => Outcome::Refused(Cause::Forgotten),
            Lookup::Evicted => return self.give_up(state, replica, key, sent),
            // A sender without permission gets this answer before any other.
            _ if !member.is_present() => Outcome::Refused(Cause::NotMember),
            Lookup::TooEarly => Outcome::Refused(Cause::OutOfOrder),
            Lookup::Beyond => Outcome::Refused(Cause::TooManyInflight),
            // Messages that were sent before the block can still be deleted.
            Lookup::New if publish.kind != EventKind::DELETE && self.is_blocked(&publish.user) => {
                Outcome::Refused(Cause::Blocked)
            }
            Lookup::New if !self.may_accept(limits, &member) => Outcome::Refused(Cause::ChannelFull),
            Lookup::New if !are_blobs_available => Outcome::Refused(Cause::NoUpload),
            Lookup::New => {
                let now = self.time(ts);
                if let Err(refusal) = self.may_send((state, replica), (&member, now), &publish)? {
                    return Ok(refusal);
                }
                if let Some(outcome) = self.frozen_outcome(state, replica, (&member, now), &publish)? {
                    return Ok(outcome);
                }
                let plan = match self.plan(state, replica, (&member, now), &publish, &action, version)? {
                    Ok(plan) => plan,
                    Err(cause) => return Ok(Outcome::Refused(cause)),
                };
                if !self.devices.has(key) {
                    self.admit_device(state, replica, number)?;
                    self.devices.add(key, new_record);
                }
                if self.rules().slow_mode_s > 0 && is_paced(&publish) {
                    self.members.change((state, replica), number, |record| record.posted = now)?;
                }
                let outcome = self.publish_new(ts, key, publish, hash);
                if let Some(plan) = plan {
                    self.carry_out(state, replica, number, plan)?;
                    self.record_omitted((state, replica), version)?;
                }
                self.accept_implicitly((state, replica), ts, &member)?;
                outcome
            }
        })
    }

    /// Adds the newest event to a run, if pages of messages omit it.
    pub(super) fn record_omitted(&mut self, disk: Disk<'_>, version: u8) -> Result<(), Fatal> {
        let is_omitted = self.recent.back().is_some_and(|stored| stored.event.is_omitted_from_history());
        if is_omitted && version >= HISTORY_VERSION && !self.id.is_encrypted() {
            self.changes.omit(disk, &self.id, self.floor, self.head)?;
        }
        Ok(())
    }

    /// Loads the sender's record and dedup record, and the members whose inboxes the send will move.
    pub(crate) fn load_sender(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        publish: &Publish,
    ) -> Result<(), Fatal> {
        if self.members.has_roster() && !self.is_large {
            self.members.with_roster((state, replica), |_| {})?;
        }
        let Some(member) = self.members.find((state, replica), &publish.user)? else { return Ok(()) };
        self.devices.load(state, replica, &self.id, (member.number, publish.device), member.evicted).map(drop)
    }

    /// Checks that a user may upload a file for a message.
    pub(crate) fn may_upload(
        &self,
        disk: Disk<'_>,
        ts: ServerTs,
        user: &UserId,
    ) -> Result<Result<(), Cause>, Fatal> {
        let Some(member) = self.members.find_present(disk, user)? else { return Ok(Err(Cause::NotMember)) };
        let role = self.role_of(&member, self.time(ts));
        Ok(match self.is_blocked(user) {
            true => Err(Cause::Blocked),
            false => authorize(role, &self.rules(), self.is_held, Operation::Post),
        })
    }

    /// Returns `lookup` as it is, unless a bug is planted.
    fn with_planted_bugs(&self, lookup: Lookup, ts: ServerTs) -> Lookup {
        match lookup {
            Lookup::Remembered { ts: stored, .. }
                if is_planted(Bug::DedupByWallClock) && ts.0 > stored.0 + 60_000 =>
            {
                Lookup::New
            }
            Lookup::Remembered { ts, .. } if is_planted(Bug::DuplicateAnsweredWithHead) => {
                Lookup::Remembered { seq: self.head, ts }
            }
            other => other,
        }
    }

    /// Checks a new message against the rules of the channel.
    fn may_send(
        &self,
        disk: Disk<'_>,
        (member, now): (&MemberRecord, ServerTs),
        publish: &Publish,
    ) -> Result<Result<(), Outcome>, Fatal> {
        let role = self.role_of(member, now);
        let rules = self.rules();
        let check = |operation| authorize(role, &rules, self.is_held, operation).map_err(Outcome::Refused);
        let mut verdict = Ok(());
        let attributes = publish.attributes.as_ref();
        if !attributes.is_empty() && (attributes.mentions_all() || attributes.is_here()) {
            verdict = check(Operation::MentionAll);
        }
        if is_post(publish) {
            verdict = verdict.and(check(Operation::Post));
        }
        if rules.slow_mode_s > 0 && is_paced(publish) {
            verdict = verdict.and(self.check_slow_mode(disk, member, now)?);
        }
        Ok(verdict.and_then(|()| self.check_key_epoch(publish).map_err(Outcome::Refused)))
    }

    pub(super) fn check_slow_mode(
        &self,
        disk: Disk<'_>,
        member: &MemberRecord,
        now: ServerTs,
    ) -> Result<Result<(), Outcome>, Fatal> {
        let slow_mode_s = self.rules().slow_mode_s;
        if slow_mode_s == 0 || self.role_of(member, now) >= Role::Admin {
            return Ok(Ok(()));
        }
        let posted = self.last_post(disk, member, now)?;
        Ok(match (posted.0 + u64::from(slow_mode_s) * 1_000).saturating_sub(now.0) {
            0 => Ok(()),
            wait_ms => Err(Outcome::TooSoon { wait_ms: u32::try_from(wait_ms).expect("at most a day") }),
        })
    }

    fn publish_new(&mut self, ts: ServerTs, key: DeviceKey, publish: Publish, hash: ContentHash) -> Outcome {
        let origin = Origin { device: publish.device, client_msg_id: publish.client_msg_id };
        let Publish { kind, salt, attributes, body, .. } = publish;
        let draft = Draft { kind, sender: key.0, origin: Some(origin), attributes, body, hash, salt };
        let seq = self.append(ts, draft);
        let ts = self.last_ts;
        let sent = Sent { id: publish.client_msg_id, seq, ts, hash: short(&hash) };
        self.devices.change(key).remember(sent, publish.attempt.oldest);
        Outcome::Published { seq, ts, duplicate: false }
    }

    /// Refuses a retry that an evicted record may have held, and records the refusal, so that a late first attempt is
    /// not stored either (SPEC W-PUB-14).
    fn give_up(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        key: DeviceKey,
        sent: ClientMsgId,
    ) -> Result<Outcome, Fatal> {
        if !self.devices.has(key) {
            self.admit_device(state, replica, key.0)?;
            if self.members.given((state, replica), key.0)?.evicted >= self.head {
                // Over a thousand other devices sent since the newest event, so this record would count as evicted at
                // once.
                return Ok(Outcome::Refused(Cause::Busy));
            }
            self.devices.add(key, Record::new(true));
        }
        let head = self.head;
        self.devices.change(key).give_up(sent, head);
        Ok(Outcome::Refused(Cause::Forgotten))
    }

    /// Counts a device that has no record yet. If the member is at the device limit, older records are evicted.
    fn admit_device(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        number: MemberNo,
    ) -> Result<(), Fatal> {
        let MemberRecord { mut devices, mut evicted, .. } = self.members.given((state, replica), number)?;
        if devices >= DEVICES_PER_MEMBER_MAX {
            let left =
                self.devices.evict(state, replica, &self.id, number, evicted, DEVICES_PER_MEMBER_KEPT)?;
            devices = left.devices;
            evicted = left.evicted;
        }
        let next = self.head.next();
        self.members.change((state, replica), number, |record| {
            if !record.has_sent() {
                record.first_sent = next;
            }
            (record.devices, record.evicted) = (devices + 1, evicted)
        })
    }
}

fn short(hash: &ContentHash) -> u64 {
    u64::from_be_bytes(hash[..8].try_into().expect("32 bytes hold 8"))
}
