//! The usual mistakes with the Rust SDK. Each error must name the cause and the remedy (SPEC W-ERR-6).

use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use throng_client::api::Api;
use throng_client::files::{File, Files, Treatment};
use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions, Cursor, Start};
use throng_wire::frame::{ChannelClass, FlagChange, Freshness, Measure, Role, Selection};
use throng_wire::{Attributes, BlobId, ChannelId, Content, DeviceId, MemberNo};
use throng_wire::{Reaction, Seq, ServerTs, Setting, UserId};

use crate::rig::{Node, PATIENCE};

/// Makes the calls in their order. The error of each must contain the two texts after it: its cause and its remedy.
macro_rules! assert_explained {
    ($($call:expr => $cause:literal | $remedy:literal;)*) => {
        let mut wrong = Vec::new();
        $(
            let error = $call.await.err().map(|error| error.to_string());
            if !error.as_ref().is_some_and(|text| text.contains($cause) && text.contains($remedy)) {
                wrong.push(format!("{}\n    {error:?}", stringify!($call)));
            }
        )*
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    };
}

fn now_s() -> u64 {
    UNIX_EPOCH.elapsed().expect("a time after 1970").as_secs()
}

fn user(name: &str) -> UserId {
    UserId::of("throng", name)
}

/// A group of an owner and a member, in which the owner has sent the message `seq`.
struct Scene {
    minter: Minter,
    /// The options of the owner.
    options: ClientOptions,
    owner: Client,
    member: Client,
    group: ChannelId,
    seq: Seq,
}

impl Scene {
    async fn new(node: &Node, data: &Path) -> Self {
        let minter = Minter::from_file(&data.join("keys/token.pk8")).expect("the node's key");
        let url = format!("ws://{}", node.websocket());
        let options_of = |name| ClientOptions::new([&url], minter.mint(name, DeviceId(1), now_s(), 3_600));
        let options = options_of("olga");
        let owner = Client::connect(options.clone()).await.expect("a session");
        let member = Client::connect(options_of("mark")).await.expect("a session");
        let group = ChannelId::group([1; 16]);
        owner.create(group, ChannelClass::Group, vec![user("mark")]).await.expect("a group");
        let seq = owner.publish(group, "hello").await.expect("a message").seq;
        Self { minter, options, owner, member, group, seq }
    }
}

#[test]
fn the_rust_sdk_names_the_cause_and_the_remedy_of_each_usual_mistake() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let node = Node::start(&data, &[]);
    let mistakes = async {
        let scene = Scene::new(&node, &data).await;
        in_connections(&scene).await;
        in_channels(&scene).await;
        in_messages(&scene).await;
        in_files(&scene, dir.path()).await;
    };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async { tokio::time::timeout(PATIENCE, Box::pin(mistakes)).await }).expect("in time");
}

async fn in_connections(Scene { minter, options, group, .. }: &Scene) {
    let at = |urls: &[&str]| ClientOptions::new(urls.iter().copied(), &options.token);
    let with = |token: String| Client::connect(ClientOptions { token, ..options.clone() });
    let minted = |now, ttl| with(minter.mint("olga", DeviceId(2), now, ttl));
    let forged = format!("{}{}", &options.token[..options.token.len() - 8], "A".repeat(8));
    let nowhere = ClientOptions { connect_timeout: Duration::from_millis(100), ..at(&["ws://127.0.0.1:1"]) };
    let closed = minted(now_s(), 600).await.expect("a session");
    closed.close().await.expect("closed");
    let mut api = Api::new(options).expect("a URL");
    assert_explained! {
        Client::connect(at(&[])) => "no endpoint" | "give the server's URL";
        Client::connect(at(&["localhost:4400"])) => "not an endpoint" | "expected http(s)://";
        Client::connect(nowhere) => "cannot connect" | "check the URL";
        with(format!("Bearer {}", options.token)) => "not a JWT" | "and nothing else";
        with(forged) => "not signed with a key" | "Pass it unchanged";
        minted(now_s() - 7_200, 3_600) => "has expired" | "Get a new one";
        minted(now_s() + 3_600, 600) => "not valid yet" | "check the issuer's clock";
        minted(now_s(), 3_600_000) => "valid for longer" | "an earlier exp";
        closed.publish(*group, "late") => "is closed" | "connect a new one";
        api.get("v1/me") => "not a path" | "such as /v1/me";
        api.get("/v1/v1/me") => "nothing at this path" | "/v1/openapi.json";
    }
}

