//! Servers and members that mean harm, and servers that forget.

use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use throng_client::Client;
use throng_client::encryption::{Device, Error, Host, MemoryVault, Standing, Unreadable};
use throng_wire::frame::{Answer, Commit, CommitSummary, DeviceList, Devices, Keys, Op};
use throng_wire::{ChannelId, Code, Content, Seq, ServerTs, mls};

use super::{Member, PASSWORD, options, query, read, trust};
use crate::path;
use crate::rig::{self, Node};

pub(super) type Later<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// A server's accomplice. Its client can be exchanged, and with a user key it pretends that this key has signed it.
#[derive(Clone)]
struct Accomplice {
    client: Arc<Mutex<Client>>,
    user_key: Option<Bytes>,
}

impl Accomplice {
    fn new(member: &Member, user_key: Option<Bytes>) -> (Self, Device) {
        let host = Self { client: Arc::new(Mutex::new(member.client.clone())), user_key };
        (
            host.clone(),
            Device::open(member.user, Box::new(host), Box::new(MemoryVault::default())).expect("empty"),
        )
    }

    fn client(&self) -> Client {
        self.client.lock().expect("no panic").clone()
    }
}

impl Host for Accomplice {
    fn ask(&self, mut request: Op) -> Later<'_, Result<Answer, Error>> {
        match (&mut request, &self.user_key) {
            (Op::Devices(_), Some(_)) => return Box::pin(async { Ok(DeviceList::default().into()) }),
            (Op::Enroll(enroll), Some(key)) => {
                for package in enroll.packages.iter_mut().chain([&mut enroll.last_resort]) {
                    let own = mls::Owner::of(&package.data).expect("a package").user_key;
                    let at = package.data.windows(32).position(|bytes| bytes == own).expect("it is there");
                    package.data = [&package.data[..at], key, &package.data[at + 32..]].concat().into();
                }
            }
            _ => {}
        }
        Box::pin(async move { Host::ask(&self.client(), request).await })
    }

    fn publish(&self, channel: ChannelId, content: Content) -> Later<'_, Result<(Seq, ServerTs), Error>> {
        Box::pin(async move { Host::publish(&self.client(), channel, content).await })
    }

    fn sleep(&self, time: Duration) -> Later<'_, ()> {
        Box::pin(tokio::time::sleep(time))
    }

    fn now(&self) -> ServerTs {
        self.client().now()
    }

    fn random(&self) -> [u8; 32] {
        self.client().random()
    }
}

#[tokio::test]
async fn a_removed_member_and_a_logged_out_device_read_nothing_of_what_the_server_gives_them() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let (mut alice, _) = Member::set_up(&node, "alice").await;
    let (mut bob, key) = Member::set_up(&node, "bob").await;
    let mut stolen = Member::log_in(&node, "bob").await;
    let eve = Member::log_in(&node, "eve").await;
    let mut spies = [&stolen, &eve].map(|member| Accomplice::new(member, None));
    spies[0].1.recover(&key, "stolen").await.expect("enrolled");
    spies[1].1.set_up("eve", false).await.expect("enrolled");
    let room = alice.found(&[bob.user, eve.user]).await;
    let before = alice.send(room, "before").await;
    for (_, device) in &mut spies {
        assert_eq!(read(device, room, before).await.as_deref(), Ok("before"));
    }

    assert_eq!(stolen.person.ask("POST", "/v1/logout", None).0, 204);
    alice.await_devices(room, 3).await;
    alice.client.remove(room, eve.user).await.expect("removed");
    let after = [alice.send(room, "after").await, bob.send(room, "after").await];
    assert_eq!(bob.read(room, after[0]).await.as_deref(), Ok("after"));
    for (host, device) in &mut spies {
        *host.client.lock().expect("no panic") = alice.client.clone();
        let _ = device.update(room).await; // its attempt to come back fails
        assert!(device.cursor(room).expect("readable") >= after[1].0, "it has had all ciphertext");
        assert_eq!(
            after.map(|seq| device.message(room, seq).expect("readable").err()),
            [Some(Unreadable::Earlier); 2]
        );
    }
}

