//! CALL, CALL_STATE and the events of calls (SPEC §21).

use bytes::{BufMut, Bytes, BytesMut};

use super::layout::{AtMost, Bit, layout, simple};
use crate::error::DecodeError;
use crate::ids::{ChannelId, DeviceId, Seq, UserId};
use crate::limits::CALL_PARTICIPANTS_MAX;
use crate::varint;

layout! {
    /// CALL: takes or gives up a place in the call of a channel.
    #[derive(Copy)]
    pub struct Call {
        channel: ChannelId,
        action: CallAction,
        /// Whether a new call is a video call.
        is_video: bool as Bit<0x01>,
        /// The number of the message that began the call. [`CallAction::Start`] ignores it.
        call: Seq,
        /// See [`Participant::party`].
        party: u32,
    }

    /// CALL_STATE: the call of a channel after a CALL.
    pub struct CallState {
        channel: ChannelId,
        is_video: bool as Bit<0x01>,
        /// The number of the message that began it; 0 if there is no call.
        call: Seq,
        /// In the order in which they joined.
        participants: Vec<Participant> as AtMost<CALL_PARTICIPANTS_MAX>,
    }

    /// Someone who is in a call.
    #[derive(Copy)]
    pub struct Participant {
        user: UserId,
        device: DeviceId,
        /// A number that the client draws for each attempt. It tells apart the tabs of a browser, which share a device.
        party: u32,
    }
}

/// The action of a CALL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallAction {
    /// Begins a call, or joins the one that is going on. This takes the place of the user's other device.
    Start,
    /// Answers a call, unless another device of the user has done so.
    Join,
    /// Hangs up, or declines.
    Leave,
}

impl CallAction {
    /// Returns `None` for an unknown number.
    pub fn from_number(number: u8) -> Option<Self> {
        [Self::Start, Self::Join, Self::Leave].get(usize::from(number)).copied()
    }
}

simple! {
    CallAction: 1, |action, out| out.byte(*action as u8), |fields| {
        CallAction::from_number(fields.byte()?).ok_or(DecodeError::BadValue("action"))
    };
}

/// Whether a call is going on, or how it has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallStatus {
    /// Someone has joined or left.
    Ongoing,
    /// The last but one has hung up.
    Ended,
    /// No one has answered.
    Missed,
    /// The other user of a direct channel has declined.
    Declined,
    /// All participants have vanished, at an unknown time.
    Lost,
}

/// The body of an [`crate::EventKind::CALL`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallUpdate {
    pub status: CallStatus,
    /// Number of participants from now on.
    pub participants: u8,
    /// The number of the message that began the call.
    pub call: Seq,
    /// Time since the first answer; 0 if there was none, or the call is lost.
    pub seconds: u64,
}

impl CallUpdate {
    /// Encodes the event body.
    pub fn encode(&self) -> Bytes {
        let mut body = BytesMut::new();
        body.put_slice(&[self.status as u8, self.participants]);
        varint::encode(self.call.0, &mut body);
        varint::encode(self.seconds, &mut body);
        body.freeze()
    }

    /// Decodes an event body. Later versions may add fields.
    pub fn decode(body: &[u8]) -> Option<Self> {
        use CallStatus::{Declined, Ended, Lost, Missed, Ongoing};
        let (&[status, participants], mut rest) = body.split_first_chunk()?;
        let status = *[Ongoing, Ended, Missed, Declined, Lost].get(usize::from(status))?;
        let call = Seq(varint::decode(&mut rest).ok()?);
        let seconds = varint::decode(&mut rest).ok()?;
        Some(Self { status, participants, call, seconds })
    }
}
