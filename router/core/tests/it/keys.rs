//! The delivery service of MLS (SPEC §22). Routers read only the headers of its messages, so these tests write no more.

use bytes::Bytes;
use ring::signature::{Ed25519KeyPair, KeyPair};
use throng_wire::code::Code;
use throng_wire::frame::{
    Archive, Ask, ChannelClass, Claim, Commit, CommitSummary, Create, Devices, Enroll, Expected, Join,
    KeyPackage, KeyState, Keys, Leave, LogOut, PermitKey, ReadArchive, ReadCommit, Relay, Segment, SetListed,
};
use throng_wire::ids::*;
use throng_wire::limits::{
    ARCHIVE_SEGMENT_MAX, COMMIT_PIECE_MAX, ENCRYPTED_MEMBERS_MAX, ENROLLED_DEVICES_MAX,
};
use throng_wire::link::{Op, PeopleList};
use throng_wire::{Attributes, Content, Reaction, Revocation, mls};

use crate::harness::{channel, user};
use crate::logout::of_devices;
use crate::world::*;

pub(crate) fn room() -> ChannelId {
    channel(1).encrypted()
}

/// The beginning of a public (1) or private (2) message.
fn header(format: u8, key_epoch: u64) -> Vec<u8> {
    [&[0, 1, 0, format, 24][..], &mls::group_id(&room(), 0), &key_epoch.to_be_bytes(), &[1]].concat()
}

/// A key package whose keys consist of these bytes.
fn package(of: u8, user_key: u8, device: u8, number: u8) -> KeyPackage {
    let keys = [&[0, 1, 0, 5, 0, 1, 0, 1, 1, number, 0, 32][..], &[device; 32]].concat();
    KeyPackage { data: [&keys[..], &[0, 1, 48], &user(of).0, &[user_key; 32]].concat().into() }
}

pub(crate) fn enrollment(of: u8, user_key: u8, device: u8, batch: u64) -> Enroll {
    let packages = (1..=12).map(|number| package(of, user_key, device, number)).collect();
    Enroll { replaces: false, batch, last_resort: package(of, user_key, device, 0), packages }
}

fn key_pair(seed: u8) -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).expect("a seed")
}

/// Enrolls a device of user 2, whose user key has the seed 9. The key with the seed `signer` signs the certificate.
pub(crate) fn certified(device: u8, signer: u8) -> Enroll {
    let [own, user_key] = [device, 9].map(|seed| key_pair(seed).public_key().as_ref().to_vec());
    let proof = key_pair(signer).sign(&mls::signed_device(user(2), &own, &[]));
    let head = [0, 1, 0, 5, 0, 1, 0, 1, 0, 0, 32];
    let data = [&head[..], &own, &[0, 1, 0x40, 112], &user(2).0, &user_key, proof.as_ref()].concat().into();
    Enroll { replaces: false, batch: 1, last_resort: KeyPackage { data }, packages: Vec::new() }
}

pub(crate) fn signed(segment: &Segment, device: u8) -> Archive {
    let signature = key_pair(device).sign(&mls::signed_segment(&segment.data));
    Archive { segment: segment.clone(), signature: signature.as_ref().to_vec().into() }
}

/// Users 1 to 3 in key epoch 1.
struct Scene {
    world: World,
    sends: u64,
}

impl Scene {
    fn new(mut world: World) -> Self {
        world.group(room(), &[1, 2, 3]);
        let mut scene = Self { world, sends: 0 };
        scene.commit(1).expect("the first commit");
        scene
    }

    fn ask<R: Ask>(&mut self, by: u8, request: R) -> Result<R::Answer, Code> {
        let answer = self.world.call(user(by), request.into()).map_err(|refusal| refusal.code)?;
        Ok(R::Answer::take(answer).expect("its answer"))
    }

    fn state(&mut self) -> KeyState {
        self.ask(1, Keys { channel: room(), key: 7 }).expect("a member")
    }

    /// The pieces of a commit for the present state.
    fn pieces(&mut self, id: u64, welcome_bytes: usize) -> Vec<Commit> {
        let KeyState { key_epoch, changes, .. } = self.state();
        let summary = CommitSummary { id, pieces: 0, commit_bytes: 0, added: vec![7] };
        let whole = Commit { channel: room(), key_epoch, changes, piece: 0, summary, data: Bytes::new() };
        whole.pieces(
            &if key_epoch == 0 { Vec::new() } else { header(1, key_epoch) },
            &vec![id as u8; welcome_bytes],
        )
    }

