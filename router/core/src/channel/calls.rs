//! The call of a channel, and who may send signals to whom (SPEC §20, §21).
//!
//! The log decides races: of two calls the second joins the first, and of two answers the first wins.

use bytes::Bytes;
use throng_wire::attributes::{Attributes, CALL};
use throng_wire::cause::Cause;
use throng_wire::event::{EventKind, Origin};
use throng_wire::frame::{CallAction, CallState, CallStatus, CallUpdate, ChannelClass, Participant, Signal};
use throng_wire::ids::{ClientMsgId, DeviceId, MemberNo, Seq, ServerTs, UserId};
use throng_wire::limits::{CALL_PARTICIPANTS_MAX, SIGNAL_MEMBERS_MAX};

use super::chain::content_hash;
use super::rights::{Operation, authorize};
use super::{Channel, Disk, Draft, MemberRecord};
use crate::codec::Reader;
use crate::entry::{Call, Field, layouts};
use crate::fatal::Fatal;
use crate::limits::{CALL_RING_MAX_MS, CALL_SILENCE, CHANNEL_AHEAD_MAX_MS};
use crate::outcome::Outcome;
use crate::salt::Salt;

/// A call that has not ended.
#[derive(Clone, Debug)]
pub(super) struct Ongoing {
    /// The message that began it.
    seq: Seq,
    is_video: bool,
    began: ServerTs,
    answered: Option<ServerTs>,
    /// The participants, and when they joined. Invariant: 1 to [`CALL_PARTICIPANTS_MAX`], each user once.
    places: Vec<(Participant, ServerTs)>,
}

layouts! {
    Ongoing { seq, is_video, began, answered, places }
}

impl Ongoing {
    fn find(&self, user: &UserId) -> Option<Participant> {
        self.places.iter().map(|(participant, _)| *participant).find(|participant| participant.user == *user)
    }

    /// Whether it is too late for a first answer. Otherwise, a member could lie in wait for the next caller.
    fn has_rung_out(&self, now: ServerTs) -> bool {
        self.answered.is_none() && !self.may_ring(now)
    }

    fn may_ring(&self, now: ServerTs) -> bool {
        (self.began.0.saturating_sub(CHANNEL_AHEAD_MAX_MS)..=self.began.0 + CALL_RING_MAX_MS).contains(&now.0)
    }

    /// Drops those whom the leader has not heard, unless they have only just joined.
    fn drop_silent(&mut self, now: ServerTs, silent: &[UserId]) {
        let is_new = |joined: &ServerTs| now.0.abs_diff(joined.0) < CALL_SILENCE.as_millis() as u64;
        self.places.retain(|(participant, joined)| is_new(joined) || !silent.contains(&participant.user));
    }

    /// Memory that it takes at most.
    pub(super) const BYTES: usize =
        size_of::<Self>() + CALL_PARTICIPANTS_MAX * size_of::<(Participant, ServerTs)>();
}

impl Channel {
    /// Applies a CALL. Repeating one changes nothing.
    pub(crate) fn call(&mut self, disk: Disk<'_>, ts: ServerTs, command: &Call) -> Result<Outcome, Fatal> {
        let own = command.participant;
        let now = self.time(ts);
        let Some(member) = self.members.find_present(disk, &own.user)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        let is_named = |call: &&Ongoing| command.action == CallAction::Start || call.seq == command.call;
        let call = self.call.as_deref().filter(is_named).cloned();
        if command.action == CallAction::Leave && !member.is_invited() {
            call.into_iter().for_each(|call| self.leave_call(now, member.number, call, command));
            return Ok(Outcome::Call);
        }
        if let Err(cause) = self.may_signal(&member, now) {
            return Ok(Outcome::Refused(cause));
        }
        let Some(mut call) = call else {
            return match command.action {
                CallAction::Start => self.begin_call(disk, now, &member, command),
                _ => Ok(Outcome::Refused(Cause::NoCall)),
            };
        };
        if call.has_rung_out(now) {
            call.places.clear();
        }
        if call.find(&own.user) == Some(own) {
            return Ok(Outcome::Call);
        }
        call.drop_silent(now, &command.silent);
        if command.action == CallAction::Start {
            call.places.retain(|(other, _)| other.user != own.user);
        }
        match call.places.len() {
            _ if call.find(&own.user).is_some() => {} // another device has answered first
            0 if command.action == CallAction::Start => return self.begin_call(disk, now, &member, command),
            0 => self.drop_call(now, member.number),
            CALL_PARTICIPANTS_MAX.. => return Ok(Outcome::Refused(Cause::CallFull)),
            _ => {
                call.places.push((own, now));
                call.answered.get_or_insert(now);
                self.update_call(now, member.number, call, CallStatus::Ongoing);
            }
        }
        Ok(Outcome::Call)
    }

