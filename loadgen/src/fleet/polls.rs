//! Sessions over HTTP. The SDK's adapter (SPEC §18) makes the requests. The three forms differ in how a session waits:
//!
//! ```text
//!   long-poll   the adapter's poll, which waits for up to 25 s
//!   poll        the same request without a wait, once in each interval
//!   sse         a stream of /v1/updates. It names the heads of channels, and the client fetches their events in calls
//! ```

use std::cmp::Reverse;
use std::io;
use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use serde::Deserialize;
use throng_base::Instant;
use throng_client_core::Endpoint;
use throng_client_core::limits::FRAME_MAX;
use throng_client_core::polls::{CALL_PATH, Output, Polls};
use throng_wire::frame::{Answer, Fetch, Freshness, Lagged, Op, Split, Subscribe, Subscribed, split};
use throng_wire::{Frame, MemberNo, RequestId, Seq};

use super::Fleet;
use super::requests::{CallPermit, Response, find};
use super::slot::{self, Slot};
use super::wire::Wire;
use crate::identity::Waiting;
use crate::limits::CALL_PAUSE;

/// The transport of a session that polls.
pub(super) struct Polling {
    adapter: Polls,
    endpoint: Arc<Endpoint>,
    requests: Vec<Request>,
    /// The connection of the last poll, for the next one.
    idle: Option<u64>,
    /// With `sse`, the ids of SUBSCRIBE frames that were sent as FETCH.
    subscribing: Vec<RequestId>,
}

struct Request {
    id: u64,
    is_call: bool,
    /// A call needs one before it is sent.
    permit: Option<CallPermit>,
    bytes: Vec<u8>,
    /// `None` while it is delayed: a plain poll waits for its turn, and a call for its permit.
    connection: Option<u64>,
    /// Whether the connection had been idle. The server may have closed it at the same moment.
    may_repeat: bool,
}

impl Polling {
    pub(super) fn new(endpoint: Arc<Endpoint>) -> Self {
        Self {
            adapter: Polls::default(),
            endpoint,
            requests: Vec::new(),
            idle: None,
            subscribing: Vec::new(),
        }
    }

    /// The connection of the session's first request, until that is answered.
    pub(super) fn first_connection(&self) -> Option<u64> {
        self.requests.iter().find(|request| request.id == 1)?.connection
    }

    /// Returns the bytes of a request. Without a body, it asks for a stream.
    fn encode(&self, path: &str, token: &[u8], body: Option<&[u8]>) -> Vec<u8> {
        let (method, field) = match body {
            Some(body) => {
                ("POST", format!("content-type: application/octet-stream\r\ncontent-length: {}", body.len()))
            }
            None => ("GET", "accept: text/event-stream".into()),
        };
        let base = &self.endpoint.path;
        let host = self.endpoint.authority();
        let head =
            format!("{method} {base}{path} HTTP/1.1\r\nhost: {host}\r\n{field}\r\nauthorization: Bearer ");
        [head.as_bytes(), token, b"\r\n\r\n", body.unwrap_or_default()].concat()
    }

    fn remove(&mut self, fits: impl Fn(&Request) -> bool) -> Option<Request> {
        Some(self.requests.swap_remove(self.requests.iter().position(fits)?))
    }

    /// A stream needs no subscription, which would make the gateway receive every event twice. The head of a page answers
    /// SUBSCRIBE as well.
    fn replace_subscriptions(&mut self, frames: &[u8]) -> BytesMut {
        rewrite(frames, |frame| match frame {
            Frame::Request(id, Op::Subscribe(Subscribe { channel, after, epoch, .. })) => {
                self.subscribing.push(id);
                let freshness = Freshness::Linearizable;
                Some(Frame::Request(
                    id,
                    Fetch { channel, after, epoch, limit: 1, freshness, is_current: false }.into(),
                ))
            }
            Frame::Answer(id, Answer::Page(page)) => {
                self.subscribing.swap_remove(self.subscribing.iter().position(|own| *own == id)?);
                let channel = page.channel;
                let head = page.head;
                let messages = page.messages;
                Some(Frame::Answer(id, Subscribed { channel, head, messages, member: MemberNo(0) }.into()))
            }
            _ => None,
        })
    }
}

