//! Records the data and the interfaces of this build, for `tests/releases` (docs/internals/releasing.md).

use std::collections::BTreeSet;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{env, fs, thread};

use futures_util::future::try_join_all;
use ring::hmac;
use serde_json::{Value, json};
use throng_client::{Client, ClientOptions};
use throng_rig::sink::Sink;
use throng_rig::wait::unix_ms;
use throng_rig::{file, process};
use throng_router_core::PREFIX_LEN;
use throng_storage_core::state::Table;
use throng_wire::frame::{ChannelClass, Split, split};
use throng_wire::peer::{PeerFrame, SnapshotMessage};
use throng_wire::{ChannelId, ShardId, UserId};

use super::{Answers, Read, Unpacked, decrypt, terminal};
use crate::channels::Person;
use crate::integrations::minted;
use crate::path;
use crate::polls::client::Pending;
use crate::rig::{self, Node};

/// The text of an encrypted message.
pub(super) const SECRET: &str = "only-for-bob";

/// The password that [`Person::log_in`] gives to every account.
pub(super) const PASSWORD: &str = "correct horse battery staple";

const SHARDS: u32 = 4;

/// Channels with more members are large.
const LARGE_ABOVE: usize = 6;

/// Some rows exist only while work is in progress, so a recording can miss them.
const ATTEMPTS_MAX: usize = 100;

/// Records into the folder that `THRONG_RECORD` names. Without it, the night checks that the scene still has every kind of row.
#[test]
#[ignore = "a recording may need many attempts"]
fn a_release_can_be_recorded_at_night() {
    let scratch = tempfile::tempdir().expect("a directory");
    let release = env::var_os("THRONG_RECORD").map_or(scratch.path().join("release"), PathBuf::from);
    assert!(!release.exists(), "the record of a release never changes");
    let complete = (0..ATTEMPTS_MAX).find_map(|attempt| {
        let dir = file::create_dir(scratch.path().join(attempt.to_string())).expect("created");
        let answers = record(&dir);
        let missing = missing_rows(&dir);
        println!("attempt {attempt} lacks {missing:?}");
        missing.is_empty().then_some((dir, answers))
    });
    let (dir, answers) = complete.expect("scene.txt must lead to every kind of row");

    fs::create_dir(&release).expect("created");
    file::write(release.join("answers.json"), format!("{:#}\n", json!(answers))).expect("written");
    let mut tar = Command::new("tar");
    tar.args(["--create", "--gzip", "--sort=name", "--owner=0", "--group=0", "--numeric-owner"]);
    // Besides the data, these have only empty space, and the paths and the settings of this machine.
    tar.args(["--exclude=RESERVE", "--exclude=LOG", "--exclude=LOG.old.*"]);
    tar.arg("--file").arg(release.join("data.tar.gz")).arg("--directory").arg(&dir);
    process::run(tar.args(["killed", "stopped", "backups", "secret", "throng.toml"])).expect("packed");
    fs::copy(dir.join("openapi.json"), release.join("openapi.json")).expect("copied");
    fs::copy("../wire/tests/vectors/json.json", release.join("vectors.json")).expect("copied");
    file::write(release.join("settings.txt"), rig::throng(&["config", "env"]).stdout).expect("written");

    let unpacked = Unpacked::new(&release);
    unpacked.check("killed");
    unpacked.check("stopped");
    unpacked.check_backup();
}

