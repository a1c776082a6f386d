//! Read marks wait for another entry (decision 0104).

use throng_router_core::limits::UNHURRIED_MARKS_MAX;
use throng_wire::frame::{Mark, Read};
use throng_wire::ids::Seq;

use crate::harness::{channel, user};
use crate::world::World;

#[test]
fn a_few_marks_of_a_user_wait_but_many_do_not() {
    let mut world = World::new(1, 1);
    world.group(channel(1), &[1, 2, 3, 4, 5]);
    for sender in 1..=5 {
        world.publish(channel(1), user(sender), 1, "x").expect("a member");
    }
    world.pass_ms(5_000);
    let now = world.now;
    world.node(1).router.end_turn(now);
    let mut is_answered_soon = |marks: u32| {
        let mark = Mark { seq: Seq(10), messages: 5 };
        let read = || Read { channel: channel(1), mark, is_arrival: false };
        let asked = Vec::from_iter((0..marks).map(|_| world.ask(1, user(1), read().into())));
        world.pass_ms(40);
        world.reply(1, asked[0]).is_some()
    };
    assert!(!is_answered_soon(UNHURRIED_MARKS_MAX));
    assert!(is_answered_soon(1));
}
