//! The client sockets of a loop, with a choice of two back ends.
//!
//! Epoll reports the events of both. They differ in what holds a socket: an ordinary descriptor, or a direct descriptor of an
//! io_uring, which does not count towards the limit on open files. That makes a million sessions in one process possible if the
//! limit cannot be raised. Rings are created as needed, and carry out the reads and writes of many sockets in one system call.

mod ahead;
mod alias;
mod batch;
mod ring;
mod rings;
#[cfg(test)]
mod tests;

use std::fmt;
use std::io::{self, IoSlice};
use std::net::TcpStream;
use std::os::fd::BorrowedFd;
use std::time::Duration;

use crate::{Event, Interest, Poller, Read, Stream, Write, nofile_limit};
use rings::{Place, Rings};

/// The mechanism that holds the sockets of a loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Backend {
    /// Ordinary descriptors. It works everywhere and needs one open file per session.
    Epoll,
    /// io_uring with direct descriptors. It needs only a few open files for any number of sessions.
    IoUring,
}

impl fmt::Display for Backend {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Epoll => "epoll",
            Self::IoUring => "io_uring",
        })
    }
}

impl Backend {
    /// Checks whether this kernel allows the back end. Containers and hardened hosts often forbid io_uring.
    ///
    /// # Errors
    /// The kernel's error, or the operation that it lacks.
    pub fn probe(self) -> io::Result<()> {
        match self {
            Self::Epoll => Ok(()),
            Self::IoUring => ring::Ring::probe(),
        }
    }
}

/// A socket that belongs to a [`Sockets`]. Close it with [`Sockets::release`].
#[derive(Debug)]
pub struct Socket(Held);

/// `watched` is the interest registered with epoll.
#[derive(Debug)]
enum Held {
    Open { stream: Stream, watched: Interest },
    Direct { place: Place, watched: Interest },
}

const _: () = assert!(size_of::<Socket>() == 8, "every session holds one");

/// Sockets, and the poller that waits for them and for a loop's few other descriptors.
#[derive(Debug)]
pub struct Sockets {
    poller: Poller,
    /// `None` if the sockets have ordinary descriptors.
    rings: Option<Rings>,
}

impl Sockets {
    /// Creates an empty set of sockets.
    ///
    /// # Errors
    /// There are no descriptors left, or there is not enough memory.
    pub fn new(backend: Backend) -> io::Result<Self> {
        let rings = (backend == Backend::IoUring).then(Rings::new).transpose()?;
        Ok(Self { poller: Poller::new()?, rings })
    }

    /// Returns the maximum number of sockets: the limit on open files, or with io_uring a multiple of it.
    pub fn capacity(&self) -> u64 {
        self.rings.as_ref().map_or_else(nofile_limit, Rings::capacity)
    }

    /// Returns the poller, to register the loop's other descriptors, such as the listener and the waker.
    pub fn poller(&self) -> &Poller {
        &self.poller
    }

    /// Takes over a socket and watches it. Its events carry `token`, which must be unique.
    ///
    /// # Errors
    /// There are no descriptors left, or there is not enough memory. The connection is closed.
    pub fn adopt(&mut self, stream: Stream, token: u64, interest: Interest) -> io::Result<Socket> {
        let held = match &mut self.rings {
            None => {
                self.poller.register(&stream, token, interest)?;
                Held::Open { stream, watched: interest }
            }
            Some(rings) => {
                let place = rings.adopt(&stream, |alias| self.poller.register(alias, token, interest))?;
                Held::Direct { place, watched: interest }
            }
        };
        Ok(Socket(held))
    }

    /// Sets the events that the socket is watched for.
    ///
    /// # Errors
    /// The poller is broken, or there are no descriptors left. Drop the connection.
    pub fn watch(&mut self, socket: &mut Socket, token: u64, interest: Interest) -> io::Result<()> {
        let (Held::Open { watched, .. } | Held::Direct { watched, .. }) = socket.0;
        if watched == interest { Ok(()) } else { self.rename(socket, token, interest) }
    }

    /// Adds a readable socket to the next batch of reads. After [`Sockets::read_queued`], call [`Sockets::read`] for it
    /// before the next wait, because data that was taken from the kernel is not reported again.
    pub fn queue_read(&mut self, socket: &Socket) {
        if let (Held::Direct { place, .. }, Some(rings)) = (&socket.0, &mut self.rings) {
            rings.queue_read(*place);
        }
    }

    /// Carries out the queued reads in one system call. [`Sockets::read`] returns the results.
    pub fn read_queued(&mut self) {
        if let Some(rings) = &mut self.rings {
            rings.read_queued();
        }
    }

