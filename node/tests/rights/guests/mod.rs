//! Guests. Each request about a hidden person or channel must get the same answer as one about a person or channel that does
//! not exist.

mod accounts;
mod frames;
mod routes;

use serde_json::{Value, json};

use super::wire::Session;
use crate::channels::Person;
use crate::integrations::{PASSWORD, text};
use crate::rig::{Node, wait};

/// In the name, the display name and the status of the hidden person, and in the names and messages of hidden channels.
const SECRET: &str = "zqxj";

/// A company with the guest gus. He is an admin of one group, which also has alice and mia, and which fred has left.
struct Company {
    node: Node,
    /// The admin of the server.
    alice: Person,
    mia: Person,
    fred: Person,
    /// Shares no chat with the guest, and has him as a contact.
    hidden: Person,
    gus: Person,
    /// The id of the guest's group.
    project: String,
    /// A private group, an open default group, and a direct chat.
    hidden_channels: [String; 3],
    _dir: tempfile::TempDir,
}

impl Company {
    fn start() -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let node = Node::start(dir.path(), &["--shards", "4"]);
        let [mut alice, mia, fred, mut hidden] =
            ["alice", "mia", "fred", SECRET].map(|name| Person::log_in(&node, name));
        user(&node, &["role", "alice", "admin"]);
        user(&node, &["sign-up", "invitation"]);
        hidden.must("PATCH", "/v1/me", json!({"display_name": SECRET, "status": SECRET}));
        let mut create = |new: Value| text(&alice.must("POST", "/v1/channels", new)["id"]).to_owned();
        let project = create(json!({"class": "group", "members": [mia.id, fred.id]}));
        let hidden_channels = [
            json!({"class": "group", "members": [hidden.id, mia.id]}),
            json!({"class": "open", "members": [hidden.id, mia.id]}),
            json!({"class": "direct", "peer": hidden.id}),
        ]
        .map(create);
        let [private, general, _] = hidden_channels.each_ref().map(|id| format!("/v1/channels/{id}"));
        alice.must("PATCH", &private, json!({"name": SECRET}));
        alice.must("PATCH", &general, json!({"name": SECRET, "listed": true}));
        alice.must(
            "PUT",
            &format!("/v1/admin/default-groups/{}", hidden_channels[1]),
            json!({"password": PASSWORD}),
        );
        for id in &hidden_channels {
            hidden.must(
                "POST",
                &format!("/v1/channels/{id}/messages"),
                json!({"text": format!("plan {SECRET}")}),
            );
        }
        alice.must("DELETE", &format!("/v1/channels/{project}/members/{}", fred.id), Value::Null);
        let gus = join(&node, "gus", &link(&mut alice, &project, json!({})));
        alice.must("PATCH", &format!("/v1/channels/{project}/members/{}", gus.id), json!({"role": "admin"}));
        hidden.must("PUT", &format!("/v1/me/contacts/{}", gus.id), Value::Null);
        Self { node, alice, mia, fred, hidden, gus, project, hidden_channels, _dir: dir }
    }

    fn session(&self, person: &Person) -> Session {
        Session::open(&self.node.websocket(), &person.token)
    }

    /// Waits until a search finds the hidden messages, so that the guest's searches could find them too.
    fn await_index(&mut self) {
        let hidden = &mut self.hidden;
        wait("the index", || hidden.get("/v1/search?q=plan")["hits"].get(2).map(drop));
        for id in self.hidden_channels.iter().chain([&self.project]).flat_map(|id| [id.clone(), missing(id)])
        {
            let path = format!("/v1/search?q=plan&channel={id}");
            wait("the index of each shard", || (self.gus.get(&path)["complete"] == true).then_some(()));
        }
    }
}

/// Returns the id of a person or channel that does not exist, in the same shard and of the same kind.
fn missing(id: &str) -> String {
    format!("{}00000000", &id[..24])
}

/// Runs `throng user …`, which must succeed.
#[track_caller]
fn user(node: &Node, words: &[&str]) -> String {
    let said = node.operate(&[&["user"], words].concat());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    said.stdout
}

/// Makes a link to a group, and returns its code.
fn link(maker: &mut Person, group: &str, terms: Value) -> String {
    text(&maker.must("POST", &format!("/v1/channels/{group}/invitations"), terms)["code"]).to_owned()
}

/// Creates an account with the link of a group, and joins that group. The operator takes the suffix off a guest's name.
fn join(node: &Node, name: &str, code: &str) -> Person {
    let new = json!({"name": name, "password": PASSWORD, "invitation": code});
    let mut person =
        logged_in(node, &Person::connect(&node.websocket(), "").must("POST", "/v1/accounts", new));
    user(node, &["rename", text(&person.get("/v1/me")["name"]), name]);
    let group = person.must("POST", &format!("/v1/invitations/{code}"), Value::Null)["id"].take();
    wait("the group arrives", || person.get("/v1/channels").to_string().find(text(&group)));
    person
}

fn log_in(node: &Node, name: &str) -> (u16, Value) {
    Person::connect(&node.websocket(), "").ask(
        "POST",
        "/v1/login",
        Some(&json!({"name": name, "password": PASSWORD})),
    )
}

fn logged_in(node: &Node, login: &Value) -> Person {
    Person::with_token(
        node,
        text(&login["access_token"]).to_owned(),
        text(&login["profile"]["id"]).to_owned(),
    )
}
