//! `throng keys`, and the other commands with `--encrypted`.

use std::fs::{self, File};
use std::io::Write;
use std::process::{Command, Stdio};

use throng_client::{Client, ClientOptions};
use throng_rig::process::Process;
use throng_wire::UserSeq;

use crate::assert_refused;
use crate::rig::{self, Node};

#[test]
fn two_people_chat_from_the_terminal_and_one_moves_to_a_new_device() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let command = |user, args: &[&str]| {
        let mut command = rig::program();
        command.args(args).args(["--as", user, "--server", &node.websocket(), "--data-dir"]).arg(dir.path());
        command
    };
    let run = |user, args: &[&str]| rig::run(&mut command(user, args));
    assert_eq!(run("alice", &["keys"]).code, Some(0));
    assert_refused(&run("alice", &["send", "--with=bob", "--encrypted", "early"]), 1, &["bob has no device"]);
    assert_refused(&run("bob", &["history", "--with=alice", "--encrypted"]), 2, &["throng keys --as bob"]);
    assert_eq!(run("alice", &["group", "--encrypted", "Team", "bob"]).code, Some(0));
    assert_refused(&run("alice", &["send", "--in=Team", "early"]), 1, &["no key is set up for"]);
    assert_eq!(run("alice", &["send", "--in=Team", "--without=bob", "early"]).code, Some(0));
    let key = run("bob", &["keys"]).stdout;
    for is_news in [true, false] {
        let notes = run("alice", &["send", "--in=Team", "later"]).stderr;
        assert_eq!(notes.contains("can read from here on"), is_news, "{notes}");
    }
    let stored = run("alice", &["send", "--with=bob", "--encrypted", "six?"]).stdout;
    let seq = stored.trim().trim_start_matches("stored as #");
    let chat = |user, with, lines: &str| rig::chat(&mut command(user, &["chat", with, "--encrypted"]), lines);
    let of_bob = chat("bob", "--with=alice", &format!("/react {seq} 👍\n/reply {seq} yes\n/verify alice"));
    let of_alice = chat("alice", "--with=bob", &format!("/edit {seq} seven?\n/search SEVEN\n/verify bob"));
    let code = of_bob.lines().find(|line| line.len() == 71 && line.starts_with(char::is_numeric));
    assert!(of_alice.contains(code.expect("a code")) && of_alice.contains("alice: seven?"), "{of_alice}");

    let history =
        |device: &[&str]| run("bob", &[&["history", "--with=alice", "--encrypted"], device].concat());
    let expected = [format!("#{seq} alice: seven? (edited) [👍 1]"), format!("bob: (to #{seq}) yes")];
    let is_complete = |text: String| assert!(expected.iter().all(|line| text.contains(line)), "{text}");
    is_complete(history(&[]).stdout);
    let new = "--device=00000000000000aa";
    assert_refused(&history(&[new]), 2, &["--recover"]);
    rig::chat(&mut command("bob", &["keys", "--recover", new]), key.trim());
    is_complete(history(&[new]).stdout);
    let seen = rig::wait("the new device is added", || {
        let seen = run("alice", &["history", "--with=bob", "--encrypted"]).stdout;
        seen.contains("bob also reads on another device").then_some(seen)
    });
    assert!(seen.contains("(bob can read from here on; keys changed by "), "{seen}");
    assert!(run("alice", &["send", "--with=bob", "plain"]).stderr.contains("this chat is not encrypted"));
    assert!(!node.history("bob", "alice").contains("seven"), "the plain chat is another one");
    let replaced = run("bob", &["keys", "--replace", new]);
    assert!(replaced.code == Some(0) && replaced.stdout != key, "{}", replaced.stderr);
    assert_refused(&history(&[]), 2, &["--recover"]);
    assert_eq!(run("bob", &["send", "--with=alice", "--encrypted", "it is me", new]).code, Some(0));
    for (lines, is_accepted) in [("/trust bob", false), ("/verify bob\n/trust bob", true)] {
        chat("alice", "--with=bob", lines);
        let seen = run("alice", &["history", "--with=bob", "--encrypted"]).stdout;
        assert!(seen.contains(if is_accepted { "bob: it is me" } else { "accepted: \"it is me" }), "{seen}");
    }
}

#[test]
fn a_missed_message_is_printed_when_its_key_arrives_and_is_unread_until_then() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let data = format!("--data-dir={}", dir.path().display());
    let words = |line: &str| format!("{line} --server={} {data}", node.websocket());
    let run = |line: &str, input: &str| rig::chat(rig::program().args(words(line).split(' ')), input);
    run("keys --as=alice", "");
    let key = run("keys --as=bob", "");
    run("send --as=alice --with=bob --encrypted tonight", "");
    run("keys --as=bob --device=00000000000000aa --recover", key.trim());

    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let token = rig::throng(&["token", "--user=bob", "--device=00000000000000bb", &data]).stdout;
    let options = ClientOptions::new([format!("ws://{}", node.websocket())], token.trim());
    let client = runtime.block_on(Client::connect(options)).expect("connected");
    let read = || runtime.block_on(client.sync(UserSeq(0))).expect("answered").entries[0].read.messages;

    // Only messages on a terminal count as read, and `script` provides one.
    let screen = dir.path().join("screen");
    let shows = |text| rig::wait(text, || fs::read_to_string(&screen).ok().filter(|it| it.contains(text)));
    let start = || {
        let chat = words("chat --as=bob --device=00000000000000aa --with=alice --encrypted");
        let mut script = Command::new("script");
        script.args(["-qfec", &format!("'{}' {chat}", env!("CARGO_BIN_EXE_throng")), "/dev/null"]);
        script.stdin(Stdio::piped()).stdout(File::create(&screen).expect("created"));
        let chat = Process::start(&mut script).expect("it starts");
        shows("cannot be read");
        chat
    };
    let mut first = start();
    first.stdin.as_mut().expect("piped").write_all(b"\x04").expect("it takes Ctrl-D");
    first.wait_within(rig::PATIENCE).expect("it ends");
    let _second = start();
    assert_eq!(read(), 0);
    run("history --as=alice --with=bob --encrypted", "");
    shows("alice: tonight");
    rig::wait("it is read", || (read() == 1).then_some(()));
}

#[test]
fn the_name_of_an_encrypted_group_never_leads_to_another_group() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let command = |line: &str| {
        let mut command = rig::program();
        command.args(line.split(' ')).args(["--server", &node.websocket(), "--data-dir"]).arg(dir.path());
        command
    };
    for (line, input) in [
        ("keys --as=alice", ""),
        ("group --as=alice --encrypted Team bob", ""),
        ("chat --as=alice --in=Team", "/name Other"),
        ("group --as=eve Team alice", ""),
    ] {
        rig::chat(&mut command(line), input);
    }
    assert_refused(
        &rig::run(&mut command("send --as=alice --in=Team secret")),
        1,
        &["was the encrypted group"],
    );
}
