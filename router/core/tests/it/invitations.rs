//! Invitation links. A link names the head at which it was made, which decides whether later events have ended it.

use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Redeem};
use throng_wire::Setting;
use throng_wire::frame::Invitation;
use throng_wire::ids::*;

use crate::harness::*;
use crate::settings::configure;

/// Returns a link that this member makes now.
fn link(replica: &mut Replica, inviter: u8) -> Invitation {
    let view =
        replica.machines.read_channel(&channel(1), Tenant(0), &user(inviter)).expect("a readable disk");
    Invitation { inviter: user(inviter), head: view.expect("a member").head }
}

fn admits(replica: &mut Replica, invitation: Invitation, guest: u8) -> bool {
    let redeem = Redeem { channel: channel(1), tenant: Tenant(0), user: user(guest), invitation };
    matches!(replica.one(Command::Redeem(redeem)), Outcome::Channel { .. })
}

#[test]
fn a_link_from_just_before_its_end_is_refused_and_one_from_just_after_admits() {
    let chat = channel(1);
    // User 2 invites user 3, who is a member only in the last case. The next event has the number 4.
    for (third, end) in [
        (4, vec![configure(chat, 1, &[Setting::InvitationsFrom(Seq(4))])]),
        (4, vec![leave(chat, user(1), user(2)), join(chat, user(1), user(2))]),
        (3, vec![leave(chat, user(1), user(3))]),
    ] {
        let mut replica = Replica::new();
        replica.one(group(1, &[1, 2, third]));
        let before = link(&mut replica, 2);
        replica.apply(&end);
        let after = link(&mut replica, 2);
        assert_eq!([before, after].map(|link| admits(&mut replica, link, 3)), [false, true], "{end:?}");
    }
}
