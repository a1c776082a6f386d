//! Files through the Rust SDK and `throng send --file`.

use std::fs;
use std::path::PathBuf;

use serde_json::json;
use throng_client::files::{FileError, Files, Treatment, Upload};
use throng_client::{Client, ClientOptions};
use throng_wire::{BlobId, ChannelId, Code, Seq};
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Notify;

use super::Chat;
use super::photos::{from_a_phone, has_secret};
use crate::rig::{self, PATIENCE, Said};

const SIZE: u64 = 1_500_000;

/// The proxy cuts each connection after this many bytes in one direction, so only a transfer that resumes can end.
const CUT_AFTER: u64 = 400_000;

fn bytes() -> Vec<u8> {
    (0..SIZE).map(|n| (n % 251) as u8).collect()
}

fn files(address: &str, token: &str) -> Files {
    Files::new(&ClientOptions::new([format!("http://{address}")], token)).expect("a URL")
}

async fn soon<T>(step: impl Future<Output = T>) -> T {
    tokio::time::timeout(PATIENCE, step).await.expect("in time")
}

/// Drops a transfer when `stop` is notified.
async fn interrupt<T>(transfer: impl Future<Output = T>, stop: &Notify) {
    tokio::select! {
        _ = soon(transfer) => panic!("the transfer has ended too early"),
        () = stop.notified() => {}
    }
}

async fn listen() -> (TcpListener, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bound");
    let address = listener.local_addr().expect("bound").to_string();
    (listener, address)
}

async fn cutting_proxy(node: String) -> String {
    let (listener, address) = listen().await;
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let (from_node, mut to_node) = TcpStream::connect(&node).await.expect("it listens").into_split();
            let (from_client, mut to_client) = client.into_split();
            tokio::spawn(async move {
                let mut up = from_client.take(CUT_AFTER);
                let mut down = from_node.take(CUT_AFTER);
                tokio::select! {
                    _ = copy(&mut up, &mut to_node) => {}
                    _ = copy(&mut down, &mut to_client) => {}
                }
            });
        }
    });
    address
}

/// Refuses a body above [`CUT_AFTER`] with 413. The SDK has one request on each connection.
async fn limiting_proxy(node: String) -> String {
    let (listener, address) = listen().await;
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let mut head = Vec::new();
            while !head.ends_with(b"\r\n\r\n") {
                head.push(client.read_u8().await.expect("a head"));
            }
            let text = String::from_utf8_lossy(&head);
            let length = text.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
            if length > Some(CUT_AFTER) {
                let _ = client.write_all(b"HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n").await;
                let _ = copy(&mut client, &mut tokio::io::sink()).await;
                continue;
            }
            let mut node = TcpStream::connect(&node).await.expect("it listens");
            node.write_all(&head).await.expect("sent");
            tokio::spawn(async move { copy_bidirectional(&mut client, &mut node).await });
        }
    });
    address
}

/// Answers one request with status 200, and returns its head.
async fn answer(listener: &TcpListener, body: &str) -> String {
    let (mut stream, _) = listener.accept().await.expect("a connection");
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        head.push(stream.read_u8().await.expect("a head"));
    }
    let response = format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{body}", body.len());
    stream.write_all(response.as_bytes()).await.expect("sent");
    String::from_utf8(head).expect("text")
}

#[track_caller]
fn refusal<T: std::fmt::Debug>(result: Result<T, FileError>) -> (u16, Option<Code>) {
    match result {
        Err(FileError::Refused { status, code, .. }) => (status, code),
        other => panic!("not a refusal: {other:?}"),
    }
}

fn channel_of(chat: &Chat) -> ChannelId {
    chat.channel.rsplit('/').next().and_then(|id| id.parse().ok()).expect("an id")
}

fn write(chat: &Chat, name: &str, bytes: &[u8]) -> PathBuf {
    let path = chat.dir.path().join(name);
    fs::write(&path, bytes).expect("written");
    path
}

/// Runs a command as Alice in the folder of the test.
fn run(chat: &Chat, action: &str, args: &[&str]) -> Said {
    let mut command = rig::command(action, "alice", "bob", &chat.node.websocket(), chat.dir.path());
    rig::run(command.current_dir(chat.dir.path()).args(args))
}

