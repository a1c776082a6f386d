//! The encrypted history of a user, from which new devices read it (SPEC W-KEY-14).

use bytes::Bytes;
use throng_storage_core::state::StateRead;
use throng_wire::frame::{ArchivePage, Segment};
use throng_wire::ids::{ShardId, Tenant, UserId};
use throng_wire::limits::{ARCHIVE_BYTES_MAX, ARCHIVE_PAGE_MAX, ARCHIVE_SEGMENT_MAX};

use crate::fatal::Fatal;
use crate::machines::Machines;
use crate::outcome::Outcome;
use crate::state::keys::{Key, tag};

/// The numbers of the oldest and of the next segment, and the weight of all.
pub(super) type Extent = (u64, u64, u64);

/// Short segments count as this long, so that one command drops at most 64 of them.
const WEIGHT_MIN: usize = ARCHIVE_SEGMENT_MAX / 64;

fn weight(segment: &Bytes) -> u64 {
    segment.len().max(WEIGHT_MIN) as u64
}

impl<S: StateRead> Machines<S> {
    /// Applies ARCHIVE. A full archive drops its oldest segments.
    pub(in crate::machines) fn archive(
        &mut self,
        shard: ShardId,
        (tenant, user, segment): (Tenant, UserId, Bytes),
    ) -> Result<Outcome, Fatal> {
        let who = (tenant, user);
        if let Err(code) = self.check_writer(shard, who)? {
            return Ok(Outcome::Refused(code));
        }
        let (mut oldest, next, mut bytes) = self.extent(who)?;
        self.put_row(&self.segment_key(who, next), &segment);
        bytes += weight(&segment);
        while bytes > ARCHIVE_BYTES_MAX {
            bytes -= weight(&self.segment(who, oldest)?);
            self.delete_row(&self.segment_key(who, oldest));
            oldest += 1;
        }
        self.put_row(&self.user_key(who, tag::ARCHIVE), &(oldest, next + 1, bytes));
        Ok(Outcome::Stored)
    }

    /// Answers READ_ARCHIVE with as many segments as fit the size of a long one.
    pub(crate) fn read_archive(&self, who: (Tenant, UserId), from: u64) -> Result<ArchivePage, Fatal> {
        let (oldest, end, _) = self.extent(who)?;
        let mut page = ArchivePage { next: from.max(oldest), segments: Vec::new() };
        let mut bytes = 0;
        for number in (page.next..end).take(ARCHIVE_PAGE_MAX) {
            let data = self.segment(who, number)?;
            bytes += data.len();
            if bytes > ARCHIVE_SEGMENT_MAX {
                break;
            }
            page.segments.push(Segment { data });
            page.next += 1;
        }
        Ok(page)
    }

    fn extent(&self, who: (Tenant, UserId)) -> Result<Extent, Fatal> {
        Ok(self.get_row(&self.user_key(who, tag::ARCHIVE))?.unwrap_or_default())
    }

    fn segment(&self, who: (Tenant, UserId), number: u64) -> Result<Bytes, Fatal> {
        self.get_row(&self.segment_key(who, number))?
            .ok_or(Fatal::CorruptRow("archive: a segment is missing"))
    }

    fn segment_key(&self, who: (Tenant, UserId), number: u64) -> Key {
        self.user_key(who, tag::SEGMENT).with(&number.to_be_bytes())
    }
}