    fn commit(&mut self, by: u8) -> Result<(), Code> {
        let piece = self.pieces(by.into(), 0).remove(0);
        self.ask(by, piece).map(drop)
    }

    fn publish(&mut self, by: u8, content: Content) -> Result<(), Code> {
        self.sends += 1;
        self.world
            .call(user(by), publish_content(room(), self.sends, content))
            .map(drop)
            .map_err(|it| it.code)
    }

    fn send(&mut self, key_epoch: u64) -> Result<(), Code> {
        self.publish(1, Bytes::from(header(2, key_epoch)).into())
    }

    fn enroll(&mut self, by: u8, device: u8, enroll: Enroll) -> Result<(), Code> {
        self.world.device = DeviceId(device.into());
        let result = self.ask(by, enroll).map(drop);
        self.world.pass_ms(500);
        result
    }

    fn devices(&mut self, of: u8) -> Vec<u64> {
        Vec::from_iter(
            self.ask(1, Devices { user: user(of) }).expect("listed").devices.iter().map(|it| it.device.0),
        )
    }
}

/// SPEC W-KEY-1, W-KEY-3.
#[test]
fn plaintext_is_refused_and_the_group_goes_on() {
    let mut scene = Scene::new(World::new(1, 4));
    let sealed = Content::from(Bytes::from(header(2, 1)));
    let quoting =
        Content { attributes: Attributes::NONE.with_reply_to(Seq(1)).expect("short"), ..sealed.clone() };
    let reaction = Content::reaction(Seq(5), Reaction { is_added: true, emoji: "👍" });
    assert_eq!(scene.publish(1, sealed), Ok(()));
    for content in
        ["hello".into(), Content::edit(Seq(5), "hello"), reaction, quoting, Bytes::from(header(1, 1)).into()]
    {
        assert_eq!(scene.publish(1, content), Err(Code::UNSUPPORTED));
    }
    assert_eq!(scene.publish(1, Content::deletion(Seq(5))), Ok(()));

    let create = |class, members| Create { channel: channel(2).encrypted(), class, members };
    assert_eq!(scene.ask(1, create(ChannelClass::Open, vec![])).err(), Some(Code::UNSUPPORTED));
    scene.ask(1, create(ChannelClass::Group, vec![])).expect("created");
    let add = |n: usize| Join { channel: channel(2).encrypted(), user: UserId::of("many", &n.to_string()) };
    let added = (0..ENCRYPTED_MEMBERS_MAX).map(|n| scene.ask(1, add(n)).err());
    assert_eq!(Vec::from_iter(added.flatten()), [Code::LIMIT]);
}

/// SPEC W-HIST-4.
#[test]
fn a_page_of_messages_omits_nothing_that_only_devices_can_apply() {
    let mut scene = Scene::new(World::new(1, 4));
    assert_eq!(scene.send(1), Ok(()));
    let reaction = Content::reaction(Seq(5), Reaction { is_added: true, emoji: "👍" });
    for change in [reaction, Content::edit(Seq(5), "")] {
        assert_eq!(scene.publish(1, Content { body: header(2, 1).into(), ..change }), Ok(()));
    }
    let page =
        scene.ask(2, crate::history::request(room(), 0, 3, false)).expect("a member").expect("this epoch");
    assert_eq!(Vec::from_iter(page.events.iter().map(|event| event.seq.0)), [5, 6, 7]);
}

/// SPEC W-KEY-2, W-KEY-4.
#[test]
fn nothing_is_sent_until_a_commit_has_covered_each_change_of_members_and_devices() {
    let mut scene = Scene::new(World::new(3, 4));
    let changes: [fn(&mut Scene); 4] = [
        |it| _ = it.ask(1, Leave { channel: room(), user: user(3) }).expect("removed"),
        |it| _ = it.ask(1, Join { channel: room(), user: user(4) }).expect("added"),
        |it| it.enroll(2, 5, enrollment(2, 9, 5, 1)).expect("enrolled"),
        |it| {
            it.world
                .call(user(2), LogOut { revocation: of_devices(&[5]), tokens_s: 900 }.into())
                .expect("done");
            it.world.pass_ms(500);
        },
    ];
    for (change, key_epoch) in changes.into_iter().zip((1..).step_by(2)) {
        assert_eq!(scene.send(key_epoch), Ok(()));
        let early = scene.pieces(1, 0).remove(0);
        change(&mut scene);
        assert_eq!(scene.send(key_epoch), Err(Code::STALE_KEYS));
        scene.ask(1, early).expect("it is stored, but has not seen the change");
        assert_eq!(scene.send(key_epoch + 1), Err(Code::STALE_KEYS));
        scene.commit(2).expect("stored");
        assert_eq!([1, 3].map(|ahead| scene.send(key_epoch + ahead)), [Err(Code::STALE_KEYS); 2]);
    }
    assert_eq!((scene.send(9), scene.devices(2)), (Ok(()), vec![]));
    assert_eq!(scene.commit(3), Err(Code::NOT_FOUND));
    let read = |key_epoch| ReadCommit { channel: room(), key_epoch, piece: 0 };
    assert_eq!([0, 1].map(|key_epoch| scene.ask(3, read(key_epoch)).err()), [None, Some(Code::NO_TARGET)]);
}

