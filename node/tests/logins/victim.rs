//! One login: the ways in which it ends, and the paths on which a thief then tries its tokens.

use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use throng_wire::frame::{Auth, Fetch, Frame, Freshness, Hello, Op, Publish, Renew};
use throng_wire::{Attempt, AttributesRef, ChannelId, ClientMsgId, Code, Epoch, EventKind, RequestId, Seq};

use super::probe::{Heard, Probe};
use super::{SHORT_LIFE, Scene, ask, each};
use crate::polls::client::Pending;
use crate::rig::{self, PATIENCE};

const PASSWORD: &str = "correct horse battery staple";
const THIEF: &str = "written by the thief";

/// How long a thief waits for WELCOME before sending frames anyway.
const IMPATIENCE: Duration = Duration::from_millis(10);

/// How long a session waits for RENEWED before another one tries.
const RENEW_TIME: Duration = Duration::from_secs(3);

/// A way of ending a login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Way {
    Logout,
    FromAnotherDevice,
    NewPassword,
    StolenRefreshToken,
    /// The user has no account, and the backend revokes the tokens of the device.
    Revocation,
    /// The operator disables the account.
    Disabled,
    /// The operator revokes all tokens of a user without an account.
    OperatorLogout,
    /// It is not among [`Way::ALL`], because it ends all other logins too.
    Expiry,
}

impl Way {
    pub(super) const ALL: [Self; 7] = [
        Self::Logout,
        Self::FromAnotherDevice,
        Self::NewPassword,
        Self::StolenRefreshToken,
        Self::Revocation,
        Self::Disabled,
        Self::OperatorLogout,
    ];
}

/// A device with a chat, a push subscription and sessions.
pub(super) struct Victim {
    way: Way,
    name: String,
    /// The answer to the login, which the thief has copied.
    login: Value,
    /// The access token with which the owner ends the login.
    owner: String,
    channel: ChannelId,
    subscription: Value,
    /// At each address, one that has kept its first token and one that has renewed it.
    sessions: Vec<Probe>,
    /// Server-sent events, whose sessions are kept for the thief's polls.
    streams: Vec<Pending>,
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("not a text: {value}"))
}

impl Victim {
    /// Logs in, and opens sessions and a stream at each of these addresses.
    pub(super) fn new(scene: &Scene, way: Way, addresses: &[String]) -> Self {
        let name = scene.fresh_name();
        let credentials = json!({"name": name, "password": PASSWORD});
        let (first, login) = match way {
            Way::Revocation | Way::OperatorLogout => {
                (scene.backend_login(&name, 60), scene.backend_login(&name, 0))
            }
            _ => {
                let first = scene.succeed("", "POST", "/v1/accounts", &credentials);
                let refresh =
                    json!({"refresh_token": first["refresh_token"], "request_id": "the first refresh"});
                let mut login = scene.succeed("", "POST", "/v1/token", &refresh);
                login["device"] = first["device"].clone();
                (first, login)
            }
        };
        let token = text(&login["access_token"]).to_owned();
        let owner = match way {
            Way::FromAnotherDevice => scene.succeed("", "POST", "/v1/login", &credentials),
            Way::StolenRefreshToken => {
                let refresh =
                    json!({"refresh_token": login["refresh_token"], "request_id": "the owner's own id"});
                scene.succeed("", "POST", "/v1/token", &refresh)
            }
            _ => login.clone(),
        };
        let owner = text(&owner["access_token"]).to_owned();
        let (channel, subscription) = scene.befriend(&token);
        let session = |address: &String| {
            rig::wait("a session begins", || {
                let mut session = Probe::greet(address, text(&first["access_token"]));
                (session.receive(PATIENCE) == Some(Heard::Welcome)).then_some(session)
            })
        };
        let renewed = |address: &String| {
            rig::wait("a session renews its token", || {
                let mut session = session(address);
                session.send(&Frame::Renew(Renew { request: RequestId(1), token: token.as_bytes() }));
                let is_renewed =
                    std::iter::from_fn(|| session.receive(RENEW_TIME)).any(|heard| heard == Heard::Renewed);
                is_renewed.then_some(session)
            })
        };
        let stream = |address: &String| {
            rig::wait("a stream begins", || {
                let mut stream =
                    Pending::send(address, &token, "GET /v1/updates", "Accept: text/event-stream\r\n", &[]);
                stream.until("\r\n").contains(" 200 ").then_some(stream)
            })
        };
        let sessions = addresses.iter().flat_map(|address| [session(address), renewed(address)]).collect();
        let streams = addresses.iter().map(stream).collect();
        Self { way, name, login, owner, channel, subscription, sessions, streams }
    }

