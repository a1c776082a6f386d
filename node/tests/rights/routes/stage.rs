//! A node with the channel and the callers that the tables name.

use std::io::Cursor;

use image::{ImageFormat, RgbImage};
use serde_json::Value;
use throng_client::mint::Minter;
use throng_wire::{DeviceId, Tenant, UserId};

use crate::channels::Person;
use crate::polls::client::Pending;
use crate::rig::{Node, wait};

/// Text and file name of the message `{early}`, and text of its reply.
pub(super) const EARLY: &str = "early-secret";

/// Text and file name of the message `{recent}`, and text of its reply.
pub(super) const RECENT: &str = "recent-secret";

/// Every request has these fields, so that the tables need none.
const TUS: &str = "Tus-Resumable: 1.0.0\r\nUpload-Length: 1\r\nUpload-Offset: 0\r\n";

pub(super) struct Caller {
    pub(super) name: &'static str,
    token: String,
    /// Id of the channel `{notes}`.
    notes: String,
}

pub(super) struct Stage {
    node: Node,
    callers: Vec<Caller>,
    /// The names in braces, and their values.
    values: Vec<(String, String)>,
    _dir: tempfile::TempDir,
}

fn text(value: &Value) -> String {
    assert!(!value.is_null(), "an answer lacks a field");
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

pub(crate) fn photo() -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    RgbImage::new(2, 2).write_to(&mut bytes, ImageFormat::Png).expect("it can be encoded");
    bytes.into_inner()
}

