//! How many members channels may have, and up to which size every event moves the inbox row of each member.
//!
//! Operators set these numbers, but they affect the result of applying an entry. Each shard therefore stores those of
//! its leader with a command, and every replica uses the stored ones
//! ([decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).

use throng_wire::frame::ChannelClass;

use crate::codec::{Corrupt, Reader};
use crate::entry::Field;
use crate::limits::{
    GROUP_MEMBERS_DEFAULT, INBOX_FANOUT_MEMBERS_DEFAULT, INBOX_FANOUT_MEMBERS_MAX, MEMBERS_MAX,
    OPEN_MEMBERS_DEFAULT,
};

/// Limits for the number of members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GroupLimits {
    /// Channels with more members are *large*: their events move no inbox rows. At most [`INBOX_FANOUT_MEMBERS_MAX`].
    pub small: u32,
    /// Members that a group may have, from 2 to [`MEMBERS_MAX`].
    pub group: u32,
    /// Members that an open channel may have, from 2 to [`MEMBERS_MAX`].
    pub open: u32,
}

impl Default for GroupLimits {
    fn default() -> Self {
        Self {
            small: INBOX_FANOUT_MEMBERS_DEFAULT as u32,
            group: GROUP_MEMBERS_DEFAULT as u32,
            open: OPEN_MEMBERS_DEFAULT as u32,
        }
    }
}

impl GroupLimits {
    /// Number of members that a channel of a class may have.
    pub fn members_max(&self, class: ChannelClass) -> usize {
        match class {
            ChannelClass::Direct => 2,
            ChannelClass::Group => self.group as usize,
            ChannelClass::Open => self.open as usize,
        }
    }

    /// The same limits, within the ranges of the fields.
    #[must_use]
    pub fn within_range(self) -> Self {
        let members = |count: u32| count.clamp(2, MEMBERS_MAX as u32);
        let small = self.small.min(INBOX_FANOUT_MEMBERS_MAX as u32);
        Self { small, group: members(self.group), open: members(self.open) }
    }

    /// Reads a shard's row.
    pub(crate) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let limits = Self::read(&mut reader, "limits")?;
        reader.end("limits")?;
        Ok(limits)
    }
}
