//! Archives that were packed again, and those that are refused.

use std::fs;

use serde_json::json;

use super::{Export, assert_has, import, refuse, said, start};

fn original() -> Export {
    let export = Export::of_slack(json!([said("U1", 0, "hello")]));
    export
        .with_json("groups.json", json!([{"id": "G1", "name": "café", "members": ["U1"]}]))
        .with_json("café/2016-01-14.json", json!([said("U1", 1, "coffee")]))
}

#[test]
fn an_archive_that_was_packed_again_imports_like_the_original() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    assert_has(&import(&node, &original().zip(dir.path()), &[]), &["messages 2 2 0", "chats written: 2"]);
    let mut on_macos = Export::default().with("My export/.DS_Store", "\0").with("__MACOSX/users.json", "\0");
    let mut on_windows = Export::default();
    for (name, bytes) in original().0 {
        let name = format!("My export/{}", name.replace('é', "e\u{301}"));
        on_macos = on_macos.with(&name, bytes.clone()).with(
            &name
                .replace("/2016", "/._2016")
                .replace("/users", "/._users")
                .replace("/c", "/._c")
                .replace("/gr", "/._gr"),
            "\0",
        );
        let text = format!("\u{feff}{}", String::from_utf8(bytes).expect("a text").replace('\n', "\r\n"));
        on_windows = on_windows
            .with(&name.replace('/', "\\"), Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)));
    }
    let same = ["messages 2 2 0", "chats written: 0; imported before: 2"];
    assert_has(&import(&node, &on_macos.zip(dir.path()), &[]), &same);
    assert_has(&import(&node, &on_macos.unpack(dir.path()), &[]), &same);
    assert_has(&import(&node, &on_windows.zip(dir.path()), &[]), &same);
}

#[test]
fn a_bad_archive_is_refused_with_its_file_and_line_before_anything_is_written() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let day = "general/2016-01-14.json";
    let version = "{\"type\":\"version\",\"version\":1}\n";
    let alone = |name, text: String| Export::default().with(name, text);
    for (export, words) in [
        (original().with(day, "[\n{\"ts\": \"1.5\"},\n{\"ts\": "), [day, "line 3"]),
        (original().with(day, "[\n{\"ts\": \"1.5\"},\n{\"text\": \"no time\"}]"), ["line 3", "\"ts\""]),
        (original().with(day, b"[\n\"caf\xe9\"]".to_vec()), [day, "line 2 is not valid UTF-8"]),
        (
            original().with(day, format!("[{}1{}]", "{\"a\":".repeat(200), "}".repeat(200))),
            ["line 1", "recursion limit"],
        ),
        (
            original().with(&"a/".repeat(30).chars().chain(['b']).collect::<String>(), ""),
            ["more than 20", "folders"],
        ),
        (
            alone("import.jsonl", format!("{version}\n{{\"type\":\"po")),
            ["\"import.jsonl\", line 3", "cut off"],
        ),
        (alone("import.jsonl", version.replace('1', "2")), ["line 1", "only 1 is known"]),
        (
            Export::default().with(
                "import.jsonl",
                Vec::from_iter(format!("\u{feff}{version}").encode_utf16().flat_map(u16::to_le_bytes)),
            ),
            ["is in UTF-16", "save it as UTF-8"],
        ),
        (
            Export(original().0.into_iter().map(|(name, bytes)| (name.replace('é', "├⌐"), bytes)).collect()),
            ["\"caf├⌐/\"", "\"café/\" is missing"],
        ),
        (alone("result.json", "{}".to_owned()), ["not an export of Slack", "Mattermost"]),
        (alone("export.json", "{}".to_owned()).with("channels.jsonl", ""), ["COMPLETE", "has not finished"]),
    ] {
        refuse(&node, &export.zip(dir.path()), &[], &words);
    }
    let zip = original().zip(dir.path());
    let mut bytes = fs::read(&zip).expect("written");
    fs::write(&zip, &bytes[..bytes.len() - 30]).expect("written");
    refuse(&node, &zip, &[], &["export.zip", "cut off"]);

    // The size of the first file, in the zip file's directory.
    let entry = bytes.windows(4).position(|it| it == b"PK\x01\x02").expect("a directory");
    bytes[entry + 24..entry + 28].copy_from_slice(&(1_u32 << 31).to_le_bytes());
    fs::write(&zip, bytes).expect("written");
    refuse(&node, &zip, &[], &["unpacks to more than 100 times"]);
    assert!(!node.account_names().contains("ann"));
}
