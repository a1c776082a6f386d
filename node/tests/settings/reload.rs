//! New limits and a new log level in a running node.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use serde_json::json;
use tempfile::TempDir;

use super::assert_shown;
use crate::assert_refused;
use crate::channels::Person;
use crate::logins::probe::UPGRADE;
use crate::rig::{self, Node, Said, wait};

struct Scene {
    node: Node,
    dir: TempDir,
}

impl Scene {
    fn start(settings: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let file = dir.path().join("throng.toml");
        let data = dir.path().join("data");
        fs::write(&file, settings).expect("written");
        let mut command = rig::serve(&data);
        command.env("THRONG_CLUSTER__SHARDS", "1").arg("--config").arg(file);
        Self { node: Node::spawn(command, &data, dir.path()), dir }
    }

    fn write(&self, settings: &str) {
        fs::write(self.dir.path().join("throng.toml"), settings).expect("written");
    }

    fn reload(&self, settings: &str) -> Said {
        self.write(settings);
        self.node.operate(&["config", "reload"])
    }

    /// Opens a WebSocket, if the gateway admits one.
    fn connect(&self) -> Option<TcpStream> {
        let mut stream = TcpStream::connect(self.node.websocket()).ok()?;
        let mut answer = [0; 12];
        stream.set_read_timeout(Some(rig::PATIENCE)).expect("a socket");
        stream.write_all(UPGRADE.as_bytes()).and_then(|()| stream.read_exact(&mut answer)).ok()?;
        (&answer == b"HTTP/1.1 101").then_some(stream)
    }
}

#[test]
fn sighup_changes_the_log_level_and_a_wrong_file_changes_nothing() {
    let scene = Scene::start("log.level = 'error'");
    let node = &scene.node;
    let log = || fs::read_to_string(scene.dir.path().join("log")).expect("a log");
    assert_refused(&scene.reload("log.level = 'info'\nzon = 'a'"), 1, &["line 2", "`zone`"]);
    assert_eq!(node.metric("throng_settings_reload_failed").ok(), Some(1));
    assert!(log().contains("were not reloaded") && !log().contains("INFO"), "{}", log());
    assert_shown(&node.operate(&["config", "running"]), "log.level = \"error\"", "line 1");

    scene.write("limits.profile = 'strict'\nlog.level = 'info'");
    node.process.signal("HUP").expect("it runs");
    wait("the warning", || log().find("changed: log.level; a restart is needed for: limits.profile"));
    wait("the metric", || node.metric("throng_settings_reload_failed").ok().filter(|failed| *failed == 0));
    let running = node.operate(&["config", "running"]);
    assert_shown(&running, "log.level = \"info\"", "line 2");
    assert_shown(&running, "limits.profile = \"open\"", "default");
    assert_eq!(["/settings", "/settings/reload"].map(|path| node.post(path, "", "").status), [401; 2]);
}

#[test]
fn budgets_and_the_size_of_groups_change_without_a_restart() {
    let scene = Scene::start("channels.group_members_max = 2");
    let [mut alice, bob, carol] = ["alice", "bob", "carol"].map(|name| Person::log_in(&scene.node, name));
    let group = json!({"class": "group", "members": [bob.id, carol.id]});
    let mut create = || alice.ask("POST", "/v1/channels", Some(&group));
    wait("a group of three is refused", || (create().1["code"] == "limit").then_some(()));
    let budget = "budgets.new_chats = { at_once = 2, per_day = 1 }";
    assert_eq!(scene.reload(budget).code, Some(0));
    assert_eq!([create().0, create().0, create().0], [200, 200, 429]);
    assert_eq!(scene.reload(budget).stdout, "settings reloaded; changed: nothing\n");
    assert_eq!(create().0, 429, "a reload refills no budget");
    scene.reload("");
    assert_eq!(create().0, 200);
}

#[test]
fn the_limits_on_sessions_and_connects_change_without_a_restart() {
    let scene = Scene::start("limits.sessions_max = 2");
    let admits_many = || (0..20).map(|_| scene.connect()).collect::<Option<Vec<_>>>().is_some();
    assert!(!admits_many());
    for (settings, is_open) in [
        ("", true),
        ("limits.connects_per_second = 1", false),
        ("", true),
        ("limits.sessions_max = 2", false),
    ] {
        assert_eq!(scene.reload(settings).code, Some(0));
        wait(settings, || (admits_many() == is_open).then_some(()));
    }
    scene.reload("discovery.sessions_high = 77");
    wait("the new mark", || {
        rig::throng(&["status", "--ops", &scene.node.ops()]).stdout.find("of 77 sessions")
    });
}
