//! HTTP/1.1 connections in the fleet's loop, for sessions that poll. Each carries one request at a time.

use std::collections::HashMap;
use std::io::{self, IoSlice};
use std::net::SocketAddr;
use std::rc::Rc;
use std::time::Duration;

use throng_client_core::Endpoint;
use throng_client_core::limits::POLL_RESPONSE_MAX;
use throng_runtime::tls::Tunnel;
use throng_runtime::tls::traffic::CONTENT_BYTES_MAX;
use throng_runtime::{ConnectOptions, Event, Interest, Read, Socket, Write};

use super::wire::Wire;
use super::{Fleet, SessionNo};
use crate::identity;
use crate::limits::{CALLS_MAX, SESSIONS_PER_SOURCE};

/// Set in the tokens of these connections, and never in those of sessions.
pub(super) const HTTP: u64 = 1 << 63;

/// The connections of all sessions, by their tokens.
#[derive(Default)]
pub(super) struct Connections {
    all: HashMap<u64, Connection>,
    /// Idle connections for the calls of any session, oldest first. A second one for each session would double the gateway's
    /// descriptors.
    shared: Vec<(SocketAddr, u64)>,
    /// For each gateway, the value of which every call in flight holds a clone.
    calls: HashMap<SocketAddr, Rc<()>>,
    opened: u64,
}

/// Counts a call as in flight until it is dropped.
pub(super) struct CallPermit {
    _count: Rc<()>,
}

impl Connections {
    /// Whether any request lacks its response.
    pub(super) fn is_busy(&self) -> bool {
        self.all.values().any(|connection| connection.owner.is_some())
    }

    /// Whether a part of the request on this connection is not written yet.
    pub(super) fn has_unsent(&self, token: u64) -> bool {
        self.all.get(&token).is_some_and(|connection| !connection.unsent.is_empty())
    }

    /// Returns `None` if a gateway has too many calls in flight. Each has its own limit, so that one that does not answer cannot
    /// hold up the sessions of the others.
    pub(super) fn permit_call(&mut self, gateway: SocketAddr) -> Option<CallPermit> {
        let calls = self.calls.entry(gateway).or_default();
        (Rc::strong_count(calls) <= CALLS_MAX).then(|| CallPermit { _count: Rc::clone(calls) })
    }

    /// Takes a shared connection to this address.
    pub(super) fn take_shared(&mut self, address: SocketAddr) -> Option<u64> {
        let at = self.shared.iter().rposition(|(own, _)| *own == address)?;
        Some(self.shared.remove(at).1)
    }
}

struct Connection {
    socket: Socket,
    tls: Option<Box<Tunnel>>,
    /// The token of the slot whose request is in flight.
    owner: Option<u64>,
    unsent: Vec<u8>,
    response: Response,
}

/// A response, which may be incomplete.
#[derive(Default)]
pub(super) struct Response {
    input: Vec<u8>,
    /// 0 until the head is complete.
    pub(super) status: u16,
    pub(super) retry_after: Option<Duration>,
    /// `None` for a body in chunks.
    length: Option<usize>,
    /// Whether the body consists of server-sent events.
    is_stream: bool,
    pub(super) body: Vec<u8>,
    pub(super) is_complete: bool,
}

impl Response {
    /// Parses the input. Returns `None` if it is invalid or too long.
    fn advance(&mut self) -> Option<()> {
        (self.input.len() + self.body.len() <= POLL_RESPONSE_MAX).then_some(())?;
        if self.status == 0 {
            let Some(end) = find(&self.input, b"\r\n\r\n") else { return Some(()) };
            let head = str::from_utf8(&self.input[..end]).ok()?;
            let number = |wanted: &str| {
                let mut fields = head.lines().filter_map(|line| line.split_once(':'));
                fields.find(|(name, _)| name.eq_ignore_ascii_case(wanted))?.1.trim().parse::<u32>().ok()
            };
            self.length = number("content-length").map(|length| length as usize);
            self.retry_after = number("retry-after").map(|seconds| Duration::from_secs(seconds.into()));
            self.is_stream = head.contains("text/event-stream");
            self.status = head.strip_prefix("HTTP/1.1 ")?.get(..3)?.parse().ok()?;
            self.input.drain(..end + 4);
        }
        if let Some(length) = self.length {
            self.body.append(&mut self.input);
            self.is_complete = self.body.len() >= length;
        }
        while let Some(end) = find(&self.input, b"\r\n") {
            let size = u32::from_str_radix(str::from_utf8(&self.input[..end]).ok()?, 16).ok()? as usize;
            let Some(chunk) = self.input.get(end + 2..end + size + 4) else { break };
            self.body.extend_from_slice(&chunk[..size]);
            self.input.drain(..end + size + 4);
            self.is_complete = size == 0;
        }
        Some(())
    }
}

pub(super) fn find(bytes: &[u8], wanted: &[u8]) -> Option<usize> {
    bytes.windows(wanted.len()).position(|window| window == wanted)
}

