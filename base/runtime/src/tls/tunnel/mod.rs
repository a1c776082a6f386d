//! TLS for large numbers of connections. An idle session consists only of its secrets ([`Traffic`]) and has no buffers.
//!
//! ```text
//!   Silent ── a whole record ──► Handshake (rustls, boxed) ── done ──► Traffic ── failed, or an alert came ──► Over
//!                                                                                                    secrets overwritten
//! ```
//!
//! Both sides work the same way, so a load generator can hold as many sessions as a gateway. A tunnel does no I/O: pass
//! received bytes to [`Tunnel::receive`] and send what [`Tunnel::unsent`] returns.

mod handshake;
#[cfg(test)]
mod tests;

use std::fmt;
use std::sync::Arc;

use rustls::pki_types::ServerName;
use rustls::{AlertDescription, ClientConfig, ContentType, ServerConfig};

use super::TlsError;
use super::traffic::{CONTENT_BYTES_MAX, Content, Opened, Traffic};
use crate::limits::{TLS_CLIENT_HANDSHAKE_BYTES_MAX, TLS_HANDSHAKE_BYTES};
use handshake::{Handshake, Resumption};

/// The only ALPN that an authority offers when it validates a name. Such a session ends with its handshake (RFC 8737 §4).
pub const ALPN_ACME: &[u8] = b"acme-tls/1";

/// One end of a TLS session.
pub struct Tunnel {
    state: State,
    /// `None` while idle.
    buffers: Option<Box<Buffers>>,
}

const _: () = assert!(size_of::<Tunnel>() <= 128, "what an idle TLS session costs more than a plaintext one");

enum State {
    /// The client has not sent a complete record yet. Only its bytes are kept, because there may be very many such
    /// clients.
    Silent(Arc<ServerConfig>),
    Handshake(Box<Handshake>),
    Established(Traffic),
    Over,
}

/// Buffers that a session has while data is in transit.
#[derive(Default)]
struct Buffers {
    /// Ciphertext of an incomplete record.
    tail: Vec<u8>,
    /// The start of an incomplete handshake message after the handshake.
    partial: Vec<u8>,
    /// Ciphertext to send.
    sealed: Vec<u8>,
    /// Number of bytes of `sealed` that have been sent.
    sent: usize,
    /// On a client, until its first ticket has arrived.
    resumption: Option<Box<Resumption>>,
}

/// The result of [`Tunnel::receive`], apart from the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Received {
    /// Whether the peer has ended the stream.
    pub closed: bool,
}

impl Tunnel {
    /// Creates a session for an accepted connection.
    pub fn accept(config: &Arc<ServerConfig>) -> Self {
        Self { state: State::Silent(Arc::clone(config)), buffers: None }
    }

    /// Creates a session for an outgoing connection to a server with this name. [`Tunnel::unsent`] returns the first
    /// flight.
    ///
    /// # Errors
    /// The configuration cannot be used, or the system's random number generator failed.
    pub fn dial(config: &ClientConfig, name: ServerName<'static>) -> Result<Self, rustls::Error> {
        let mut handshake = Handshake::dial(config, name)?;
        let buffers = Some(Box::new(Buffers { sealed: handshake.take_sealed(), ..Buffers::default() }));
        Ok(Self { state: State::Handshake(Box::new(handshake)), buffers })
    }

    /// Returns whether the handshake is still in progress, so that data cannot be sent yet.
    pub fn is_handshaking(&self) -> bool {
        matches!(self.state, State::Silent(_) | State::Handshake(_))
    }

    /// Returns whether data can be sent.
    pub fn is_established(&self) -> bool {
        matches!(self.state, State::Established(_))
    }

    /// Returns whether the peer has not sent a complete record yet.
    pub fn is_silent(&self) -> bool {
        matches!(self.state, State::Silent(_))
    }

    /// Decrypts received bytes and passes the data to `on_data`, record by record. This may produce ciphertext to send,
    /// also after a failure: the alert for the peer.
    ///
    /// # Errors
    /// [`TlsError`]. Send [`Tunnel::unsent`] if the socket accepts it, and drop the connection.
    pub fn receive(&mut self, bytes: &mut [u8], on_data: impl FnMut(&[u8])) -> Result<Received, TlsError> {
        let mut joined = self.buffers.as_mut().map(|at| std::mem::take(&mut at.tail)).unwrap_or_default();
        let outcome = if joined.is_empty() {
            // The usual case: complete records, decrypted in place.
            let Opened { used, is_open } = self.open(bytes, on_data);
            joined.extend_from_slice(&bytes[used..]);
            is_open
        } else {
            joined.extend_from_slice(bytes);
            let Opened { used, is_open } = self.open(&mut joined, on_data);
            joined.drain(..used);
            is_open
        };
        match outcome {
            Ok(is_open) => {
                if !joined.is_empty() {
                    self.buffers().tail = joined;
                }
                self.rest();
                Ok(Received { closed: !is_open })
            }
            Err(error) => {
                self.fail(&error);
                Err(error)
            }
        }
    }

