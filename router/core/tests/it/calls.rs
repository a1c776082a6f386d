//! Signals and calls (SPEC §20, §21).

use core::time::Duration;

use throng_base::Rate;
use throng_wire::attributes::CALL;
use throng_wire::code::Code;
use throng_wire::frame::CallAction::{Join, Leave, Start};
use throng_wire::frame::CallStatus::{Declined, Ended, Lost, Missed, Ongoing};
use throng_wire::frame::{
    self, Call, CallAction, CallStatus, CallUpdate, ChannelClass, Create, FindSent, Measure, Moderate, Push,
    Register, Role, Signal,
};
use throng_wire::ids::*;
use throng_wire::link::*;
use throng_wire::push::{PushNotice, PushSubscription};
use throng_wire::{Content, Event, EventKind};

use crate::harness::{channel, user};
use crate::world::*;

/// User `n` has the devices `10 n` and `10 n + 1`, each with a session of that number.
fn owner(device: u64) -> UserId {
    user((device / 10) as u8)
}

struct Scene {
    world: World,
    channel: ChannelId,
}

impl Scene {
    fn group(mut world: World, members: &[u8]) -> Self {
        world.pass_ms(5_000);
        world.group(channel(1), members);
        Self { world, channel: channel(1) }.with_sessions()
    }

    fn direct(mut world: World) -> Self {
        world.pass_ms(5_000);
        let channel = ChannelId::direct_in(world.tenant, user(1), user(2));
        let create = Create { channel, class: ChannelClass::Direct, members: vec![user(2)] };
        world.call(user(1), create.into()).expect("created");
        Self { world, channel }.with_sessions()
    }

    fn with_sessions(mut self) -> Self {
        for device in (1..=6).flat_map(|n| [10 * n, 10 * n + 1]) {
            let register = Register { session: SessionRef(device), is_invisible: false, issued_s: 0 };
            self.ask(device, register).expect("room");
        }
        self
    }

    fn ask(&mut self, device: u64, op: impl Into<Op>) -> Result<Answer, Code> {
        self.world.device = DeviceId(device);
        self.world.call(owner(device), op.into()).map_err(|refusal| refusal.code)
    }

    /// Returns the call and the devices of its participants.
    fn call(&mut self, device: u64, action: CallAction, call: u64) -> Result<(u64, Vec<u64>), Code> {
        let call = Call { channel: self.channel, action, is_video: true, call: Seq(call), party: 7 };
        let Answer::CallState(state) = self.ask(device, call)? else { panic!("another answer") };
        Ok((state.call.0, state.participants.iter().map(|it| it.device.0).collect()))
    }

    fn start(&mut self, device: u64) -> u64 {
        self.call(device, Start, 0).expect("allowed").0
    }

    /// Sends a signal to a user, or with 0 to all. Returns the sessions that get it.
    fn signal(&mut self, from: u64, to: u8, call: u64) -> Result<Vec<u64>, Code> {
        let to = if to == 0 { UserId::NIL } else { user(to) };
        self.send(from, Signal { call: Seq(call), ..Signal::new(self.channel, to, "kind", "body") })
    }

    fn send(&mut self, from: u64, signal: Signal) -> Result<Vec<u64>, Code> {
        self.ask(from, signal.clone())?;
        self.world.pass_ms(100);
        let heard = self.world.nodes.values_mut().flat_map(|node| std::mem::take(&mut node.heard));
        let sessions = heard.filter_map(|(_, message)| match message {
            ToGateway::Signal { session, signal: got } => {
                assert_eq!(
                    (got.user, got.device.0, got.call, &got.body),
                    (owner(from), from, signal.call, &signal.body)
                );
                Some(session.0)
            }
            _ => None,
        });
        let mut sessions: Vec<_> = sessions.collect();
        sessions.sort_unstable();
        Ok(sessions)
    }

    fn events(&mut self) -> Vec<Event> {
        let Answer::Page(page) = self.world.fetch(self.channel, user(1), 0) else { panic!("no page") };
        page.events
    }

    /// Status, participants and seconds of all changes.
    fn updates(&mut self) -> Vec<(CallStatus, u8, u64)> {
        let events = self.events().into_iter().filter(|event| event.kind == EventKind::CALL);
        let updates = events.map(|event| CallUpdate::decode(&event.body).expect("valid"));
        updates.map(|it| (it.status, it.participants, it.seconds)).collect()
    }