/// Plays the scene, and leaves the directories `killed`, `stopped` and `backups` in a folder.
fn record(dir: &Path) -> Answers {
    let receiver = Sink::start().expect("a port");
    let url = receiver.url();
    let settings =
        format!("[cluster]\nshards = {SHARDS}\n[channels]\nlarge_above = {LARGE_ABOVE}\nconsent = true\n");
    file::write(dir.join("throng.toml"), &settings).expect("written");
    // Later runs must not send to these ports, which other tests may have then.
    let local = format!("{settings}[integrations]\nprivate_urls = [{url:?}]\n{}", crate::push::SETTINGS);
    file::write(dir.join("recording.toml"), local).expect("written");
    file::write(dir.join("secret"), "this backup has no real secrets").expect("written");
    let data = dir.join("stopped");
    let mut serve = rig::serve(&data);
    serve.arg("--config").arg(dir.join("recording.toml"));
    let node = Node::spawn(serve, &data, &dir.join("scratch"));
    file::write(dir.join("openapi.json"), rig::get(&node.websocket(), "/v1/openapi.json").body)
        .expect("written");

    let silent = rig::own_listener(); // a push service that never answers keeps notifications open
    let copy = |from: &Path, to: &str| {
        node.pause();
        process::run(Command::new("cp").arg("-a").arg(from).arg(dir.join(to))).expect("copied");
        node.resume();
    };
    copy(&data.join("state"), "first state");
    let mut scene = Scene::new(&node, &url, &silent);
    scene.play();
    // This is a node that was killed before its first flush, so a later build has to apply every entry of the scene.
    copy(&data, "killed");
    fs::remove_dir_all(dir.join("killed/state")).expect("removed");
    fs::rename(dir.join("first state"), dir.join("killed/state")).expect("renamed");

    let back_up = || {
        let [series, secret] = ["backups", "secret"].map(|name| dir.join(name));
        let said = node.operate(&["backup", path(&series), "--keep=30d", "--secret", path(&secret)]);
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    };
    let is_over = AtomicBool::new(false);
    thread::scope(|scope| {
        let node = &node;
        let is_over = &is_over;
        fill_outbox(node, is_over, || {
            for number in 0..3 {
                scope.spawn(move || keep_busy(node, number, is_over));
            }
            scope.spawn(|| {
                thread::sleep(Duration::from_millis(100));
                back_up();
                is_over.store(true, Ordering::Relaxed);
            });
        });
    });
    back_up();
    let mut answers = scene.answers;
    assert_eq!(node.terminate(), Some(0));
    answers.made_ms = unix_ms();
    answers
}

/// Causes the rows of work in progress: updates and decisions between shards, and files that wait for removal.
/// It uses another tenant, so the recorded answers do not change.
fn keep_busy(node: &Node, number: usize, is_over: &AtomicBool) {
    let user = format!("--user=busy-{number}");
    let token = minted(&node.websocket(), &node.data, &[&user, "--tenant=7"]).token;
    let mut client = throng_rig::http::Client::new(node.websocket());
    let mut ask = |method, path: &str, body: Value| {
        let answer = client.ask(method, path, &token, Some(&body).filter(|body| !body.is_null())).ok()?;
        Some(answer.json::<Value>().unwrap_or_default())
    };
    let mut round = || {
        let members = crowd(3);
        let group = ask("POST", "/v1/channels", json!({"class": "group", "members": members}))?;
        let group = format!("/v1/channels/{}", group["id"].as_str()?);
        let file = ask("POST", &format!("{group}/files"), json!("bytes"))?;
        ask("POST", &format!("{group}/messages"), json!({"files": [file]}))?;
        for method in ["PUT", "DELETE"] {
            ask(method, &format!("/v1/me/blocks/{}", members[number]), Value::Null)?;
        }
        ask("DELETE", &group, Value::Null)
    };
    while !is_over.load(Ordering::Relaxed) && round().is_some() {}
}

/// Moves so many channels of one shard at once that its outbox is stored row by row, and a few of another shard.
/// It calls `begin` when they exist.
fn fill_outbox(node: &Node, is_over: &AtomicBool, begin: impl FnOnce()) {
    let token = minted(&node.websocket(), &node.data, &["--user=many", "--tenant=7"]).token;
    let in_shard = |shard| {
        let ids = (0_u128..).map(|number| number.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835));
        let ids = ids.map(|id| ChannelId::group(id.to_be_bytes()));
        ids.filter(move |id| ShardId::of_slot(id.slot(), SHARDS) == ShardId(shard))
    };
    let ids = Vec::from_iter(in_shard(0).take(300).chain(in_shard(1).take(5)));
    let members = Vec::from_iter(crowd(LARGE_ABOVE - 1).iter().map(|id| id.parse().expect("an id")));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let client = Client::connect(ClientOptions::new([format!("ws://{}", node.websocket())], token))
            .await
            .expect("connected");
        for id in &ids {
            client.create(*id, ChannelClass::Group, members.clone()).await.expect("created");
        }
        begin();
        for _ in (0..40).take_while(|_| !is_over.load(Ordering::Relaxed)) {
            try_join_all(ids.iter().map(|id| client.publish(*id, "busy"))).await.expect("sent");
            tokio::time::sleep(Duration::from_millis(30)).await;
        }
    });
}

