//! Sessions whose transport is a pipe to another thread of the process. The HTTP service keeps them for polls.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};

use throng_base::{Instant, Key};
use throng_gateway_core::{Applicant, Gateway, Output};
use throng_wire::frame::Close;
use throng_wire::{Frame, UserSeq};

use crate::handle::{GatewayHandle, LoopInput};

/// Receives what a session sends. Its methods run on the loop's thread, so they must not block. It is dropped when the
/// session ends.
pub trait Pipe: fmt::Debug + Send {
    /// Whether [`Pipe::send`] may be called. If not, the frames stay in the session's queue.
    fn has_room(&self) -> bool;

    /// Whether the other end is gone. The session then ends within a second, like a lost connection.
    fn is_closed(&self) -> bool;

    /// Takes complete frames, and the newest position of the user's inbox that the session knows.
    fn send(&self, frames: Vec<u8>, inbox: UserSeq);
}

/// An input for the sessions with pipes.
#[derive(Debug)]
pub struct PipeInput {
    id: u64,
    action: Action,
}

#[derive(Debug)]
enum Action {
    Open(Applicant, Box<dyn Pipe>),
    Frames(Vec<u8>),
}

/// Sends frames to a session with a pipe.
#[derive(Debug)]
pub struct Attachment {
    handle: GatewayHandle,
    id: u64,
}

impl Attachment {
    /// Begins a session on a loop. Returns `None` if the loop's queue is full.
    pub fn open(handle: &GatewayHandle, applicant: Applicant, pipe: Box<dyn Pipe>) -> Option<Self> {
        static NEXT_ID: AtomicU64 = AtomicU64::new(0);
        let attachment = Self { handle: handle.clone(), id: NEXT_ID.fetch_add(1, Ordering::Relaxed) };
        attachment.post(Action::Open(applicant, pipe)).then_some(attachment)
    }

    /// Sends complete frames. Without any, it reports that the pipe has room again. Returns false if the loop's queue
    /// is full.
    pub fn send(&self, frames: Vec<u8>) -> bool {
        self.post(Action::Frames(frames))
    }

    fn post(&self, action: Action) -> bool {
        self.handle.send(LoopInput::Pipe(Box::new(PipeInput { id: self.id, action }))).is_ok()
    }
}

/// The pipes of one loop. The state machine limits their number.
#[derive(Default)]
pub(crate) struct Pipes {
    /// Invariant: both maps contain the same sessions.
    by_key: BTreeMap<Key, (u64, Box<dyn Pipe>)>,
    keys: BTreeMap<u64, Key>,
}

impl Pipes {
    /// `elsewhere` counts the sessions of the other loops.
    pub(crate) fn take(
        &mut self,
        now: Instant,
        machine: &mut Gateway,
        PipeInput { id, action }: PipeInput,
        elsewhere: u64,
    ) {
        match action {
            Action::Open(applicant, pipe) => match machine.handle_attach(now, applicant, elsewhere) {
                Ok(key) => {
                    self.by_key.insert(key, (id, pipe));
                    self.keys.insert(id, key);
                }
                Err(code) => {
                    let close = Close { code, rule: code.rule(), retry_after_ms: 0, reason: "" };
                    pipe.send(Frame::Close(close).encoded().to_vec(), UserSeq(0));
                }
            },
            Action::Frames(mut frames) => {
                let Some(&key) = self.keys.get(&id) else { return };
                machine.handle_bytes(now, key, &mut frames);
                self.flush(now, machine, key);
            }
        }
    }

    /// Returns the next output that is not about the transport of a session with a pipe, and carries out those that are.
    pub(crate) fn poll_output(&mut self, now: Instant, machine: &mut Gateway) -> Option<Output> {
        loop {
            match machine.poll_output()? {
                Output::Write { session } if self.by_key.contains_key(&session) => {
                    self.flush(now, machine, session);
                }
                Output::Close { session, .. } | Output::Abort { session }
                    if self.by_key.contains_key(&session) =>
                {
                    self.flush(now, machine, session);
                    self.end(now, machine, session);
                }
                other => return Some(other),
            }
        }
    }

    /// Ends the sessions whose pipes were closed, and continues those whose report of room was lost.
    pub(crate) fn sweep(&mut self, now: Instant, machine: &mut Gateway) {
        let due =
            self.by_key.iter().filter(|(key, (_, pipe))| pipe.is_closed() || machine.queue_len(**key) > 0);
        for (key, is_closed) in due.map(|(key, (_, pipe))| (*key, pipe.is_closed())).collect::<Vec<_>>() {
            if is_closed { self.end(now, machine, key) } else { self.flush(now, machine, key) }
        }
    }

    fn flush(&self, now: Instant, machine: &mut Gateway, key: Key) {
        let Some((_, pipe)) = self.by_key.get(&key) else { return };
        let queued = machine.queue_len(key);
        if queued > 0 && pipe.has_room() {
            let mut frames = Vec::with_capacity(queued);
            machine.pull(now, key, &mut frames, queued);
            pipe.send(frames, machine.inbox_position(key));
        }
    }

    fn end(&mut self, now: Instant, machine: &mut Gateway, key: Key) {
        if let Some((id, _)) = self.by_key.remove(&key) {
            self.keys.remove(&id);
            machine.handle_disconnect(now, key);
        }
    }
}
