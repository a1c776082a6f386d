//! A WebSocket client that may be refused at any point.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use throng_wire::Code;
use throng_wire::frame::{Auth, Frame, Hello, Split, split};

use crate::rig::PATIENCE;

pub(crate) const UPGRADE: &str = "GET /v1/ws HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\
    Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\
    Sec-WebSocket-Protocol: throng.v1.bin\r\n\r\n";

/// A frame from the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Heard {
    Welcome,
    Close(Code),
    Expiring,
    Renewed,
    Other,
}

/// The connection, and the endpoints of a GOAWAY that has arrived.
pub(crate) struct Probe(BufReader<TcpStream>, Option<Vec<String>>);

impl Probe {
    /// Connects, and sends HELLO and AUTH.
    pub(crate) fn greet(address: &str, token: &str) -> Self {
        Self::present(address, token, b"")
    }

    /// Does the same with a ticket.
    pub(crate) fn present(address: &str, token: &str, ticket: &[u8]) -> Self {
        let mut probe = Self::upgrade(address);
        probe.authenticate(token, ticket);
        probe
    }

    /// Opens the WebSocket.
    pub(crate) fn upgrade(address: &str) -> Self {
        let mut stream = BufReader::new(TcpStream::connect(address).expect("it listens"));
        stream.get_ref().set_read_timeout(Some(PATIENCE)).expect("a socket");
        stream.get_ref().set_nodelay(true).expect("a socket");
        stream.get_mut().write_all(UPGRADE.as_bytes()).expect("sent");
        let mut line = String::new();
        while line != "\r\n" {
            line.clear();
            assert!(stream.read_line(&mut line).expect("a line") > 0, "it refused the upgrade");
        }
        Self(stream, None)
    }

    /// Sends HELLO and AUTH.
    pub(crate) fn authenticate(&mut self, token: &str, ticket: &[u8]) {
        self.send(&Frame::Hello(Hello { version_min: 1, version_max: 1, client: "probe" }));
        self.send(&Frame::Auth(Auth { token: token.as_bytes(), ticket, is_invisible: false }));
    }

    /// Sends a frame, unless the server has closed the connection.
    pub(crate) fn send(&mut self, frame: &Frame<'_>) {
        let frame = frame.encoded();
        let length = u16::try_from(frame.len()).expect("short");
        // A binary message, masked with zeros.
        let head = match u8::try_from(length) {
            Ok(short @ ..126) => vec![0x82, 0x80 | short],
            _ => [&[0x82, 0x80 | 126], &length.to_be_bytes()[..]].concat(),
        };
        let _ = self.0.get_mut().write_all(&[&head[..], &[0; 4], &frame].concat());
    }

    /// Returns the first frame of the next message; `None` at the end of the connection or after this time.
    pub(crate) fn receive(&mut self, patience: Duration) -> Option<Heard> {
        self.0.get_ref().set_read_timeout(Some(patience)).ok()?;
        self.0.fill_buf().ok()?;
        self.0.get_ref().set_read_timeout(Some(PATIENCE)).ok()?;
        let head = self.bytes(2)?;
        let length = match head[1] {
            126 => u16::from_be_bytes(self.bytes(2)?.try_into().expect("2 bytes")).into(),
            length => usize::from(length),
        };
        let message = self.bytes(length)?;
        let (0x82, Ok(Split::Frame { payload, .. })) = (head[0], split(&message, usize::MAX)) else {
            return (head[0] != 0x88).then_some(Heard::Other); // a ping, or the WebSocket's own close
        };
        Some(match Frame::decode(&message[payload]).expect("a valid frame") {
            Some(Frame::Welcome(_)) => Heard::Welcome,
            Some(Frame::Close(close)) => Heard::Close(close.code),
            Some(Frame::Goaway(goaway)) => {
                self.1 = Some(goaway.endpoints.iter().map(ToString::to_string).collect());
                Heard::Other
            }
            Some(Frame::Expiring(_)) => Heard::Expiring,
            Some(Frame::Renewed(_)) => Heard::Renewed,
            _ => Heard::Other,
        })
    }

    /// Waits for GOAWAY and returns its endpoints.
    pub(crate) fn await_goaway(&mut self) -> Vec<String> {
        while self.1.is_none() {
            self.receive(PATIENCE).expect("a frame");
        }
        self.1.take().unwrap_or_default()
    }

    /// Waits for CLOSE and returns its code.
    pub(crate) fn await_close(&mut self) -> Option<Code> {
        std::iter::from_fn(|| self.receive(PATIENCE)).find_map(|heard| match heard {
            Heard::Close(code) => Some(code),
            Heard::Welcome | Heard::Expiring | Heard::Renewed | Heard::Other => None,
        })
    }

    fn bytes(&mut self, length: usize) -> Option<Vec<u8>> {
        let mut bytes = vec![0; length];
        self.0.read_exact(&mut bytes).ok().map(|()| bytes)
    }
}
