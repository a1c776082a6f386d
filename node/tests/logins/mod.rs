//! Every way of ending a login against every path, on three nodes and two gateway processes, also while no shard has a
//! leader (SPEC W-AUTH-4, W-AUTH-5). `./x night logouts` raises the number of attempts.

mod creations;
pub(crate) mod probe;
mod victim;

use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::PathBuf;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use std::{env, fs, thread};

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_push_service::PushService;
use throng_runtime::unix_millis;
use throng_wire::{ChannelId, Code, DeviceId, UserId};

use self::probe::{Heard, Probe};
use self::victim::{Victim, Way};
use crate::channels::Person;
use crate::rig::{self, Node, PATIENCE};

/// How long logins last once the last gateway process has started. The shortest life applies to the whole cluster.
const SHORT_LIFE: Duration = Duration::from_secs(1);

/// Attempts on each path after one login has ended.
const ATTEMPTS_PER_LOGIN: usize = 25;

/// Attempts on each path for one loss of the leaders.
const ATTEMPTS_PER_OUTAGE: usize = 500;

/// What all victims share.
struct Scene {
    /// Address of the gateway process that owners use.
    home: String,
    /// Address of another gateway process.
    gateway: String,
    /// Address of the gateway process with [`SHORT_LIFE`].
    short: OnceLock<String>,
    /// An operations port, and the directory with `keys`.
    operator: (String, PathBuf),
    minter: Minter,
    push: PushService,
    /// Token of a user who has a chat with each victim.
    friend: String,
    names: AtomicU32,
}

fn ask(address: &str, token: &str, method: &str, path: &str, body: &Value) -> (u16, Value) {
    Person::connect(address, token).ask_once(method, path, &[], Some(body).filter(|body| !body.is_null()))
}

impl Scene {
    fn fresh_name(&self) -> String {
        format!("victim{}", self.names.fetch_add(1, Ordering::Relaxed))
    }

    /// Returns the login of a user without an account, whose token has this age.
    fn backend_login(&self, name: &str, age_s: u64) -> Value {
        let token = self.minter.mint(name, DeviceId(1), unix_millis() / 1_000 - age_s, 3_600);
        json!({"access_token": token, "refresh_token": "none"})
    }

    /// Runs `throng user`, and returns whether it has succeeded.
    fn manage(&self, command: &str, name: &str) -> bool {
        let (ops, dir) = &self.operator;
        rig::throng(&["user", command, name, "--ops", ops, "--data-dir", crate::path(dir)]).code == Some(0)
    }

    /// Repeats a request until it succeeds, since an election may be in progress.
    fn succeed(&self, token: &str, method: &str, path: &str, body: &Value) -> Value {
        rig::wait(path, || {
            let (status, answer) = ask(&self.home, token, method, path, body);
            assert!(matches!(status, 200..300 | 429 | 503), "{method} {path}: {answer}");
            (status < 300).then_some(answer)
        })
    }

    /// Opens a chat with the friend, and subscribes to notifications. Returns the channel and the subscription.
    fn befriend(&self, token: &str) -> (ChannelId, Value) {
        let direct = json!({"class": "direct", "peer": UserId::of("throng", "friend").to_string()});
        let channel = self.succeed(token, "POST", "/v1/channels", &direct);
        let subscription = self.push.subscribe().expect("random bytes").to_json();
        let subscription = serde_json::from_str(&subscription).expect("JSON");
        self.succeed(token, "PUT", "/v1/devices/self/push", &subscription);
        (channel["id"].as_str().and_then(|id| id.parse().ok()).expect("an id"), subscription)
    }

    fn write_to(&self, channel: ChannelId) {
        self.succeed(
            &self.friend,
            "POST",
            &format!("/v1/channels/{channel}/messages"),
            &json!({"text": "secret"}),
        );
    }

    /// Checks that a user who is still logged in gets a notification, and that no victim has got one before.
    fn check_notifications(&self) {
        let witness = self.backend_login("witness", 0);
        self.write_to(self.befriend(witness["access_token"].as_str().expect("a token")).0);
        let witness = UserId::of("throng", "witness").to_string();
        let is_for_witness = |message: &throng_push_service::Message| message.payload.contains(&witness);
        rig::wait("the witness is notified", || {
            self.push.messages().iter().any(is_for_witness).then_some(())
        });
        assert!(self.push.messages().iter().all(is_for_witness), "{:?}", self.push.messages());
    }
}

/// Runs a task for each item at the same time.
fn each<T: Send, R: Send>(items: impl IntoIterator<Item = T>, task: impl Fn(T) -> R + Sync) -> Vec<R> {
    thread::scope(|scope| {
        let task = &task;
        let threads: Vec<_> = items.into_iter().map(|item| scope.spawn(move || task(item))).collect();
        threads.into_iter().map(|thread| thread.join().expect("the task has not failed")).collect()
    })
}