/// SPEC W-KEY-5, W-KEY-6, W-KEY-7.
#[test]
fn one_commit_ends_a_key_epoch() {
    let mut scene = Scene::new(World::new(1, 4));
    let [first, second] = [1, 2].map(|id| scene.pieces(id, (4 - id as usize) * COMMIT_PIECE_MAX - 100));
    let short = Commit { data: first[1].data.slice(1..), ..first[1].clone() };
    let [noise, old] = [vec![7; COMMIT_PIECE_MAX], [header(1, 0), vec![0; COMMIT_PIECE_MAX]].concat()]
        .map(|data| Commit { data: Bytes::from(data).slice(..COMMIT_PIECE_MAX), ..first[0].clone() });
    for malformed in [short, noise, old, Commit { piece: 3, ..first[0].clone() }] {
        assert_eq!(scene.ask(1, malformed).err(), Some(Code::UNSUPPORTED));
    }
    let order = [
        &first[1], &first[0], &first[0], &first[1], &second[0], &first[2], &second[1], &first[0], &second[1],
    ];
    let refused = order.map(|piece| scene.ask(1, piece.clone()).err() == Some(Code::STALE_KEYS));
    assert_eq!(refused, [true, false, false, false, false, true, false, true, true]);

    scene.world.restart(NodeId(1));
    let read = |piece| ReadCommit { channel: room(), key_epoch: 1, piece };
    let stored = [0, 1, 2].map(|piece| scene.ask(3, read(piece)).map(|it| it.data));
    assert_eq!(stored, [Ok(second[0].data.clone()), Ok(second[1].data.clone()), Err(Code::NO_TARGET)]);
    let state = scene.state();
    assert_eq!((state.key_epoch, state.first_epoch, state.first_seq, scene.send(2)), (2, 0, Seq(4), Ok(())));
}

/// SPEC W-KEY-8.
#[test]
fn commits_outlast_their_events_by_30_days() {
    let mut scene = Scene::new(World::with_config(1, 4, |config| {
        config.retention.group.max_events = Some(2);
        config.retention_pause = core::time::Duration::from_millis(50);
    }));
    for (days, oldest) in [(29, 0), (2, 1)] {
        scene.world.wall_ms += days * 24 * 3_600_000;
        scene.commit(1).expect("stored");
        let key_epoch = scene.state().key_epoch;
        (0..100).for_each(|_| scene.send(key_epoch).expect("stored"));
        scene.world.pass_ms(20_000);
        let first = scene.ask(2, ReadCommit { channel: room(), key_epoch: 0, piece: 0 });
        assert_eq!((scene.state().oldest, first.is_ok()), (oldest, oldest == 0));
    }
}

/// SPEC W-KEY-10, W-KEY-11.
#[test]
fn a_user_has_one_key_and_twenty_devices() {
    let mut scene = Scene::new(World::new(1, 4));
    let mixed = Enroll { last_resort: package(2, 9, 6, 0), ..enrollment(2, 9, 5, 1) };
    let noise = Enroll { last_resort: KeyPackage { data: "noise".into() }, ..enrollment(2, 9, 5, 1) };
    for wrong in [enrollment(3, 9, 5, 1), mixed, noise] {
        assert_eq!(scene.enroll(2, 5, wrong), Err(Code::UNSUPPORTED));
    }
    (1..=22).for_each(|device| scene.enroll(2, device, enrollment(2, 9, device, 1)).expect("enrolled"));
    assert_eq!(scene.devices(2), Vec::from_iter((3..).take(ENROLLED_DEVICES_MAX)));
    assert_eq!(scene.enroll(2, 30, enrollment(2, 8, 30, 1)), Err(Code::CONFLICT));
}

