//! Requests of the HTTP service, which have no session.

use std::time::Duration;

use throng_gateway_core::Requester;
use throng_wire::frame::{Online, Register, Sync, Synced};
use throng_wire::limits::ONLINE_USERS_MAX;
use throng_wire::link::{Answer, Op, Refusal, SessionRef};
use throng_wire::{Code, DeviceId, Epoch, NodeId, Reach, Tenant, UserSeq};

use crate::harness::{NODE, OTHER, World, channel, user};

const SYNC: Op = Op::Sync(Sync { after: UserSeq(0), epoch: Epoch(1), limit: 10, newest: false });

fn alice() -> Requester {
    Requester { tenant: Tenant(7), user: user("alice"), device: DeviceId(9), reach: Reach::Usual }
}

fn synced() -> Answer {
    Answer::Synced(Synced { cursor: UserSeq(8), more: false, entries: vec![] })
}

fn unavailable(leader: Option<NodeId>) -> Result<Answer, Refusal> {
    Err(Refusal { code: Code::UNAVAILABLE, retry_after_ms: 0, leader, limit: None, cause: None })
}

fn ask(world: &mut World, ticket: u64, op: Op) {
    world.gateway.handle_request(world.now, ticket, alice(), op);
    world.pump();
}

/// The tickets that were answered since the last call, and the codes of refusals.
fn answered(world: &mut World) -> Vec<(u64, Option<Code>)> {
    let code = |result: Result<Answer, Refusal>| result.err().map(|refusal| refusal.code);
    std::mem::take(&mut world.answered).into_iter().map(|(ticket, result)| (ticket, code(result))).collect()
}

#[test]
fn an_operation_goes_to_its_shard_in_the_name_of_its_user() {
    let mut world = World::new();
    world.is_answering = false;
    ask(&mut world, 5, SYNC);
    let [(NODE, request)] = &world.requests()[..] else { panic!("one request") };
    assert_eq!(
        (request.tenant, request.user, request.device, &request.op),
        (Tenant(7), user("alice"), DeviceId(9), &SYNC)
    );
    world.reply(NODE, request.id, Ok(synced()));
    world.reply(NODE, request.id, Ok(synced())); // the second answer is ignored
    assert_eq!(world.answered, [(5, Ok(synced()))]);
    assert_eq!((world.gateway.pending_count(), world.gateway.session_count()), (0, 0));
}

#[test]
fn an_operation_follows_its_leader_and_is_answered_even_if_no_shard_does() {
    let mut world = World::new();
    world.gateway.handle_router_up(world.now, OTHER);
    world.is_answering = false;
    ask(&mut world, 1, SYNC);
    let (_, request) = world.requests().remove(0);
    world.reply(NODE, request.id, unavailable(Some(OTHER)));
    let (node, request) = world.requests().remove(0);
    assert_eq!((node, answered(&mut world)), (OTHER, vec![]));
    world.reply(OTHER, request.id, unavailable(None));
    assert_eq!(answered(&mut world), [(1, Some(Code::UNAVAILABLE))]);

    // A new leader gets it without being named, because the old one may be cut off.
    ask(&mut world, 2, SYNC);
    assert_eq!(world.requests()[0].0, NODE);
    world.lead_all(OTHER, 2);
    let (node, request) = world.requests().remove(0);
    assert_eq!(node, OTHER);
    world.reply(OTHER, request.id, Ok(synced()));
    assert_eq!(answered(&mut world), [(2, None)]);

    ask(&mut world, 3, SYNC);
    world.pass(Duration::from_millis(9_900));
    assert_eq!(answered(&mut world), []);
    world.pass(Duration::from_millis(400));
    assert_eq!(answered(&mut world), [(3, Some(Code::UNAVAILABLE))]);

    ask(&mut world, 4, SYNC);
    world.gateway.handle_router_down(world.now, OTHER);
    world.pump();
    assert_eq!(answered(&mut world), [(4, Some(Code::UNAVAILABLE))]);
    ask(&mut world, 5, SYNC);
    assert_eq!(answered(&mut world), [(5, Some(Code::UNAVAILABLE))], "there is no leader");
}

#[test]
fn operations_that_belong_to_a_session_are_refused() {
    let mut world = World::new();
    ask(&mut world, 1, Op::Register(Register { session: SessionRef(1), is_invisible: false, issued_s: 0 }));
    assert_eq!(answered(&mut world), [(1, Some(Code::UNSUPPORTED))]);
    assert!(world.router.registered.is_empty());
}

#[test]
fn an_operation_above_the_limits_of_its_frame_does_not_reach_a_link() {
    let mut world = World::new();
    world.is_answering = false;
    ask(&mut world, 1, Online { channel: channel(1), users: vec![user("bob"); ONLINE_USERS_MAX + 1] }.into());
    assert_eq!((answered(&mut world), world.requests()), (vec![(1, Some(Code::LIMIT))], vec![]));
}