fn crowd(size: usize) -> Vec<String> {
    (0..size).map(|number| UserId::of("throng", &format!("crowd {number}")).to_string()).collect()
}

/// The state of `scene.txt` while it is played.
struct Scene<'a> {
    node: &'a Node,
    /// The names in braces, and their values.
    values: Vec<(String, String)>,
    answers: Answers,
}

impl<'a> Scene<'a> {
    fn new(node: &'a Node, receiver: &str, silent: &TcpListener) -> Self {
        let mut scene = Self { node, values: Vec::new(), answers: Answers::default() };
        for name in ["alice", "bob", "carol", "dave", "gone"] {
            let person = Person::log_in(node, name);
            scene.set(name, &person.id);
            scene.answers.tokens.insert(name.into(), person.token);
        }
        assert_eq!(node.operate(&["user", "role", "alice", "admin"]).code, Some(0));
        let shop = minted(&node.websocket(), &node.data, &["--service=shop", "--tenant=0"]);
        scene.answers.tokens.insert("shop".into(), shop.token);
        scene.set("password", PASSWORD);
        scene.set("receiver", receiver);
        scene.set("crowd", json!(crowd(LARGE_ABOVE)).to_string().trim_matches(['[', ']']));
        let subscription = crate::push::push_service(0).subscribe().expect("random bytes").to_json();
        let mut subscription: Value = serde_json::from_str(&subscription).expect("JSON");
        subscription["endpoint"] = format!("http://{}/", silent.local_addr().expect("bound")).into();
        scene.set("subscription", &subscription.to_string());
        scene
    }

    fn set(&mut self, name: &str, value: &str) {
        self.values.push((format!("{{{name}}}"), value.to_owned()));
    }

    fn play(&mut self) {
        let scene = file::read("tests/releases/scene.txt").expect("readable");
        let lines = scene.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        let lines =
            lines.map(|line| line.split_once(' ').map(|(who, rest)| (who, rest.trim())).expect("a caller"));
        let (reads, writes): (Vec<_>, Vec<_>) = lines.partition(|(_, request)| request.starts_with("GET "));
        for (caller, line) in writes {
            let (request, kept) = line.split_once(" => ").unwrap_or((line, ""));
            let answer = self.ask(caller, request);
            if let Some((name, pointer)) = kept.split_once(' ') {
                let value = answer.pointer(pointer.trim_end_matches('/')).expect(line);
                self.set(name, &value.as_str().map_or_else(|| value.to_string(), str::to_owned));
            }
        }
        let run = |words: &str| terminal(rig::program(), self.node, words, "");
        run("keys --as=alice");
        let recovery_key = run("keys --as=bob");
        run(&format!("send --as=alice --with=bob --encrypted {SECRET}"));
        run("history --as=bob --with=alice --encrypted");
        self.answers.recovery_key = recovery_key.trim().to_owned();

        thread::sleep(Duration::from_secs(3)); // for the search index, the erasure, the webhook and the times of last visits
        for (caller, request) in reads {
            let path = self.fill(request.trim_start_matches("GET "));
            let answer = self.ask(caller, request);
            self.answers.reads.push(Read { caller: caller.into(), path, answer });
        }
    }

    fn fill(&self, text: &str) -> String {
        let text = text.replace("{otp}", &one_time_password());
        self.values.iter().fold(text, |text, (name, value)| text.replace(name.as_str(), value))
    }

