//! Frames between nodes over TCP.

use std::io;
use std::os::fd::{AsFd, BorrowedFd};
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::{Buf, BytesMut};
use throng_base::Full;
use throng_wire::error::DecodeError;
use throng_wire::frame::{Split, split};

use crate::limits::{LINK_KEEP_BYTES, LINK_READ_BYTES, LINK_SEAL_BYTES};
use crate::tls::{PeerName, Session, TlsError};
use crate::{Interest, Poller, Read, Stream, Wishes, Write};

static BYTES: AtomicU64 = AtomicU64::new(0);

/// Returns the bytes that all links of this process have sent and received, including TLS records.
pub fn link_bytes() -> u64 {
    BYTES.load(Ordering::Relaxed)
}

fn counted(bytes: usize) -> usize {
    BYTES.fetch_add(bytes as u64, Ordering::Relaxed);
    bytes
}

/// The reason why a link ended.
#[derive(Debug, thiserror::Error)]
pub enum LinkError {
    /// The peer closed the stream.
    #[error("the peer closed the link")]
    Closed,
    /// The connection failed.
    #[error("the link failed: {0}")]
    Io(io::Error),
    /// The peer sent something that is not a frame, or a frame above the limit.
    #[error("the peer sent a malformed frame: {0}")]
    Frame(DecodeError),
    /// TLS failed, or one side refused the other's certificate.
    #[error("TLS failed: {0}")]
    Tls(TlsError),
    /// The peer uses TLS, but this link does not.
    #[error("the peer uses TLS, but this process has no certificate; set peer_cert, peer_key and peer_ca")]
    UnexpectedTls,
}

/// Limits of one link.
#[derive(Clone, Copy, Debug)]
pub struct LinkLimits {
    /// Longest frame payload accepted, in bytes. It is checked before memory is allocated for the frame.
    pub frame_max: usize,
    /// Number of queued bytes above which no further frame is accepted. A single frame may exceed the limit, so the
    /// queue holds at most `outgoing_max` and one frame.
    pub outgoing_max: usize,
}

/// A non-blocking stream of frames with a bounded queue of outgoing bytes, in plaintext or under TLS. Buffers that have
/// grown large are freed once they are empty.
///
/// Under TLS, frames may be queued immediately. They are sent once the handshake is done, which [`FrameLink::read`] and
/// [`FrameLink::flush`] carry out. In addition to the queue, at most [`LINK_SEAL_BYTES`] of ciphertext wait for the
/// socket.
#[derive(Debug)]
pub struct FrameLink {
    stream: Stream,
    tls: Option<Box<Session>>,
    /// Received plaintext.
    incoming: BytesMut,
    /// Plaintext to send.
    outgoing: BytesMut,
    limits: LinkLimits,
    /// The socket is full; wait until it is writable.
    blocked: bool,
    /// The events that the socket is registered for.
    watched: Option<Interest>,
}

impl FrameLink {
    /// Creates a link on a socket that is connected or connecting. With a TLS session the link is encrypted and mutually
    /// authenticated; without one the peer is not authenticated.
    pub fn new(stream: Stream, tls: Option<Session>, limits: LinkLimits) -> Self {
        let incoming = BytesMut::new();
        let outgoing = BytesMut::new();
        Self { stream, tls: tls.map(Box::new), incoming, outgoing, limits, blocked: false, watched: None }
    }

    /// Returns the name in the peer's certificate; `None` before the handshake is done, and without TLS.
    pub fn peer_name(&self) -> Option<PeerName> {
        self.tls.as_ref()?.peer_name()
    }

    /// Returns whether the link uses TLS.
    pub fn is_secure(&self) -> bool {
        self.tls.is_some()
    }

    /// Returns the socket.
    pub fn stream(&self) -> &Stream {
        &self.stream
    }

    /// Reads once and passes the payload (type, flags, fields) of each complete frame to `on_frame`. The poller is
    /// level-triggered, so it reports bytes left in the socket again.
    ///
    /// # Errors
    /// The link is over and has to be dropped.
    pub fn read(&mut self, mut on_frame: impl FnMut(&[u8])) -> Result<(), LinkError> {
        let is_open = match self.tls {
            None => self.receive()?,
            Some(_) => self.receive_sealed()?,
        };
        let mut at = 0;
        while let Split::Frame { consumed, payload } =
            split(&self.incoming[at..], self.limits.frame_max).map_err(LinkError::Frame)?
        {
            on_frame(&self.incoming[at..][payload]);
            at += consumed;
        }
        self.incoming.advance(at);
        release(&mut self.incoming);
        if is_open { Ok(()) } else { Err(LinkError::Closed) }
    }

