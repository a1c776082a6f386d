//! A mail server, and a node that sends through it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tempfile::TempDir;
use throng_rig::process::Process;
use throng_rig::python;

use crate::channels::Person;
use crate::integrations::{PASSWORD, text};
use crate::rig::{Node, PATIENCE, serve, wait};

/// The address of the chat app in links. Nothing connects to it.
pub(super) const URL: &str = "https://chat.example";

pub(super) fn python() -> Command {
    let mut command = Command::new(python::environment(&[python::MAIL_SERVER]).expect("installed"));
    command
        .arg("-B")
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests"))
        .stdin(Stdio::piped());
    command
}

/// Waits until a file has a complete line.
pub(super) fn line_in(file: &Path) -> String {
    wait("the helper listens", || Some(fs::read_to_string(file).ok()?.strip_suffix('\n')?.to_owned()))
}

/// `tests/peers/mail_server.py`.
pub(super) struct MailServer {
    _process: Process,
    dir: TempDir,
    pub(super) port: String,
}

impl MailServer {
    pub(super) fn start(tls: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
        let certificate = identity.cert.pem();
        fs::write(dir.path().join("server.pem"), identity.signing_key.serialize_pem() + &certificate)
            .expect("written");
        fs::write(dir.path().join("trusted.pem"), certificate).expect("written");
        let process = Process::start(
            python().arg("peers/mail_server.py").arg(dir.path()).arg(tls).stdout(Stdio::null()),
        );
        Self { _process: process.expect("it starts"), port: line_in(&dir.path().join("port")), dir }
    }

    /// Returns the settings of a node that uses it. `more` continues the section `[mail]`.
    pub(super) fn settings(&self, more: &str) -> String {
        format!(
            "accounts.url = '{URL}'\n[mail]\nhost = '127.0.0.1'\nport = {}\nfrom = 'Chat <chat@chat.example>'\n{more}",
            self.port
        )
    }

    pub(super) fn certificate(&self) -> PathBuf {
        self.dir.path().join("trusted.pem")
    }

    /// Sets the answer to one command, or ends that with an empty text.
    pub(super) fn answer(&self, line: &str) {
        let [draft, file] = ["draft", "answer"].map(|name| self.dir.path().join(name));
        fs::write(&draft, line).and_then(|()| fs::rename(draft, file)).expect("written");
    }

    /// Returns the entries of its log that have a field.
    pub(super) fn log(&self, field: &str) -> Vec<Value> {
        let log = fs::read_to_string(self.dir.path().join("log")).expect("a log");
        let entries = log.lines().filter_map(|line| line.parse::<Value>().ok()); // the last may be incomplete
        entries.filter(|entry| entry.get(field).is_some()).collect()
    }

    pub(super) fn mails_to(&self, address: &str) -> Vec<Value> {
        self.log("to").into_iter().filter(|mail| mail["to"] == address).collect()
    }

    /// Waits for a mail with these words in its plain text, and returns the newest one.
    #[track_caller]
    pub(super) fn mail(&self, address: &str, words: &str) -> Value {
        wait(words, || self.mails_to(address).into_iter().rfind(|mail| text(&mail["text"]).contains(words)))
    }

    /// Does the same for a link to a screen of the app, and returns its code.
    #[track_caller]
    pub(super) fn code(&self, address: &str, screen: &str) -> String {
        let start = format!("{URL}/#/{screen}/");
        let mail = self.mail(address, &start);
        text(&mail["text"])
            .lines()
            .find_map(|line| line.strip_prefix(&start))
            .expect("a whole line")
            .to_owned()
    }
}

fn with_password(node: &Node) -> Person {
    Person::log_in(node, "alice")
}

/// A node whose admin is alice, with its mail server.
pub(super) struct Office {
    pub(super) node: Node,
    pub(super) smtp: MailServer,
    pub(super) alice: Person,
    _dir: TempDir,
}

impl Office {
    pub(super) fn start(settings: &str) -> Self {
        Self::start_with_accounts("", settings)
    }

