//! Uploads with tus, on two processes that share a folder.

use std::io::Write;

use serde_json::json;

use super::photos::{encoded, halves};
use super::{Chat, Reply, begin, get, reply, request, start};
use crate::rig::{self, Node};

const TUS: &str = "Tus-Resumable: 1.0.0";
const BYTES: &str = "Content-Type: application/offset+octet-stream";

impl Chat {
    fn create(&self, size: u64) -> Reply {
        let headers = [TUS, &format!("Upload-Length: {size}"), "Upload-Metadata: filename YS5iaW4=,other"];
        request(&self.node, &self.alice.token, &format!("POST {}/uploads", self.channel), &headers, &[])
    }

    /// Returns the path of a new upload.
    fn location(&self, size: u64) -> String {
        self.create(size).header("location").replace("../..", "/v1")
    }

    fn offset(&self, node: &Node, upload: &str) -> usize {
        let head = request(node, &self.alice.token, &format!("HEAD {upload}"), &[TUS], &[]);
        head.header("upload-offset").parse().expect("a number")
    }

    fn patch(&self, node: &Node, upload: &str, offset: usize, bytes: &[u8]) -> u16 {
        let headers = [TUS, BYTES, &format!("Upload-Offset: {offset}")];
        request(node, &self.alice.token, &format!("PATCH {upload}"), &headers, bytes).status
    }

    /// Begins a request for all that is missing, and sends only some of it.
    fn patch_partly(
        &self,
        node: &Node,
        upload: &str,
        (offset, size): (usize, usize),
        bytes: &[u8],
    ) -> std::net::TcpStream {
        let headers = [TUS, BYTES, &format!("Upload-Offset: {offset}"), "Expect: 100-continue"];
        let mut stream =
            begin(node, &self.alice.token, &format!("PATCH {upload}"), &headers, (size - offset) as u64);
        std::io::Read::read_exact(&mut stream, &mut [0; "HTTP/1.1 100 Continue\r\n\r\n".len()])
            .expect("it is ready");
        stream.write_all(bytes).expect("sent");
        stream
    }

    fn finish(&self, node: &Node, upload: &str) -> Reply {
        request(node, &self.alice.token, &format!("POST {upload}/file"), &[], &[])
    }
}

#[test]
fn an_upload_survives_cuts_a_repeated_request_and_the_death_of_a_process() {
    let mut chat = Chat::start();
    let other = start(chat.dir.path(), "api", &["--role", "api", "--join", &chat.node.peer()]);
    let bytes: Vec<u8> = (0..3_000_000u32).map(|n| (n % 251) as u8).collect();
    let upload = chat.location(bytes.len() as u64);
    let size = bytes.len();
    let mut offset = 0;
    for node in [&chat.node, &other, &chat.node] {
        drop(chat.patch_partly(node, &upload, (offset, size), &bytes[offset..][..400_000]));
        offset = rig::wait("some of it is kept", || {
            Some(chat.offset(&other, &upload)).filter(|kept| *kept > offset)
        });
    }
    assert_eq!(chat.finish(&other, &upload).status, 409);
    assert_eq!(chat.patch(&other, &upload, offset - 1, b"x"), 409);

    // The client gives up on a request that the server still waits for, so two parts begin at one offset.
    let stalled = chat.patch_partly(&chat.node, &upload, (offset, size), &bytes[offset..][..300_000]);
    assert_eq!(chat.patch(&other, &upload, offset, &bytes[offset..][..1_000]), 204);
    offset += 1_000;
    assert_eq!(chat.patch(&other, &upload, offset, &bytes[offset..][..500_000]), 204);
    offset += 500_000;
    let _killed = chat.patch_partly(&other, &upload, (offset, size), &bytes[offset..][..600_000]);
    other.kill();
    drop(stalled);
    assert_eq!(chat.patch(&chat.node, &upload, offset, &[&bytes[offset..], b"!"].concat()), 413);
    assert_eq!(chat.patch(&chat.node, &upload, offset, &bytes[offset..]), 204);

    let file = chat.finish(&chat.node, &upload).json(200);
    assert_eq!((&file["name"], &file["size"]), (&json!("a.bin"), &json!(size)));
    assert_eq!(chat.finish(&chat.node, &upload).json(200), file);
    let message = chat.send(&file);
    let url = chat.link(&message)["url"].take();
    assert!(get(&chat.node, &url, &[]).body == bytes);
    assert_eq!(chat.patch(&chat.node, &upload, size, b""), 404);
    let names: Vec<_> = rig::contents(&chat.dir.path().join("media")).into_keys().collect();
    assert!(!names.iter().any(|name| name.ends_with("parts")), "{names:?}");
}