#[tokio::test]
async fn the_command_line_sends_files_and_names_them() {
    let chat = Chat::start();
    write(&chat, "ä.bin", &bytes());
    write(&chat, "photo.jpg", &from_a_phone());
    let missing = run(&chat, "send", &["--file", "ä.bin", "--file", "missing"]);
    assert!(
        missing.code == Some(1) && missing.stderr.contains("cannot upload missing"),
        "{}",
        missing.stderr
    );
    chat.await_blobs(&[]);
    for wrong in [&["--file=ä.bin"; 11][..], &[]] {
        assert_eq!(run(&chat, "send", wrong).code, Some(2));
    }

    let bob = files(&chat.node.websocket(), &chat.bob.token);
    let channel = channel_of(&chat);
    let copy = chat.dir.path().join("copy");
    let mut received = Vec::new();
    for args in
        [["--file=ä.bin", "--file=photo.jpg"], ["--file=photo.jpg", "--as-file"], ["--file=ä.bin", "again"]]
    {
        let said = run(&chat, "send", &args);
        let seq = said.stdout.trim().strip_prefix("stored as #").unwrap_or_else(|| panic!("{}", said.stderr));
        let seq = Seq(seq.parse().expect("a number"));
        for link in soon(bob.links(channel, seq)).await.expect("links") {
            soon(bob.download(channel, seq, link.id, &copy, |_| {})).await.expect("downloaded");
            received.push((fs::read(&copy).expect("readable"), link.thumbnail_url.is_some()));
        }
    }
    assert!(received[0] == (bytes(), false) && received[3] == received[0]);
    assert!(!has_secret(&received[1].0) && received[1].1);
    assert!(received[2] == (from_a_phone(), false));
    let history = run(&chat, "history", &[]).stdout;
    assert!(history.contains("alice: [file: ä.bin, 1500000 bytes] [file: photo.jpg, "), "{history}");
    assert!(history.contains("alice: again [file: ä.bin, 1500000 bytes]\n"), "{history}");
}

#[tokio::test]
async fn an_upload_passes_a_proxy_that_limits_bodies() {
    let chat = Chat::start();
    let alice = files(&limiting_proxy(chat.node.websocket()).await, &chat.alice.token);
    let path = write(&chat, "a.bin", &bytes());
    let upload = soon(alice.begin(channel_of(&chat), &path, Treatment::Photo)).await.expect("begun");
    assert_eq!(soon(alice.upload(&upload, |_| {})).await.expect("uploaded").size, Some(SIZE));
}

#[tokio::test]
async fn transfers_resume_after_cuts_and_in_the_next_run() {
    let chat = Chat::start();
    let channel = channel_of(&chat);
    let proxy = cutting_proxy(chat.node.websocket()).await;
    let first_run = files(&proxy, &chat.alice.token);
    let path = write(&chat, "a.bin", &bytes());
    let upload = soon(first_run.begin(channel, &path, Treatment::Photo)).await.expect("begun");
    let stop = Notify::new();
    let mut last = 0;
    let stop_after_a_cut = |sent: u64| {
        if (1..=last).contains(&sent) {
            stop.notify_one();
        }
        last = sent;
    };
    interrupt(first_run.upload(&upload, stop_after_a_cut), &stop).await;

    let alice = files(&proxy, &chat.alice.token);
    let saved = Upload::from_json(&upload.to_json()).expect("valid");
    let mut progress = Vec::new();
    let file = soon(alice.upload(&saved, |sent| progress.push(sent))).await.expect("uploaded");
    assert!(progress[0] > 0 && progress.last() == Some(&SIZE), "{progress:?}");
    let options = ClientOptions::new([format!("ws://{}", chat.node.websocket())], chat.alice.token.as_str());
    let client = soon(Client::connect(options)).await.expect("connected");
    let id = file.id;
    let sent = [file];
    let seq = soon(client.publish_files(channel, "", &sent)).await.expect("stored").seq;
    assert_eq!(
        soon(client.publish_files(channel, "", &sent)).await,
        Err(throng_wire::Cause::NoUpload.into())
    );
    soon(alice.cancel(&saved)).await.expect("it leaves a file that was sent");

    let bob = files(&proxy, &chat.bob.token);
    let copy = chat.dir.path().join("copy");
    let stop = Notify::new();
    let stop_after_a_cut = |received: u64| {
        if received > CUT_AFTER {
            stop.notify_one();
        }
    };
    interrupt(bob.download(channel, seq, id, &copy, stop_after_a_cut), &stop).await;
    assert!(!copy.exists());
    progress.clear();
    soon(bob.download(channel, seq, id, &copy, |received| progress.push(received)))
        .await
        .expect("downloaded");
    assert!(progress[0] > CUT_AFTER && progress.last() == Some(&SIZE), "{progress:?}");
    assert!(fs::read(&copy).expect("readable") == bytes());
}

