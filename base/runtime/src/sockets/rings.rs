//! A set of rings. The kernel allows no more direct descriptors per ring than a process may have open files, so several
//! may be needed.

use std::io::{self, IoSlice};
use std::net::TcpStream;
use std::os::fd::BorrowedFd;

use super::ahead::Ahead;
use super::alias::Alias;
use super::batch::Batch;
use super::ring::{Ring, outcome};
use crate::limits::{AHEAD_BYTES, RINGS_MAX};
use crate::{Read, Stream, Write, nofile_limit};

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
    alias: Alias,
}

impl Rings {
    pub(super) fn new() -> io::Result<Self> {
        Self::with_slots(nofile_limit().min(u16::MAX.into()) as u16)
    }

    /// Creates an empty set of rings with `slots` each.
    pub(super) fn with_slots(slots: u16) -> io::Result<Self> {
        let alias = Alias::new()?;
        Ok(Self { rings: Vec::new(), batch: Batch::new(), ahead: Ahead::new(), slots, newest: 0, alias })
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

    /// Puts a socket into a ring with a free slot, creating one if necessary. `register` adds it to the poller.
    pub(super) fn adopt(
        &mut self,
        stream: &Stream,
        register: impl FnOnce(BorrowedFd<'_>) -> io::Result<()>,
    ) -> io::Result<Place> {
        if !self.rings.get(self.newest).is_some_and(Ring::has_room) {
            self.newest = match self.rings.iter().position(Ring::has_room) {
                Some(roomy) => roomy,
                None => self.add()?,
            };
        }
        self.alias.with(stream, register)?;
        let slot = self.rings[self.newest].adopt(stream)?;
        Ok(Place { ring: self.newest as u16, slot })
    }

    fn add(&mut self) -> io::Result<usize> {
        let index = self.rings.len();
        if index >= RINGS_MAX {
            return Err(io::Error::other("all rings are full"));
        }
        self.rings.push(Ring::new(self.slots)?);
        Ok(index)
    }

    /// Opens an ordinary descriptor for a socket, and lets `control` change its registration with the poller.
    pub(super) fn open(
        &mut self,
        place: Place,
        control: impl FnOnce(BorrowedFd<'_>) -> io::Result<()>,
    ) -> io::Result<TcpStream> {
        let socket = self.ring(place).install(place.slot)?;
        self.alias.with(&socket, control)?;
        Ok(socket)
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

    /// Closes a socket with the next submission, and discards what was read from it in advance.
    pub(super) fn close(&mut self, place: Place) {
        while self.ahead.take(place).is_some() {}
        self.ring(place).close(place.slot);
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

    /// Submits queued requests.
    pub(super) fn submit(&mut self) {
        self.rings.iter_mut().for_each(Ring::submit);
    }
}