    fn applied(&mut self) -> u64 {
        let shard = self.world.shard_of(&self.channel);
        self.world.node(1).router.machines().applied(shard).index
    }
}

/// SPEC W-SIG-1, W-SIG-2, W-SIG-3, W-SIG-4.
#[test]
fn a_signal_reaches_the_sessions_of_a_member_on_any_node_without_the_log() {
    for nodes in [1, 3] {
        let mut scene = Scene::group(World::new(nodes, 4), &[1, 2, 3]);
        scene.world.pass_ms(3_000);
        let mut scene = scene.with_sessions();
        let before = scene.applied();
        assert_eq!(scene.signal(10, 2, 0), Ok(vec![20, 21]));
        assert_eq!(scene.signal(10, 0, 0), Ok(vec![10, 11, 20, 21, 30, 31]));
        let to_one = Signal { device: DeviceId(31), ..Signal::new(channel(1), user(3), "", vec![0; 16_384]) };
        assert_eq!(scene.send(10, to_one.clone()), Ok(vec![31]));
        assert_eq!(
            scene.send(10, Signal { user: user(2), ..to_one.clone() }),
            Ok(vec![]),
            "another's device"
        );
        assert_eq!(scene.send(10, Signal { user: UserId::NIL, ..to_one }), Err(Code::LIMIT));
        assert_eq!(scene.applied(), before);
    }
}

/// SPEC W-SIG-1, W-SIG-2, W-SIG-3, W-CALL-1.
#[test]
fn strangers_readers_invited_and_blocked_people_neither_signal_nor_ring() {
    let mut scene = Scene::group(World::new(1, 4), &[1, 2, 3, 4]);
    let channel = scene.channel;
    scene
        .ask(10, Moderate { channel, user: user(3), measure: Measure::Role(Role::Reader) })
        .expect("the owner");
    scene.world.needs_consent = true;
    scene.ask(10, frame::Join { channel, user: user(5) }).expect("the owner");
    scene.world.pass_ms(3_000); // until the group is in the inbox, a block would make 4 leave it (W-BLK-2)
    scene.world.block(user(4), user(1), true);
    for (device, code) in [(30, Code::FORBIDDEN), (50, Code::FORBIDDEN), (60, Code::NOT_FOUND)] {
        assert_eq!((scene.signal(device, 1, 0), scene.call(device, Start, 0)), (Err(code), Err(code)));
    }
    assert_eq!(
        [4, 5, 6].map(|to| scene.signal(10, to, 0)),
        [Ok(vec![]), Err(Code::FORBIDDEN), Err(Code::NOT_FOUND)]
    );
    let call = scene.start(10);
    assert_eq!(scene.call(50, Leave, call), Err(Code::FORBIDDEN), "the answer names devices");
    assert_eq!(scene.signal(10, 0, call), Ok(vec![20, 21, 30, 31]));
    scene.call(40, Join, call).expect("a member");
    assert_eq!(scene.signal(10, 4, call), Ok(vec![40, 41]), "4 has chosen to join");
    scene.ask(10, frame::Leave { channel, user: user(4) }).expect("the owner");
    assert_eq!(
        [scene.signal(10, 4, call), scene.signal(40, 1, call)],
        [Err(Code::NOT_FOUND), Err(Code::NOT_FOUND)]
    );
    scene.world.tenant = Tenant(2);
    assert_eq!(
        (scene.signal(10, 2, 0), scene.call(10, Start, 0)),
        (Err(Code::NOT_FOUND), Err(Code::NOT_FOUND))
    );
}

/// SPEC W-SIG-1.
#[test]
fn a_direct_chat_has_calls_only_between_its_acceptance_and_a_block() {
    let mut world = World::new(1, 4);
    world.needs_consent = true;
    let mut scene = Scene::direct(world);
    assert_eq!(
        [10, 20].map(|device| scene.call(device, Start, 0)),
        [Err(Code::FORBIDDEN), Err(Code::FORBIDDEN)]
    );
    scene.world.publish(scene.channel, user(2), 1, "hello").expect("that accepts");
    let call = scene.start(10);
    scene.call(20, Join, call).expect("allowed");
    scene.world.block(user(2), user(1), true);
    assert_eq!(
        [scene.signal(10, 2, call), scene.signal(20, 1, call)],
        [Err(Code::FORBIDDEN), Err(Code::FORBIDDEN)]
    );
    assert_eq!(scene.call(10, Leave, call), Ok((0, vec![])));
    assert_eq!(scene.call(10, Start, 0), Err(Code::FORBIDDEN));
}