    /// Changes the socket's token. Events with the old token may still arrive and should be ignored, because they are
    /// reported again with the new one.
    ///
    /// # Errors
    /// The same as for [`Sockets::watch`].
    pub fn rename(&mut self, socket: &mut Socket, token: u64, interest: Interest) -> io::Result<()> {
        match &mut socket.0 {
            Held::Open { stream, watched } => {
                self.poller.modify(&*stream, token, interest)?;
                *watched = interest;
            }
            Held::Direct { place, watched } => {
                let modify = |alias: BorrowedFd<'_>| self.poller.modify(alias, token, interest);
                rings_of(&mut self.rings).open(*place, modify)?;
                *watched = interest;
            }
        }
        Ok(())
    }

    /// Reads into `buffer`, which must have at least [`crate::limits::AHEAD_BYTES`].
    ///
    /// # Errors
    /// The connection has failed.
    pub fn read(&mut self, socket: &mut Socket, buffer: &mut [u8]) -> io::Result<Read> {
        match &mut socket.0 {
            Held::Open { stream, .. } => stream.read(buffer),
            Held::Direct { place, .. } => rings_of(&mut self.rings).read(*place, buffer),
        }
    }

    /// Writes as much of the slices as the kernel accepts.
    ///
    /// # Errors
    /// The connection has failed.
    pub fn writev(&mut self, socket: &mut Socket, slices: &[IoSlice<'_>]) -> io::Result<Write> {
        match (&mut socket.0, &mut self.rings) {
            (Held::Open { stream, .. }, _) => stream.writev(slices),
            (Held::Direct { place, .. }, rings) => rings_of(rings).ring(*place).write(place.slot, slices),
        }
    }

    /// Copies the slices for the next [`Sockets::write_queued`]. Returns `false` if they have to be written separately,
    /// because the batch is full or the back end does not support batches. The socket must not be used until the batch
    /// has been written.
    pub fn queue_write(&mut self, socket: &Socket, token: u64, slices: &[IoSlice<'_>]) -> bool {
        match (&socket.0, &mut self.rings) {
            (Held::Direct { place, .. }, Some(rings)) => rings.queue_write(*place, token, slices),
            _ => false,
        }
    }

    /// Carries out the queued writes. `outcomes` gets the token and the result of each.
    pub fn write_queued(&mut self, outcomes: &mut Vec<(u64, io::Result<Write>)>) {
        if let Some(rings) = &mut self.rings {
            rings.write_queued(outcomes);
        }
    }

    /// Shuts down the outgoing direction after everything written; reading continues. It is not an error if the
    /// connection is already gone.
    pub fn shutdown_write(&mut self, socket: &Socket) {
        match (&socket.0, &mut self.rings) {
            (Held::Open { stream, .. }, _) => stream.shutdown_write(),
            (Held::Direct { place, .. }, rings) => rings_of(rings).ring(*place).shutdown_write(place.slot),
        }
    }

    /// Returns a socket as an ordinary one that is no longer watched. It stays non-blocking. Events with its token may
    /// still arrive.
    ///
    /// # Errors
    /// There are no descriptors left. The connection is closed.
    pub fn hand_out(&mut self, socket: Socket) -> io::Result<TcpStream> {
        match socket.0 {
            Held::Open { stream, .. } => {
                self.poller.deregister(&stream)?;
                Ok(stream.into_socket())
            }
            Held::Direct { place, .. } => {
                let rings = rings_of(&mut self.rings);
                let handed_out = rings.open(place, |alias| self.poller.deregister(alias));
                rings.close(place);
                handed_out
            }
        }
    }

    /// Closes a socket. Events with its token may still arrive.
    pub fn release(&mut self, socket: Socket) {
        match socket.0 {
            Held::Open { stream, .. } => drop(stream),
            Held::Direct { place, .. } => rings_of(&mut self.rings).close(place),
        }
    }

    /// Completes the closing of released sockets. [`Sockets::wait`] does that too.
    pub fn submit(&mut self) {
        self.rings.iter_mut().for_each(Rings::submit);
    }

    /// Waits until something is ready or the timeout expires, and replaces the contents of `ready`.
    ///
    /// # Errors
    /// The poller is broken, and the loop cannot continue.
    pub fn wait(&mut self, ready: &mut Vec<Event>, timeout: Duration) -> io::Result<()> {
        self.submit();
        self.poller.wait(ready, Some(timeout))
    }
}

fn rings_of(rings: &mut Option<Rings>) -> &mut Rings {
    rings.as_mut().expect("only rings hand out places")
}