    fn ask(&self, caller: &str, request: &str) -> Value {
        let request = self.fill(request);
        let mut words = request.splitn(3, ' ');
        let [method, path, body] = [(); 3].map(|()| words.next().unwrap_or_default());
        let body = if body == "{photo}" { crate::rights::routes::photo() } else { body.into() };
        let token = &self.answers.tokens[caller];
        let kind = "Content-Type: application/json\r\n";
        let send = || {
            Pending::send(&self.node.websocket(), token, &format!("{method} {path}"), kind, &body).finish()
        };
        // A new channel reaches the inboxes after a moment.
        let (status, answer) = rig::wait(&request, || Some(send()).filter(|(status, _)| *status != 404));
        assert!(status < 300, "{caller} {request}: {status} {}", String::from_utf8_lossy(&answer));
        serde_json::from_slice(&answer).unwrap_or_default()
    }
}

/// The present code for the secret in the scene, which is that of RFC 6238, appendix B.
fn one_time_password() -> String {
    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, b"12345678901234567890");
    let tag = hmac::sign(&key, &(unix_ms() / 30_000).to_be_bytes());
    let bytes = &tag.as_ref()[usize::from(tag.as_ref()[19] & 15)..];
    format!(
        "{:06}",
        (u32::from_be_bytes(*bytes.first_chunk().expect("in the tag")) & 0x7fff_ffff) % 1_000_000
    )
}

/// Returns the tags of the rows in the full backup, which has each shard as the frames of a snapshot.
fn tags_in_backup(dir: &Path) -> BTreeSet<u8> {
    let mut tags = BTreeSet::new();
    let full =
        file::entries(dir.join("backups")).expect("listed").into_iter().filter(|entry| entry.is_dir()).min();
    for shard in 0..SHARDS {
        let name = format!("shard-{shard:05}.rows");
        let bytes = decrypt::contents(full.as_ref().expect("a backup"), &name, &dir.join("secret"));
        let mut rest = &bytes[..];
        while let Ok(Split::Frame { payload, consumed }) = split(rest, bytes.len()) {
            let Ok(Some(PeerFrame::Snapshot(SnapshotMessage::Chunk { rows, .. }))) =
                PeerFrame::decode(&rest[payload])
            else {
                panic!("a backup has only chunks")
            };
            let objects = rows.iter().filter(|row| row.table == Table::Objects as u8);
            tags.extend(objects.map(|row| row.key[PREFIX_LEN - size_of::<u32>()])); // these keys lack the number of the copy
            rest = &rest[consumed..];
        }
    }
    tags
}

/// Returns the kinds of rows that the backup lacks, and the tables of accounts that are empty.
fn missing_rows(dir: &Path) -> Vec<String> {
    let tags = tags_in_backup(dir);
    // The source is the only list that a new kind cannot be missing from.
    let source = include_str!("../../../router/core/src/state/keys.rs");
    let kinds =
        source.lines().filter_map(|line| line.strip_prefix("    pub(crate) const ")?.split_once(": u8 = "));
    let kinds =
        Vec::from_iter(kinds.map(|(name, tag)| (name, tag.trim_end_matches(';').parse().expect("a tag"))));
    assert!(kinds.len() >= tags.len(), "the list of tags has moved");
    // The mark of a channel that is being deleted has no value, and lasts only milliseconds.
    let mut missing = Vec::from_iter(
        kinds
            .iter()
            .filter(|(name, tag)| !tags.contains(tag) && *name != "CLOSING")
            .map(|kind| kind.0.to_owned()),
    );

    let database = rusqlite::Connection::open(dir.join("stopped/accounts.sqlite")).expect("a database");
    // Certificates need a public authority. A node orders a new one if it cannot read its own.
    // An entry for a ledger leaves its queue at once.
    let tables = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT IN ('certificates', 'ledger_queue')";
    let mut tables = database.prepare(tables).expect("a statement");
    for table in tables.query_map([], |row| row.get::<_, String>(0)).expect("listed").flatten() {
        if database.query_row(&format!("SELECT count(*) FROM {table}"), [], |row| row.get(0)) == Ok(0) {
            missing.push(table);
        }
    }
    missing
}