#[test]
fn an_upload_is_its_users_alone_and_leaves_nothing_when_it_is_ended() {
    let chat = Chat::start();
    assert_eq!(chat.create(10_000_000_000_000).status, 413);
    let upload = chat.location(10);
    let node = &chat.node;
    assert_eq!(chat.patch(node, &upload, 0, b"12345"), 204);
    for method in ["HEAD", "DELETE"] {
        assert_eq!(request(node, &chat.bob.token, &format!("{method} {upload}"), &[TUS], &[]).status, 404);
        assert_eq!(request(node, &chat.alice.token, &format!("{method} {upload}"), &[], &[]).status, 412);
    }
    let late = chat.patch_partly(node, &upload, (5, 10), b"67");
    assert_eq!(request(node, &chat.alice.token, &format!("DELETE {upload}"), &[TUS], &[]).status, 204);
    drop(late);
    assert_eq!(chat.patch(node, &upload, 5, b"67890"), 404);
    chat.await_blobs(&[]);
}

#[test]
fn of_two_attempts_to_finish_with_different_bytes_the_first_stays() {
    let mut chat = Chat::start();
    let other = start(chat.dir.path(), "api", &["--role", "api", "--join", &chat.node.peer()]);
    let slow = encoded(&halves(1_000, 1_000), image::ImageFormat::Gif);
    let upload = chat.location(slow.len() as u64);
    let mut held = chat.patch_partly(&other, &upload, (0, slow.len()), b"");
    assert_eq!(chat.patch(&chat.node, &upload, 0, &slow), 204);
    let converting = begin(&chat.node, &chat.alice.token, &format!("POST {upload}/file"), &[], 0);
    held.write_all(&vec![b'A'; slow.len()]).expect("sent");
    reply(held);
    let file = chat.finish(&other, &upload).json(200);
    assert_eq!(reply(converting).json(200), file);
    let message = chat.send(&file);
    let url = chat.link(&message)["url"].take();
    assert_eq!(get(&chat.node, &url, &[]).body.starts_with(b"GIF"), file["type"] == "image/gif");
}

#[test]
fn bytes_that_arrive_after_collection_or_after_a_logout_are_not_kept() {
    let mut chat = Chat::start();
    let ended = chat.location(10);
    let stolen = chat.location(10);
    let [mut late, mut of_thief] =
        [&ended, &stolen].map(|it| chat.patch_partly(&chat.node, it, (0, 10), b"12345"));
    assert_eq!(request(&chat.node, &chat.alice.token, &format!("DELETE {ended}"), &[TUS], &[]).status, 204);
    let deleted =
        || chat.node.metric("throng_files_total{outcome=\"deleted\"}").ok().filter(|count| *count > 0);
    rig::wait("it is collected", deleted);
    late.write_all(b"67890").expect("sent");
    assert_eq!(reply(late).status, 404);

    assert_eq!(chat.alice.ask("POST", "/v1/logout", None).0, 204);
    of_thief.write_all(b"67890").expect("sent");
    assert_eq!(reply(of_thief).status, 401);
    chat.alice = crate::channels::Person::log_in(&chat.node, "alice");
    assert_eq!(chat.offset(&chat.node, &stolen), 0);
    assert_eq!(chat.patch(&chat.node, &stolen, 0, b"1234567890"), 204);
    chat.await_blobs(&[&chat.finish(&chat.node, &stolen).json(200)]);
}

#[test]
fn a_post_stands_for_a_patch_if_it_says_so() {
    let chat = Chat::start();
    let upload = chat.location(4);
    let headers = [TUS, BYTES, "Upload-Offset: 0", "X-HTTP-Method-Override: PATCH"];
    let post =
        |headers| request(&chat.node, &chat.alice.token, &format!("POST {upload}"), headers, b"ab").status;
    assert_eq!([post(&headers[..3]), post(&headers)], [405, 204]);
    assert_eq!(chat.offset(&chat.node, &upload), 2);
}

#[test]
fn a_piece_or_a_compressed_body_is_not_stored_as_the_file() {
    let chat = Chat::start();
    let line = format!("POST {}/files", chat.channel);
    let headers = ["Content-Range: bytes 0-1/100", "Content-Encoding: gzip", "Content-Encoding: identity"];
    assert_eq!(
        headers.map(|header| request(&chat.node, &chat.alice.token, &line, &[header], b"ab").status),
        [400, 400, 201]
    );
    let piece = [TUS, BYTES, "Upload-Offset: 0", "Content-Encoding: gzip"];
    let line = format!("PATCH {}", chat.location(2));
    assert_eq!(request(&chat.node, &chat.alice.token, &line, &piece, b"ab").status, 400);
}

