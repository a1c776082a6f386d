//! One io_uring and its direct descriptors.
//!
//! Reads and writes never wait (`MSG_DONTWAIT`), so the kernel no longer uses the caller's memory when the submission returns.
//! A ring does not watch its sockets, because each event would interrupt a loop that sleeps until its tick.

use std::io::{self, IoSlice};
use std::net::{Shutdown, TcpStream};
use std::os::fd::{AsFd, AsRawFd, FromRawFd, OwnedFd};

use io_uring::squeue::{Entry, Flags};
use io_uring::{IoUring, Probe, opcode, types};

use crate::limits::RING_SUBMISSIONS;
use crate::{Read, Stream, Write};

/// Marks the completion that [`Ring::carry_out`] waits for. Queued reads and writes are marked with their places in a batch.
const OPERATION: u64 = u64::MAX;

/// Marks completions that are ignored.
const NOBODY: u64 = u64::MAX - 1;

pub(super) struct Ring {
    io: IoUring,
    /// Number of slots.
    slots: u16,
    /// The first slot that was never used.
    fresh: u16,
    /// Slots that were used before and are free again.
    free: Vec<u16>,
    /// Slots with a queued close. They are free once it has been submitted.
    closing: Vec<u16>,
    /// The result of the request in [`Ring::carry_out`].
    result: Option<i32>,
    /// Results of queued reads and writes, with their marks.
    answers: Vec<(u64, i32)>,
    /// Number of queued reads and writes without a result.
    unanswered: usize,
    /// Whether requests are waiting for [`Ring::submit`].
    has_queued: bool,
}

impl std::fmt::Debug for Ring {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let used = usize::from(self.fresh) - self.free.len() - self.closing.len();
        f.debug_struct("Ring").field("slots", &self.slots).field("used", &used).finish_non_exhaustive()
    }
}

impl Ring {
    /// Checks that the kernel supports all operations used here.
    pub(super) fn probe() -> io::Result<()> {
        let ring = Self::new(1)?;
        let mut probe = Probe::new();
        ring.io.submitter().register_probe(&mut probe)?;
        let needed = [
            (opcode::Recv::CODE, "RECV"),
            (opcode::SendMsg::CODE, "SENDMSG"),
            (opcode::Close::CODE, "CLOSE"),
            (opcode::FixedFdInstall::CODE, "FIXED_FD_INSTALL (Linux 6.8)"),
        ];
        match needed.iter().find(|(code, _)| !probe.is_supported(*code)) {
            Some((_, name)) => {
                Err(io::Error::new(io::ErrorKind::Unsupported, format!("io_uring lacks {name}")))
            }
            None => Ok(()),
        }
    }

    /// Creates a ring for `slots` sockets, at most the limit on open files.
    pub(super) fn new(slots: u16) -> io::Result<Self> {
        let io = IoUring::builder().setup_submit_all().dontfork().build(RING_SUBMISSIONS)?;
        io.submitter().register_files_sparse(slots.into())?;
        Ok(Self {
            io,
            slots,
            fresh: 0,
            free: Vec::new(),
            closing: Vec::new(),
            result: None,
            answers: Vec::new(),
            unanswered: 0,
            has_queued: false,
        })
    }

    pub(super) fn has_room(&self) -> bool {
        self.fresh < self.slots || !self.free.is_empty() || !self.closing.is_empty()
    }

    /// Puts a socket into a slot.
    pub(super) fn adopt(&mut self, stream: &Stream) -> io::Result<u16> {
        if self.free.is_empty() && self.fresh == self.slots {
            self.submit(); // carries out pending closes
        }
        let slot = self.free.pop().unwrap_or(self.fresh);
        let installed = self.io.submitter().register_files_update(slot.into(), &[stream.as_fd().as_raw_fd()]);
        if slot == self.fresh {
            self.fresh += 1;
        }
        if let Err(error) = installed {
            self.free.push(slot);
            return Err(error);
        }
        Ok(slot)
    }

    pub(super) fn close(&mut self, slot: u16) {
        self.queue(opcode::Close::new(fixed(slot)).build().user_data(NOBODY).flags(Flags::SKIP_SUCCESS));
        self.closing.push(slot);
    }

    pub(super) fn read(&mut self, slot: u16, buffer: &mut [u8]) -> io::Result<Read> {
        assert!(!buffer.is_empty(), "an empty read would look like the end of the stream");
        let receive = opcode::Recv::new(fixed(slot), buffer.as_mut_ptr(), buffer.len() as u32);
        Ok(match self.carry_out(receive.flags(libc::MSG_DONTWAIT).build())? {
            None => Read::Blocked,
            Some(0) => Read::Closed,
            Some(bytes) => Read::Bytes(bytes as usize),
        })
    }

