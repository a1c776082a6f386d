//! A set of rings. The kernel allows no more direct descriptors per ring than a process may have open files, so several
//! may be needed.

use std::io::{self, IoSlice};

use super::Sockets;
use super::ahead::Ahead;
use super::batch::Batch;
use super::ring::{Ring, outcome};
use crate::limits::{AHEAD_BYTES, EVENTS_MAX, RINGS_MAX};
use crate::{Event, Interest, Poller, Read, Stream, Write, nofile_limit};

/// The location of a direct descriptor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    ring: u16,
    pub(super) slot: u16,
}

#[derive(Debug)]
pub(super) struct Rings {
    rings: Vec<Ring>,
    /// `batch` and `ahead` must be dropped after the rings, whose requests refer to their memory.
    batch: Batch,
    ahead: Ahead,
    /// Number of slots per ring.
    slots: u16,
    /// The ring that got the last socket.
    newest: usize,
    /// The ring whose events are taken first. It changes every time, so that a busy ring does not hold up the others.
    first: usize,
}

impl Rings {
    pub(super) fn new() -> Self {
        Self::with_slots(nofile_limit().min(u16::MAX.into()) as u16)
    }

    /// Creates an empty set of rings with `slots` each.
    pub(super) fn with_slots(slots: u16) -> Self {
        Self { rings: Vec::new(), batch: Batch::new(), ahead: Ahead::new(), slots, newest: 0, first: 0 }
    }

    /// Returns the number of slots in the maximum number of rings.
    pub(super) fn capacity(&self) -> u64 {
        RINGS_MAX as u64 * u64::from(self.slots)
    }

    /// Returns the number of rings.
    #[cfg(test)]
    pub(super) fn len(&self) -> usize {
        self.rings.len()
    }

    pub(super) fn ring(&mut self, place: Place) -> &mut Ring {
        &mut self.rings[usize::from(place.ring)]
    }

    /// Moves a socket into a ring with a free slot, creating one if necessary.
    pub(super) fn adopt(&mut self, stream: Stream, poller: &Poller) -> io::Result<Place> {
        let has_room = |ring: &Ring| ring.has_room();
        if !self.rings.get(self.newest).is_some_and(has_room) {
            self.newest = match self.rings.iter().position(has_room) {
                Some(roomy) => roomy,
                None => self.add(poller)?,
            };
        }
        let slot = self.rings[self.newest].adopt(stream)?;
        Ok(Place { ring: self.newest as u16, slot })
    }

    fn add(&mut self, poller: &Poller) -> io::Result<usize> {
        let index = self.rings.len();
        if index >= RINGS_MAX {
            return Err(io::Error::other("all rings are full"));
        }
        let ring = Ring::new(self.slots)?;
        poller.register(&ring, (index as u64) << 32 | u64::from(Sockets::RESERVED), Interest::Read)?;
        self.rings.push(ring);
        Ok(index)
    }

    /// Queues a read if there is space in the batch.
    pub(super) fn queue_read(&mut self, place: Place) {
        if let Some((bytes, mark)) = self.ahead.add(place) {
            self.rings[usize::from(place.ring)].queue_read(place.slot, bytes, mark);
        }
    }

    /// Carries out the queued reads.
    pub(super) fn read_queued(&mut self) {
        let ahead = &mut self.ahead;
        for ring in &mut self.rings {
            ring.finish(|mark, result| ahead.answered(mark, result));
        }
    }

    /// Returns what was read in advance, and reads the rest from the socket.
    pub(super) fn read(&mut self, place: Place, buffer: &mut [u8]) -> io::Result<Read> {
        let ring = &mut self.rings[usize::from(place.ring)];
        let Some((result, bytes)) = self.ahead.take(place) else { return ring.read(place.slot, buffer) };
        match outcome(result)? {
            None => Ok(Read::Blocked),
            Some(0) => Ok(Read::Closed),
            Some(_) => {
                let (front, rest) = buffer.split_at_mut(bytes.len());
                front.copy_from_slice(bytes);
                let is_all = bytes.len() < AHEAD_BYTES || rest.is_empty();
                // The end of the stream or an error after these bytes is reported again.
                let more = if is_all { Ok(Read::Blocked) } else { ring.read(place.slot, rest) };
                Ok(Read::Bytes(front.len() + if let Ok(Read::Bytes(more)) = more { more } else { 0 }))
            }
        }
    }

    /// Discards what was read in advance from a socket that is about to be closed.
    pub(super) fn forget(&mut self, place: Place) {
        while self.ahead.take(place).is_some() {}
    }

    /// Queues a write; returns `false` if the batch is full.
    pub(super) fn queue_write(&mut self, place: Place, token: u64, slices: &[IoSlice<'_>]) -> bool {
        let Some((bytes, mark)) = self.batch.add(token, slices) else { return false };
        self.rings[usize::from(place.ring)].queue_write(place.slot, bytes, mark);
        true
    }

    /// Carries out the queued writes and waits for all results.
    pub(super) fn write_queued(&mut self, outcomes: &mut Vec<(u64, io::Result<Write>)>) {
        if self.batch.is_empty() {
            return;
        }
        let batch = &mut self.batch;
        for ring in &mut self.rings {
            ring.finish(|mark, result| batch.answered(mark, result));
        }
        batch.finish(outcomes);
    }

    /// Submits queued requests; returns whether there are already events.
    pub(super) fn submit(&mut self) -> bool {
        let mut is_ready = false;
        for ring in &mut self.rings {
            ring.submit();
            is_ready |= ring.is_ready();
        }
        is_ready
    }

    /// Takes at most [`EVENTS_MAX`] events in total.
    pub(super) fn collect(&mut self, ready: &mut Vec<Event>) {
        let count = self.rings.len();
        for offset in 0..count {
            let ring = &mut self.rings[(self.first + offset) % count];
            ring.collect(ready, EVENTS_MAX.saturating_sub(ready.len()));
        }
        self.first = (self.first + 1) % count.max(1);
    }
}
