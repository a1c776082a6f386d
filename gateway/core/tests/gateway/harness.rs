//! The test harness: a gateway, its driver, clients, and a router that keeps channels in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use throng_base::Instant;
use throng_gateway_core::{Applicant, Claims, Denial, Gateway, GatewayConfig, Output, SessionKey, Transport};
use throng_wire::event::{EventKind, Membership};
use throng_wire::frame::{
    Auth, ChannelClass, Consent, Done, Fetch, Frame, Hello, InboxFlags, Mark, Page, PresenceStatus,
    Published, Read, Register, Registered, Split, Subscribe, Subscribed, SyncEntry, Synced, UserPresence,
    Users, Watch, split,
};
use throng_wire::link::{Answer, Op, Refusal, Reply, Request, SessionRef, ToGateway, ToRouter};
use throng_wire::{
    Attempt, Attributes, AttributesRef, ChannelId, ClientMsgId, Code, DeviceId, Epoch, Event, MemberNo,
    NodeId, Origin, Reach, RequestId, Seq, ServerTs, ShardId, Tenant, UserId, UserSeq,
};
use throng_ws::{Decoder, Header, Item, Kind, Limits, Opcode, Role, apply_mask, encode_header};

use crate::show::show;

pub(crate) const NODE: NodeId = NodeId(1);
pub(crate) const OTHER: NodeId = NodeId(2);
pub(crate) const SHARDS: u32 = 4;
pub(crate) const WALL_MS: u64 = 1_700_000_000_000;
pub(crate) const LOCALHOST: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

/// Returns the id of test channel `n`.
pub(crate) fn channel(n: u8) -> ChannelId {
    ChannelId([n; 16])
}

pub(crate) fn user(name: &str) -> UserId {
    UserId::of("test", name)
}

/// The view of one client.
pub(crate) struct Client {
    pub(crate) transport: Transport,
    decoder: Decoder,
    raw: Vec<u8>,
    stream: Vec<u8>,
    /// The start of a text message.
    text: Vec<u8>,
    /// The HTTP response, once it is complete.
    pub(crate) http: Option<String>,
    /// Close code of the WebSocket.
    pub(crate) websocket_close: Option<u16>,
    /// Number of WebSocket pings received.
    pub(crate) pings: usize,
    pub(crate) pongs: Vec<Vec<u8>>,
    frames: Vec<String>,
    /// The last page that has arrived.
    pub(crate) page: Option<Page>,
    pub(crate) heartbeat_ms: u32,
}

/// The gateway with everything that it talks to.
pub(crate) struct World {
    pub(crate) gateway: Gateway,
    pub(crate) now: Instant,
    pub(crate) router: FakeRouter,
    /// Whether `router` answers requests immediately. If not, they are kept in `asked`.
    pub(crate) is_answering: bool,
    pub(crate) asked: Vec<(NodeId, ToRouter)>,
    /// Whether tokens are checked immediately. If not, they are kept in `shown`.
    pub(crate) is_checking: bool,
    shown: Vec<(SessionKey, Vec<u8>)>,
    pub(crate) clients: BTreeMap<SessionKey, Client>,
    /// Sessions whose transport accepts no bytes.
    pub(crate) stuck: BTreeSet<SessionKey>,
    pub(crate) closed: Vec<(SessionKey, Code)>,
    pub(crate) aborted: Vec<SessionKey>,
    /// Connections for the HTTP service: the peer and what was received.
    pub(crate) handed_over: Vec<(IpAddr, Vec<u8>)>,
    /// Reports of answered or failed messages.
    pub(crate) sent: Vec<throng_gateway_core::SendReport>,
    /// Results of requests without a session, by ticket.
    pub(crate) answered: Vec<(u64, Result<Answer, Refusal>)>,
    /// The result of checking each token.
    tokens: BTreeMap<Vec<u8>, Result<Claims, Denial>>,
    /// Log lines about refused clients: the reason, and the number of refusals that were not logged.
    pub(crate) denied: Vec<(Denial, u64)>,
    /// Whether the last of these reports had an address, and its detail.
    pub(crate) denied_who: (bool, String),
    pub(crate) next_device: u64,
    /// The tenant for new tokens.
    pub(crate) tenant: Tenant,
    /// When new tokens are issued.
    pub(crate) issued_s: u32,
    /// Whether new tokens belong to accounts.
    pub(crate) is_account: bool,
}

