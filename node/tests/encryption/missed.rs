//! Members who have no key, no device or no place in the group while others write.

use bytes::Bytes;
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use throng_client::encryption::{Access, Error, Unreadable};
use throng_wire::frame::{Answer, Commit, CommitSummary, Keys};
use throng_wire::{ChannelId, Seq, UserId, mls};

use super::Member;
use super::liar::Liar;
use crate::rig::Node;

fn has_seen(member: &Member, room: ChannelId, change: (UserId, Access, Option<UserId>)) -> bool {
    let events = 1..=member.device.cursor(room).expect("read") + 1;
    let mut all = events.flat_map(|seq| member.device.reader_changes(room, Seq(seq)).expect("read"));
    all.any(|it| (it.user, it.access, it.by) == change)
}

/// Replaces a word in the envelope of a message whose key consists of sevens.
fn forge(room: ChannelId, body: &Bytes) -> Option<Bytes> {
    let envelope = mls::envelope_of(&room, body)?;
    let key = LessSafeKey::new(UnboundKey::new(&AES_128_GCM, &[7; 16]).ok()?);
    let nonce = || Nonce::assume_unique_for_key([0; 12]);
    let mut forged = key.open_in_place(nonce(), Aad::empty(), &mut envelope.to_vec()).ok()?.to_vec();
    let word = forged.windows(3).position(|bytes| bytes == b"six")?;
    forged[word..word + 3].copy_from_slice(b"ten");
    key.seal_in_place_append_tag(nonce(), Aad::empty(), &mut forged).ok()?;
    let at = body.windows(envelope.len()).position(|bytes| bytes == envelope)?;
    Some([&body[..at], &forged, &body[at + forged.len()..]].concat().into())
}

/// SPEC W-KEY-17, W-KEY-18, W-KEY-19.
#[tokio::test]
async fn any_reader_passes_on_what_was_sent_to_a_member_without_a_device_and_nothing_else() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let (alices, mut alice) = Liar::log_in(&node, "alice").await;
    alice.device.set_up("alice", false).await.expect("enrolled");
    let (mut carol, _) = Member::set_up(&node, "carol").await;
    let mut old = Member::log_in(&node, "bob").await;
    let room = alice.found(&[old.user, carol.user]).await;
    let refusal = alice.device.send(room, "early".into()).await;
    assert!(matches!(refusal, Err(Error::NoKey(users)) if users == [old.user]));
    alice.device.send_without(room, &[old.user]).await.expect("agreed");
    let early = alice.send(room, "early").await;
    let key = old.device.set_up("old", false).await.expect("enrolled");
    alice.await_devices(room, 3).await;
    assert_eq!(old.person.ask("POST", "/v1/logout", None).0, 204);
    alice.await_devices(room, 2).await;
    let night = alice.send(room, "at night").await;
    assert!(has_seen(&alice, room, (old.user, Access::Awaited, None)));
    alices.script().random = Some([7; 32]);
    let forged = alice.send(room, "at six").await;

    let (bobs, mut bob) = Liar::log_in(&node, "bob").await;
    bobs.script().clock_ahead_ms = 400 * 86_400_000;
    bobs.script().lie = Some(Box::new(move |answer| {
        let Answer::Page(page) = answer else { return };
        for event in &mut page.events {
            event.body = forge(room, &event.body).unwrap_or_else(|| event.body.clone());
        }
    }));
    bob.device.recover(&key, "new").await.expect("enrolled");
    assert_eq!(bob.read(room, night).await, Err(Unreadable::Earlier));
    carol.await_devices(room, 3).await;
    assert_eq!(carol.device.take_refused(), [], "a wrong clock is not an attack");
    assert_eq!(bob.read(room, night).await.as_deref(), Ok("at night"));
    for seq in [early, forged] {
        assert_eq!(bob.read(room, seq).await, Err(Unreadable::Earlier));
    }
}

/// SPEC W-KEY-19.
#[tokio::test]
async fn a_sender_sees_who_has_removed_a_device_and_adds_it_again() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let (mut alice, _) = Member::set_up(&node, "alice").await;
    let (bob, key) = Member::set_up(&node, "bob").await;
    let mut phone = Member::recover(&node, "bob", &key).await;
    let (liar, mut mallory) = Liar::log_in(&node, "mallory").await;
    mallory.device.set_up("mallory", false).await.expect("enrolled");
    let room = alice.found(&[bob.user, mallory.user]).await;
    alice.send(room, "hello").await;
    liar.script().lie = Some(Box::new(|answer| {
        if let Answer::DeviceList(list) = answer {
            list.devices.truncate(1);
        }
    }));
    mallory.send(room, "without the phone").await;
    let seq = alice.send(room, "for all").await;
    assert!(has_seen(&alice, room, (bob.user, Access::DeviceRemoved, Some(mallory.user))));
    assert_eq!(phone.read(room, seq).await.as_deref(), Ok("for all"));

    let names = [(bob.user, false), (mallory.user, false), (mallory.user, true), (mallory.user, false)];
    assert_eq!(
        names.map(|(user, accepts)| alice.device.check_name("bob", user, accepts).expect("written")),
        [true, false, true, true]
    );
}

/// SPEC W-KEY-5.
#[tokio::test]
async fn a_device_skips_a_run_of_bad_commits() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let (mut alice, _) = Member::set_up(&node, "alice").await;
    let channel = alice.found(&[]).await;
    alice.send(channel, "before").await;
    for name in ["eve", "mallory", "trudy"] {
        let Member { user, client, .. } = Member::log_in(&node, name).await;
        alice.client.add(channel, user).await.expect("added");
        let first = client.ask(Keys { channel, key: 0 }).await.expect("a member").key_epoch;
        for key_epoch in first..first + 30 {
            let summary = CommitSummary { id: 1, pieces: 1, commit_bytes: 0, added: Vec::new() };
            client
                .ask(Commit { channel, key_epoch, changes: 0, piece: 0, summary, data: Bytes::new() })
                .await
                .expect("stored");
        }
        alice.client.remove(channel, user).await.expect("removed");
    }
    alice.device.take_requests();
    alice.send(channel, "after").await;
    assert!(alice.device.take_requests() < 60);
    assert!(has_seen(&alice, channel, (alice.user, Access::ShutOut, None)));
}

/// SPEC W-KEY-14.
#[tokio::test]
async fn an_archive_of_several_ranges_is_read_completely() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let (mut alice, key) = Member::set_up(&node, "alice").await;
    let room = alice.found(&[]).await;
    for _ in 0..140 {
        alice.send(room, "note").await;
        alice.device.archive().await.expect("archived");
    }
    let new = Member::recover(&node, "alice", &key).await;
    assert_eq!(new.device.search(room, "note", 999).expect("read").len(), 140);
}