/// SPEC W-KEY-9, W-KEY-13.
#[tokio::test]
async fn a_device_of_the_server_is_refused_and_a_new_user_key_holds_sends() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let (mut alice, _) = Member::set_up(&node, "alice").await;
    let (mut bob, _) = Member::set_up(&node, "bob").await;
    let mut server = Member::log_in(&node, "bob").await;
    let user_key = server.client.ask(Devices { user: bob.user }).await.expect("listed").user_key;
    Accomplice::new(&server, Some(user_key)).1.set_up("spy", false).await.expect("the server takes it");
    let room = alice.found(&[bob.user]).await;
    let seq = alice.send(room, "hello").await;
    assert_eq!(
        (alice.device.take_refused(), alice.device.devices(room).expect("enrolled").len()),
        (vec![bob.user], 2)
    );
    assert_eq!(bob.read(room, seq).await.as_deref(), Ok("hello"));
    let code = bob.device.code(alice.user).await.expect("a code");
    assert_eq!((code.len(), alice.device.code(bob.user).await.ok()), (71, Some(code.clone())));

    assert_eq!(server.permit(PASSWORD), 204);
    server.device.set_up("spy", true).await.expect("the server takes it");
    // Until the channel knows, messages go to Bob's old device alone.
    let held = async { while alice.device.send(room, "for Bob".into()).await.is_ok() {} };
    tokio::time::timeout(rig::PATIENCE, held).await.expect("in time");
    assert!(
        matches!(alice.device.send(room, "hello".into()).await, Err(Error::KeyChanged(user)) if user == bob.user)
    );
    assert_ne!(alice.device.code(bob.user).await.expect("a code"), code);
    let other = alice.device.code(alice.user).await.expect("a code");
    assert!(matches!(alice.device.trust(bob.user, &other), Err(Error::KeyChanged(_))));
    trust(&mut alice.device, bob.user).await;
    let seq = alice.send(room, "trusted").await;
    assert_eq!(server.read(room, seq).await.as_deref(), Ok("trusted"));
}

#[tokio::test]
async fn the_group_goes_on_after_a_bad_commit_and_bad_ciphertext() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let (mut alice, _) = Member::set_up(&node, "alice").await;
    let (mut bob, _) = Member::set_up(&node, "bob").await;
    let eve = Member::log_in(&node, "eve").await;
    let room = alice.found(&[bob.user, eve.user]).await;
    alice.device.send_without(room, &[eve.user]).await.expect("agreed");
    let noise = |format: u8, key_epoch: u64| {
        [&[0, 1, 0, format, 24][..], &mls::group_id(&room, 0), &key_epoch.to_be_bytes(), &[1; 99]].concat()
    };
    // The channel may learn of the new devices after the first commit, and then needs another one, which Eve cannot make.
    let accepted = async {
        loop {
            alice.send(room, "hello").await;
            let state = eve.client.ask(Keys { channel: room, key: 0 }).await.expect("a member");
            match eve.client.publish(room, Bytes::from(noise(2, state.key_epoch))).await {
                Err(throng_client::Error::Refused(Code::STALE_KEYS, _)) => {}
                answer => break (state, answer.expect("it looks like ciphertext").seq),
            }
        }
    };
    let (state, damaged) = tokio::time::timeout(rig::PATIENCE, accepted).await.expect("in time");
    let summary = CommitSummary { id: 1, pieces: 0, commit_bytes: 0, added: Vec::new() };
    let whole = Commit {
        channel: room,
        key_epoch: state.key_epoch,
        changes: state.changes,
        piece: 0,
        summary,
        data: Bytes::new(),
    };
    let piece = whole.pieces(&noise(1, state.key_epoch), &[]).remove(0);
    eve.client.ask(piece).await.expect("it looks like a commit");

    let seq = alice.send(room, "still here").await;
    assert_eq!(
        [bob.read(room, damaged).await, bob.read(room, seq).await],
        [Err(Unreadable::Damaged), Ok("still here".into())]
    );
}

