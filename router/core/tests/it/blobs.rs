//! Which blobs a message may name, and when they are released (SPEC W-FILE-3, W-FILE-4).

use core::time::Duration;

use throng_base::Rate;
use throng_router_core::Outcome;
use throng_router_core::entry::{Close, Collected, Command, EraseMessages, Hold, Publish, Retain, Upload};
use throng_router_core::limits::{BLOB_PENDING_MS, BLOBS_PENDING_PER_USER};
use throng_router_core::machines::verify::Check;
use throng_wire::attributes::File;
use throng_wire::frame::{AddBlob, Blob, ListReleased, Used};
use throng_wire::ids::*;
use throng_wire::{Attributes, Code, Content};

use crate::harness::*;
use crate::world::World;

/// A blob of two kilobytes.
fn blob(n: u8) -> Blob {
    Blob { tenant: Tenant(0), channel: channel(1), id: BlobId::new(2_000, [n; 16]) }
}

fn upload(by: u8, n: u8) -> Command {
    Command::AddBlob(Upload { blob: blob(n), user: user(by) })
}

fn send_content(by: u8, id: u64, Content { kind, attributes, body }: Content) -> Command {
    let Command::Publish(publish) = send(channel(1), user(by), id, "") else { unreachable!("it is a send") };
    Command::Publish(Publish { kind, attributes, body, ..publish })
}

fn send_files(by: u8, id: u64, blobs: &[u8]) -> Command {
    let files: Vec<_> = blobs.iter().map(|n| File { id: blob(*n).id, ..File::default() }).collect();
    let attributes = Attributes::NONE.with_files(&files).expect("short");
    send_content(by, id, Content { attributes, ..String::new().into() })
}

/// Users 1 and 2 in a group with two events.
fn replica() -> Replica {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    replica
}

/// The released blobs that the collector would find after the next flush.
fn released(replica: &Replica) -> Vec<u8> {
    let mut copy = Replica::new();
    copy.log.clone_from(&replica.log);
    replica.log.iter().for_each(|_| drop(copy.apply_from_log()));
    stored_as_released(&mut copy)
}

fn stored_as_released(replica: &mut Replica) -> Vec<u8> {
    replica.flush();
    let request = ListReleased { channel: channel(1), after: BlobId::NIL, bucket: 0 };
    let released = replica.machines.read_released(&request).expect("readable").expect("not behind");
    released.blobs.iter().map(|blob| blob.id.0[15]).collect()
}

#[test]
fn a_message_names_only_blobs_that_its_sender_has_uploaded_and_not_sent() {
    let mut replica = replica();
    replica.one(group(2, &[1]));
    let elsewhere = Command::AddBlob(Upload { blob: Blob { channel: channel(2), ..blob(3) }, user: user(1) });
    let give_up = |by, n| Command::ReleaseBlob(Upload { blob: blob(n), user: user(by) });
    replica.apply(&[upload(1, 1), upload(2, 2), elsewhere, upload(1, 4), give_up(1, 4), give_up(2, 1)]);
    for unavailable in [2, 3, 4, 5] {
        assert_eq!(replica.one(send_files(1, 1, &[1, unavailable])), refused(Code::NO_TARGET));
    }
    assert!(is_new(&replica.one(send_files(1, 1, &[1]))));
    assert_eq!(replica.one(send_files(1, 1, &[1])), duplicate(3, replica.ts));
    assert_eq!(replica.one(send_files(1, 2, &[1])), refused(Code::NO_TARGET));
    replica.apply(&[give_up(1, 1), leave(channel(1), user(2), user(2))]);
    assert_eq!(released(&replica), [4]);
    assert_eq!(replica.apply(&[upload(2, 6), upload(3, 6)]), [refused(Code::NOT_FOUND); 2]);
}

#[test]
fn deletion_and_retention_release_each_blob_once_whenever_the_replica_flushes_or_crashes() {
    let retain = || Command::Retain(Retain { channel: channel(1), floor: Seq(6) });
    let hold = |is_held| Command::Hold(Hold { channel: channel(1), is_held });
    let delete = |by| send_content(by, 5, Content::deletion(Seq(3)));
    let blobs = [1, 2, 3].map(|n| blob(n).id).to_vec();
    let collected = Collected { tenant: Tenant(0), channel: channel(1), blobs, has_more: false };
    let steps: [(Vec<Command>, &[u8]); 7] = [
        ((1..=4).map(|n| upload(1, n)).collect(), &[]),
        (vec![send_files(1, 1, &[1, 2]), send_files(1, 2, &[3])], &[]),
        (vec![send_content(1, 3, Content::edit(Seq(4), "caption")), send_files(1, 4, &[4]), delete(2)], &[]),
        (vec![hold(true), delete(1), retain(), hold(false)], &[]),
        (vec![delete(1)], &[1, 2]),
        (vec![Command::Collected(collected.clone()), delete(1)], &[]),
        (vec![retain()], &[3]),
    ];
    for flushes in 0..1 << steps.len() {
        let mut replica = replica();
        for (step, (commands, expected)) in steps.iter().enumerate() {
            replica.apply(commands);
            if flushes >> step & 1 == 1 {
                assert_eq!(stored_as_released(&mut replica), *expected, "step {step}, flushes {flushes:b}");
            }
        }
        replica.crash_and_replay();
        assert_eq!(stored_as_released(&mut replica), [3]);
        let used = replica.machines.read_usage(SHARD, Tenant(0), user(1)).expect("readable");
        assert_eq!(used, Used { user_kb: 2, tenant_kb: 2 }, "only the fourth is left");
        let view = replica.disk.0.borrow().clone();
        let mut check = Check::new(SHARD, 1, 0);
        while !check.step(&view, 100).expect("readable") {}
        assert_eq!(check.report().findings, []);
    }
}