    /// Reads plaintext; returns `false` at the end of the stream.
    fn receive(&mut self) -> Result<bool, LinkError> {
        let room = LINK_READ_BYTES.max(self.wanted()?.saturating_sub(self.incoming.len()));
        self.incoming.reserve(room);
        let outcome = self.stream.append_to(&mut self.incoming, room);
        if let Ok(Read::Bytes(bytes)) = outcome {
            counted(bytes);
        }
        if self.incoming.starts_with(&TLS_HANDSHAKE) {
            return Err(LinkError::UnexpectedTls);
        }
        Ok(outcome.map_err(LinkError::Io)? != Read::Closed)
    }

    /// Reads and decrypts ciphertext; returns `false` at the end of the stream. If the session fails, the alert for the
    /// peer is sent if the socket accepts it immediately.
    fn receive_sealed(&mut self) -> Result<bool, LinkError> {
        let session = self.tls.as_mut().expect("called for links with a session");
        let received = session.received();
        received.reserve(LINK_READ_BYTES);
        match self.stream.append_to(received, LINK_READ_BYTES).map_err(LinkError::Io)? {
            Read::Bytes(bytes) => _ = counted(bytes),
            Read::Blocked => return Ok(true),
            Read::Closed => return Ok(false),
        }
        session.open(&mut self.incoming).map_err(|error| {
            if let Ok(Write::Bytes(written)) = self.stream.write(session.sealed()) {
                session.advance(written);
            }
            LinkError::Tls(error)
        })
    }

    /// Returns the total number of bytes that the incomplete frame at the front needs, or 0 if nothing has arrived. The
    /// result is at most 1 MiB above what has arrived, so that a peer cannot make us allocate more by merely announcing
    /// a large frame.
    fn wanted(&self) -> Result<usize, LinkError> {
        if self.incoming.is_empty() {
            return Ok(0);
        }
        match split(&self.incoming, self.limits.frame_max).map_err(LinkError::Frame)? {
            Split::NeedMore { at_least } => Ok(at_least.min(self.incoming.len() + AHEAD_MAX)),
            Split::Frame { .. } => Ok(0),
        }
    }

    /// Queues the frames that `encode` appends. Nothing is sent before [`FrameLink::flush`], so that all frames of a
    /// turn share one system call.
    ///
    /// # Errors
    /// [`Full`] if too many bytes are queued; `encode` was not called.
    pub fn queue(&mut self, encode: impl FnOnce(&mut BytesMut)) -> Result<(), Full<()>> {
        if self.outgoing.len() >= self.limits.outgoing_max {
            return Err(Full(()));
        }
        encode(&mut self.outgoing);
        Ok(())
    }

    /// Sends queued bytes until the socket is full.
    ///
    /// # Errors
    /// The link is over and has to be dropped.
    pub fn flush(&mut self) -> Result<(), LinkError> {
        self.blocked = false;
        loop {
            self.seal()?;
            let bytes = self.tls.as_ref().map_or(&self.outgoing[..], |session| session.sealed());
            if bytes.is_empty() {
                break;
            }
            match (self.stream.write(bytes).map_err(LinkError::Io)?, &mut self.tls) {
                (Write::Bytes(written), None) => self.outgoing.advance(counted(written)),
                (Write::Bytes(written), Some(session)) => session.advance(counted(written)),
                (Write::Blocked, _) => {
                    self.blocked = true;
                    return Ok(());
                }
            }
        }
        self.release();
        Ok(())
    }

    /// Encrypts the next part of the queue once all earlier ciphertext has been sent.
    fn seal(&mut self) -> Result<(), LinkError> {
        let Some(session) = &mut self.tls else { return Ok(()) };
        if session.sealed().is_empty() && session.is_established() && !self.outgoing.is_empty() {
            let length = self.outgoing.len().min(LINK_SEAL_BYTES);
            session.seal(&self.outgoing[..length]).map_err(LinkError::Tls)?;
            self.outgoing.advance(length);
        }
        Ok(())
    }

    fn release(&mut self) {
        release(&mut self.outgoing);
        if let Some(session) = &mut self.tls {
            session.release();
        }
    }

    /// Returns whether the link is waiting for a writable socket.
    pub fn wants_write(&self) -> bool {
        self.blocked
    }

    /// Registers the socket with the poller, or updates the registration after [`FrameLink::flush`].
    ///
    /// # Errors
    /// The link is over and has to be dropped.
    pub fn watch(&mut self, poller: &Poller, token: u64) -> Result<(), LinkError> {
        let wanted = Interest::of(Wishes { read: true, write: self.blocked });
        match self.watched.replace(wanted) {
            None => poller.register(&self.stream, token, wanted).map_err(LinkError::Io),
            Some(before) if before != wanted => {
                poller.modify(&self.stream, token, wanted).map_err(LinkError::Io)
            }
            Some(_) => Ok(()),
        }
    }