/// SPEC W-KEY-11.
#[test]
fn only_a_device_with_a_permit_replaces_the_user_key() {
    let mut scene = Scene::new(World::new(1, 4));
    let replace = |scene: &mut Scene, device, key| {
        scene.enroll(2, device, Enroll { replaces: true, ..enrollment(2, key, device, key.into()) })
    };
    for key in [7, 8] {
        replace(&mut scene, 5, key).expect("the first device may begin again");
    }
    assert_eq!(replace(&mut scene, 6, 9), Err(Code::FORBIDDEN));
    scene.ask(2, PermitKey).expect("stored"); // for device 6
    assert_eq!((replace(&mut scene, 5, 9), scene.devices(2)), (Err(Code::FORBIDDEN), vec![5]));
    scene.world.pass_ms(540_000);
    assert_eq!((replace(&mut scene, 6, 9), scene.devices(2)), (Ok(()), vec![6]));
    scene.world.pass_ms(120_000);
    assert_eq!(replace(&mut scene, 6, 10), Err(Code::FORBIDDEN));

    scene.ask(2, PermitKey).expect("stored");
    scene.ask(2, LogOut { revocation: of_devices(&[6]), tokens_s: 1 }).expect("stored");
    assert_eq!(replace(&mut scene, 6, 10), Err(Code::FORBIDDEN));
}

/// SPEC W-KEY-11.
#[test]
fn a_late_enrollment_does_not_bring_back_an_older_batch() {
    let mut scene = Scene::new(World::new(1, 4));
    let mut newer = enrollment(2, 9, 5, 2);
    newer.packages.truncate(3);
    for enroll in [newer, enrollment(2, 9, 5, 1)] {
        scene.enroll(2, 5, enroll).expect("answered");
        assert_eq!(scene.ask(2, Devices { user: user(2) }).expect("listed").devices[0].stock, 3);
    }
}

/// SPEC W-KEY-11.
#[test]
fn an_enrollment_that_a_logout_has_overtaken_does_not_bring_the_device_back() {
    let mut scene = Scene::new(World::new(1, 4));
    scene.enroll(2, 5, enrollment(2, 9, 5, 1)).expect("enrolled");
    let issued_before_s = (scene.world.wall_ms / 1_000 + 1) as u32;
    let revocation = Revocation { issued_before_s, ..of_devices(&[5]) };
    scene.ask(2, LogOut { revocation, tokens_s: 900 }).expect("stored");
    scene.world.pass_ms(9_000);
    assert_eq!(scene.enroll(2, 5, enrollment(2, 9, 5, 2)), Err(Code::RATE_LIMITED));
    assert_eq!(scene.devices(2), [0; 0]);
    scene.world.pass_ms(2_000);
    assert_eq!(scene.enroll(2, 5, enrollment(2, 9, 5, 2)), Ok(()), "the device has logged in again");
}

/// SPEC W-KEY-4.
#[test]
fn a_device_that_enrolls_before_the_inbox_knows_the_group_needs_a_commit_too() {
    let mut scene = Scene::new(World::new(1, 4));
    scene.ask(1, Join { channel: room(), user: user(4) }).expect("added");
    scene.commit(1).expect("stored");
    assert_eq!(scene.send(2), Ok(()));
    scene.ask(4, enrollment(4, 9, 1, 1)).expect("enrolled");
    scene.world.pass_ms(2_000);
    assert_eq!(scene.send(2), Err(Code::STALE_KEYS));

    // The commit that adds a member covers a device that has been enrolled for long.
    scene.ask(5, enrollment(5, 9, 1, 1)).expect("enrolled");
    scene.world.wall_ms += 600_000;
    scene.ask(1, Join { channel: room(), user: user(5) }).expect("added");
    scene.commit(1).expect("stored");
    scene.world.pass_ms(2_000);
    assert_eq!(scene.send(3), Ok(()));
}

