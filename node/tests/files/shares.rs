//! A store on a file system without hard links.

use std::process::Command;

use serde_json::json;
use throng_rig::process::output_of;

use super::photos::from_a_phone;
use super::{Chat, get, request};
use crate::path;

#[test]
fn files_copies_and_photos_need_no_hard_links() {
    let mut chat = Chat::with_settings("", |node, dir| {
        let library = dir.join("no_links.so");
        let source = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/files/no_links.c");
        output_of(Command::new("cc").args(["-shared", "-fPIC", source, "-o", path(&library)]))
            .expect("compiled");
        node.env("LD_PRELOAD", library);
    });
    let bytes = b"minutes".repeat(200_000);
    let file = chat.upload("", &bytes).json(201);
    assert!(chat.pass(&file) == bytes);
    let original = json!({"channel": chat.channel.rsplit('/').next(), "seq": 3});
    let (status, copies) = chat.alice.ask("POST", &format!("{}/files/copies", chat.channel), Some(&original));
    assert_eq!(status, 201, "{copies}");
    assert!(chat.pass(&copies["files"][0]) == bytes);
    let profile = request(&chat.node, &chat.bob.token, "PUT /v1/me/photo", &[], &from_a_phone()).json(200);
    assert_eq!(get(&chat.node, &profile["photo"], &[]).header("content-type"), "image/jpeg");
}