    fn open(&mut self, input: &mut [u8], mut on_data: impl FnMut(&[u8])) -> Opened {
        let mut shaken = 0;
        if let State::Silent(config) = &self.state {
            match handshake::front(input, TLS_CLIENT_HANDSHAKE_BYTES_MAX) {
                Ok(Some(_)) => {}
                missing => return Opened { used: 0, is_open: missing.map(|_| true) },
            }
            match Handshake::accept(config) {
                Ok(handshake) => self.state = State::Handshake(Box::new(handshake)),
                Err(error) => return Opened { used: 0, is_open: Err(TlsError::Rustls(error)) },
            }
        }
        if let State::Handshake(handshake) = &mut self.state {
            let (used, outcome) = handshake.receive(input);
            let sealed = handshake.take_sealed();
            let is_done = handshake.is_done();
            if !sealed.is_empty() {
                self.buffers().sealed.extend_from_slice(&sealed);
            }
            if let Err(error) = outcome.and_then(|()| if is_done { self.establish() } else { Ok(()) }) {
                return Opened { used, is_open: Err(error) };
            }
            shaken = used;
        }
        let State::Established(traffic) = &mut self.state else {
            return Opened { used: shaken, is_open: Ok(!matches!(self.state, State::Over)) };
        };
        let held = self.buffers.as_mut().map(|at| (std::mem::take(&mut at.partial), at.resumption.take()));
        let (mut partial, mut resumption) = held.unwrap_or_default();
        let Opened { used, is_open } =
            traffic.receive(&mut input[shaken..], &mut partial, |said| match said {
                Content::Data(data) => on_data(data),
                Content::Ticket(ticket) => {
                    if let Some(resumption) = resumption.take() {
                        resumption.keep(ticket);
                    }
                }
            });
        if !partial.is_empty() || resumption.is_some() {
            let buffers = self.buffers();
            buffers.partial = partial;
            buffers.resumption = resumption;
        }
        Opened { used: shaken + used, is_open }
    }

    /// Replaces rustls with the extracted secrets.
    fn establish(&mut self) -> Result<(), TlsError> {
        if let State::Handshake(handshake) = std::mem::replace(&mut self.state, State::Over)
            && !handshake.is_acme_validation()
        {
            let (traffic, resumption) = handshake.finish()?;
            self.state = State::Established(traffic);
            if let Some(resumption) = resumption {
                self.buffers().resumption = Some(Box::new(resumption));
            }
        }
        Ok(())
    }

    /// Drops the secrets after an error. If rustls has not produced an alert for the peer, one is added.
    fn fail(&mut self, error: &TlsError) {
        if let (State::Established(_), TlsError::Refused(alert)) = (&self.state, error) {
            let fatal = [2, u8::from(*alert)]; // RFC 8446 §6.2
            let _ = self.seal(ContentType::Alert, &fatal);
        }
        self.state = State::Over;
        if let Some(buffers) = &mut self.buffers {
            buffers.resumption = None;
        }
    }

    /// Encrypts data for the peer, at most one record. Call it only if [`Tunnel::unsent`] is empty, so that the output
    /// is bounded.
    ///
    /// # Errors
    /// The handshake is not done, or the session has failed.
    pub fn encrypt(&mut self, data: &[u8]) -> Result<(), TlsError> {
        assert!(data.len() <= CONTENT_BYTES_MAX && self.unsent().is_empty());
        self.seal(ContentType::ApplicationData, data)
    }

    /// Notifies the peer that no more data follows (RFC 8446 §6.1).
    ///
    /// # Errors
    /// The same as for [`Tunnel::encrypt`].
    pub fn close_notify(&mut self) -> Result<(), TlsError> {
        self.seal(ContentType::Alert, &[1, u8::from(AlertDescription::CloseNotify)])
    }

    fn seal(&mut self, kind: ContentType, content: &[u8]) -> Result<(), TlsError> {
        let State::Established(traffic) = &mut self.state else { return Err(TlsError::Exhausted) };
        traffic.seal(kind, content, &mut self.buffers.get_or_insert_default().sealed);
        Ok(())
    }

    /// Returns the ciphertext waiting for the socket.
    pub fn unsent(&self) -> &[u8] {
        self.buffers.as_ref().map_or(&[], |buffers| &buffers.sealed[buffers.sent..])
    }

    /// Removes the first `written` bytes of [`Tunnel::unsent`], which have been sent.
    pub fn advance(&mut self, written: usize) {
        let buffers = self.buffers();
        buffers.sent += written;
        assert!(buffers.sent <= buffers.sealed.len(), "the count never exceeds the length");
        if buffers.sent == buffers.sealed.len() {
            buffers.sealed = Vec::new();
            buffers.sent = 0;
            self.rest();
        }
    }

    /// Returns the memory in use, in bytes. A handshake in progress counts with its typical size.
    pub fn held_bytes(&self) -> usize {
        let handshake = if matches!(self.state, State::Handshake(_)) { TLS_HANDSHAKE_BYTES } else { 0 };
        let buffers = self.buffers.as_ref().map_or(0, |at| {
            size_of::<Buffers>() + at.tail.capacity() + at.partial.capacity() + at.sealed.capacity()
        });
        size_of::<Self>() + handshake + buffers
    }

    fn buffers(&mut self) -> &mut Buffers {
        self.buffers.get_or_insert_default()
    }

    /// Frees the buffers if they are empty.
    fn rest(&mut self) {
        let is_idle = |at: &Buffers| {
            at.tail.is_empty() && at.partial.is_empty() && at.sealed.is_empty() && at.resumption.is_none()
        };
        self.buffers.take_if(|buffers| is_idle(buffers));
    }
}

impl fmt::Debug for Tunnel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tunnel").field("is_handshaking", &self.is_handshaking()).finish_non_exhaustive()
    }
}
