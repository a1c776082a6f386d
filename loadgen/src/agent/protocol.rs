//! An authenticated connection between a coordinator and an agent.
//!
//! Each side sends [`MAGIC`] and a random nonce. The key for each direction is HMAC-SHA256 of the sender's role and
//! both nonces, under the shared secret. A frame is its length (4 bytes, big-endian), JSON, and an HMAC of the frame's
//! number and the JSON. So without the secret, frames cannot be forged, changed, reordered or replayed. They are not
//! encrypted.

use std::io::{self, ErrorKind, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::path::Path;
use std::time::{Duration, Instant};

use ring::hmac::{self, HMAC_SHA256, Key};
use ring::rand::{SecureRandom, SystemRandom};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::limits::{SECRET_BYTES_MIN, SILENCE_MAX};
use crate::exit::Failure;

/// The name and version of the protocol.
const MAGIC: &[u8; 16] = b"throng-agent/2\r\n";
const NONCE_BYTES: usize = 32;
const TAG_BYTES: usize = 32;

/// The secret that a coordinator and its agents share.
pub(super) struct Secret(Key);

impl Secret {
    pub(super) fn read(path: &Path) -> Result<Self, Failure> {
        let failure = |why: String| Failure::usage(format!("--secret {}: {why}", path.display()));
        let advice = "create one with `head -c 32 /dev/urandom | base64`";
        let secret =
            throng_runtime::text::read_value(path).map_err(|error| failure(format!("{error}; {advice}")))?;
        if secret.len() < SECRET_BYTES_MIN {
            return Err(failure(format!("a secret needs at least {SECRET_BYTES_MIN} bytes; {advice}")));
        }
        Ok(Self(Key::new(HMAC_SHA256, secret.as_bytes())))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Coordinator,
    Agent,
}

/// One direction of a connection.
struct Half {
    stream: TcpStream,
    key: Key,
    frames: u64,
}

pub(super) struct Sender(Half);
pub(super) struct Receiver(Half);

/// Exchanges nonces. The other side has proved that it knows the secret once its first frame is received.
pub(super) fn open(mut stream: TcpStream, secret: &Secret, role: Role) -> io::Result<(Sender, Receiver)> {
    stream.set_nodelay(true)?;
    stream.set_write_timeout(Some(SILENCE_MAX))?;
    let mut ours = [0; NONCE_BYTES];
    SystemRandom::new().fill(&mut ours).map_err(|_| io::Error::other("no random numbers are available"))?;
    stream.write_all(&[MAGIC.as_slice(), &ours].concat())?;
    let deadline = Instant::now() + SILENCE_MAX;
    if read(&mut stream, MAGIC.len(), deadline)? != MAGIC {
        return Err(invalid("it uses another protocol; run the same version on both sides"));
    }
    let theirs = read(&mut stream, NONCE_BYTES, deadline)?;
    let (nonces, sending, receiving) = match role {
        Role::Coordinator => ([&ours[..], &theirs].concat(), b'c', b'a'),
        Role::Agent => ([&theirs[..], &ours].concat(), b'a', b'c'),
    };
    let half = |stream, sender: u8| {
        let key = hmac::sign(&secret.0, &[&[sender], nonces.as_slice()].concat());
        Half { stream, key: Key::new(HMAC_SHA256, key.as_ref()), frames: 0 }
    };
    Ok((Sender(half(stream.try_clone()?, sending)), Receiver(half(stream, receiving))))
}

impl Half {
    /// The bytes that the tag of the next frame covers.
    fn numbered(&mut self, json: &[u8]) -> Vec<u8> {
        self.frames += 1;
        [&self.frames.to_be_bytes(), json].concat()
    }
}

impl Sender {
    pub(super) fn send(&mut self, message: &impl Serialize) -> io::Result<()> {
        let json = serde_json::to_vec(message)?;
        let length = u32::try_from(json.len()).map_err(io::Error::other)?;
        let numbered = self.0.numbered(&json);
        let tag = hmac::sign(&self.0.key, &numbered);
        self.0.stream.write_all(&[&length.to_be_bytes(), json.as_slice(), tag.as_ref()].concat())
    }

    /// Closes both directions, which also ends a call of [`Receiver::receive`] on another thread.
    pub(super) fn close(&self) {
        // This only fails if the connection is already closed.
        let _ = self.0.stream.shutdown(Shutdown::Both);
    }
}

impl Receiver {
    /// Waits up to [`SILENCE_MAX`] for a frame of at most `bytes_max` bytes.
    pub(super) fn receive<T: DeserializeOwned>(&mut self, bytes_max: usize) -> io::Result<T> {
        let deadline = Instant::now() + SILENCE_MAX;
        let length = read(&mut self.0.stream, 4, deadline)?;
        let length = length.into_iter().fold(0, |length, byte| length << 8 | usize::from(byte));
        if length > bytes_max {
            return Err(invalid("it sent a frame that is too long"));
        }
        let frame = read(&mut self.0.stream, length + TAG_BYTES, deadline)?;
        let (json, tag) = frame.split_at(length);
        let numbered = self.0.numbered(json);
        hmac::verify(&self.0.key, &numbered, tag).map_err(|_| invalid("it has another secret"))?;
        serde_json::from_slice(json).map_err(|error| invalid(&format!("it sent an invalid message: {error}")))
    }
}

/// Reads exactly `count` bytes. The deadline is for all of them, so a peer cannot extend it by sending slowly.
fn read(stream: &mut TcpStream, count: usize, deadline: Instant) -> io::Result<Vec<u8>> {
    let mut bytes = vec![0; count];
    let mut filled = 0;
    while filled < count {
        let left = deadline.saturating_duration_since(Instant::now());
        if left == Duration::ZERO {
            return Err(io::Error::new(ErrorKind::TimedOut, format!("it sent nothing for {SILENCE_MAX:?}")));
        }
        stream.set_read_timeout(Some(left))?;
        match stream.read(&mut bytes[filled..]) {
            Ok(0) => return Err(io::Error::new(ErrorKind::UnexpectedEof, "it closed the connection")),
            Ok(read) => filled += read,
            Err(error) if matches!(error.kind(), ErrorKind::Interrupted | ErrorKind::WouldBlock) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(bytes)
}

fn invalid(why: &str) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, why)
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    /// The coordinator's sender and the agent's receiver.
    fn connect(coordinator: &[u8], agent: &[u8]) -> (Sender, Receiver) {
        let secret = |bytes| Secret(Key::new(HMAC_SHA256, bytes));
        let listener = TcpListener::bind("127.0.0.1:0").expect("bound");
        let stream = TcpStream::connect(listener.local_addr().expect("bound")).expect("connected");
        let (accepted, _) = listener.accept().expect("accepted");
        std::thread::scope(|scope| {
            let agent = scope.spawn(|| open(accepted, &secret(agent), Role::Agent).expect("opened"));
            let (sender, _) = open(stream, &secret(coordinator), Role::Coordinator).expect("opened");
            (sender, agent.join().expect("no panic").1)
        })
    }

    #[test]
    fn a_frame_needs_the_secret() {
        let (mut sender, mut receiver) = connect(b"guessed", b"secret");
        sender.send(&1).expect("sent");
        assert_eq!(receiver.receive::<u8>(9).expect_err("refused").to_string(), "it has another secret");
    }

    #[test]
    fn a_frame_cannot_be_replayed() {
        let (mut sender, mut receiver) = connect(b"secret", b"secret");
        sender.send(&1).expect("sent");
        assert_eq!(receiver.receive::<u8>(9).expect("accepted"), 1);
        sender.0.frames = 0;
        sender.send(&1).expect("sent");
        assert!(receiver.receive::<u8>(9).is_err());

        let (mut later, mut receiver) = connect(b"secret", b"secret");
        later.0.key = sender.0.key;
        later.send(&1).expect("sent");
        assert!(receiver.receive::<u8>(9).is_err(), "the key of an earlier connection is useless");
    }

    #[test]
    fn a_long_frame_is_refused() {
        let (mut sender, mut receiver) = connect(b"secret", b"secret");
        sender.send(&"more than nine bytes").expect("sent");
        assert!(receiver.receive::<String>(9).is_err());
    }
}