    /// Removes the socket from its poller, so that another one can watch it.
    ///
    /// # Errors
    /// The link is over and has to be dropped.
    pub fn unwatch(&mut self, poller: &Poller) -> Result<(), LinkError> {
        self.watched.take().map_or(Ok(()), |_| poller.deregister(&self.stream).map_err(LinkError::Io))
    }

    /// Returns the number of bytes waiting to be sent.
    pub fn outgoing_len(&self) -> usize {
        self.outgoing.len() + self.tls.as_ref().map_or(0, |session| session.sealed().len())
    }
}

impl AsFd for FrameLink {
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.stream.as_fd()
    }
}

/// Memory allocated in advance for a large frame in one read.
const AHEAD_MAX: usize = 1 << 20;

/// The first bytes of a TLS handshake: a handshake record of version 3.x. A plaintext link never starts with these: its
/// first frame is a hello, whose type is higher, like those of all frames between nodes.
const TLS_HANDSHAKE: [u8; 2] = [0x16, 0x03];

/// Frees an empty buffer that a large frame has left behind.
fn release(buffer: &mut BytesMut) {
    if buffer.is_empty() && buffer.capacity() > LINK_KEEP_BYTES {
        *buffer = BytesMut::new();
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use bytes::BufMut;

    use super::*;
    use crate::{Accepted, ConnectOptions, ListenOptions, accept, connect, listen};

    const LIMITS: LinkLimits = LinkLimits { frame_max: 4 << 20, outgoing_max: 1 << 20 };

    fn wait(source: impl AsFd, interest: Interest) {
        let mut poller = Poller::new().expect("epoll");
        let mut events = Vec::new();
        poller.register(source, 0, interest).expect("registered");
        poller.wait(&mut events, Some(Duration::from_secs(10))).expect("waited");
        assert!(!events.is_empty(), "not ready in time");
    }

    fn pair() -> (FrameLink, FrameLink) {
        let address = "127.0.0.1:0".parse().expect("an address");
        let listener = listen(address, ListenOptions::default()).expect("listening");
        let near =
            connect(listener.local_addr().expect("bound"), ConnectOptions::default()).expect("started");
        wait(&listener, Interest::Read);
        let Ok(Accepted::Connection(far, _)) = accept(&listener) else { panic!("no connection") };
        (FrameLink::new(near, None, LIMITS), FrameLink::new(far, None, LIMITS))
    }

    /// Encodes a frame with the four-byte form of the length.
    fn frame(payload: &[u8]) -> impl FnOnce(&mut BytesMut) {
        move |out| {
            out.put_u32(0x8000_0000 | payload.len() as u32);
            out.put_slice(payload);
        }
    }

    #[test]
    fn frames_of_all_sizes_cross_in_order() {
        let (mut near, mut far) = pair();
        let sizes = [20_000usize, 3 << 20, 16_384, 100_000];
        let mut queued = 0;
        let mut seen = Vec::new();
        for _ in 0..100_000 {
            if queued < sizes.len() && near.queue(frame(&vec![queued as u8; sizes[queued]])).is_ok() {
                queued += 1;
            }
            near.flush().expect("open");
            far.read(|payload| seen.push((payload[0], payload.len()))).expect("open");
            if seen.len() == sizes.len() {
                break;
            }
        }
        assert_eq!(seen, (0u8..).zip(sizes).collect::<Vec<_>>());
        assert!(!near.wants_write() && near.outgoing_len() == 0);
        assert!(near.outgoing.capacity() <= LINK_KEEP_BYTES && far.incoming.capacity() <= LINK_KEEP_BYTES);
    }

    #[test]
    fn a_peer_that_does_not_read_fills_only_its_queue() {
        let (mut near, _far) = pair();
        let payload = vec![0u8; 64 << 10];
        let full = (0..10_000).any(|_| {
            let refused = near.queue(frame(&payload)) == Err(Full(()));
            near.flush().expect("open");
            refused
        });
        assert!(full && near.wants_write());
        assert!(near.outgoing_len() <= LIMITS.outgoing_max + payload.len() + 4);
    }

    #[test]
    fn the_end_and_a_malformed_frame_end_the_link() {
        let (near, mut far) = pair();
        drop(near);
        wait(&far, Interest::Read);
        assert!(matches!(far.read(|_| {}), Err(LinkError::Closed)));

        let (mut near, mut far) = pair();
        near.queue(|out| out.put_u64(u64::MAX)).expect("room");
        near.flush().expect("open");
        wait(&far, Interest::Read);
        assert!(matches!(far.read(|_| {}), Err(LinkError::Frame(_))));
    }
}
