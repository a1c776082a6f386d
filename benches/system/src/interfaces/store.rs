//! A filled node, and the person who uses it.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_rig::file::Folder;
use throng_rig::http::{Client, Response};
use throng_rig::process::output_of;
use throng_rig::server::{Server, serve};
use throng_rig::usage::cpu_seconds;
use throng_rig::wait::PATIENCE;

use super::cost::Cost;

/// The person's data in the small store: direct chats, members of a group, and messages in a channel.
const OWN_CHATS: u32 = 50;
const MEMBERS: u32 = 200;
const MESSAGES: u32 = 400;

/// A node is idle if it uses at most this CPU time within a window. That is one tick of `/proc`.
const IDLE_CPU_S: f64 = 0.015;
const IDLE_WINDOW: Duration = Duration::from_millis(150);

pub(super) const PASSWORD: &str = "correct horse battery staple";

pub(super) struct Programs {
    pub(super) throng: PathBuf,
    pub(super) loadgen: PathBuf,
    pub(super) reads: PathBuf,
}

pub(super) struct Store<'a> {
    pub(super) programs: &'a Programs,
    pub(super) scale: u32,
    pub(super) server: Server,
    /// The person's access token.
    pub(super) token: String,
    /// The ids of the person's `direct`, `group` and `channel`.
    ids: Value,
    other_chats: u32,
    client: Client,
    folder: Folder,
}

impl<'a> Store<'a> {
    /// Starts a node with default settings, and fills it with `scale` times the small store.
    pub(super) fn fill(programs: &'a Programs, chats: u32, scale: u32) -> Result<Self> {
        let began = Instant::now();
        let folder = Folder::new()?;
        let server = start(&programs.throng, &folder)?;
        let client = Client::new(server.websocket());
        let other_chats = chats * scale;
        let mut store = Self {
            programs,
            scale,
            server,
            token: String::new(),
            ids: Value::Null,
            other_chats,
            client,
            folder,
        };
        let login = store.ask("POST", "/v1/accounts", Some(&credentials("alice")))?;
        store.ask("POST", "/v1/accounts", Some(&credentials("bob")))?;
        text(&login["access_token"])?.clone_into(&mut store.token);
        let mut fill = Command::new(&programs.reads);
        fill.args(["chats", &store.url(), &store.token]).arg(store.server.keys().join("token.pk8"));
        let sizes =
            [("chats", chats), ("own-chats", OWN_CHATS), ("members", MEMBERS), ("messages", MESSAGES)];
        fill.args(sizes.map(|(name, size)| format!("--{name}={}", size * scale)));
        store.ids = serde_json::from_str(&output_of(&mut fill)?).context("throng-reads")?;
        store.await_search()?;
        println!("filled {} chats in {:.0?}", store.chats(), began.elapsed());
        Ok(store)
    }

    /// The number of all chats, with the person's group and channel.
    pub(super) fn chats(&self) -> u32 {
        self.other_chats + OWN_CHATS * self.scale + 2
    }

    pub(super) fn url(&self) -> String {
        format!("ws://{}", self.server.websocket())
    }

    /// The id of the person's `direct`, `group` or `channel`.
    pub(super) fn id(&self, chat: &str) -> Result<&str> {
        text(&self.ids[chat])
    }

    /// Sends a request as the person. It must succeed.
    pub(super) fn request(&mut self, method: &str, path: &str, body: Option<&Value>) -> Result<Response> {
        let response = self.client.ask(method, path, &self.token, body)?;
        ensure!(response.status < 300, "{method} {path}: status {}, {}", response.status, response.body);
        Ok(response)
    }

    /// Like [`Store::request`], for an answer in JSON.
    pub(super) fn ask(&mut self, method: &str, path: &str, body: Option<&Value>) -> Result<Value> {
        self.request(method, path, body)?.json()
    }

    /// Repeats an action, and returns the cost of one repetition.
    pub(super) fn repeat(
        &mut self,
        times: u32,
        mut action: impl FnMut(&mut Self) -> Result<()>,
    ) -> Result<Cost> {
        let cost = Cost::of(self.server.pid(), || (0..times).try_for_each(|_| action(self)))?;
        Ok(cost.each(times))
    }

    /// Runs a command, and returns the cost of one run. It must succeed.
    pub(super) fn run(&mut self, times: u32, command: &mut Command) -> Result<Cost> {
        self.repeat(times, |_| output_of(command).map(drop))
    }

    /// Kills the node, and returns the cost of its start.
    pub(super) fn kill_and_start(&mut self) -> Result<Cost> {
        self.server.process.kill();
        let began = Instant::now();
        self.server = start(&self.programs.throng, &self.folder)?;
        self.client = Client::new(self.server.websocket());
        Ok(Cost::since(began, cpu_seconds(self.server.pid())?))
    }

    /// Waits until the node has done what earlier actions have left, such as indexing and merges.
    pub(super) fn await_idle(&self) -> Result<()> {
        let began = Instant::now();
        loop {
            let before = cpu_seconds(self.server.pid())?;
            thread::sleep(IDLE_WINDOW);
            if cpu_seconds(self.server.pid())? - before < IDLE_CPU_S {
                return Ok(());
            }
            ensure!(began.elapsed() < PATIENCE, "the node is still busy after {PATIENCE:?}");
        }
    }

    /// Waits until the search finds the last message of the fill.
    fn await_search(&mut self) -> Result<()> {
        let path = format!("/v1/search?q=table+{}", MESSAGES * self.scale - 1);
        let began = Instant::now();
        loop {
            let page = self.ask("GET", &path, None)?;
            if page["complete"] == true && page["hits"][0].is_object() {
                return Ok(());
            }
            ensure!(began.elapsed() < PATIENCE, "the search index is still behind after {PATIENCE:?}");
            thread::sleep(IDLE_WINDOW);
        }
    }
}

fn start(throng: &Path, folder: &Path) -> Result<Server> {
    let data = folder.join("data");
    Server::spawn_logged(&mut serve(Command::new(throng), &data, &[]), &data, folder)
}

pub(super) fn credentials(name: &str) -> Value {
    json!({ "name": name, "password": PASSWORD })
}

pub(super) fn text(value: &Value) -> Result<&str> {
    value.as_str().with_context(|| format!("{value} is not a text"))
}
