//! The encrypted history of a user, from which new devices read it (SPEC W-KEY-14).

use bytes::Bytes;
use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{Archive, ArchivePage, Segment};
use throng_wire::ids::{DeviceId, ShardId, Tenant, UserId};
use throng_wire::limits::{ARCHIVE_BYTES_MAX, ARCHIVE_PAGE_MAX, ARCHIVE_SEGMENT_MAX};
use throng_wire::mls::signed_segment;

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
    /// Applies ARCHIVE.
    pub(in crate::machines) fn archive(
        &mut self,
        shard: ShardId,
        (tenant, user, device, Archive { segment, signature }): (Tenant, UserId, DeviceId, Archive),
    ) -> Result<Outcome, Fatal> {
        let who = (tenant, user);
        if let Err(cause) = self.check_writer(shard, who)? {
            return Ok(Outcome::Refused(cause));
        }
        if !self.has_signed(who, device, &signed_segment(&segment.data), &signature)? {
            return Ok(Outcome::Refused(Cause::Unsigned));
        }
        self.append_segment(who, &segment.data)
    }

    /// A full archive drops its oldest segments.
    fn append_segment(&mut self, who: (Tenant, UserId), segment: &Bytes) -> Result<Outcome, Fatal> {
        let (mut oldest, next, mut bytes) = self.extent(who)?;
        self.put_row(&self.segment_key(who, next), segment);
        bytes += weight(segment);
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

#[cfg(test)]
mod tests {
    use throng_storage_core::state::MemState;

    use super::*;
    use crate::machines::MemoryLimits;

    const WHO: (Tenant, UserId) = (Tenant(0), UserId([1; 16]));

    /// Appends a segment of this size, and returns the sizes of those on the first page.
    fn append(machines: &mut Machines<MemState>, size: usize) -> Vec<usize> {
        let outcome = machines.append_segment(WHO, &vec![1; size].into());
        assert_eq!(outcome, Ok(Outcome::Stored));
        let page = machines.read_archive(WHO, 0).expect("memory can be read");
        page.segments.iter().map(|segment| segment.data.len()).collect()
    }

    /// SPEC W-KEY-14.
    #[test]
    fn an_archive_drops_its_oldest_segment_only_when_it_is_over_its_size() {
        let mut machines =
            Machines::load(MemState::new(), &[0], 1, MemoryLimits::default()).expect("memory can be read");
        assert_eq!(append(&mut machines, 1_000), [1_000]);
        // Filling it would take hundreds of megabytes, so the test only raises its weight.
        let nearly_full: Extent = (0, 1, ARCHIVE_BYTES_MAX - 500);
        let key = machines.user_key(WHO, tag::ARCHIVE);
        machines.put_row(&key, &nearly_full);

        assert_eq!(append(&mut machines, 500), [1_000, 500]);
        assert_eq!(append(&mut machines, 1), [500, 1]);
        assert!(machines.segment(WHO, 0).is_err(), "its row is deleted");
        assert_eq!(append(&mut machines, 500), [500, 1, 500], "its room is free again");
    }
}