#[tokio::test]
async fn a_cancelled_upload_leaves_nothing_and_errors_have_their_types() {
    let chat = Chat::start();
    let channel = channel_of(&chat);
    let alice = files(&chat.node.websocket(), &chat.alice.token);
    let begin = |path: PathBuf| soon(alice.begin(channel, path, Treatment::Photo));
    let upload = begin(write(&chat, "a.bin", &bytes())).await.expect("begun");
    let stop = Notify::new();
    let stop_early = |sent: u64| {
        if sent > CUT_AFTER {
            stop.notify_one();
        }
    };
    interrupt(alice.upload(&upload, stop_early), &stop).await;
    write(&chat, "a.bin", b"shorter");
    assert!(matches!(soon(alice.upload(&upload, |_| {})).await, Err(FileError::Changed)));
    soon(alice.cancel(&upload)).await.expect("cancelled");
    assert_eq!(refusal(soon(alice.upload(&upload, |_| {})).await), (404, None));

    assert!(matches!(begin(chat.dir.path().to_owned()).await, Err(FileError::Local(_))));
    let empty = write(&chat, "empty", b"");
    let begun = begin(empty.clone()).await.expect("begun");
    assert_eq!(soon(alice.upload(&begun, |_| {})).await.expect("stored").size, Some(0));
    soon(alice.cancel(&begun)).await.expect("cancelled");
    fs::File::create(&empty).and_then(|sparse| sparse.set_len(3_000_000_000)).expect("enlarged");
    assert_eq!(refusal(begin(empty).await), (413, Some(Code::BODY_TOO_LARGE)));
    let broken =
        begin(write(&chat, "broken.png", b"\x89PNG\r\n\x1a\n and no picture but eXIf")).await.expect("begun");
    assert_eq!(refusal(soon(alice.upload(&broken, |_| {})).await), (422, Some(Code::UNSUPPORTED)));
    assert_eq!(refusal(soon(alice.links(channel, Seq(1))).await), (404, Some(Code::NO_TARGET)));
    alice.set_token("wrong");
    assert_eq!(refusal(soon(alice.links(channel, Seq(1))).await), (401, Some(Code::TOKEN_INVALID)));
    chat.await_blobs(&[]);
}

#[tokio::test]
async fn another_server_gets_its_signed_url_and_not_the_token() {
    let (service, service_at) = listen().await;
    let (store, store_at) = listen().await;
    let dir = tempfile::tempdir().expect("a directory");
    let id = BlobId([7; 16]);
    let links = json!({"files": [{"id": id.to_string(), "url": format!("http://{store_at}/a?sign=b%2Fc")}]});
    let links = links.to_string();
    let bob = files(&service_at, "secret");
    let copy = dir.path().join("copy");
    fs::write(dir.path().join(format!("{id}.part")), "this server ignores ranges").expect("written");
    let (downloaded, asked, fetched) = tokio::join!(
        soon(bob.download(ChannelId::NIL, Seq(1), id, &copy, |_| {})),
        soon(answer(&service, &links)),
        soon(answer(&store, "all of it")),
    );
    downloaded.expect("downloaded");
    assert!(asked.contains("Bearer secret") && !fetched.contains("secret"), "{fetched}");
    assert!(fetched.starts_with("GET /a?sign=b%2Fc HTTP/1.1\r\n"), "{fetched}");
    assert_eq!(fs::read_to_string(&copy).expect("readable"), "all of it");
}