/// SPEC W-KEY-12.
#[test]
fn no_one_can_claim_all_key_packages() {
    let mut scene = Scene::new(World::new(1, 4));
    scene.enroll(2, 5, enrollment(2, 9, 5, 1)).expect("enrolled");
    let claim = |scene: &mut Scene, by, known: &[u32]| {
        let list = scene.ask(by, Claim { user: user(2), known: known.to_vec() }).expect("listed");
        list.devices[0].package.data[9]
    };
    assert_eq!([(); 6].map(|()| claim(&mut scene, 66, &[])), [12, 11, 10, 9, 0, 0]);
    assert_eq!(claim(&mut scene, 1, &[mls::key_id(&[5; 32])]), 0);
    scene.enroll(2, 5, enrollment(2, 9, 5, 1)).expect("a repetition");
    assert_eq!(claim(&mut scene, 1, &[]), 8);
    scene.enroll(2, 5, enrollment(2, 9, 5, 2)).expect("a new batch");
    assert_eq!(claim(&mut scene, 66, &[]), 12);

    let block = SetListed { list: PeopleList::Blocked, user: user(66), is_listed: true };
    scene.world.call(user(2), Op::SetListed(block)).expect("blocked");
    assert_eq!(claim(&mut scene, 66, &[]), 0);
    let stock = |by| scene.ask(by, Devices { user: user(2) }).expect("listed").devices[0].stock;
    assert_eq!([2, 1].map(stock), [11, 0]);
}

/// SPEC W-KEY-14.
#[test]
fn an_archive_is_read_in_pages_and_only_by_its_user() {
    let mut scene = Scene::new(World::new(1, 4));
    scene.enroll(2, 5, certified(5, 9)).expect("enrolled");
    let segments = [10, 20, ARCHIVE_SEGMENT_MAX, 30].map(|size| Segment { data: vec![1; size].into() });
    segments.iter().for_each(|segment| _ = scene.ask(2, signed(segment, 5)).expect("stored"));
    let pages = [(2, 0), (2, 2), (2, 3), (2, 4), (1, 0)]
        .map(|(by, from)| scene.ask(by, ReadArchive { from }).expect("read"));
    assert_eq!(pages.each_ref().map(|page| page.next), [2, 3, 4, 4, 0]);
    assert!(pages.into_iter().flat_map(|page| page.segments).eq(segments));
}

/// SPEC W-KEY-14.
#[test]
fn a_token_alone_does_not_write_to_the_archive() {
    let mut scene = Scene::new(World::new(1, 4));
    let append =
        |scene: &mut Scene, signer| scene.ask(2, signed(&Segment { data: "junk".into() }, signer)).err();
    assert_eq!(append(&mut scene, 6), Some(Code::FORBIDDEN), "no device is enrolled");
    scene.enroll(2, 5, certified(5, 9)).expect("enrolled");
    assert_eq!([5, 6].map(|signer| append(&mut scene, signer)), [None, Some(Code::FORBIDDEN)]);
    scene.enroll(2, 6, certified(6, 6)).expect("enrolled");
    assert_eq!(append(&mut scene, 6), Some(Code::FORBIDDEN), "the user key has not signed the device");
}

/// SPEC W-KEY-12.
#[test]
fn bots_do_not_multiply_the_claims_of_their_owner() {
    let mut scene = Scene::new(World::new(1, 4));
    scene.enroll(2, 5, enrollment(2, 9, 5, 1)).expect("enrolled");
    for bot in 1..=12 {
        let claim = Claim { user: user(2), known: Vec::new() };
        scene.world.call(user(66).bot([bot; 3]), claim.into()).expect("listed");
    }
    assert_eq!(scene.ask(2, Devices { user: user(2) }).expect("listed").devices[0].stock, 8);
}

/// SPEC W-KEY-16, W-KEY-17.
#[test]
fn each_member_has_a_rate_for_commits_and_one_for_relays() {
    let mut scene = Scene::new(World::new(1, 4));
    let relay =
        |scene: &mut Scene, by| scene.ask(by, Relay { channel: room(), data: "keys".into() }).map(drop);
    assert_eq!((0..200).take_while(|_| scene.commit(2).is_ok()).count(), 30);
    assert_eq!([2, 3].map(|by| scene.commit(by)), [Err(Code::RATE_LIMITED), Ok(())]);
    scene.world.pass_ms(5_000);
    assert_eq!([2, 2].map(|by| scene.commit(by)), [Ok(()), Err(Code::RATE_LIMITED)]);

    let relays = (0..200).take_while(|_| relay(&mut scene, 2).is_ok()).count();
    assert!((120..130).contains(&relays), "{relays}");
    assert_eq!([3, 4].map(|by| relay(&mut scene, by)), [Ok(()), Err(Code::NOT_FOUND)]);
}
