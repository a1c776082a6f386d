//! The contents of a filled directory. They follow from the numbers of messages and channels, so a reader can check every answer.

use throng_base::Rng;
use throng_wire::{ChannelId, Seq, UserId};

use crate::Result;

/// The number of messages in a channel is a multiple of this.
pub(crate) const LENGTH_STEP: u64 = 1_000;

/// The size of a message's body: a sentence.
pub(crate) const BODY_BYTES: usize = 64;

/// The two members of every channel. The first one reads, and the second one has sent all messages.
pub(crate) const MEMBERS: [&str; 2] = ["reader", "author"];

/// A history of groups that all have the same length.
#[derive(Clone, Copy, Debug)]
pub(crate) struct History {
    pub(crate) channels: u64,
    /// Messages in each channel.
    pub(crate) length: u64,
}

impl History {
    pub(crate) fn of(messages: u64, channels: u64) -> Result<Self> {
        if messages == 0 || !messages.is_multiple_of(channels.saturating_mul(LENGTH_STEP)) {
            return Err(format!(
                "{messages} messages: use a positive multiple of {LENGTH_STEP} for each channel"
            )
            .into());
        }
        Ok(Self { channels, length: messages / channels })
    }
}

/// The id of a channel. Ids are spread over the shards like random ones.
pub(crate) fn channel_id(channel: u64) -> ChannelId {
    let mut bytes = [0; 16];
    randomize(channel, &mut bytes);
    ChannelId::group(bytes)
}

pub(crate) fn user_id(name: &str) -> UserId {
    UserId::of("throng", name)
}

/// The event before a message. Messages count from 0, and follow one JOINED event for each member.
pub(crate) fn seq_before(message: u64) -> Seq {
    Seq(MEMBERS.len() as u64 + message)
}

/// The body of a message, which differs from all others.
pub(crate) fn body(channel: u64, message: u64) -> [u8; BODY_BYTES] {
    let mut bytes = [0; BODY_BYTES];
    write_body(channel, message, &mut bytes);
    bytes
}

/// Like [`body`], for any size.
pub(crate) fn write_body(channel: u64, message: u64, bytes: &mut [u8]) {
    randomize(!(channel << 32 | message), bytes);
}

fn randomize(seed: u64, bytes: &mut [u8]) {
    let mut random = Rng::new(seed);
    for word in bytes.as_chunks_mut().0 {
        *word = random.next_u64().to_be_bytes();
    }
}