#[test]
fn no_path_is_open_after_any_end_of_a_login() {
    let attempts = env::var("THRONG_LOGOUT_ATTEMPTS").map_or(4, |text| text.parse().expect("a number"));
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    let file = dir.path().join("accounts.sqlite");
    // The sessions of victims are silent.
    let settings = format!("{}heartbeat_ms = 600000\n[accounts]\nfile = {file:?}\n", crate::push::SETTINGS);
    let start = rig::cluster_of_three(dir.path(), &settings);
    let first = start(0);
    let mut others = rig::settled(vec![start(1), start(2)]);
    let start_gateway = |name: &str, more: &str| {
        let config = dir.path().join(format!("{name}.toml"));
        fs::write(&config, format!("{settings}{more}")).expect("written");
        let [keys, config] = [&keys, &config].map(|path| crate::path(path));
        let peer = first.peer();
        Node::start(
            &dir.path().join(name),
            &["--role", "gateway", "--keys", keys, "--config", config, "--join", &peer],
        )
    };
    let [home, gateway] = ["home", "other"].map(|name| start_gateway(name, ""));
    let minter = Minter::from_file(&keys.join("token.pk8")).expect("a node created it");
    let scene = &Scene {
        home: home.websocket(),
        gateway: gateway.websocket(),
        short: OnceLock::new(),
        operator: (home.ops(), dir.path().to_owned()),
        friend: minter.mint("friend", DeviceId(1), unix_millis() / 1_000, 86_400),
        minter,
        push: PushService::start(SocketAddr::from((Ipv4Addr::LOCALHOST, 0)), 0).expect("a port"),
        names: AtomicU32::new(0),
    };
    let survivors = &[scene.home.clone(), scene.gateway.clone()];
    let with = |others: &[Node]| -> Vec<String> {
        // A node that was alone for long accepts no clients until it has noticed the others.
        let is_ready = || rig::get(&first.ops(), "/readyz").status == 200;
        rig::wait("the first node is ready", || is_ready().then_some(()));
        rig::wait("it accepts clients", || TcpStream::connect(first.websocket()).ok());
        others.iter().chain([&first]).map(|node| node.websocket()).chain(survivors.clone()).collect()
    };

    let logins = usize::div_ceil(attempts, ATTEMPTS_PER_LOGIN);
    let outages = attempts.div_ceil(ATTEMPTS_PER_OUTAGE);
    let mut ended = Vec::new();
    let mut open_for = Vec::new();
    for _ in 0..logins {
        let all = &with(&others);
        ended = each(Way::ALL, |way| Victim::new(scene, way, all));
        open_for
            .extend(each(&mut ended, |victim| victim.end_and_attack(scene, all, attempts.div_ceil(logins))));
    }
    for _ in 0..outages {
        let mut victims = each(Way::ALL, |way| Victim::new(scene, way, survivors));
        others.drain(..).for_each(Node::kill);
        each(ended.iter().zip(&victims), |(ended, victim)| {
            ended.attack(survivors, attempts.div_ceil(outages));
            assert!(!victim.try_to_end(scene), "no shard has a majority");
        });
        others = vec![start(1), start(2)];
        let all = &with(&others);
        open_for.extend(each(&mut victims, |victim| {
            victim.end_and_attack(scene, all, attempts.div_ceil(outages))
        }));
        ended.iter().for_each(|victim| victim.check_history(scene));
        ended = victims;
    }
    let all = &with(&others);
    let mut last = Victim::new(scene, Way::Expiry, all);
    let short = start_gateway("short", &format!("login_life = \"{}s\"\n", SHORT_LIFE.as_secs()));
    scene.short.get_or_init(|| short.websocket());
    open_for.push(last.end_and_attack(scene, all, attempts.min(ATTEMPTS_PER_LOGIN)));
    scene.check_notifications();
    let figures = json!({
        "ways": Way::ALL.map(|way| format!("{way:?}")),
        "attempts_per_way_path_and_phase": attempts,
        "phases": ["healthy", "without leaders", "ended without leaders"],
        "logins_ended": open_for.len(),
        "session_closed_max_ms": open_for.iter().max().map(Duration::as_millis),
    });
    println!("LOGOUTS {figures}");
}

/// SPEC W-AUTH-6.
#[test]
fn a_user_has_no_sessions_that_a_logout_would_miss() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let mut alice = Person::log_in(&node, "alice");
    let address = node.websocket();
    let connect = |expected| {
        let mut session = Probe::greet(&address, &alice.token);
        assert_eq!(session.receive(PATIENCE), Some(expected));
        session
    };
    let mut sessions: Vec<_> = (0..64).map(|_| connect(Heard::Welcome)).collect();
    connect(Heard::Close(Code::OVERLOADED));
    assert_eq!(alice.ask("POST", "/v1/logout", None).0, 204);
    assert!(sessions.iter_mut().all(|session| session.await_close() == Some(Code::TOKEN_INVALID)));
}

/// SPEC W-AUTH-4.
#[test]
fn a_device_without_an_account_logs_in_again_with_a_token_that_is_newer_than_its_logout() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let minter = Minter::from_file(&dir.path().join("keys/token.pk8")).expect("the node created it");
    let token = |device| minter.mint("alice", DeviceId(device), unix_millis() / 1_000, 600);
    let address = node.websocket();
    let old = token(1);
    let other = token(2);
    let status = |token: &str, method, path| ask(&address, token, method, path, &Value::Null).0;
    rig::wait("the shard has a leader", || (status(&old, "GET", "/v1/channels") == 200).then_some(()));
    assert_eq!(status(&old, "POST", "/v1/logout"), 204);
    let new = token(1);
    assert_eq!(status(&old, "POST", "/v1/logout"), 204); // which must not revoke the new token
    assert_eq!([&old, &new, &other].map(|token| status(token, "GET", "/v1/channels")), [401, 200, 200]);
    assert_eq!(Probe::greet(&address, &new).receive(PATIENCE), Some(Heard::Welcome));
}