impl World {
    pub(crate) fn new() -> Self {
        Self::with(GatewayConfig { shards: SHARDS, ..GatewayConfig::default() })
    }

    /// Creates a gateway with one node that leads all shards.
    pub(crate) fn with(config: GatewayConfig) -> Self {
        let mut world = Self::without_router(config);
        world.gateway.handle_router_up(world.now, NODE);
        world.lead_all(NODE, 1);
        world
    }

    pub(crate) fn without_router(config: GatewayConfig) -> Self {
        let now = Instant::from_millis(1_000);
        let mut gateway = Gateway::new(config, 7, now);
        gateway.handle_wall_clock(now, WALL_MS);
        Self {
            gateway,
            now,
            router: FakeRouter::default(),
            is_answering: true,
            asked: Vec::new(),
            is_checking: true,
            shown: Vec::new(),
            clients: BTreeMap::new(),
            stuck: BTreeSet::new(),
            closed: Vec::new(),
            aborted: Vec::new(),
            handed_over: Vec::new(),
            sent: Vec::new(),
            answered: Vec::new(),
            tokens: BTreeMap::new(),
            denied: Vec::new(),
            denied_who: Default::default(),
            next_device: 1,
            tenant: Tenant(0),
            issued_s: 0,
            is_account: false,
        }
    }

    pub(crate) fn lead_all(&mut self, node: NodeId, term: u64) {
        let shards = (0..SHARDS).map(|shard| (ShardId(shard), Some(node), term)).collect();
        self.router_says(node, ToGateway::Leads { shards });
    }

    pub(crate) fn router_says(&mut self, node: NodeId, message: ToGateway) {
        self.gateway.handle_router(self.now, node, message);
        self.pump();
    }

    pub(crate) fn connect(&mut self, transport: Transport) -> SessionKey {
        self.connect_from(LOCALHOST, transport)
    }

    pub(crate) fn connect_from(&mut self, peer: IpAddr, transport: Transport) -> SessionKey {
        let key = self.gateway.handle_connect(self.now, transport, peer).expect("room");
        self.clients.insert(key, Client::new(transport));
        key
    }

    /// Opens an authenticated session on a stream.
    pub(crate) fn login(&mut self, name: &str) -> SessionKey {
        let key = self.connect(Transport::Stream);
        self.log_in(key, name);
        assert_eq!(self.received(key), ["WELCOME throng"]);
        key
    }

    /// Opens an authenticated session on a WebSocket.
    pub(crate) fn login_websocket(&mut self, name: &str) -> SessionKey {
        let key = self.connect(Transport::WebSocket);
        self.bytes(key, UPGRADE.as_bytes());
        self.log_in(key, name);
        assert_eq!(self.received(key), ["WELCOME throng"]);
        key
    }

    /// Begins a session for polls, while other loops have `elsewhere` sessions.
    pub(crate) fn attach(
        &mut self,
        client: IpAddr,
        is_successor: bool,
        elsewhere: u64,
    ) -> Result<SessionKey, Code> {
        let token = self.token("poller", 3_600_000);
        let applicant = Applicant { claims: self.tokens[&token].expect("valid"), client, is_successor };
        let key = self.gateway.handle_attach(self.now, applicant, elsewhere)?;
        self.clients.insert(key, Client::new(Transport::Stream));
        self.pump();
        assert_eq!(self.received(key), ["WELCOME throng"]);
        Ok(key)
    }

    /// Sends HELLO and AUTH together.
    pub(crate) fn log_in(&mut self, key: SessionKey, name: &str) {
        let token = self.token(name, 3_600_000);
        let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" });
        let auth = Frame::Auth(Auth { token: &token, ticket: &[], is_invisible: false });
        self.send_all(key, &[hello, auth]);
    }

    /// Creates a token that is valid for `left_ms` from now.
    pub(crate) fn token(&mut self, name: &str, left_ms: u64) -> Vec<u8> {
        let device = DeviceId(self.next_device);
        self.next_device += 1;
        let wall_ms = WALL_MS + self.now.as_millis() - 1_000;
        let claims = Claims {
            tenant: self.tenant,
            user: user(name),
            device,
            expires_ms: wall_ms + left_ms,
            issued_s: self.issued_s,
            is_account: self.is_account,
            reach: Reach::Usual,
        };
        let token = format!("{name}/{device}/{}", self.tokens.len()).into_bytes();
        self.tokens.insert(token.clone(), Ok(claims));
        token
    }