    /// `accounts` is one more setting of that section.
    pub(super) fn start_with_accounts(accounts: &str, settings: &str) -> Self {
        Self::start_with_admin(accounts, settings, with_password)
    }

    /// `enter` creates the account of alice.
    pub(super) fn start_with_admin(accounts: &str, settings: &str, enter: fn(&Node) -> Person) -> Self {
        let smtp = MailServer::start("none");
        let accounts = if accounts.is_empty() { String::new() } else { format!("accounts.{accounts}\n") };
        let settings = accounts + &smtp.settings(&format!("tls = 'none'\n{settings}"));
        Self::spawn(&settings, &smtp.certificate(), smtp, enter)
    }

    /// `trusted` replaces the certificate of the mail server as the node's authority.
    pub(super) fn with(smtp: MailServer, settings: &str, trusted: Option<PathBuf>) -> Self {
        Self::spawn(
            &smtp.settings(settings),
            &trusted.unwrap_or_else(|| smtp.certificate()),
            smtp,
            with_password,
        )
    }

    fn spawn(settings: &str, trusted: &Path, smtp: MailServer, enter: fn(&Node) -> Person) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let [config, data] = ["throng.toml", "data"].map(|name| dir.path().join(name));
        fs::write(&config, settings).expect("written");
        let mut command = serve(&data);
        command.args(["--shards", "1", "--config"]).arg(config).env_remove("SSL_CERT_DIR");
        command.env("SSL_CERT_FILE", trusted);
        let node = Node::spawn(command, &data, dir.path());
        let office = Self { alice: enter(&node), node, smtp, _dir: dir };
        office.user(&["role", "alice", "admin"]);
        office
    }

    /// Runs `throng user …`, which must succeed.
    #[track_caller]
    pub(super) fn user(&self, words: &[&str]) -> String {
        let said = self.node.operate(&[&["user"], words].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        said.stdout
    }

    /// Creates an account whose address is its name at `example.org`.
    pub(super) fn person(&self, name: &str) -> Person {
        let person = Person::log_in(&self.node, name);
        self.user(&["address", name, &format!("{name}@example.org")]);
        person
    }

    /// Creates an account as an import leaves it.
    pub(super) fn unclaimed(&self, name: &str, address: &str) {
        Person::log_in(&self.node, name).must("POST", "/v1/logout", Value::Null);
        let change = "UPDATE accounts SET is_unclaimed = 1, password = '!', address = ?2 WHERE name = ?1";
        self.database().execute(change, [name, address]).expect("changed");
    }

    pub(super) fn database(&self) -> rusqlite::Connection {
        let database = rusqlite::Connection::open(self.node.data.join("accounts.sqlite")).expect("it opens");
        database.busy_timeout(PATIENCE).expect("set");
        database
    }

    pub(super) fn stranger(&self) -> Person {
        Person::connect(&self.node.websocket(), "")
    }

    /// Asks for a reset, and waits until the request has been handled.
    pub(super) fn forget(&self, address: &str) {
        self.stranger().must("POST", "/v1/password/forgot", json!({"address": address}));
        self.await_queue();
    }

    /// Uses a link to set the usual password, and returns the status.
    pub(super) fn reset(&self, code: &str) -> u16 {
        self.stranger().status("POST", "/v1/password/reset", json!({"code": code, "password": PASSWORD}))
    }

    /// Waits until no mail is waiting.
    pub(super) fn await_queue(&self) {
        let mut admin = Person::connect(&self.node.websocket(), &self.alice.token);
        crate::rig::wait_for_page("the queue is empty", || {
            (admin.ask("GET", "/v1/admin/mail", None).1["waiting"] == 0).then_some(())
        });
    }

    /// Makes the mail server refuse all connections, and lets the node notice that.
    pub(super) fn begin_outage(&self) {
        self.smtp.answer("EHLO 421 4.3.2 Closed for repairs");
        let said = self.node.operate(&["user", "mail", "--test", "nobody@example.org"]);
        assert!(said.code != Some(0) && said.stderr.contains("Closed for repairs"), "{}", said.stderr);
    }
}