impl Stage {
    pub(super) fn group(class: &str) -> Self {
        let names = ["banned", "former", "muted", "reader", "member", "admin", "late"];
        let mut stage = Self::start(&names);
        let members = r#"["{banned}", "{former}", "{muted}", "{reader}", "{member}", "{admin}", "{user}"]"#;
        stage.create(&format!(r#"{{"class": "{class}", "members": {members}}}"#));
        stage.post("early", EARLY);
        let code = stage.succeed("owner", "POST /v1/channels/{channel}/invitations {}");
        stage.set("code", &code["code"]);
        for request in [
            "PUT /v1/channels/{channel}/pins/{early}",
            r#"PATCH /v1/channels/{channel} {"add": "admin", "rename": "owner", "hide_history": true}"#,
            r#"PATCH /v1/channels/{channel}/members/{admin} {"role": "admin"}"#,
            r#"PATCH /v1/channels/{channel}/members/{reader} {"role": "reader"}"#,
            r#"PATCH /v1/channels/{channel}/members/{muted} {"muted_until": 281474976710655}"#,
            "PUT /v1/channels/{channel}/bans/{banned} {}",
            "DELETE /v1/channels/{channel}/members/{former}",
            "PUT /v1/channels/{channel}/members/{late}",
            "PUT /v1/channels/{channel}/photo {photo}",
        ] {
            stage.succeed("owner", request);
        }
        stage.post("recent", RECENT);
        stage.note_files();
        wait("the search index has the secrets", || {
            let [found, missing] = ["{channel}", "{missing}"]
                .map(|id| stage.succeed("owner", &format!("GET /v1/search?q=recent&channel={id}")));
            (found["hits"][0].is_object() && missing["complete"] == true).then_some(())
        });
        stage
    }

    pub(super) fn direct() -> Self {
        let mut stage = Self::start(&["admin", "blocked"]);
        stage.create(r#"{"class": "direct", "peer": "{blocked}"}"#);
        stage.post("recent", RECENT);
        stage.succeed("owner", "PUT /v1/me/blocks/{blocked}");
        stage
    }

    /// Starts a node with these callers, and with those that every table has.
    fn start(names: &[&'static str]) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let node = Node::start(dir.path(), &["--shards", "4"]);
        let [owner, mut ended] = ["owner"; 2].map(|name| Person::log_in(&node, name));
        assert_eq!(ended.ask("POST", "/v1/logout", None).0, 204);
        let mint = |name: &str, tenant| {
            let minter = Minter::from_file(&dir.path().join("keys/token.pk8")).expect("the node created it");
            minter.for_tenant(Tenant(tenant)).mint(
                name,
                DeviceId(1),
                throng_runtime::unix_millis() / 1_000,
                3_600,
            )
        };
        let stranger = Person::log_in(&node, "stranger").token;
        assert_eq!(node.operate(&["user", "role", "stranger", "admin"]).code, Some(0));
        let mut tokens = vec![("owner", owner.token), ("stranger", stranger), ("foreign", mint("admin", 7))];
        tokens.extend(names.iter().map(|&name| (name, mint(name, 0))));
        let ids = names.iter().chain(&["user"]).map(|&name| (name, UserId::of("throng", name)));
        let values = ids.map(|(name, id)| (format!("{{{name}}}"), id.to_string())).collect();
        let mut stage = Self { node, callers: Vec::new(), values, _dir: dir };
        stage.set("owner", &owner.id.into());
        for (at, (name, token)) in tokens.into_iter().enumerate() {
            stage.callers.push(Caller { name, token, notes: String::new() });
            stage.callers[at].notes =
                text(&stage.succeed(name, r#"POST /v1/channels {"class": "group"}"#)["id"]);
            let file = stage.succeed(name, "POST /v1/channels/{notes}/files bytes");
            stage.succeed(name, &format!(r#"POST /v1/channels/{{notes}}/messages {{"files": [{file}]}}"#));
        }
        let notes = stage.caller("owner").notes.clone();
        stage.callers.push(Caller { name: "ended", token: ended.token, notes });
        stage
    }

    fn create(&mut self, body: &str) {
        let id = text(&self.succeed("owner", &format!("POST /v1/channels {body}"))["id"]);
        self.set("missing", &format!("{}00000000", &id[..24]).into());
        self.set("channel", &id.clone().into());
        // The paths of photos work without a token, so they are not compared with those of a missing channel.
        self.set("owner_of_photo", &id.into());
    }

    /// Lets the owner send a photo, reply to it and react to it.
    fn post(&mut self, name: &str, secret: &str) {
        let channel = "/v1/channels/{channel}";
        let file = self.succeed("owner", &format!("POST {channel}/files?name={secret} {{photo}}"));
        let send = |rest: String| {
            self.succeed("owner", &format!(r#"POST {channel}/messages {{"text": "{secret}", {rest}}}"#))
        };
        let message = send(format!(r#""files": [{file}]"#));
        let seq = &message["seq"];
        send(format!(r#""thread": {seq}"#));
        self.succeed("owner", &format!("PUT {channel}/messages/{seq}/reactions/%F0%9F%91%8D"));
        self.set(name, seq);
        let before = seq.as_u64().expect("a number") - 1;
        let page = self.succeed("owner", &format!("GET {channel}/events?after={before}"));
        self.set(&format!("{name}_id"), &page["events"][0]["id"]);
    }

    /// Notes the ids and URLs of a sent photo and of the group's, and begins two uploads.
    fn note_files(&mut self) {
        let links = self.succeed("owner", "GET /v1/channels/{channel}/messages/{recent}/files");
        for (name, field) in [("sent", "id"), ("url", "url"), ("thumbnail", "thumbnail_url")] {
            self.set(name, &links["files"][0][field]);
        }
        let avatar = text(&self.succeed("owner", "GET /v1/channels/{channel}")["settings"]["avatar"]);
        self.set("avatar", &avatar.replace("blob:", "").into());
        let unsent = self.succeed("owner", "POST /v1/channels/{channel}/files bytes");
        self.set("unsent", &unsent["id"]);
        let devices = self.succeed("owner", "GET /v1/me/devices");
        self.set("device", &devices["devices"][0]["id"]);
        let mut begun = self.send(self.caller("owner"), "POST /v1/channels/{channel}/uploads");
        begun.until("location: ../../uploads/");
        self.set("upload", &begun.until("\r\n").into());
    }

    fn set(&mut self, name: &str, value: &Value) {
        self.values.push((format!("{{{name}}}"), text(value)));
    }

    pub(super) fn caller(&self, name: &str) -> &Caller {
        self.callers.iter().find(|caller| caller.name == name).expect("a known caller")
    }

    /// A request is a method, a path and optionally a body, with spaces between them.
    fn send(&self, caller: &Caller, request: &str) -> Pending {
        let request = request.replace("{notes}", &caller.notes);
        let request =
            self.values.iter().fold(request, |text, (name, value)| text.replace(name.as_str(), value));
        let mut words = request.splitn(3, ' ');
        let [method, path, body] = [(); 3].map(|()| words.next().unwrap_or_default());
        let kind = if path.starts_with("/v1/uploads/") { "offset+octet-stream" } else { "json" };
        let fields = format!("{TUS}Content-Type: application/{kind}\r\n");
        let body = if body == "{photo}" { photo() } else { body.as_bytes().to_vec() };
        Pending::send(&self.node.websocket(), &caller.token, &format!("{method} {path}"), &fields, &body)
    }

    /// Returns the status and the body of the answer.
    pub(super) fn ask(&self, caller: &Caller, request: &str) -> (u16, String) {
        wait("the caller is within its rate", || {
            let (status, body) = self.send(caller, request).finish();
            (status != 429).then(|| (status, String::from_utf8_lossy(&body).into_owned()))
        })
    }

    /// Returns the JSON of an answer that must be successful.
    pub(super) fn succeed(&self, name: &str, request: &str) -> Value {
        let (status, body) = self.ask(self.caller(name), request);
        assert!(status < 300, "{name}: {request}: {status} {body}");
        serde_json::from_str(&body).unwrap_or_default()
    }
}