async fn in_channels(Scene { owner, member, group, .. }: &Scene) {
    let group = *group;
    let other = ChannelId::group([2; 16]);
    let direct = owner.open(user("mark")).await.expect("a direct chat").channel;
    let crowd = Vec::from_iter((0..201).map(|number| user(&number.to_string())));
    let name = |text: &str| [Setting::Name(text.into())];
    let moderate = |name, measure| owner.moderate(group, user(name), measure);
    assert_explained! {
        owner.subscribe(other, Start::Head) => "no such channel" | "Check its id";
        owner.open(UserId::default()) => "all zeros" | "Give a real one";
        member.create(group, ChannelClass::Group, Vec::new()) => "has created a channel" | "Use a new one";
        owner.create(other, ChannelClass::Direct, vec![user("mark")]) => "not created with an id" | "Open it";
        owner.create(other.encrypted(), ChannelClass::Open, Vec::new()) => "cannot be encrypted" | "Create a group";
        owner.create(other, ChannelClass::Group, crowd.clone()) => "members is outside its limit of 200" | "several requests";
        owner.fetch(group, Cursor::default(), 1_000, Freshness::Stale) => "limit is outside its limit of 200" | "stay within it";
        owner.watch(crowd) => "at most 200 users" | "only those on screen";
        owner.add(direct, user("sven")) => "direct channel" | "Create a group";
        owner.configure(group, &name(&"x".repeat(200))) => "128 bytes" | "Shorten it";
        owner.configure(group, &name("two\nlines")) => "control characters" | "Remove those";
        owner.configure(group, &[Setting::SlowMode(300_000)]) => "at most 86400" | "not milliseconds";
        member.configure(group, &name("Mine")) => "Your role may not" | "the setting rename";
        member.remove(group, user("olga")) => "whose role is above" | "Ask one";
        moderate("olga", Measure::Role(Role::Member)) => "last owner" | "Appoint another";
        moderate("sven", Measure::Ban(ServerTs::MAX)) => "never been a member" | "add the user first";
        moderate("mark", Measure::Ban(ServerTs(now_s() + 60))) => "looks like seconds" | "Unix milliseconds";
        owner.set_flag(group, FlagChange::MutedUntil(ServerTs(60_000))) => "a duration" | "Unix milliseconds";
        owner.list(group, Selection::Since(ServerTs(now_s() * 1_000_000))) => "microseconds" | "Unix milliseconds";
    }
}

async fn in_messages(Scene { owner, member, group, seq, .. }: &Scene) {
    let group = *group;
    let seq = *seq;
    let send = |attributes: Result<Attributes, _>| {
        owner.publish(group, Content { attributes: attributes.expect("short"), ..Content::from("hi") })
    };
    let everybody = Vec::from_iter((1..=51).map(MemberNo));
    assert_explained! {
        owner.publish(ChannelId::group([2; 16]), "hi") => "not a member" | "have a member add you";
        owner.publish(group, vec![0; 100_000]) => "longer than" | "send it as a file";
        owner.publish(group.encrypted(), "hi") => "no plain content" | "with encryption";
        owner.edit(group, Seq(u64::MAX), "hi") => "does not exist" | "Check its seq";
        owner.delete(group, Seq(0)) => "1 or more" | "Use its seq";
        member.edit(group, seq, "mine") => "Only its sender" | "reply instead";
        member.delete(group, seq) => "Only admins and owners" | "Ask one";
        owner.react(group, seq, Reaction { is_added: true, emoji: ":+1:" }) => "one emoji" | "not its name";
        send(Attributes::NONE.with_thread(Seq(99))) => "A thread begins" | "seq of the first message";
        send(Attributes::NONE.with_target(seq)) => "a message has none" | "Set kind";
        send(Attributes::NONE.with_mentions(&everybody)) => "at most 50" | "Name fewer";
        send(Attributes::NONE.with_system()) => "Only a backend" | "service token";
        send(Attributes::new([(20, &b"red"[..])])) => "these attributes" | "from 64 on";
    }
}

async fn in_files(Scene { options, owner, group, seq, .. }: &Scene, folder: &Path) {
    let group = *group;
    let files = Files::new(options).expect("a URL");
    let written = |name, text| {
        let path = folder.join(name);
        std::fs::write(&path, text).expect("written");
        path
    };
    let begin = |path| files.begin(group, path, Treatment::AsFile);
    let upload = begin(written("notes.txt", "first")).await.expect("an upload");
    let file = files.upload(&upload, |_| {}).await.expect("a file");
    let sent = owner.publish_files(group, "", std::slice::from_ref(&file)).await.expect("a message").seq;
    let changed = begin(written("draft.txt", "first")).await.expect("an upload");
    written("draft.txt", "the second");
    let eleven = Vec::from_iter((1..=11).map(|byte| File { id: BlobId([byte; 16]), ..File::default() }));
    assert_explained! {
        begin(folder.join("missing.txt")) => "missing.txt: No such file" | "give the path of a file";
        files.begin(group.encrypted(), written("photo.jpg", "x"), Treatment::Photo) => "keep its metadata" | "as a file";
        files.upload(&changed, |_| {}) => "has changed" | "begin a new upload";
        owner.publish_files(group, "", &[file]) => "sent once" | "Upload it again";
        owner.publish_files(group, "", &eleven) => "at most 10 files" | "several messages";
        files.links(group, *seq) => "no such message with files" | "Check its seq";
        files.download(group, sent, eleven[0].id, folder.join("copy"), |_| {}) => "no such file" | "take the id from";
    }
}