#[test]
fn unsent_blobs_are_limited_and_expire_after_a_day() {
    let mut replica = replica();
    let most = BLOBS_PENDING_PER_USER as u8;
    replica.apply(&(0..most).map(|n| upload(1, n)).collect::<Vec<_>>());
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(replica.apply(&[upload(1, most), upload(2, most)]), [refused(Code::LIMIT), Outcome::Stored]);
    replica.ts += BLOB_PENDING_MS - 1;
    replica.apply(&[send_files(1, 1, &[0]), upload(1, 200)]);
    assert_eq!(released(&replica), [0; 0]);
    replica.ts += 1;
    replica.one(Command::Noop);
    assert_eq!(released(&replica), (1..=most).collect::<Vec<_>>());
    assert_eq!(replica.one(send_files(1, 2, &[1])), refused(Code::NO_TARGET));
}

#[test]
fn an_erasure_deletes_only_the_messages_of_its_user_once_whatever_is_flushed() {
    for flushes in [false, true] {
        let mut replica = replica();
        let tenant = Tenant(0);
        replica.apply(&[upload(2, 1), send_files(2, 1, &[1]), upload(1, 2), send_files(1, 1, &[2])]);
        let messages = [0, 2, 3, 3, 4, 99].map(Seq).to_vec();
        let erase =
            Command::EraseMessages(EraseMessages { channel: channel(1), tenant, user: user(2), messages });
        let depart = Command::Depart(Close { channel: channel(1), tenant, user: user(2) });
        for step in [depart.clone(), erase.clone(), erase, depart] {
            assert_eq!(replica.one(step), Outcome::Stored);
            if flushes {
                replica.flush();
                replica.crash_and_replay();
            }
        }
        let view = replica
            .machines
            .read_channel(&channel(1), tenant, &user(1))
            .expect("readable")
            .expect("a member");
        assert_eq!((view.head, released(&replica)), (Seq(6), vec![1]));
    }
}

#[test]
fn a_closed_channel_is_unreadable_at_once_and_loses_members_and_blobs_in_steps() {
    // SPEC W-CH-10
    let mut replica = Replica::new();
    replica.one(group(1, &(1..=150).collect::<Vec<_>>()));
    (1..=600).for_each(|id| assert!(is_new(&replica.one(send(channel(1), user(2), id, "text")))));
    replica.apply(&[upload(1, 1), send_files(1, 1, &[1])]);
    let close = |by| Command::Close(Close { channel: channel(1), tenant: Tenant(0), user: user(by) });
    let hold = |is_held| Command::Hold(Hold { channel: channel(1), is_held });
    let outcomes = replica.apply(&[close(2), hold(true), close(1), hold(false), close(1)]);
    assert_eq!(
        [outcomes[0], outcomes[2], outcomes[4]],
        [refused(Code::FORBIDDEN), refused(Code::FORBIDDEN), Outcome::Stored]
    );
    let last = |replica: &mut Replica| {
        replica.machines.read_channel(&channel(1), Tenant(0), &user(150)).expect("readable").expect("known")
    };
    assert_eq!((last(&mut replica).floor, last(&mut replica).is_present), (Seq(752), true));
    assert_eq!(
        replica.apply(&[send(channel(1), user(150), 1, "late"), hold(true)]),
        [refused(Code::NOT_FOUND); 2]
    );
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(
        (replica.machines.next_closing(SHARD, channel(1)), released(&replica)),
        (Some(channel(1)), vec![])
    );
    replica.one(Command::Dismantle(channel(1)));
    assert_eq!((replica.machines.next_closing(SHARD, channel(1)), released(&replica)), (None, vec![1]));
    assert!(!last(&mut replica).is_present);
}

#[test]
fn uploads_have_a_budget() {
    let mut world = World::with_config(1, 4, |config| {
        config.budgets.uploaded_kb = Some(Rate { every: Duration::from_secs(3_600), burst: 3 });
    });
    world.group(channel(1), &[1, 2]);
    let mut add = |by, n| {
        let add = AddBlob { channel: channel(1), blob: blob(n).id };
        world.call(user(by), add.into()).err().map(|refusal| refusal.code)
    };
    assert_eq!([add(1, 1), add(1, 2), add(1, 3), add(2, 4)], [None, None, Some(Code::RATE_LIMITED), None]);
}

#[test]
fn a_large_upload_leaves_the_reserve_to_small_ones() {
    let mut world = World::with_config(1, 4, |config| {
        config.budgets.uploaded_kb = Some(Rate { every: Duration::from_secs(3_600), burst: 40 });
    });
    world.group(channel(1), &[1, 2]);
    let passed = [(1, 99_000), (2, 99_000), (3, 5_000)].map(|(n, bytes)| {
        world.call(user(1), AddBlob { channel: channel(1), blob: BlobId::new(bytes, [n; 16]) }.into()).is_ok()
    });
    assert_eq!(passed, [true, false, true]);
}
