//! Receipts and the number online as summaries.

use throng_router_core::limits::AUDIENCE_PACE;
use throng_wire::frame::{Audience, HideReads, Mark, Read, ReadCount, Subscribe};
use throng_wire::ids::*;
use throng_wire::link::*;

use crate::member_rows::{crowded, nth};
use crate::world::*;

/// Two gateways report 3 and 4 subscribers. Returns the next summary, if it is news.
fn round(world: &mut World, channel: ChannelId) -> Option<Audience> {
    let now = world.now;
    for (gateway, online) in [(GATEWAY, 3), (GatewayId(2), 4)] {
        world.node(1).router.handle_gateway(now, gateway, ToRouter::Audience { channel, online });
    }
    world.pass(AUDIENCE_PACE);
    assert!(!world.node(1).heard.iter().any(|(_, it)| matches!(it, ToGateway::SeenBy { .. })));
    world.take_heard(1, GATEWAY).into_iter().find_map(|message| match message {
        ToGateway::Audience { summary, is_news: true } => Some(summary),
        _ => None,
    })
}

/// SPEC W-AUD-1, W-AUD-3.
#[test]
fn subscribers_learn_how_many_are_online_and_have_read() {
    let (mut world, channel) = crowded(4, 3_000);
    let now = world.now;
    world.node(1).router.handle_gateway_up(now, GatewayId(2));
    let [old, new] = [1, 2].map(|id| Seq(world.publish(channel, nth(1), id, "x").expect("a member")));
    let subscribe = Subscribe { channel, after: new, epoch: EPOCH, wants_digests: true };
    world.call(nth(1), subscribe.into()).expect("a member");
    world.call(nth(1), sync(0)).expect("an inbox");
    world.pass_ms(1_000);
    world.call(nth(2_999), HideReads { is_hidden: true }.into()).expect("stored");
    let read = |seq| Op::Read(Read { channel, mark: Mark { seq, messages: 1 }, is_arrival: false });
    for (n, seq) in [(2_997, old), (2_998, old), (2_998, new), (2_999, new), (9_999, new)] {
        world.ask(1, nth(n), read(seq));
    }
    let reads = vec![ReadCount { seq: new, count: 1 }, ReadCount { seq: old, count: 2 }];
    let summary = Some(Audience { channel, members: 3_000, online: 7, reads });
    assert_eq!(round(&mut world, channel), summary);
    assert_eq!(round(&mut world, channel), None, "nothing has changed");
    world.call(nth(2), subscribe.into()).expect("a member");
    assert_eq!(round(&mut world, channel), summary);

    (1_001..=3_000).for_each(|n| _ = world.ask(1, nth(n), read(new)));
    let reads = round(&mut world, channel).expect("news").reads;
    assert!(reads[0].seq == new && reads[0].count.abs_diff(2_000) < 300, "{reads:?}");
}