    /// Creates a token that the driver refuses.
    pub(crate) fn bad_token(&mut self, denial: Denial) -> Vec<u8> {
        let token = denial.label().to_owned().into_bytes();
        self.tokens.insert(token.clone(), Err(denial));
        token
    }

    pub(crate) fn send(&mut self, key: SessionKey, frame: Frame<'_>) {
        self.send_all(key, &[frame]);
    }

    /// Sends several frames in one message.
    pub(crate) fn send_all(&mut self, key: SessionKey, frames: &[Frame<'_>]) {
        let mut bytes = BytesMut::new();
        frames.iter().for_each(|frame| frame.encode(&mut bytes));
        self.payload(key, &bytes);
    }

    /// Sends bytes as the payload of one message.
    pub(crate) fn payload(&mut self, key: SessionKey, payload: &[u8]) {
        match self.clients[&key].transport {
            Transport::Stream => self.bytes(key, payload),
            Transport::WebSocket | Transport::Json => self.bytes(key, &masked(Opcode::Binary, true, payload)),
        }
    }

    /// Sends raw bytes.
    pub(crate) fn bytes(&mut self, key: SessionKey, bytes: &[u8]) {
        self.gateway.handle_bytes(self.now, key, &mut bytes.to_vec());
        self.pump();
    }

    /// Takes the frames received since the last call.
    pub(crate) fn received(&mut self, key: SessionKey) -> Vec<String> {
        std::mem::take(&mut self.clients.get_mut(&key).expect("a client").frames)
    }

    pub(crate) fn disconnect(&mut self, key: SessionKey) {
        self.gateway.handle_disconnect(self.now, key);
        self.pump();
    }

    /// Advances the time and runs every timer that is due on the way.
    pub(crate) fn pass(&mut self, duration: Duration) {
        let end = self.now + duration;
        while let Some(due) = self.gateway.poll_timeout().filter(|due| *due <= end) {
            self.now = self.now.max(due);
            self.gateway.handle_timeout(self.now);
            self.pump();
        }
        self.now = end;
        self.gateway.handle_timeout(end);
        self.pump();
    }

    /// Advances the time while the client sends often enough to stay connected.
    pub(crate) fn pass_alive(&mut self, key: SessionKey, duration: Duration) {
        let end = self.now + duration;
        while self.now < end {
            self.pass(Duration::from_secs(1).min(end - self.now));
            self.send(key, Frame::Ping(throng_wire::frame::Ping { wants_answer: false, nonce: 0 }));
        }
    }

    /// Plays the driver: carries out all outputs.
    pub(crate) fn pump(&mut self) {
        while let Some(output) = self.gateway.poll_output() {
            match output {
                Output::Write { session } => self.write(session),
                Output::Close { session, code } => {
                    self.closed.push((session, code));
                    self.write(session);
                }
                Output::Abort { session } => self.aborted.push(session),
                Output::HandOver { session, peer } => {
                    let received = self.gateway.take_request(session).expect("still open");
                    self.gateway.handle_disconnect(self.now, session);
                    self.handed_over.push((peer, received));
                }
                Output::Authenticate { session, token, .. } if self.is_checking => {
                    self.check(session, &token);
                }
                Output::Authenticate { session, token, .. } => self.shown.push((session, token)),
                Output::ToRouter { node, message } if self.is_answering => {
                    let messages = self.router.handle(message);
                    self.gateway.handle_router_batch(self.now, node, messages);
                }
                Output::ToRouter { node, message } => self.asked.push((node, message)),
                Output::Sent { report } => self.sent.push(report),
                Output::Answered { ticket, result } => self.answered.push((ticket, result)),
                Output::Denied { denial, peer, detail, others } => {
                    self.denied.push((denial, others));
                    self.denied_who = (peer.is_some(), detail);
                }
            }
        }
    }

    fn check(&mut self, key: SessionKey, token: &[u8]) {
        let verdict = self.tokens.get(token).copied().unwrap_or(Err(Denial::TokenSignature));
        self.gateway.handle_authenticated(self.now, key, verdict, &[]);
    }

    /// Checks the tokens in `shown`, and every later one immediately.
    pub(crate) fn check_all(&mut self) {
        self.is_checking = true;
        for (key, token) in std::mem::take(&mut self.shown) {
            self.check(key, &token);
        }
        self.pump();
    }

    /// Lets a stuck client read again.
    pub(crate) fn unstick(&mut self, key: SessionKey) {
        self.stuck.remove(&key);
        self.write(key);
        self.pump();
    }

    /// Lets a stuck client read this many bytes.
    pub(crate) fn read_some(&mut self, key: SessionKey, bytes: usize) {
        let mut out = Vec::new();
        self.gateway.pull(self.now, key, &mut out, bytes);
        self.clients.get_mut(&key).expect("a client").receive(&out);
        self.pump();
    }

    fn write(&mut self, key: SessionKey) {
        if self.stuck.contains(&key) {
            return;
        }
        let client = self.clients.get_mut(&key).expect("a client");
        loop {
            let mut out = Vec::new();
            // An odd size, so that writes end anywhere in a frame.
            let taken = self.gateway.pull(self.now, key, &mut out, 997);
            if taken == 0 {
                break;
            }
            client.receive(&out);
        }
    }

    /// Takes the messages to routers since the last call.
    pub(crate) fn asked(&mut self) -> Vec<(NodeId, ToRouter)> {
        std::mem::take(&mut self.asked)
    }

    /// Takes the requests to routers since the last call.
    pub(crate) fn requests(&mut self) -> Vec<(NodeId, Request)> {
        let requests = self.asked().into_iter().filter_map(|(node, message)| match message {
            ToRouter::Request(request) => Some((node, request)),
            _ => None,
        });
        requests.collect()
    }

    pub(crate) fn reply(&mut self, node: NodeId, id: u64, result: Result<Answer, Refusal>) {
        self.router_says(node, ToGateway::Reply(Reply { id, result }));
    }

    /// Answers the requests in `asked`, and every later one immediately.
    pub(crate) fn answer_all(&mut self) {
        self.is_answering = true;
        for (node, message) in self.asked() {
            let messages = self.router.handle(message);
            self.gateway.handle_router_batch(self.now, node, messages);
        }
        self.pump();
    }

    pub(crate) fn subscribe(&mut self, key: SessionKey, request: u64, n: u8) {
        let subscribe =
            Subscribe { channel: channel(n), after: Seq(0), epoch: Epoch(1), wants_digests: false };
        self.send(key, Frame::Request(RequestId(request), subscribe.into()));
    }

    /// Delivers an event as if a user on another gateway had sent it.
    pub(crate) fn event(&mut self, n: u8, text: &str) {
        let message = self.router.event(n, EventKind::MESSAGE, Bytes::copy_from_slice(text.as_bytes()), None);
        self.router_says(NODE, message);
    }
}

pub(crate) const UPGRADE: &str = "GET /v1/ws HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n\
    Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\
    Sec-WebSocket-Protocol: throng.v1.bin\r\n\r\n";

/// Encodes a WebSocket frame from a client.
pub(crate) fn masked(opcode: Opcode, fin: bool, payload: &[u8]) -> Vec<u8> {
    let key = [0x11, 0x22, 0x33, 0x44];
    let mut out = Vec::new();
    encode_header(&mut out, Header { fin, opcode, len: payload.len(), mask: Some(key) });
    let at = out.len();
    out.extend_from_slice(payload);
    let _ = apply_mask(&mut out[at..], key);
    out
}

impl Client {
    fn new(transport: Transport) -> Self {
        Self {
            transport,
            decoder: Decoder::new(Role::Client),
            raw: Vec::new(),
            stream: Vec::new(),
            text: Vec::new(),
            http: None,
            websocket_close: None,
            pings: 0,
            pongs: Vec::new(),
            frames: Vec::new(),
            page: None,
            heartbeat_ms: 0,
        }
    }

