//! Readiness of sockets: epoll.

use std::io;
use std::mem::MaybeUninit;
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};
use std::time::Duration;

use rustix::event::{Timespec, epoll};

use crate::limits::EVENTS_MAX;

/// The events that a registration waits for. Errors and hang-ups are always reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interest {
    /// Only errors. For a session that is not being read (back-pressure).
    None,
    /// The end of the stream, but not data.
    End,
    /// Data to read, or the end of the stream.
    Read,
    /// Space to write.
    Write,
    /// Data to read, or space to write.
    Both,
}

impl Interest {
    /// Returns the interest for a connection's wishes.
    pub fn of(options: Wishes) -> Self {
        match (options.read, options.write) {
            (false, false) => Self::None,
            (true, false) => Self::Read,
            (false, true) => Self::Write,
            (true, true) => Self::Both,
        }
    }

    fn flags(self) -> epoll::EventFlags {
        match self {
            Self::None => epoll::EventFlags::empty(),
            Self::End => epoll::EventFlags::RDHUP,
            Self::Read => epoll::EventFlags::IN | epoll::EventFlags::RDHUP,
            Self::Write => epoll::EventFlags::OUT,
            Self::Both => epoll::EventFlags::IN | epoll::EventFlags::RDHUP | epoll::EventFlags::OUT,
        }
    }
}

/// The argument of [`Interest::of`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wishes {
    /// Whether to wait for data.
    pub read: bool,
    /// Whether to wait for space to write.
    pub write: bool,
}

/// Readiness of one socket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// The token of the registration.
    pub token: u64,
    /// Reading will return data, the end of the stream or an error.
    pub readable: bool,
    /// Writing will make progress.
    pub writable: bool,
    /// The connection has failed, or both directions are closed.
    pub broken: bool,
}

/// An epoll instance. It is **level-triggered**: an event is reported again until its cause is gone. A loop can
/// therefore read one buffer per socket and turn without keeping track of which sockets have more, and a driver that
/// misses an event is slow rather than stuck. The price is one `epoll_ctl` when a socket's outbox becomes blocked and
/// one when it is free again, which is rare. Idle sockets cost the same in both modes.
#[derive(Debug)]
pub struct Poller {
    epoll: OwnedFd,
}

impl Poller {
    /// Creates a poller without registrations.
    ///
    /// # Errors
    /// There are no descriptors left, or there is not enough memory.
    pub fn new() -> io::Result<Self> {
        let epoll = epoll::create(epoll::CreateFlags::CLOEXEC)?;
        Ok(Self { epoll })
    }

    /// Registers a descriptor. Closing it ends the registration.
    ///
    /// # Errors
    /// There is not enough memory, there are too many registrations, or the descriptor is already registered.
    pub fn register(&self, source: impl AsFd, token: u64, interest: Interest) -> io::Result<()> {
        Ok(epoll::add(&self.epoll, source, epoll::EventData::new_u64(token), interest.flags())?)
    }

    /// Changes the events that a descriptor is watched for.
    ///
    /// # Errors
    /// The descriptor is not registered.
    pub fn modify(&self, source: impl AsFd, token: u64, interest: Interest) -> io::Result<()> {
        Ok(epoll::modify(&self.epoll, source, epoll::EventData::new_u64(token), interest.flags())?)
    }

    /// Removes a descriptor that stays open.
    ///
    /// # Errors
    /// The descriptor is not registered.
    pub fn deregister(&self, source: impl AsFd) -> io::Result<()> {
        Ok(epoll::delete(&self.epoll, source)?)
    }

    /// Waits until something is ready or the timeout expires, and replaces the contents of `ready` with at most
    /// [`EVENTS_MAX`] events. The next call returns the rest. An interrupted wait returns no events.
    ///
    /// # Errors
    /// The epoll descriptor is broken, and the loop cannot continue.
    pub fn wait(&mut self, ready: &mut Vec<Event>, timeout: Option<Duration>) -> io::Result<()> {
        ready.clear();
        let timeout = timeout.map(timespec);
        // Kept on the stack, because rustix's events contain a pointer that would tie the poller to its thread.
        let mut space = [const { MaybeUninit::uninit() }; EVENTS_MAX];
        match epoll::wait(&self.epoll, &mut space[..], timeout.as_ref()) {
            Ok((events, _)) => ready.extend(events.iter().map(event)),
            Err(rustix::io::Errno::INTR) => {}
            Err(errno) => return Err(errno.into()),
        }
        Ok(())
    }
}

impl AsFd for Poller {
    /// Returns a descriptor that is readable while any registration is ready, so that pollers can be nested.
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.epoll.as_fd()
    }
}

fn event(raw: &epoll::Event) -> Event {
    let flags = raw.flags;
    let data = raw.data;
    let broken = flags.intersects(epoll::EventFlags::ERR | epoll::EventFlags::HUP);
    Event {
        token: data.u64(),
        readable: broken || flags.intersects(epoll::EventFlags::IN | epoll::EventFlags::RDHUP),
        writable: broken || flags.contains(epoll::EventFlags::OUT),
        broken,
    }
}

fn timespec(duration: Duration) -> Timespec {
    Timespec {
        tv_sec: i64::try_from(duration.as_secs()).unwrap_or(i64::MAX),
        tv_nsec: i64::from(duration.subsec_nanos()),
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;
    use std::os::unix::net::UnixStream;

    use super::*;

    const SHORT: Option<Duration> = Some(Duration::from_millis(1));
    const LONG: Option<Duration> = Some(Duration::from_secs(10));

    #[test]
    fn an_event_is_reported_until_its_cause_is_gone() {
        let (mut near, far) = UnixStream::pair().expect("a pair");
        let mut poller = Poller::new().expect("epoll");
        let mut ready = Vec::new();
        poller.register(&far, 7, Interest::Read).expect("registered");
        poller.wait(&mut ready, SHORT).expect("waited");
        assert_eq!(ready, []);
        near.write_all(b"x").expect("written");
        for _ in 0..2 {
            poller.wait(&mut ready, LONG).expect("waited");
            assert_eq!(ready, [Event { token: 7, readable: true, writable: false, broken: false }]);
        }
    }

    #[test]
    fn interest_can_change_and_a_hang_up_is_always_reported() {
        let (near, far) = UnixStream::pair().expect("a pair");
        let mut poller = Poller::new().expect("epoll");
        let mut ready = Vec::new();
        poller.register(&far, 1, Interest::None).expect("registered");
        poller.modify(&far, 2, Interest::Both).expect("modified");
        poller.wait(&mut ready, LONG).expect("waited");
        assert_eq!(ready, [Event { token: 2, readable: false, writable: true, broken: false }]);
        poller.modify(&far, 3, Interest::None).expect("modified");
        drop(near);
        poller.wait(&mut ready, LONG).expect("waited");
        assert!(ready.len() == 1 && ready[0].broken && ready[0].token == 3, "{ready:?}");
        poller.deregister(&far).expect("deregistered");
        poller.wait(&mut ready, SHORT).expect("waited");
        assert_eq!(ready, []);
    }
}
