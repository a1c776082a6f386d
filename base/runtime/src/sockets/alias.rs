//! Lets epoll watch sockets that have no ordinary descriptor.
//!
//! Epoll knows a registration by its socket and the number of a descriptor, and keeps it until nothing holds the socket any more
//! (epoll(7)). So all sockets of a loop can be registered under one number, which each of them takes for the time of a call.

use std::io;
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};

use rustix::event::{EventfdFlags, eventfd};
use rustix::io::{DupFlags, dup3};

#[derive(Debug)]
pub(super) struct Alias {
    number: OwnedFd,
    /// Occupies the number between calls, so that no other file gets it and no socket stays open through it.
    filler: OwnedFd,
}

impl Alias {
    pub(super) fn new() -> io::Result<Self> {
        let filler = eventfd(0, EventfdFlags::CLOEXEC)?;
        Ok(Self { number: filler.try_clone()?, filler })
    }

    /// Calls `control` with the socket under the shared number.
    pub(super) fn with(
        &mut self,
        socket: impl AsFd,
        control: impl FnOnce(BorrowedFd<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        dup3(socket, &mut self.number, DupFlags::CLOEXEC)?;
        let outcome = control(self.number.as_fd());
        dup3(&self.filler, &mut self.number, DupFlags::CLOEXEC)?;
        outcome
    }
}
