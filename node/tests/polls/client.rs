//! Clients for the tests of polls. They use one connection for each request, so that a test can leave at any moment.

use std::io::{Read, Write};
use std::net::TcpStream;

use serde_json::Value;
use throng_wire::frame::{Answer, Auth, Hello, Split, Subscribe, split};
use throng_wire::{ChannelId, Epoch, Frame, RequestId, Seq, varint};

use crate::rig::PATIENCE;

/// A request whose response has not been read. Dropping it closes the connection.
pub(crate) struct Pending {
    stream: TcpStream,
    received: Vec<u8>,
}

impl Pending {
    /// Sends a request. `line` is its method and path, and `fields` are further header lines.
    pub(crate) fn send(address: &str, token: &str, line: &str, fields: &str, body: &[u8]) -> Self {
        let mut stream = TcpStream::connect(address).expect("it listens");
        stream.set_read_timeout(Some(PATIENCE)).expect("a socket");
        let head = format!(
            "{line} HTTP/1.1\r\nHost: chat\r\nConnection: close\r\nAuthorization: Bearer {token}\r\n{fields}\
             Content-Length: {}\r\n\r\n",
            body.len()
        );
        stream.write_all(&[head.as_bytes(), body].concat()).expect("sent");
        Self { stream, received: Vec::new() }
    }

    pub(crate) fn get(address: &str, token: &str, path: &str) -> Self {
        Self::send(address, token, &format!("GET {path}"), "", &[])
    }

    /// Returns the status and the body.
    pub(crate) fn finish(mut self) -> (u16, Vec<u8>) {
        self.stream.read_to_end(&mut self.received).expect("a response");
        let end = self.received.windows(4).position(|bytes| bytes == b"\r\n\r\n").expect("a head");
        let status = String::from_utf8_lossy(&self.received[9..12]).parse().expect("a status");
        (status, self.received.split_off(end + 4))
    }

    pub(super) fn json(self) -> (u16, Value) {
        let (status, body) = self.finish();
        (status, serde_json::from_slice(&body).expect("JSON"))
    }

    /// Returns the JSON of a response that must be successful.
    #[track_caller]
    pub(super) fn ok(self) -> Value {
        let (status, body) = self.json();
        assert_eq!(status, 200, "{body}");
        body
    }

    /// Reads a stream up to a text, and returns what precedes it.
    pub(crate) fn until(&mut self, text: &str) -> String {
        loop {
            if let Some(at) = self.received.windows(text.len()).position(|bytes| bytes == text.as_bytes()) {
                let passed: Vec<u8> = self.received.drain(..at + text.len()).take(at).collect();
                return String::from_utf8(passed).expect("text");
            }
            let mut buffer = [0; 4_096];
            let count = self.stream.read(&mut buffer).expect("more of the stream");
            assert!(count > 0, "no {text:?} in {}", String::from_utf8_lossy(&self.received));
            self.received.extend(&buffer[..count]);
        }
    }
}

/// The frames of a response.
pub(super) struct Frames(pub(super) Vec<u8>);

impl Frames {
    /// Returns the frames of known types.
    pub(super) fn all(&self) -> Vec<Frame<'_>> {
        self.payloads()
            .into_iter()
            .filter_map(|payload| Frame::decode(payload).expect("well-formed"))
            .collect()
    }

    pub(super) fn payloads(&self) -> Vec<&[u8]> {
        let mut rest = &self.0[..];
        let mut payloads = Vec::new();
        while !rest.is_empty() {
            let Ok(Split::Frame { consumed, payload }) = split(rest, 1 << 20) else {
                panic!("a frame is cut")
            };
            payloads.push(&rest[payload]);
            rest = &rest[consumed..];
        }
        payloads
    }
}

/// A client of the poll transport (SPEC W-POLL-1, W-POLL-2).
#[derive(Clone)]
pub(super) struct Adapter {
    pub(super) token: String,
    /// `lists` and `cursors`.
    pub(super) state: [Vec<u8>; 2],
}

impl Adapter {
    pub(super) fn connect(address: &str, token: &str) -> Self {
        let mut adapter = Self { token: token.to_owned(), state: Default::default() };
        let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" });
        let auth = Frame::Auth(Auth { token: token.as_bytes(), ticket: &[], is_invisible: false });
        let answer = adapter.poll(address, &[hello, auth]);
        assert!(matches!(answer.all()[..], [Frame::Welcome(_), ..]), "{:?}", answer.all());
        adapter
    }

    /// Subscribes to a channel and returns its head.
    pub(super) fn subscribe(&mut self, address: &str, channel: ChannelId) -> u64 {
        let subscribe = Subscribe { channel, after: Seq(0), epoch: Epoch(1), wants_digests: false };
        let answer = self.poll(address, &[Frame::Request(RequestId(1), subscribe.into())]);
        match &answer.all()[..] {
            [Frame::Answer(RequestId(1), Answer::Subscribed(subscribed)), ..] => subscribed.head.0,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn begin(&self, address: &str, wait: u32, frames: &[Frame<'_>]) -> Pending {
        let mut body = Vec::new();
        for field in &self.state {
            varint::encode(field.len() as u64, &mut body);
            body.extend(field);
        }
        body.extend(frames.iter().flat_map(Frame::encoded));
        Pending::send(address, &self.token, &format!("POST /v1/poll?wait={wait}"), "", &body)
    }

    /// Reads the response to a poll, and keeps its state.
    pub(super) fn take(&mut self, pending: Pending) -> Frames {
        let (status, body) = pending.finish();
        assert_eq!(status, 200, "{}", String::from_utf8_lossy(&body));
        let mut rest = &body[..];
        for kept in &mut self.state {
            let length = varint::decode(&mut rest).expect("a length") as usize;
            if length > 0 {
                *kept = rest[..length].to_vec();
            }
            rest = &rest[length..];
        }
        Frames(rest.to_vec())
    }

    pub(super) fn poll(&mut self, address: &str, frames: &[Frame<'_>]) -> Frames {
        self.take(self.begin(address, 25, frames))
    }

    /// Polls until a frame fits. No poll may end without frames.
    #[track_caller]
    pub(super) fn until(&mut self, address: &str, fits: impl Fn(&Frame<'_>) -> bool) {
        for _ in 0..50 {
            let answer = self.poll(address, &[]);
            assert!(!answer.0.is_empty(), "the wait has ended without the frame");
            if answer.all().iter().any(&fits) {
                return;
            }
        }
        panic!("polls keep returning other frames");
    }

    pub(super) fn call(&self, address: &str, frames: &[Frame<'_>]) -> Frames {
        let body: Vec<u8> = frames.iter().flat_map(Frame::encoded).collect();
        let (status, body) = Pending::send(address, &self.token, "POST /v1/call", "", &body).finish();
        assert_eq!(status, 200, "{}", String::from_utf8_lossy(&body));
        Frames(body)
    }
}