    /// Tries once to end the login. Returns whether that was confirmed.
    pub(super) fn try_to_end(&self, scene: &Scene) -> bool {
        let post = |address: &str, path: &str, body: Value| ask(address, &self.owner, "POST", path, &body).0;
        let refresh = json!({"refresh_token": self.login["refresh_token"]});
        // 404 is the answer to a repeated request whose logout was completed meanwhile.
        let (status, confirmations): (_, &[u16]) = match self.way {
            Way::Logout | Way::Revocation => (post(&scene.home, "/v1/logout", Value::Null), &[204]),
            Way::FromAnotherDevice => {
                let path = format!("/v1/me/devices/{}/logout", text(&self.login["device"]));
                (post(&scene.home, &path, json!({"password": PASSWORD})), &[204, 404])
            }
            Way::NewPassword => {
                let change = json!({"password": PASSWORD, "new_password": "a much better passphrase"});
                match post(&scene.home, "/v1/me/password", change) {
                    401 => (post(&scene.home, "/v1/logout", Value::Null), &[204]), // it had changed
                    status => (status, &[200]),
                }
            }
            Way::StolenRefreshToken => (post(&scene.home, "/v1/token", refresh), &[401]),
            Way::Disabled => return scene.manage("disable", &self.name),
            Way::OperatorLogout => return scene.manage("logout", &format!("sub:{}", self.name)),
            Way::Expiry => {
                thread::sleep(SHORT_LIFE);
                (post(scene.short.get().expect("it has started"), "/v1/token", refresh), &[401])
            }
        };
        assert!(confirmations.contains(&status) || matches!(status, 429 | 503), "{:?}: {status}", self.way);
        confirmations.contains(&status)
    }

    /// Ends the login, and attacks from the moment of the confirmation. Returns how long its sessions stayed open.
    pub(super) fn end_and_attack(
        &mut self,
        scene: &Scene,
        addresses: &[String],
        attempts: usize,
    ) -> Duration {
        rig::wait("the end is confirmed", || {
            let is_confirmed = self.try_to_end(scene);
            is_confirmed.then_some(()).or_else(|| {
                thread::sleep(Duration::from_secs(1)); // attempts with a password are limited
                None
            })
        });
        let confirmed = Instant::now();
        let mut sessions = std::mem::take(&mut self.sessions);
        let open_for = thread::scope(|scope| {
            let closed = scope.spawn(move || {
                sessions.iter_mut().for_each(|one| assert_eq!(one.await_close(), Some(Code::TOKEN_INVALID)));
                confirmed.elapsed()
            });
            self.attack(addresses, attempts);
            closed.join().expect("all sessions were closed")
        });
        self.streams.drain(..).for_each(|mut stream| drop(stream.until("event: problem\n")));
        scene.write_to(self.channel); // which would cause a notification
        self.check_history(scene);
        open_for
    }

    /// Tries each path this many times, spread over these addresses. Many refusals take seconds, so each gets two attempts at once.
    pub(super) fn attack(&self, addresses: &[String], attempts: usize) {
        each(addresses.iter().chain(addresses).zip(1..), |(address, first)| {
            self.attack_at(address, (first..=attempts as u64).step_by(2 * addresses.len()));
        });
    }