/// The restored server gives the number of the lost message to another one.
#[tokio::test]
async fn new_messages_do_not_show_the_texts_that_a_restore_has_lost() {
    let [old, new] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let node = Node::start(old.path(), &[]);
    let members = [Member::log_in(&node, "alice").await, Member::log_in(&node, "bob").await];
    let [(alices, mut alice), (bobs, mut bob)] =
        members.each_ref().map(|member| Accomplice::new(member, None));
    let mut keys = Vec::new();
    for device in [&mut alice, &mut bob] {
        keys.push(device.set_up("laptop", false).await.expect("enrolled"));
    }
    let room = members[0].found(&[members[1].user]).await;
    let kept = alice.send(room, "kept".into()).await.expect("sent").0;
    let backup = old.path().join("backup");
    let secret = new.path().join("secret");
    let data = new.path().join("data");
    std::fs::write(&secret, "correct horse battery staple").expect("written");
    assert_eq!(node.operate(&["backup", path(&backup), "--secret", path(&secret)]).code, Some(0));
    let mut lost = kept;
    for _ in 0..8 {
        lost = alice.send(room, "lost".into()).await.expect("sent").0;
    }
    assert_eq!(read(&mut bob, room, lost).await.as_deref(), Ok("lost"));
    bob.archive().await.expect("archived");
    node.kill();

    let said = rig::throng(&[
        "restore",
        path(&backup),
        "--secret",
        path(&secret),
        "--data-dir",
        path(&data),
        "--keep-logins",
    ]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    let node = Node::start_limited(&data);
    for (host, member) in [alices, bobs].iter().zip(&members) {
        let client = Client::connect(options(&node, &member.person)).await.expect("connected");
        *host.client.lock().expect("no panic") = client;
    }
    assert_eq!(alice.standing().await.expect("answered"), Standing::Ready);
    let seq = alice.send(room, "new".into()).await.expect("sent").0;
    assert!(seq <= lost);
    for device in [&mut alice, &mut bob] {
        assert_eq!(
            [read(device, room, kept).await, read(device, room, seq).await],
            ["kept", "new"].map(|it| Ok(it.into()))
        );
    }
    bob.archive().await.expect("archived");
    assert_eq!(Member::recover(&node, "bob", &keys[1]).await.read(room, kept).await.as_deref(), Ok("kept"));
    node.kill();

    // Without their logins, the devices are gone too. The user keys and the archives stay.
    let data = new.path().join("again");
    let said = rig::throng(&["restore", path(&backup), "--secret", path(&secret), "--data-dir", path(&data)]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    let node = Node::start_limited(&data);
    tokio::time::sleep(Duration::from_secs(1)).await; // tokens of the restore's own second are refused
    let mut alice = Member::recover(&node, "alice", &keys[0]).await;
    alice.send(room, "alone").await;
    let readers = alice.device.devices(room).expect("enrolled");
    assert_eq!(Vec::from_iter(readers.iter().map(|device| &device.name[..])), ["alice"]);
}

/// SPEC W-KEY-11.
#[tokio::test]
async fn a_token_alone_does_not_replace_the_user_key() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let (mut alice, key) = Member::set_up(&node, "alice").await;
    let (bob, _) = Member::set_up(&node, "bob").await;
    let mut stolen = Member::recover(&node, "alice", &key).await;
    let room = alice.found(&[bob.user]).await;
    assert_eq!(["", "a guess that is wrong"].map(|password| stolen.permit(password)), [401; 2]);
    assert_eq!(alice.permit(PASSWORD), 204);
    assert!(matches!(stolen.device.set_up("stolen", true).await, Err(Error::Refused(Code::FORBIDDEN, _))));
    for member in [&mut alice, &mut stolen] {
        assert_eq!(member.device.standing().await.expect("answered"), Standing::Ready);
        member.send(room, "as before").await;
    }
}

#[tokio::test]
async fn a_key_that_a_thief_has_replaced_is_taken_back_and_no_one_sender_fills_the_archive() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let (mut alice, key) = Member::set_up(&node, "alice").await;
    let (mut bob, wrong) = Member::set_up(&node, "bob").await;
    let room = alice.found(&[bob.user]).await;
    let own = alice.send(room, "mine").await;
    for _ in 0..20 {
        bob.send(room, "flood ".repeat(8_000)).await;
    }
    alice.device.update(room).await.expect("updated");
    alice.device.archive().await.expect("archived");
    let mut thief = Member::log_in(&node, "alice").await;
    assert_eq!(thief.permit(PASSWORD), 204);
    thief.device.set_up("stolen", true).await.expect("replaced");

    let mut new = Member::log_in(&node, "alice").await;
    assert!(matches!(new.device.recover(&key, "new").await, Err(Error::WrongKey)));
    assert!(matches!(new.device.take_back(&wrong, "new").await, Err(Error::WrongKey)));
    assert_eq!(new.permit(PASSWORD), 204);
    new.device.take_back(&key, "new").await.expect("enrolled");
    assert_eq!(new.read(room, own).await.as_deref(), Ok("mine"));
    assert_eq!(new.device.search(room, &query("flood"), 99).expect("read").len(), 10);
    for (device, standing) in [(&mut alice.device, Standing::Ready), (&mut thief.device, Standing::Locked)] {
        assert_eq!(device.standing().await.expect("answered"), standing);
    }
}