/// SPEC W-CALL-1, W-CALL-2, W-CALL-3, W-CALL-4.
#[test]
fn two_callers_get_one_call_and_the_first_answer_wins() {
    let mut scene = Scene::direct(World::new(3, 4));
    let call = scene.start(10);
    assert_eq!(scene.call(10, Start, 0), Ok((call, vec![10])), "a repetition");
    assert_eq!(scene.call(20, Start, 0), Ok((call, vec![10, 20])));
    assert_eq!(
        [Join, Leave].map(|action| scene.call(21, action, call)),
        [(); 2].map(|()| Ok((call, vec![10, 20])))
    );
    assert_eq!(scene.call(21, Start, 0), Ok((call, vec![10, 21])), "the user has chosen another device");
    scene.world.pass_ms(3_000);
    assert_eq!([(); 2].map(|()| scene.call(10, Leave, call)), [(); 2].map(|()| Ok((0, vec![]))));
    assert_eq!(scene.call(20, Join, call), Err(Code::NO_TARGET));
    let messages: Vec<_> = scene.events().into_iter().filter(Event::counts_as_message).collect();
    let [message] = &messages[..] else { panic!("{messages:?}") };
    assert_eq!((message.seq.0, message.attributes.as_ref().get(CALL)), (call, Some(&[1][..])));
    let Ok(Answer::SentRange(sent)) = scene.ask(10, FindSent { channel: scene.channel }) else {
        panic!("no range")
    };
    assert_eq!(sent.first, message.seq, "an erasure finds it");

    for device in [11, 20] {
        let call = scene.start(11);
        assert_eq!(scene.call(device, Leave, call), Ok((0, vec![])));
    }
    assert_eq!(
        scene.updates(),
        [(Ongoing, 2, 0), (Ongoing, 2, 0), (Ended, 0, 3), (Missed, 0, 0), (Declined, 0, 0)]
    );
}

/// SPEC W-CALL-1, W-CALL-4, W-CALL-5, W-CALL-6.
#[test]
fn a_group_call_rings_for_those_outside_and_has_four_places() {
    let mut scene = Scene::group(World::new(1, 4), &[1, 2, 3, 4, 5]);
    let call = scene.start(10);
    assert_eq!(scene.call(20, Leave, call), Ok((call, vec![10])), "the others may still answer");
    (2..=4).for_each(|n| drop(scene.call(10 * n, Join, call)));
    assert_eq!(scene.call(50, Join, call), Err(Code::LIMIT));
    assert_eq!(scene.signal(10, 0, call), Ok(vec![50, 51]));
    for (from, to, call) in [(11, 2, call), (50, 1, call), (50, 0, call), (10, 5, call), (10, 0, call + 1)] {
        assert_eq!(scene.signal(from, to, call), Err(Code::NO_TARGET), "{from} to {to}");
    }
    assert_eq!(scene.call(10, Leave, call), Ok((call, vec![20, 30, 40])));
    scene.world.pass_ms(61_000);
    assert_eq!(scene.signal(20, 0, call), Ok(vec![]));

    let mut scene = Scene::group(World::new(1, 4), &(1..=33).collect::<Vec<_>>());
    let call = scene.start(10);
    assert_eq!([scene.signal(10, 0, 0), scene.signal(10, 0, call)], [Err(Code::LIMIT), Ok(vec![])]);
}

/// SPEC W-SIG-2.
#[test]
fn a_group_of_thirty_two_still_rings_and_gets_signals_to_all() {
    let mut scene = Scene::group(World::new(1, 4), &(1..=32).rev().collect::<Vec<_>>());
    let sessions = Vec::from_iter((1..=6).flat_map(|n| [10 * n, 10 * n + 1]));
    assert_eq!(scene.signal(20, 0, 0), Ok(sessions.clone()), "user 1 is the last member");
    let call = scene.start(60);
    assert_eq!(scene.signal(60, 0, call), Ok(sessions[..10].to_vec()));
}