    fn attack_at(&self, address: &str, attempts: impl Iterator<Item = u64>) {
        let token = text(&self.login["access_token"]);
        let channel = self.channel;
        let requests = [
            ("GET", format!("/v1/channels/{channel}/events"), Value::Null),
            ("POST", format!("/v1/channels/{channel}/messages"), json!({"text": THIEF})),
            ("GET", format!("/v1/channels/{channel}/events?after=0&wait=1"), Value::Null),
            ("GET", "/v1/updates?wait=1".into(), Value::Null),
            ("PUT", "/v1/devices/self/push".into(), self.subscription.clone()),
            ("POST", "/v1/token".into(), json!({"refresh_token": self.login["refresh_token"]})),
        ];
        // One for each attempt, because the server delays its answers after many refused tokens.
        let in_turn = [
            ("POST", format!("/v1/channels/{channel}/files"), json!(THIEF)),
            ("GET", format!("/v1/channels/{channel}/messages/3/files"), Value::Null),
            ("GET", "/v1/threads".into(), Value::Null),
            ("DELETE", "/v1/me/photo".into(), Value::Null),
        ];
        for attempt in attempts {
            let context = format!("{:?} of {}, attempt {attempt}", self.way, self.name);
            for waits in [true, false] {
                let heard = self.attack_with_frames(address, ClientMsgId(attempt), waits);
                assert!(matches!(heard, None | Some(Heard::Close(_))), "{context}: {heard:?}");
            }
            for (method, path, body) in requests.iter().chain([&in_turn[attempt as usize % in_turn.len()]]) {
                let (status, answer) = ask(address, token, method, path, body);
                assert!(matches!(status, 401 | 429 | 503), "{context}: {method} {path}: {status} {answer}");
            }
            let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "thief" }).encoded();
            let auth =
                Frame::Auth(Auth { token: token.as_bytes(), ticket: &[], is_invisible: false }).encoded();
            let call = self.thief_frames(ClientMsgId(attempt)).map(|frame| frame.encoded()).concat();
            for (line, body) in
                [("POST /v1/poll", [&[0, 0], &hello[..], &auth[..]].concat()), ("POST /v1/call", call)]
            {
                let (status, _) = Pending::send(address, token, line, "", &body).finish();
                assert!(matches!(status, 401 | 429 | 503), "{context}: {line}: {status}");
            }
        }
    }

    /// Returns a read that needs no leader, and a message.
    fn thief_frames(&self, client_msg_id: ClientMsgId) -> [Frame<'static>; 2] {
        let channel = self.channel;
        let after = Seq(0);
        let epoch = Epoch(1);
        let freshness = Freshness::Stale;
        let fetch = Op::Fetch(Fetch { channel, after, epoch, limit: 9, freshness, is_current: true });
        let attempt = Attempt::first(client_msg_id);
        let kind = EventKind::MESSAGE;
        let attributes = AttributesRef::NONE;
        let publish = Publish { channel, client_msg_id, attempt, kind, attributes, body: THIEF.as_bytes() };
        [Frame::Request(RequestId(1), fetch), Frame::Publish(publish)]
    }

    /// Sends these frames over a WebSocket. Returns the first frame from the server.
    fn attack_with_frames(&self, address: &str, client_msg_id: ClientMsgId, waits: bool) -> Option<Heard> {
        let mut probe = Probe::greet(address, text(&self.login["access_token"]));
        let early = if waits { probe.receive(IMPATIENCE) } else { None };
        self.thief_frames(client_msg_id).iter().for_each(|frame| probe.send(frame));
        early.or_else(|| probe.receive(PATIENCE))
    }

    /// Checks that the chat has the friend's message, and none of the thief.
    pub(super) fn check_history(&self, scene: &Scene) {
        let path = format!("/v1/channels/{}/events", self.channel);
        let events = scene.succeed(&scene.friend, "GET", &path, &Value::Null).to_string();
        assert!(events.contains("secret") && !events.contains(THIEF), "{:?}: {events}", self.way);
    }
}