    fn receive(&mut self, bytes: &[u8]) {
        match self.transport {
            Transport::Stream => self.stream.extend_from_slice(bytes),
            _ => {
                self.raw.extend_from_slice(bytes);
                self.receive_websocket();
            }
        }
        while let Split::Frame { consumed, payload } = split(&self.stream, 4 << 20).expect("well formed") {
            let payload = &self.stream[payload];
            match Frame::decode(payload) {
                Ok(Some(Frame::Answer(_, Answer::Page(page)))) => self.page = Some(page),
                Ok(Some(Frame::Welcome(welcome))) => self.heartbeat_ms = welcome.heartbeat_ms,
                _ => {}
            }
            self.frames.push(show(payload));
            self.stream.drain(..consumed);
        }
    }

    fn receive_websocket(&mut self) {
        if self.http.is_none() {
            let Some(end) = self.raw.windows(4).position(|four| four == b"\r\n\r\n") else { return };
            let head: Vec<u8> = self.raw.drain(..end + 4).collect();
            self.http = Some(String::from_utf8(head).expect("ASCII"));
        }
        if !self.http.as_ref().is_some_and(|head| head.starts_with("HTTP/1.1 101")) {
            self.raw.clear(); // the body of a refusal, which is plain text
            return;
        }
        let limits = Limits::new(4 << 20);
        while let Some((consumed, item)) =
            self.decoder.decode(&mut self.raw, &limits).expect("a legal server")
        {
            match item {
                Item::Data { kind: Kind::Text, payload, end } => {
                    self.text.extend_from_slice(&self.raw[payload]);
                    let text = end.then(|| String::from_utf8(std::mem::take(&mut self.text)).expect("UTF-8"));
                    self.frames.extend(text);
                }
                Item::Data { payload, .. } => self.stream.extend_from_slice(&self.raw[payload]),
                Item::Pong(payload) => self.pongs.push(self.raw[payload].to_vec()),
                Item::Ping(_) => self.pings += 1,
                Item::Close { code, .. } => self.websocket_close = code,
            }
            self.raw.drain(..consumed);
        }
    }
}

/// A fake router: one node that leads all shards and keeps channels, members and registrations in memory.
#[derive(Default)]
pub(crate) struct FakeRouter {
    pub(crate) members: BTreeMap<ChannelId, Vec<UserId>>,
    pub(crate) heads: BTreeMap<ChannelId, Seq>,
    /// Channels that the gateway is subscribed to.
    pub(crate) subscribed: BTreeSet<ChannelId>,
    pub(crate) registered: BTreeMap<SessionRef, UserId>,
    pub(crate) user_seq: UserSeq,
    pub(crate) renewed: u64,
}

impl FakeRouter {
    pub(crate) fn add(&mut self, n: u8, names: &[&str]) {
        self.members.entry(channel(n)).or_default().extend(names.iter().map(|name| user(name)));
    }