impl Fleet {
    /// Sends a request over `idle`, or else over a new connection. Returns the token of the connection.
    pub(super) fn send_request(
        &mut self,
        idle: Option<u64>,
        (number, owner): (SessionNo, u64),
        endpoint: &Endpoint,
        unsent: Vec<u8>,
    ) -> io::Result<u64> {
        if let Some(token) = idle
            && let Some(connection) = self.http.all.get_mut(&token)
        {
            connection.owner = Some(owner);
            connection.unsent = unsent.clone();
            match self.write_request(token) {
                Ok(()) => return Ok(token),
                Err(_) => self.close_connection(token),
            }
        }
        // A gateway accepts 32 requests of an address at a time, so each session has its own address on loopback.
        let address = self.address(endpoint, owner)?;
        let place = self.sessions_before + number;
        let index = if self.first_source.is_some() { place } else { place * SESSIONS_PER_SOURCE };
        let options = ConnectOptions { source: identity::source(address, index, self.first_source) };
        let stream = throng_runtime::connect(address, options)?;
        let tls = self.tunnel(number, endpoint)?;
        self.http.opened += 1;
        // The lower half stays below the value that the poller reserves.
        let token = HTTP | self.http.opened >> 31 << 32 | self.http.opened & 0x7fff_ffff;
        let socket = self.sockets.adopt(stream, token, Interest::Write)?;
        let connection =
            Connection { socket, tls, owner: Some(owner), unsent, response: Response::default() };
        self.http.all.insert(token, connection);
        Ok(token)
    }

    /// Leaves an idle connection to the calls of all sessions.
    pub(super) fn share_connection(&mut self, address: SocketAddr, token: u64) {
        self.http.shared.push((address, token));
        if self.http.shared.len() > CALLS_MAX {
            self.close_connection(self.http.shared[0].1);
        }
    }

    pub(super) fn close_connection(&mut self, token: u64) {
        if let Some(connection) = self.http.all.remove(&token) {
            self.http.shared.retain(|(_, own)| *own != token);
            self.sockets.release(connection.socket);
        }
    }

    pub(super) fn connection_event(&mut self, event: Event) {
        let token = event.token;
        let Some(connection) = self.http.all.get(&token) else { return };
        let owner = connection.owner;
        let read = if event.readable || event.broken { self.read_response(token) } else { Ok(()) };
        let result = read.and_then(|()| self.write_request(token));
        let connection = self.http.all.get_mut(&token).expect("it was there above");
        let response = &mut connection.response;
        match (owner, result) {
            (Some(owner), _) if response.is_complete => {
                connection.owner = None;
                let response = core::mem::take(response);
                self.responded(owner, token, response);
            }
            (Some(owner), Ok(())) if response.is_stream => {
                let events = super::polls::take_events(&mut response.body);
                self.pass_frames(owner, &events);
            }
            (_, Ok(())) => {}
            (_, Err(error)) => {
                self.close_connection(token);
                owner.into_iter().for_each(|owner| self.request_failed(owner, token, &error));
            }
        }
    }

    fn read_response(&mut self, token: u64) -> io::Result<()> {
        let Some(Connection { socket, tls, response, .. }) = self.http.all.get_mut(&token) else {
            return Ok(());
        };
        let bytes = match self.sockets.read(socket, &mut self.buffer)? {
            Read::Bytes(bytes) => &mut self.buffer[..bytes],
            Read::Blocked => return Ok(()),
            Read::Closed => return Err(io::Error::other("closed by the server")),
        };
        self.traffic.received_bytes += bytes.len() as u64;
        match tls {
            Some(tunnel) => {
                tunnel
                    .receive(bytes, |data| response.input.extend_from_slice(data))
                    .map_err(io::Error::other)?;
            }
            None => response.input.extend_from_slice(bytes),
        }
        response.advance().ok_or_else(|| io::Error::other("invalid HTTP response"))
    }

    /// Writes as much as the socket accepts, and waits for its next event.
    fn write_request(&mut self, token: u64) -> io::Result<()> {
        let Some(Connection { socket, tls, unsent, .. }) = self.http.all.get_mut(&token) else {
            return Ok(());
        };
        let is_blocked = loop {
            if let Some(tunnel) = tls
                && !(tunnel.is_handshaking() || unsent.is_empty())
                && tunnel.unsent().is_empty()
            {
                let record = unsent.drain(..unsent.len().min(CONTENT_BYTES_MAX));
                tunnel.encrypt(record.as_slice()).map_err(io::Error::other)?;
            }
            let bytes = tls.as_ref().map_or(&unsent[..], |tunnel| tunnel.unsent());
            if bytes.is_empty() {
                break false;
            }
            let Write::Bytes(written) = self.sockets.writev(socket, &[IoSlice::new(bytes)])? else {
                break true;
            };
            self.traffic.sent_bytes += written as u64;
            match tls {
                Some(tunnel) => tunnel.advance(written),
                None => *unsent = unsent.split_off(written),
            }
        };
        self.sockets.watch(socket, token, Wire::interest(is_blocked, false))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gateway_that_does_not_answer_holds_up_only_its_own_calls() {
        let [silent, healthy] = [1, 2].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let mut connections = Connections::default();
        let mut calls = Vec::from_iter((0..=CALLS_MAX).map_while(|_| connections.permit_call(silent)));
        assert_eq!(calls.len(), CALLS_MAX);
        assert!(connections.permit_call(healthy).is_some());
        calls.pop();
        assert!(connections.permit_call(silent).is_some());
    }

    #[test]
    fn a_response_ends_with_its_length_or_its_last_chunk() {
        let chunks = "HTTP/1.1 503 No\r\nRetry-After: 7\r\n\r\n2\r\na\n\r\n1\r\nb\r\n0\r\n\r\n";
        for text in ["HTTP/1.1 503 No\r\nretry-after: 7\r\nContent-Length: 3\r\n\r\na\nb", chunks] {
            let mut response = Response::default();
            for byte in text.bytes() {
                assert!(!response.is_complete);
                response.input.push(byte);
                response.advance().expect("valid");
            }
            let Response { status, retry_after, body, is_complete, .. } = response;
            assert_eq!(
                (status, retry_after, &body[..], is_complete),
                (503, Some(Duration::from_secs(7)), &b"a\nb"[..], true)
            );
        }
    }
}