/// Copies complete frames, except those for which `change` returns another.
fn rewrite(mut frames: &[u8], mut change: impl FnMut(Frame<'_>) -> Option<Frame<'static>>) -> BytesMut {
    let mut out = BytesMut::new();
    while let Ok(Split::Frame { consumed, payload }) = split(frames, FRAME_MAX) {
        match Frame::decode(&frames[payload]).ok().flatten().and_then(&mut change) {
            Some(changed) => changed.encode(&mut out),
            None => out.extend_from_slice(&frames[..consumed]),
        }
        frames = &frames[consumed..];
    }
    out
}

/// Removes the complete events from the body of a stream, and returns a LAGGED for each channel that they name.
pub(super) fn take_events(body: &mut Vec<u8>) -> BytesMut {
    #[derive(Deserialize)]
    struct Updates {
        channels: Vec<Row>,
    }
    #[derive(Deserialize)]
    struct Row {
        id: String,
        head: u64,
    }
    let mut frames = BytesMut::new();
    while let Some(end) = find(body, b"\n\n") {
        let event = body.drain(..end + 2);
        let data = event.as_slice().split(|byte| *byte == b'\n').find_map(|line| line.strip_prefix(b"data:"));
        let updates = data.and_then(|data| serde_json::from_slice::<Updates>(data).ok());
        for Row { id, head } in updates.into_iter().flat_map(|updates| updates.channels) {
            if let Ok(channel) = id.parse() {
                Frame::Lagged(Lagged::Channel { channel, head: Seq(head.min(throng_wire::varint::MAX)) })
                    .encode(&mut frames);
            }
        }
    }
    frames
}

impl Fleet {
    /// Finds a transport by the token of its slot, also after the session has swapped its transports.
    fn polling(&mut self, owner: u64) -> Option<(Slot, &mut Polling)> {
        let (Slot { number, .. }, generation) = Slot::of_token(owner);
        self.sessions[number].transports.iter_mut().enumerate().find_map(|(side, one)| match &mut one.wire {
            Wire::Polls(polling) if one.generation == generation => {
                Some((Slot { number, side }, &mut **polling))
            }
            _ => None,
        })
    }

    /// Passes all output of a client to its adapter.
    pub(super) fn write_polls(&mut self, slot: Slot) {
        let now = self.clock.now();
        let session = &mut self.sessions[slot.number];
        let transport = &mut session.transports[slot.side];
        let owner = slot.token(transport.generation);
        let outgoing = slot::outgoing(&session.client, slot.side);
        let Wire::Polls(polling) = &mut transport.wire else { return };
        let replaced = (self.waiting == Waiting::Stream).then(|| polling.replace_subscriptions(outgoing));
        polling.adapter.handle_bytes(replaced.as_deref().unwrap_or(outgoing));
        let bytes = outgoing.len();
        slot::sent(&mut session.client, slot.side, now, bytes);
        self.service(slot.number, now);
        self.drive_polls(owner);
    }

    /// Carries out the outputs of an adapter.
    fn drive_polls(&mut self, owner: u64) {
        while let Some((slot, polling)) = self.polling(owner)
            && let Some(output) = polling.adapter.poll_output()
        {
            match output {
                Output::Post { id, path, token, body } => self.post(owner, id, path, &token, &body),
                Output::Abort { id } => {
                    let connection =
                        polling.remove(|request| request.id == id).and_then(|one| one.connection);
                    connection.into_iter().for_each(|connection| self.close_connection(connection));
                }
                Output::Frames(frames) if polling.subscribing.is_empty() => self.pass_frames(owner, &frames),
                Output::Frames(frames) => {
                    let frames = polling.replace_subscriptions(&frames);
                    self.pass_frames(owner, &frames);
                }
                Output::End { reason } => self.lost(slot, &reason),
            }
        }
    }

    fn post(&mut self, owner: u64, id: u64, path: &str, token: &[u8], body: &[u8]) {
        let waiting = self.waiting;
        let interval = self.poll_interval.as_nanos().max(1) as u64;
        let now = self.clock.now();
        let Some((slot, polling)) = self.polling(owner) else { return };
        let waiting = if polling.adapter.is_waiting(id) { waiting } else { Waiting::Long };
        let bytes = match waiting {
            Waiting::Long => polling.encode(path, token, Some(body)),
            Waiting::Plain => polling.encode("/v1/poll?wait=0", token, Some(body)),
            Waiting::Stream => polling.encode("/v1/updates", token, None),
        };
        polling.requests.push(Request {
            id,
            is_call: path == CALL_PATH,
            permit: None,
            bytes,
            connection: None,
            may_repeat: false,
        });
        if waiting != Waiting::Plain {
            return self.start_request(owner, id, true);
        }
        // Each session has its own phase, so that the polls of all are spread over the interval.
        let phase = throng_base::Rng::new(slot.number as u64).below(interval);
        self.delayed.push(Reverse((Instant(now.0 + interval - (now.0 + phase) % interval), owner, id)));
    }

    /// Sends the requests whose turn has come.
    pub(super) fn send_delayed(&mut self, now: Instant) {
        while let Some(&Reverse((due, owner, id))) = self.delayed.peek()
            && due <= now
        {
            self.delayed.pop();
            self.start_request(owner, id, true);
        }
    }

    fn start_request(&mut self, owner: u64, id: u64, may_reuse: bool) {
        let Some((slot, polling)) = self.polling(owner) else { return };
        let Some(mut request) = polling.remove(|request| request.id == id) else { return };
        let endpoint = Arc::clone(&polling.endpoint);
        let own = polling.idle.take_if(|_| may_reuse && !request.is_call);
        let address = match self.address(&endpoint, owner) {
            Ok(address) => address,
            Err(error) => return self.lost(slot, &error.to_string()),
        };
        if request.is_call {
            request.permit = request.permit.or_else(|| self.http.permit_call(address));
        }
        if request.is_call && request.permit.is_none() {
            self.delayed.push(Reverse((self.clock.now() + CALL_PAUSE, owner, id)));
        } else {
            let idle = if may_reuse && request.is_call { self.http.take_shared(address) } else { own };
            match self.send_request(idle, (slot.number, owner), &endpoint, request.bytes.clone()) {
                Ok(connection) => {
                    request.connection = Some(connection);
                    request.may_repeat = idle == request.connection;
                }
                Err(error) => return self.lost(slot, &error.to_string()),
            }
        }
        self.polling(owner).expect("sending ends no transport").1.requests.push(request);
    }

    pub(super) fn responded(&mut self, owner: u64, connection: u64, response: Response) {
        let Some((_, polling)) = self.polling(owner) else { return self.close_connection(connection) };
        let Some(request) = polling.remove(|request| request.connection == Some(connection)) else { return };
        // The adapter takes the end of a stream for an invalid response, so the session is lost.
        let Response { status, retry_after, body, .. } = response;
        polling.adapter.handle_response(request.id, status, retry_after, Bytes::from(body));
        let spare = if request.is_call { Some(connection) } else { polling.idle.replace(connection) };
        let endpoint = Arc::clone(&polling.endpoint);
        if let Some((spare, address)) =
            spare.and_then(|spare| Some((spare, self.address(&endpoint, owner).ok()?)))
        {
            self.share_connection(address, spare);
        }
        self.drive_polls(owner);
    }

    /// Passes frames to the client.
    pub(super) fn pass_frames(&mut self, owner: u64, frames: &[u8]) {
        let now = self.clock.now();
        let Some((slot, _)) = self.polling(owner) else { return };
        slot::bytes(&mut self.sessions[slot.number].client, slot.side, now, &mut frames.to_vec());
        self.service(slot.number, now);
    }

    pub(super) fn request_failed(&mut self, owner: u64, connection: u64, error: &io::Error) {
        let Some((slot, polling)) = self.polling(owner) else { return };
        match polling.requests.iter().find(|request| request.connection == Some(connection)) {
            Some(&Request { id, may_repeat: true, .. }) => self.start_request(owner, id, false),
            _ => self.lost(slot, &error.to_string()),
        }
    }

    /// Closes the connections of a transport that has ended. If `last_bytes` has a CLOSE, one more call carries it.
    pub(super) fn end_polls(&mut self, mut polling: Polling, owner: u64, last_bytes: &[u8]) {
        let connections =
            polling.requests.iter().filter_map(|request| request.connection).chain(polling.idle);
        connections.for_each(|connection| self.close_connection(connection));
        polling.adapter.handle_bytes(last_bytes);
        while !last_bytes.is_empty()
            && let Some(output) = polling.adapter.poll_output()
        {
            if let Output::Post { path: CALL_PATH, token, body, .. } = output {
                let number = Slot::of_token(owner).0.number;
                let bytes = polling.encode(CALL_PATH, &token, Some(&body));
                let _ = self.send_request(None, (number, owner), &polling.endpoint, bytes); // best effort
            }
        }
    }
}