    /// Appends the message of a new call, which counts as unread and notifies like any other. Its text is for clients that
    /// know no calls. No one may be left in the previous call.
    fn begin_call(
        &mut self,
        disk: Disk<'_>,
        now: ServerTs,
        member: &MemberRecord,
        &Call { participant, is_video, .. }: &Call,
    ) -> Result<Outcome, Fatal> {
        if let Err(refusal) = self.check_slow_mode(disk, member, now)? {
            return Ok(refusal);
        }
        if self.rules().slow_mode_s > 0 {
            self.members.change(disk, member.number, |record| record.posted = now)?;
        }
        self.drop_call(now, member.number);
        let kind = EventKind::MESSAGE;
        let sender = member.number;
        let salt = Salt::NONE;
        let attributes = Attributes::new([(CALL, &[u8::from(is_video)][..])]).expect("it is short");
        let body = Bytes::from_static(if is_video { b"Video call" } else { b"Voice call" });
        let origin = Some(Origin { device: participant.device, client_msg_id: ClientMsgId(0) });
        let hash = content_hash(kind, attributes.as_ref(), &body);
        if !member.has_sent() {
            let next = self.head.next();
            self.members.change(disk, sender, |record| record.first_sent = next)?; // an erasure searches from there
        }
        let seq = self.append(now, Draft { kind, sender, origin, attributes, body, hash, salt });
        let places = vec![(participant, now)];
        self.call = Some(Box::new(Ongoing { seq, is_video, began: now, answered: None, places }));
        Ok(Outcome::Call)
    }

    fn leave_call(&mut self, now: ServerTs, actor: MemberNo, mut call: Ongoing, command: &Call) {
        let status = match call.find(&command.participant.user) {
            Some(own) if own == command.participant => {
                call.places.retain(|(other, _)| *other != own);
                call.drop_silent(now, &command.silent);
                match call.answered {
                    None => CallStatus::Missed,
                    Some(_) if call.places.len() < 2 => CallStatus::Ended,
                    Some(_) => CallStatus::Ongoing,
                }
            }
            None if call.answered.is_none() && self.class == ChannelClass::Direct => CallStatus::Declined,
            _ => return,
        };
        self.update_call(now, actor, call, status);
    }

    /// Ends the call, if there is one, whose participants have vanished.
    fn drop_call(&mut self, now: ServerTs, actor: MemberNo) {
        if let Some(call) = self.call.take() {
            let status = if call.answered.is_some() { CallStatus::Lost } else { CallStatus::Missed };
            self.update_call(now, actor, *call, status);
        }
    }

    fn update_call(&mut self, now: ServerTs, actor: MemberNo, call: Ongoing, status: CallStatus) {
        let since = call.answered.filter(|_| status != CallStatus::Lost).unwrap_or(now);
        let seq = call.seq;
        let seconds = now.0.saturating_sub(since.0) / 1_000;
        self.call = (status == CallStatus::Ongoing).then(|| Box::new(call));
        let participants = self.call.as_ref().map_or(0, |call| call.places.len() as u8);
        let body = CallUpdate { status, participants, call: seq, seconds }.encode();
        self.append_own(now, EventKind::CALL, actor, body);
    }

    /// The call as CALL_STATE shows it.
    pub(crate) fn call_state(&self) -> CallState {
        let (call, is_video) = self.call.as_ref().map_or((Seq(0), false), |call| (call.seq, call.is_video));
        let participants = self.call.iter().flat_map(|call| &call.places).map(|(it, _)| *it).collect();
        CallState { channel: self.id, is_video, call, participants }
    }

    /// Calls and signals need the right to post, and the consent of both users of a direct channel.
    fn may_signal(&self, member: &MemberRecord, now: ServerTs) -> Result<(), Cause> {
        let is_awaited =
            self.class == ChannelClass::Direct && self.members.accepted() < self.members.present();
        if member.is_invited() || is_awaited || self.has_block() {
            return Err(Cause::NotAccepted);
        }
        authorize(self.role_of(member, now), &self.rules(), self.is_held, Operation::Post)
    }

    /// Checks a signal from a device, and returns the users whom it is for.
    pub(crate) fn recipients(
        &self,
        disk: Disk<'_>,
        now: ServerTs,
        (sender, device): (UserId, DeviceId),
        signal: &Signal,
    ) -> Result<Result<Vec<UserId>, Cause>, Fatal> {
        let member = self.members.find_present(disk, &sender)?.filter(|_| !self.is_closed());
        if let Err(cause) = member.ok_or(Cause::NotMember).and_then(|member| self.may_signal(&member, now)) {
            return Ok(Err(cause));
        }
        let has_both = |call: &&Ongoing| {
            call.seq == signal.call
                && !call.has_rung_out(now)
                && call.find(&sender).is_some_and(|own| own.device == device)
                && (signal.is_ring() || call.find(&signal.user).is_some())
        };
        let call = self.call.as_deref().filter(has_both);
        if signal.call != Seq(0) && call.is_none() {
            return Ok(Err(Cause::NoCall));
        }
        if signal.user != UserId::NIL {
            return Ok(match self.members.find_present(disk, &signal.user)? {
                None => Err(Cause::NotPresent),
                Some(recipient) if recipient.is_invited() => Err(Cause::NotAccepted),
                // The others hang up on a participant who was muted.
                Some(recipient) if call.is_some() => {
                    self.may_signal(&recipient, now).map(|()| vec![signal.user])
                }
                Some(recipient) => Ok(vec![recipient.user]),
            });
        }
        let is_crowd = self.members.present() > SIGNAL_MEMBERS_MAX;
        match call {
            Some(call) if is_crowd || !call.may_ring(now) => return Ok(Ok(Vec::new())),
            None if is_crowd => return Ok(Err(Cause::SignalToAll)),
            _ => {}
        }
        let numbers = self.members.present_after(disk, MemberNo(0), SIGNAL_MEMBERS_MAX)?;
        let accepted = self.members.all_given(disk, &numbers)?.into_iter().filter(|it| !it.is_invited());
        let is_outside = |user: &UserId| call.is_none_or(|call| call.find(user).is_none());
        Ok(Ok(accepted.map(|member| member.user).filter(is_outside).collect()))
    }
}
