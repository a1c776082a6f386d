//! `throng import`, with exports that the tests write.

mod bad_input;
mod interrupted;
mod links;
mod mattermost;
mod opened;
mod own_export;
mod slack;
mod slack_variants;

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::channels::Person;
use crate::integrations::{PASSWORD, minted, text};
use crate::path;
use crate::rig::{self, Node, wait};

/// The files of an export by their names.
#[derive(Clone, Default)]
struct Export(BTreeMap<String, Vec<u8>>);

impl Export {
    fn with(mut self, name: &str, bytes: impl Into<Vec<u8>>) -> Self {
        self.0.insert(name.to_owned(), bytes.into());
        self
    }

    fn with_json(self, name: &str, value: Value) -> Self {
        self.with(name, format!("{value:#}"))
    }

    /// Slack's export of Ann and Ben, with these messages in the channel `general`.
    fn of_slack(messages: Value) -> Self {
        let user =
            |id, name| json!({"id": id, "name": name, "profile": {"email": format!("{name}@example.org")}});
        Self::default()
            .with_json("users.json", json!([user("U1", "ann"), user("U2", "ben")]))
            .with_json(
                "channels.json",
                json!([{"id": "C1", "name": "general", "creator": "U1", "members": ["U1", "U2"]}]),
            )
            .with_json("general/2016-01-14.json", messages)
    }

    fn zip(&self, dir: &Path) -> PathBuf {
        let path = dir.join("export.zip");
        let mut zip = ZipWriter::new(File::create(&path).expect("created"));
        for (name, bytes) in &self.0 {
            zip.start_file(
                name,
                SimpleFileOptions::default().compression_method(CompressionMethod::Deflated),
            )
            .expect("begun");
            zip.write_all(bytes).expect("written");
        }
        zip.finish().expect("written");
        path
    }

    fn unpack(&self, dir: &Path) -> PathBuf {
        let folder = dir.join("unpacked");
        for (name, bytes) in &self.0 {
            fs::create_dir_all(folder.join(name).with_file_name("")).expect("created");
            fs::write(folder.join(name), bytes).expect("written");
        }
        folder
    }
}

fn start(dir: &Path, settings: &str) -> Node {
    let config = dir.join("throng.toml");
    fs::write(&config, settings).expect("written");
    let node = Node::start(&dir.join("data"), &["--shards", "2", "--config", path(&config)]);
    node.settle();
    node
}

/// Runs an import that must succeed, and returns its output with single spaces.
#[track_caller]
fn import(node: &Node, export: &Path, flags: &[&str]) -> String {
    let said = node.operate(&[&["import", path(export)], flags].concat());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    Vec::from_iter(said.stdout.split(' ').filter(|word| !word.is_empty())).join(" ")
}

/// Runs an import that must fail with these words.
#[track_caller]
fn refuse(node: &Node, export: &Path, flags: &[&str], words: &[&str]) {
    let said = node.operate(&[&["import", path(export)], flags].concat());
    assert!(
        said.code == Some(1) && words.iter().all(|word| said.stderr.contains(word)),
        "{words:?}: {}",
        said.stderr
    );
}

#[track_caller]
fn assert_has(output: &str, lines: &[&str]) {
    for line in lines {
        assert!(output.contains(line), "{line:?} is not in:\n{output}");
    }
}

/// Logs in to an imported account, to which the operator gives a password.
fn claim(node: &Node, name: &str) -> Person {
    let mut password = tempfile::NamedTempFile::new().expect("a file");
    password.write_all(PASSWORD.as_bytes()).expect("written");
    let mut command = node.command_for(&["user", "password", name, "--password-stdin"]);
    let said = rig::run_with(&mut command, password.reopen().expect("opened").into());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    Person::log_in(node, name)
}

impl Node {
    fn command_for(&self, words: &[&str]) -> std::process::Command {
        let mut command = rig::program();
        command.args(words).args(["--ops", &self.ops(), "--data-dir"]).arg(&self.data);
        command
    }

    fn service(&self) -> Person {
        minted(&self.websocket(), &self.data, &["--service=test", "--tenant=0"])
    }

    /// The names of all accounts.
    fn account_names(&self) -> String {
        self.operate(&["user", "list"]).stdout
    }
}

impl Person {
    /// Waits until a chat is in the person's list, and returns its path and its row. A direct chat has no name.
    fn await_chat(&mut self, name: &str) -> (String, Value) {
        let is_it = |row: &&Value| row["name"] == name || row["peer"] == name;
        let row = wait(name, || {
            self.get("/v1/inbox?recent=20")["channels"].as_array()?.iter().find(is_it).cloned()
        });
        (format!("/v1/channels/{}", text(&row["id"])), row)
    }

    /// All messages of a chat, as they are now.
    fn messages(&mut self, chat: &str) -> Vec<Value> {
        let mut events = Vec::new();
        loop {
            let page = self.get(&format!("{chat}/events?after={}&limit=200", events.len()));
            events.extend(page["events"].as_array().expect("events").iter().cloned());
            if page["head"] == events.len() {
                return events.into_iter().filter(|event| event["kind"] == "message").collect();
            }
        }
    }

    /// The messages of a chat as lines `name: text`.
    fn transcript(&mut self, chat: &str) -> Vec<String> {
        let members = self.get(&format!("{chat}/members?former=true&profiles=true"));
        let name = |id: &Value| {
            members["users"]
                .as_array()
                .expect("users")
                .iter()
                .find(|user| user["id"] == *id)
                .map(|it| text(&it["name"]))
        };
        let line = |it: &Value| {
            format!(
                "{}: {}",
                name(&it["sender_id"]).unwrap_or("?"),
                it["text"].as_str().unwrap_or("(deleted)")
            )
        };
        self.messages(chat).iter().map(line).collect()
    }
}

/// Returns the time of a Slack message so many seconds after noon on 14 January 2016.
fn ts(seconds: u64) -> String {
    format!("{}.000100", 1_452_772_800 + seconds)
}

fn said(user: &str, seconds: u64, text: &str) -> Value {
    json!({"type": "message", "user": user, "ts": ts(seconds), "text": text})
}

/// Returns a record with more fields.
fn with(mut record: Value, fields: Value) -> Value {
    record.as_object_mut().expect("an object").extend(fields.as_object().expect("an object").clone());
    record
}
