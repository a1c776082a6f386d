//! Groups, moderation and accounts in `throng chat`.

use std::path::Path;
use std::process::Command;

use crate::assert_refused;
use crate::channels::Person;
use crate::rig::{self, Node};

fn command(node: &Node, data: &Path, user: &str, args: &[&str]) -> Command {
    let mut command = rig::program();
    command.args(args).args(["--as", user, "--server", &node.websocket(), "--data-dir"]).arg(data);
    command
}

const HISTORY: &str = "\
#1 alice: alice joined
#2 alice: bob joined
#3 alice: set the name: Hikers
#4 alice: carol joined
#5 alice: six o'clock, @bob? (edited) [👍 1] (1 in its thread)
#7 alice: pinned #5
#8 bob: (to #5) yes
#9 bob: (in thread #5) where?
#11 alice: carol has the role admin
#12 alice: bob is muted
#13 carol: bob has the role member
#14 carol: set slow mode: 5 s
#15 carol: bob is banned
#16 carol: bob left
#17 carol: carol left
";

#[test]
fn people_with_accounts_run_a_group_from_the_terminal() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let [_, mut bob, _] = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let run = |user, args: &[&str]| rig::run(&mut command(&node, dir.path(), user, args));
    let id = run("alice", &["group", "Hikers", "bob"]).stdout;
    let chat =
        |user, lines| rig::chat(&mut command(&node, dir.path(), user, &["chat", "--in", id.trim()]), lines);

    chat("alice", "/add carol\nsix, @bob?\n/edit 5 six o'clock, @bob?\n/pin 5");
    rig::wait("the account has the mention", || {
        (bob.get("/v1/mentions")["mentions"][0]["seq"] == 5).then_some(())
    });
    chat("bob", "/reply 5 yes\n/thread 5 where?\n/react 5 👍");
    let printed = chat("alice", "/role carol admin\n/mute bob 1h\n/members\n/ban\n/after 99");
    for line in ["bob (member, muted)\ncarol (admin)", "/ban NAME [TIME]", "no such event"] {
        assert!(printed.contains(line), "{printed}");
    }
    let printed =
        chat("bob", "let me speak\n/remove alice\n/pins\n/around 5\n/before 6\n/after 5\n/since 1h");
    let count = |text| printed.matches(text).count();
    assert_eq!((count("(refused"), count("(1 in its thread)")), (2, 4), "{printed}");
    chat("carol", "/unmute bob\n/slow 5\n/ban bob\n/leave");

    assert_eq!(run("alice", &["history", "--in", "Hikers"]).stdout, HISTORY);
    assert_refused(&run("alice", &["group", "\u{200b}"]), 2, &["invisible"]);
    assert_refused(&run("bob", &["send", "--in", id.trim(), "hello"]), 1, &["cannot open"]);
}

#[test]
fn edits_do_not_push_messages_off_the_screen() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let chat =
        |lines: &str| rig::chat(&mut command(&node, dir.path(), "alice", &["chat", "--with", "bob"]), lines);
    chat(&format!("first\nsecond\n{}third", "/edit 4 changed\n".repeat(25)));
    let printed = chat("/before 30\n/after 2");
    assert_eq!(
        printed.matches("#3 alice: first").count(),
        3,
        "at the start, and for each command: {printed}"
    );
    assert!(printed.contains("#4 alice: changed (edited)\n#30 alice: third"), "{printed}");
}

#[test]
fn piped_lines_lose_their_byte_order_mark_and_utf_16_is_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let chat = || command(&node, dir.path(), "alice", &["chat", "--with", "bob"]);
    rig::chat(&mut chat(), "\u{feff}first\r\n\u{feff}/edit 3 changed\r");
    for bytes in [&b"\xff\xfeh\0i\0\n\0"[..], b"h\0i\0\n\0"] {
        let path = dir.path().join("lines.txt");
        std::fs::write(&path, bytes).expect("written");
        let said = rig::run_with(&mut chat(), std::fs::File::open(path).expect("it exists").into());
        assert!(
            said.code == Some(1) && said.stderr.contains("line 1 of the input is in UTF-16"),
            "{}",
            said.stderr
        );
    }
    let printed = rig::chat(&mut chat(), "/after 2");
    assert!(printed.contains("#3 alice: changed (edited)\n") && !printed.contains("#5"), "{printed}");
}

#[test]
fn a_command_finds_a_gateway_from_one_url_and_keeps_the_list() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let send = |url: &str| rig::run(rig::command("send", "alice", "bob", url, dir.path()).arg("hello")).code;
    let url = format!("http://{}", node.websocket());
    let down = format!("http://{}", rig::own_address());
    assert_eq!(send(&url), Some(0));
    // The same list, as if it had come from a server that is down now.
    let file = dir.path().join("devices/gateways.json");
    let mut list: serde_json::Value = throng_rig::file::json(&file).expect("the list is kept");
    list["url"] = down.as_str().into();
    std::fs::write(&file, list.to_string()).expect("written");
    assert_eq!(send(&down), Some(0));
    assert_eq!(node.history("bob", "alice").matches("hello").count(), 2);
}

#[test]
fn a_hold_finds_the_conversation_of_two_accounts() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let [mut alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let channel = alice.open(&bob);
    node.send("alice", "bob", "from the terminal");
    assert_eq!(node.operate(&["hold", "alice,bob", "on"]).code, Some(0));
    assert_eq!(alice.ask("DELETE", &format!("{channel}/messages/3"), None).0, 403);
}

#[test]
fn a_subject_can_be_named_after_an_account_has_taken_its_name() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    node.send("alice", "bob", "for the subject");
    Person::log_in(&node, "bob");
    assert_eq!(["sub:bob", "bob"].map(|name| node.history(name, "alice").contains("subject")), [true, false]);
}
