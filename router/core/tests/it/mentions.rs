//! The list of messages that mention a user (SPEC §11, MENTIONS).

use throng_router_core::GroupLimits;
use throng_router_core::entry::{Command, SetListed};
use throng_router_core::limits::MENTIONS_KEPT;
use throng_wire::Content;
use throng_wire::frame::Mention;
use throng_wire::ids::*;
use throng_wire::link::PeopleList;

use crate::changes::{edit, publish};
use crate::harness::*;
use crate::inbox::deliver;
use crate::unread::mentioning;

/// The list of user 2: numbers, channels and events, and whether there are more.
fn list(replica: &mut Replica, before: u64, limit: usize) -> (Vec<(u64, ChannelId, u64)>, bool) {
    let page = replica.machines.read_mentions(Tenant(0), &user(2), before, limit);
    let (more, mentions) = page.expect("a readable disk");
    let shown = |Mention { number, channel, seq }| (number, channel, seq.0);
    (mentions.into_iter().map(shown).collect(), more)
}

/// SPEC W-MEN-1.
#[test]
fn mentions_of_all_channels_are_listed_newest_first_and_in_pages() {
    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1, 2]), group(2, &[1, 2])]);
    for (n, id, members) in [(1, 1, [2]), (2, 1, [1]), (2, 2, [0]), (1, 2, [2])] {
        replica.one(mentioning(send(channel(n), user(1), id, "x"), &members));
        deliver(&mut replica);
    }
    replica.one(crate::unread::read(user(2), channel(1), 4, 2));
    replica.flush();
    let all = vec![(3, channel(1), 4), (2, channel(2), 4), (1, channel(1), 3)];
    assert_eq!(list(&mut replica, 0, 9), (all.clone(), false), "also those that are read");
    assert_eq!(list(&mut replica, 0, 2), (all[..2].to_vec(), true));
    assert_eq!(list(&mut replica, 2, 2), (all[2..].to_vec(), false));
    replica.crash_and_replay();
    assert_eq!(list(&mut replica, 0, 9), (all, false));
}

#[test]
fn the_newest_mentions_replace_the_oldest() {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    let kept = u64::from(MENTIONS_KEPT);
    for ids in [1..=kept, kept + 1..=kept + 7] {
        let sends: Vec<_> = ids.map(|id| mentioning(send(channel(1), user(1), id, "x"), &[2])).collect();
        replica.apply(&sends);
        deliver(&mut replica);
    }
    replica.flush();
    let (mentions, more) = list(&mut replica, 0, usize::MAX);
    assert_eq!((mentions.len() as u64, more), (kept, false));
    assert_eq!((mentions[0].0, mentions[0].2), (kept + 7, kept + 9), "two events are not messages");
    assert_eq!(mentions.last().map(|mention| mention.0), Some(8));
}

/// SPEC W-MEN-2.
#[test]
fn a_deletion_takes_the_mention_with_it_and_an_edit_does_not() {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    // Every second event is a mention, so the inbox has to merge their positions.
    for id in 1..=100 {
        replica.one(mentioning(send(channel(1), user(1), id, "x"), &[id as u32 % 2 * 2]));
        replica.one(send(channel(1), user(2), id, "x"));
        deliver(&mut replica);
    }
    replica.one(publish(channel(1), user(1), 101, edit(3, "y")));
    replica.one(publish(channel(1), user(2), 101, Content::deletion(Seq(4))));
    for id in 2..=100 {
        replica.one(publish(channel(1), user(1), 100 + id, Content::deletion(Seq(1 + 2 * id))));
    }
    replica.flush();
    replica.crash_and_replay();
    deliver(&mut replica);
    replica.flush();
    assert_eq!(list(&mut replica, 0, 9), (vec![(1, channel(1), 3)], false));
    let entry = replica.machines.read_entry(Tenant(0), &user(2), channel(1)).expect("a readable disk");
    assert_eq!(entry.map(|entry| (entry.mentions, entry.unread())), Some((1, 100)));
}

/// SPEC W-BLK-3.
#[test]
fn a_blocked_member_cannot_mention_the_user() {
    for (small, is_restarted) in [(100, false), (100, true), (2, false), (2, true)] {
        let mut replica = Replica::new();
        let list_of = PeopleList::Blocked;
        let other = user(3);
        let block = SetListed { tenant: Tenant(0), user: user(2), list: list_of, other, is_listed: true };
        let limits = GroupLimits { small, ..GroupLimits::default() };
        replica.apply(&[Command::Limit(limits), Command::SetListed(block), group(1, &[1, 2, 3])]);
        deliver(&mut replica);
        let sends = (1..).zip([(3, [2]), (1, [2]), (3, [0]), (1, [0]), (3, [2])]);
        let sends =
            sends.map(|(id, (from, members))| mentioning(send(channel(1), user(from), id, "x"), &members));
        replica.apply(&sends.collect::<Vec<_>>());
        if is_restarted {
            replica.flush();
            replica.crash_and_replay();
        }
        deliver(&mut replica);
        replica.flush();
        assert_eq!(list(&mut replica, 0, 9).0, [(2, channel(1), 7), (1, channel(1), 5)]);
        let mut mentions = |of| {
            let entry = replica.machines.read_entry(Tenant(0), &user(of), channel(1)).expect("readable");
            entry.expect("a member").mentions
        };
        assert_eq!((mentions(2), mentions(1)), (2, 1), "others are still mentioned");
    }
}

/// SPEC W-BLK-3.
#[test]
fn a_blocked_member_neither_gets_through_with_a_burst_nor_empties_the_list() {
    let mut replica = Replica::new();
    let list_of = PeopleList::Blocked;
    let other = user(3);
    let block = SetListed { tenant: Tenant(0), user: user(2), list: list_of, other, is_listed: true };
    replica.apply(&[Command::SetListed(block), group(1, &[1, 2, 3])]);
    replica.one(mentioning(send(channel(1), user(1), 1, "x"), &[2]));
    deliver(&mut replica);
    let mut ids = 1..;
    for _ in 0..3 {
        let mut sent = Vec::new();
        for id in ids.by_ref().take(400) {
            // Every second message is a mention, so their positions are merged.
            replica.one(mentioning(send(channel(1), other, id, "x"), &[1 + id as u32 % 2]));
            sent.push(Seq(4 + id));
        }
        deliver(&mut replica);
        let entry = replica.machines.read_entry(Tenant(0), &user(2), channel(1)).expect("readable");
        assert_eq!(entry.expect("a member").mentions, 1);
        for (seq, id) in sent.into_iter().zip(ids.by_ref()) {
            assert!(is_new(&replica.one(publish(channel(1), other, id, Content::deletion(seq)))));
        }
        deliver(&mut replica);
    }
    replica.flush();
    assert_eq!(list(&mut replica, 0, 9).0, [(1, channel(1), 4)]);
}
