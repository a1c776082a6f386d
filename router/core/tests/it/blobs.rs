//! Which blobs a message may name, and when they are released (SPEC W-FILE-3, W-FILE-4).

use core::time::Duration;

use throng_base::Rate;
use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Hold, Publish, Retain, Upload};
use throng_router_core::limits::{BLOB_PENDING_MS, BLOBS_PENDING_PER_USER};
use throng_router_core::machines::verify::Check;
use throng_wire::attributes::File;
use throng_wire::frame::{AddBlob, Blob};
use throng_wire::ids::*;
use throng_wire::{Attributes, Code, Content};

use crate::harness::*;
use crate::world::World;

fn blob(n: u8) -> Blob {
    Blob { tenant: Tenant(0), channel: channel(1), id: BlobId([n; 16]) }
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

fn released(replica: &Replica) -> Vec<u8> {
    let released = replica.machines.read_released(SHARD, ServerTs(replica.ts));
    released.blobs.iter().map(|blob| blob.id.0[0]).collect()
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
    let steps: [(Vec<Command>, &[u8]); 7] = [
        ((1..=4).map(|n| upload(1, n)).collect(), &[]),
        (vec![send_files(1, 1, &[1, 2]), send_files(1, 2, &[3])], &[]),
        (vec![send_content(1, 3, Content::edit(Seq(4), "caption")), send_files(1, 4, &[4]), delete(2)], &[]),
        (vec![hold(true), delete(1), retain(), hold(false)], &[]),
        (vec![delete(1)], &[1, 2]),
        (vec![Command::Collected(vec![blob(1), blob(2), blob(3)]), delete(1)], &[]),
        (vec![retain()], &[3]),
    ];
    for flushes in 0..1 << steps.len() {
        let mut replica = replica();
        for (step, (commands, expected)) in steps.iter().enumerate() {
            replica.apply(commands);
            if flushes >> step & 1 == 1 {
                replica.flush();
            }
            assert_eq!(released(&replica), *expected, "step {step}, flushes {flushes:b}");
        }
        replica.crash_and_replay();
        assert_eq!(released(&replica), [3]);
        replica.flush();
        let (view, mut check) = (replica.disk.0.borrow().clone(), Check::new(SHARD, 1, 0));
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
    assert_eq!(
        replica.apply(&[upload(1, most), upload(2, most)]),
        [refused(Code::LIMIT), Outcome::BlobsChanged]
    );
    replica.ts += BLOB_PENDING_MS - 1;
    replica.apply(&[Command::Collected(vec![blob(0)]), send_files(1, 1, &[0]), upload(1, 200)]);
    assert_eq!(released(&replica), [0; 0]);
    replica.ts += 1;
    assert!(replica.machines.read_released(SHARD, ServerTs(replica.ts)).has_expired);
    replica.one(Command::Collected(Vec::new()));
    assert_eq!(released(&replica), (1..=most).collect::<Vec<_>>());
    assert_eq!(replica.one(send_files(1, 2, &[1])), refused(Code::NO_TARGET));
}

#[test]
fn uploads_have_a_budget() {
    let mut world = World::with_config(1, 4, |config| {
        config.budgets.uploaded_kb = Some(Rate { every: Duration::from_secs(3_600), burst: 3 });
    });
    world.group(channel(1), &[1, 2]);
    let mut add = |by, n| {
        let add = AddBlob { channel: channel(1), blob: blob(n).id, size: 2_000 };
        world.call(user(by), add.into()).err().map(|refusal| refusal.code)
    };
    assert_eq!([add(1, 1), add(1, 2), add(1, 3), add(2, 4)], [None, None, Some(Code::RATE_LIMITED), None]);
}