    /// Drops everything that is lost when a leader dies.
    pub(crate) fn forget_soft_state(&mut self) {
        self.subscribed.clear();
        self.registered.clear();
    }

    pub(crate) fn head(&self, n: u8) -> Seq {
        self.heads.get(&channel(n)).copied().unwrap_or_default()
    }

    /// Appends an event to a channel.
    pub(crate) fn event(
        &mut self,
        n: u8,
        kind: EventKind,
        body: Bytes,
        from: Option<(UserId, Origin)>,
    ) -> ToGateway {
        let id = channel(n);
        let head = self.heads.entry(id).or_default();
        *head = head.next();
        let sender = from.map_or(UserId::NIL, |(user, _)| user);
        let origin = from.map(|(_, origin)| origin);
        let event = Event {
            seq: *head,
            kind,
            sender: MemberNo(1),
            ts: ServerTs(1),
            origin,
            attributes: Attributes::NONE,
            body,
        };
        ToGateway::Deliver { channel: id, event, sender }
    }

    /// Removes a member and returns the LEFT event.
    pub(crate) fn leave(&mut self, n: u8, name: &str) -> ToGateway {
        let members = self.members.entry(channel(n)).or_default();
        members.retain(|member| *member != user(name));
        let body = Membership { user: user(name), member: MemberNo(1) }.encode();
        self.event(n, EventKind::LEFT, body, None)
    }

    pub(crate) fn handle(&mut self, message: ToRouter) -> Vec<ToGateway> {
        match message {
            ToRouter::Unsubscribe { channel } => {
                self.subscribed.remove(&channel);
                Vec::new()
            }
            ToRouter::Unregister { session, .. } => {
                self.registered.remove(&session);
                Vec::new()
            }
            ToRouter::Typing { .. }
            | ToRouter::Audience { .. }
            | ToRouter::Report { .. }
            | ToRouter::PushOffer
            | ToRouter::SharePresence { .. }
            | ToRouter::Push { .. } => Vec::new(),
            ToRouter::Presence { tenant, users } => {
                let is_online = |user: &UserId| self.registered.values().any(|other| other == user);
                let state = |user: UserId| UserPresence {
                    user,
                    status: if is_online(&user) { PresenceStatus::Online } else { PresenceStatus::Offline },
                    last_active_at: ServerTs(1),
                };
                vec![ToGateway::Presence { tenant, users: users.into_iter().map(state).collect() }]
            }
            ToRouter::Request(request) => self.request(request),
            ToRouter::Unknown { .. } => Vec::new(),
        }
    }