    pub(super) fn write(&mut self, slot: u16, slices: &[IoSlice<'_>]) -> io::Result<Write> {
        let message = libc::msghdr {
            msg_name: std::ptr::null_mut(),
            msg_namelen: 0,
            // `IoSlice` is documented to have the layout of `iovec`. The kernel only reads it.
            msg_iov: slices.as_ptr().cast_mut().cast(),
            msg_iovlen: slices.len() as _,
            msg_control: std::ptr::null_mut(),
            msg_controllen: 0,
            msg_flags: 0,
        };
        let send = opcode::SendMsg::new(fixed(slot), &raw const message);
        let sent = self.carry_out(send.flags((libc::MSG_DONTWAIT | libc::MSG_NOSIGNAL) as u32).build())?;
        Ok(sent.map_or(Write::Blocked, |bytes| Write::Bytes(bytes as usize)))
    }

    /// Queues a write. `bytes` must not change until [`Ring::finish`] has returned.
    pub(super) fn queue_write(&mut self, slot: u16, bytes: &[u8], mark: u64) {
        let send = opcode::Send::new(fixed(slot), bytes.as_ptr(), bytes.len() as u32);
        self.queue(send.flags(libc::MSG_DONTWAIT | libc::MSG_NOSIGNAL).build().user_data(mark));
        self.unanswered += 1;
    }

    /// Queues a read. `bytes` must not be accessed until [`Ring::finish`] has returned.
    pub(super) fn queue_read(&mut self, slot: u16, bytes: &mut [u8], mark: u64) {
        let receive = opcode::Recv::new(fixed(slot), bytes.as_mut_ptr(), bytes.len() as u32);
        self.queue(receive.flags(libc::MSG_DONTWAIT).build().user_data(mark));
        self.unanswered += 1;
    }

    /// Carries out the queued reads and writes, and passes the mark and result of each to `answered`.
    pub(super) fn finish(&mut self, mut answered: impl FnMut(u64, i32)) {
        let mut wanted = 0;
        while self.unanswered > 0 {
            self.enter(wanted);
            while self.unanswered > 0 && self.reap() {}
            wanted = 1; // see `carry_out`
        }
        self.answers.drain(..).for_each(|(mark, result)| answered(mark, result));
    }

    /// Uses an ordinary descriptor temporarily, because io_uring's own shutdown occupies a kernel thread.
    pub(super) fn shutdown_write(&mut self, slot: u16) {
        if let Ok(socket) = self.install(slot) {
            let _ = socket.shutdown(Shutdown::Write);
        }
    }

    /// Opens an ordinary descriptor for a socket. The slot stays in use.
    #[expect(unsafe_code, reason = "the kernel returns a new descriptor as a number")]
    pub(super) fn install(&mut self, slot: u16) -> io::Result<TcpStream> {
        let install = opcode::FixedFdInstall::new(types::Fixed(slot.into()), 0);
        let descriptor = self.carry_out(install.build())?.ok_or(io::ErrorKind::WouldBlock)?;
        // SAFETY: the kernel has just opened this descriptor for us, and it has no other owner.
        Ok(unsafe { OwnedFd::from_raw_fd(descriptor as i32) }.into())
    }

    /// Submits queued requests.
    pub(super) fn submit(&mut self) {
        if self.has_queued {
            self.enter(0);
        }
    }

    fn queue(&mut self, entry: Entry) {
        self.push(entry);
        self.has_queued = true;
    }

    #[expect(unsafe_code, reason = "the crate io-uring cannot know how long an entry's memory lives")]
    fn push(&mut self, entry: Entry) {
        // SAFETY: an entry refers to memory only in `carry_out`, which returns after the kernel is done with it, and in
        // `queue_write` and `queue_read`. Their memory belongs to `Batch` and `Ahead`, which live as long as the rings
        // and do not touch it until all results have arrived. A close contains only a slot.
        while unsafe { self.io.submission().push(&entry) }.is_err() {
            self.enter(0);
        }
    }

    /// Carries out a request that never waits; returns `None` if it would have blocked.
    fn carry_out(&mut self, entry: Entry) -> io::Result<Option<u32>> {
        self.push(entry.user_data(OPERATION));
        self.enter(0);
        while self.result.is_none() && self.reap() {}
        while self.result.is_none() {
            // The result should be available when the submission returns. If a kernel ever behaves differently, wait,
            // because the caller's memory must stay valid until then.
            self.enter(1);
            while self.result.is_none() && self.reap() {}
        }
        outcome(self.result.take().expect("waited for"))
    }

    /// Handles one completion; returns `false` if the queue is empty.
    fn reap(&mut self) -> bool {
        let Some(answer) = self.io.completion().next() else { return false };
        match answer.user_data() {
            OPERATION => self.result = Some(answer.result()),
            NOBODY => {}
            mark => {
                self.answers.push((mark, answer.result()));
                self.unanswered -= 1;
            }
        }
        true
    }

    /// Submits all queued requests and waits for `wanted` completions.
    fn enter(&mut self, mut wanted: usize) {
        loop {
            match self.io.submit_and_wait(wanted) {
                Ok(_) if self.io.submission().is_empty() => {
                    self.has_queued = false;
                    self.free.append(&mut self.closing);
                    return;
                }
                Ok(_) => wanted = 0, // the kernel ran short of memory; submit the rest
                // The call was interrupted, memory is temporarily short, or the completion queue is full.
                Err(error)
                    if matches!(error.raw_os_error(), Some(libc::EINTR | libc::EAGAIN | libc::EBUSY)) =>
                {
                    while self.reap() {}
                    std::thread::yield_now();
                }
                // Abort: the kernel may still read entries that refer to our callers' memory, so there is no safe way
                // to continue.
                Err(error) => {
                    match tracing::enabled!(tracing::Level::ERROR) {
                        true => tracing::error!(%error, "io_uring no longer accepts requests"),
                        false => eprintln!("io_uring no longer accepts requests: {error}"),
                    }
                    std::process::abort();
                }
            }
        }
    }
}

/// Converts the result of a request that never waits; `None` if it would have blocked.
pub(super) fn outcome(result: i32) -> io::Result<Option<u32>> {
    match result {
        done if done >= 0 => Ok(Some(done as u32)),
        error if error == -libc::EAGAIN => Ok(None),
        error => Err(io::Error::from_raw_os_error(-error)),
    }
}

fn fixed(slot: u16) -> types::Fixed {
    types::Fixed(slot.into())
}