#[test]
fn an_empty_file_is_uploaded_in_both_ways_downloaded_and_backed_up() {
    let mut chat = Chat::start();
    let upload = chat.location(0);
    assert_eq!(chat.offset(&chat.node, &upload), 0);
    for file in [chat.upload("name=empty.txt", b"").json(201), chat.finish(&chat.node, &upload).json(200)] {
        assert_eq!(file["size"], 0);
        let message = chat.send(&file);
        let url = chat.link(&message)["url"].take();
        let whole = get(&chat.node, &url, &[]);
        assert_eq!((whole.status, whole.body.len()), (200, 0));
        assert_eq!(get(&chat.node, &url, &["Range: bytes=0-"]).status, 416);
    }
    let said = chat.operate(&["backup", crate::path(&chat.dir.path().join("backup")), "--without-token-key"]);
    assert!(
        said.code == Some(0) && said.stdout.contains("2 files included"),
        "{}{}",
        said.stdout,
        said.stderr
    );
}

impl Chat {
    /// Returns the path of a new upload without a length.
    fn stream(&self) -> String {
        let line = format!("POST {}/uploads", self.channel);
        let created = request(&self.node, &self.alice.token, &line, &[TUS, "Upload-Defer-Length: 1"], &[]);
        created.header("location").replace("../..", "/v1")
    }

    fn patch_with_length(&self, upload: &str, offset: usize, length: usize, bytes: &[u8]) -> Reply {
        let headers = [TUS, BYTES, &format!("Upload-Offset: {offset}"), &format!("Upload-Length: {length}")];
        request(&self.node, &self.alice.token, &format!("PATCH {upload}"), &headers, bytes)
    }
}

#[test]
fn a_stream_gets_its_length_later_and_only_once() {
    let mut chat = Chat::start();
    let other = start(chat.dir.path(), "api", &["--role", "api", "--join", &chat.node.peer()]);
    let line = format!("POST {}/uploads", chat.channel);
    for headers in [&[TUS][..], &[TUS, "Upload-Defer-Length: 2"]] {
        assert_eq!(request(&chat.node, &chat.alice.token, &line, headers, &[]).status, 400);
    }
    let upload = chat.stream();
    let head = || request(&other, &chat.alice.token, &format!("HEAD {upload}"), &[TUS], &[]);
    assert_eq!(chat.patch(&other, &upload, 0, b"12345"), 204);
    assert_eq!(head().header("upload-defer-length"), "1");
    assert!(!head().head.contains("\nupload-length:"));
    assert_eq!(chat.finish(&other, &upload).status, 409);
    assert_eq!(chat.patch_with_length(&upload, 5, 4, b"").status, 409);

    assert_eq!(chat.patch_with_length(&upload, 5, 9, b"67").status, 204);
    assert_eq!(head().header("upload-length"), "9");
    assert_eq!(chat.patch_with_length(&upload, 7, 8, b"8").status, 400);
    assert_eq!(chat.patch(&other, &upload, 7, b"890"), 413);
    assert_eq!(chat.patch(&other, &upload, 7, b"89"), 204);
    let file = chat.finish(&other, &upload).json(200);
    assert_eq!(file["size"], 9);
    let message = chat.send(&file);
    let url = chat.link(&message)["url"].take();
    assert_eq!(get(&chat.node, &url, &[]).body, b"123456789");
    chat.await_blobs(&[&file]);
}

#[test]
fn a_stream_keeps_to_the_quota_and_then_counts_with_its_real_size() {
    let chat = Chat::with_settings("[media]\nuser_mb_max = 2", |_, _| {});
    let upload = chat.stream();
    assert_eq!(chat.create(1_500_000).status, 507, "half is reserved");
    let refusal = chat.patch_with_length(&upload, 0, 1_000_000, b"").json(413);
    assert!(refusal["detail"].as_str().is_some_and(|text| text.contains("936000 bytes")), "{refusal}");
    assert_eq!(chat.patch(&chat.node, &upload, 0, &vec![7; 936_000]), 204);
    assert_eq!(chat.patch(&chat.node, &upload, 936_000, b"7"), 413);
    assert_eq!(request(&chat.node, &chat.alice.token, &format!("DELETE {upload}"), &[TUS], &[]).status, 204);

    let empty = chat.stream();
    assert_eq!(chat.patch_with_length(&empty, 0, 0, b"").status, 204);
    assert_eq!(chat.finish(&chat.node, &empty).json(200)["size"], 0);
    assert_eq!(chat.create(1_500_000).status, 201);
}