    fn request(&mut self, request: Request) -> Vec<ToGateway> {
        let mut out = Vec::new();
        let result = match request.op {
            Op::Watch(Watch { users }) => {
                let users = users.into_iter().filter(|other| *other != user("stranger")).collect();
                Ok(Answer::Users(Users { users }))
            }
            Op::Register(Register { session, .. }) => {
                self.registered.insert(session, request.user);
                Ok(Answer::Registered(Registered { user_seq: self.user_seq, hides_reads: false }))
            }
            Op::Read(Read { channel, mark, .. }) => {
                self.user_seq = UserSeq(self.user_seq.0 + 1);
                let entry = entry(channel, mark, self.user_seq);
                let sessions = self.registered.iter().filter(|(_, user)| **user == request.user);
                out.extend(sessions.map(|(&session, _)| ToGateway::ReadUpdate { session, entry }));
                Ok(Answer::Done(Done))
            }
            Op::Listen(_) => {
                Ok(Answer::Registered(Registered { user_seq: self.user_seq, hides_reads: false }))
            }
            Op::CheckToken(_) => Ok(Answer::Done(Done)),
            Op::SharePage(_) => Err(Refusal::new(Code::LIMIT, 0)),
            Op::Sync(_) => {
                Ok(Answer::Synced(Synced { cursor: self.user_seq, more: false, entries: Vec::new() }))
            }
            op => self.channel_op(request.user, request.device, op, &mut out),
        };
        out.push(ToGateway::Reply(Reply { id: request.id, result }));
        out
    }

    fn channel_op(
        &mut self,
        user: UserId,
        device: DeviceId,
        op: Op,
        out: &mut Vec<ToGateway>,
    ) -> Result<Answer, Refusal> {
        let id = match &op {
            Op::Publish { channel, .. }
            | Op::Subscribe(Subscribe { channel, .. })
            | Op::Fetch(Fetch { channel, .. }) => *channel,
            _ => return Err(Refusal::new(Code::UNSUPPORTED, 0)),
        };
        if !self.members.get(&id).is_some_and(|members| members.contains(&user)) {
            return Err(Refusal::new(Code::NOT_FOUND, 0));
        }
        let n = id.0[0];
        match op {
            Op::Publish { client_msg_id, body, kind, .. } => {
                let origin = Origin { device, client_msg_id };
                let event = self.event(n, kind, body, Some((user, origin)));
                out.extend(self.subscribed.contains(&id).then_some(event));
                Ok(Answer::Published(Published { seq: self.head(n), ts: ServerTs(1), duplicate: false }))
            }
            Op::Subscribe(_) => {
                self.renewed += 1;
                self.subscribed.insert(id);
                Ok(Answer::Subscribed(Subscribed {
                    channel: id,
                    messages: 0,
                    head: self.head(n),
                    member: MemberNo(1),
                }))
            }
            _ => Ok(Answer::Page(Page {
                channel: id,
                messages: 0,
                head: self.head(n),
                events: Vec::new(),
                changes: Vec::new(),
            })),
        }
    }
}

/// The inbox entry of a group that was read up to its head.
fn entry(channel: ChannelId, read: Mark, user_seq: UserSeq) -> SyncEntry {
    let class = ChannelClass::Group;
    let peer = UserId::NIL;
    let head = read.seq;
    let messages = read.messages;
    let flags = InboxFlags::default();
    SyncEntry {
        channel,
        has_left: false,
        is_large: false,
        consent: Consent::Given,
        class,
        peer,
        head,
        messages,
        read,
        own: 0,
        mentions: 0,
        replies: Default::default(),
        flags,
        user_seq,
    }
}

pub(crate) fn read(n: u8, seq: u64) -> Frame<'static> {
    Frame::Read(Read { channel: channel(n), mark: Mark { seq: Seq(seq), messages: seq }, is_arrival: false })
}

pub(crate) fn publish(n: u8, client_msg_id: u64, text: &str) -> Frame<'_> {
    Frame::Publish(throng_wire::frame::Publish {
        channel: channel(n),
        client_msg_id: ClientMsgId(client_msg_id),
        attempt: Attempt::first(ClientMsgId(client_msg_id)),
        kind: EventKind::MESSAGE,
        attributes: AttributesRef::NONE,
        body: text.as_bytes(),
    })
}