/// SPEC W-CALL-7.
#[test]
fn a_call_outlasts_its_leader_but_not_its_participants() {
    let mut scene = Scene::group(World::new(3, 4), &[1, 2, 3, 4]);
    let call = scene.start(10);
    scene.call(20, Join, call).expect("room");
    scene.world.pass_ms(40_500);
    (1..=3).for_each(|node| scene.world.restart(NodeId(node)));
    scene.world.pass_ms(5_000);
    assert_eq!(scene.call(30, Start, 0), Ok((call, vec![10, 20, 30])), "the new leader has not listened yet");
    for _ in 0..10 {
        scene.world.pass_ms(5_000);
        scene.signal(20, 1, call).expect("both have their places");
    }
    assert_eq!(scene.call(40, Join, call), Ok((call, vec![20, 40])));
    scene.world.pass_ms(26_000);
    assert!(scene.start(10) > call);
    assert_eq!(scene.updates(), [(Ongoing, 2, 0), (Ongoing, 3, 45), (Ongoing, 2, 96), (Lost, 0, 0)]);
}

/// SPEC W-CALL-6.
#[test]
fn a_ring_notifies_the_phone_of_someone_who_is_online_once() {
    let mut scene = Scene::direct(World::with_config(1, 4, |config| config.has_push = true));
    let subscription = Some(PushSubscription::Webhook { token: "phone".to_owned() });
    scene.ask(22, Push { subscription, issued_s: 0 }).expect("valid");
    let call = scene.start(10);
    scene.world.pass_ms(1_500);
    assert_eq!(scene.world.node(1).notices, []);
    (0..2).for_each(|_| drop(scene.signal(10, 0, call)));
    let notices = &scene.world.node(1).notices;
    assert!(matches!(notices[..], [PushNotice::Due { seq, .. }] if seq.0 == call), "{notices:?}");
}

/// SPEC W-CALL-3.
#[test]
fn a_member_cannot_lie_in_wait_for_the_next_caller() {
    let mut scene = Scene::group(World::new(1, 4), &[1, 2, 3]);
    let call = scene.start(10);
    for _ in 0..5 {
        scene.world.pass_ms(11_000);
        scene.signal(10, 1, call).expect("it still rings");
    }
    scene.world.pass_ms(6_000);
    assert_eq!(scene.signal(10, 1, call), Err(Code::NO_TARGET));
    assert_eq!(scene.call(20, Start, 0), Ok((call + 2, vec![20])));
    assert_eq!(scene.updates(), [(Missed, 0, 0)]);
}

/// SPEC W-CALL-2, W-CALL-5.
#[test]
fn a_call_neither_hides_a_text_nor_escapes_a_mute() {
    let mut scene = Scene::group(World::new(1, 4), &[1, 2]);
    let channel = scene.channel;
    let call = scene.start(20);
    assert_eq!(
        scene.ask(20, publish_content(channel, 1, Content::edit(Seq(call), "spam"))),
        Err(Code::FORBIDDEN)
    );
    scene.call(10, Join, call).expect("room");
    scene
        .ask(10, Moderate { channel, user: user(2), measure: Measure::Mute(ServerTs::MAX) })
        .expect("the owner");
    assert_eq!(scene.signal(10, 2, call), Err(Code::FORBIDDEN));
    scene.ask(10, publish_content(channel, 1, Content::deletion(Seq(call)))).expect("the owner");
}

/// SPEC W-SIG-5.
#[test]
fn floods_of_calls_and_rings_are_refused_and_messages_go_on() {
    let mut scene = Scene::direct(World::with_config(1, 4, |config| {
        let rate = |burst| Some(Rate { every: Duration::from_secs(60), burst });
        config.budgets.new_calls = rate(2);
        config.budgets.signals = rate(10);
    }));
    let first = scene.start(10);
    scene.call(10, Leave, first).expect("that is free");
    let last = scene.start(10);
    assert_eq!([(); 3].map(|()| scene.signal(10, 0, last).err()), [None, None, Some(Code::RATE_LIMITED)]);
    assert_eq!(scene.call(11, Start, 0), Err(Code::RATE_LIMITED));
    scene.world.publish(scene.channel, user(1), 1, "sorry").expect("another budget");
    assert_eq!(scene.call(20, Join, last), Ok((last, vec![10, 20])));
    assert_eq!(
        [(); 2].map(|()| scene.call(21, Join, last).err()),
        [None, Some(Code::RATE_LIMITED)],
        "joins are stored"
    );
}
