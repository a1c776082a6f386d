//! A person cannot get around a sanction with bots (SPEC W-MOD-8).

use throng_router_core::Outcome;
use throng_router_core::entry::{Command, HISTORY_VERSION, Moderate};
use throng_wire::frame::{ChannelClass, Measure, Role};
use throng_wire::ids::{ServerTs, Tenant, UserId};
use throng_wire::limits::PROGRAMS_PER_PERSON_MAX;
use throng_wire::{Code, Setting};

use crate::harness::*;
use crate::settings::configure;

const BAN: Measure = Measure::Ban(ServerTs::MAX);
const MUTE: Measure = Measure::Mute(ServerTs::MAX);

fn bot(owner: u8, number: u8) -> UserId {
    user(owner).bot([number; 3])
}

/// An open channel of owner 1, admin 2 and member 3. The last two have one bot each.
struct Scene {
    replica: Replica,
    /// Whether each command finds the members on disk only.
    restarts: bool,
    sent: u64,
}

fn scenes() -> [Scene; 2] {
    [false, true].map(|restarts| {
        let mut scene = Scene { replica: Replica::new(), restarts, sent: 0 };
        scene.replica.ts = 1_000_000;
        scene.apply(create(
            channel(1),
            user(1),
            ChannelClass::Open,
            &[user(2), user(3), bot(2, 1), bot(3, 1)],
        ));
        scene.moderate(1, user(2), Measure::Role(Role::Admin));
        for member in [user(2), user(3), bot(2, 1), bot(3, 1)] {
            scene.send(member);
        }
        scene
    })
}

impl Scene {
    fn apply(&mut self, command: Command) -> Outcome {
        if self.restarts {
            self.replica.flush();
            self.replica.crash_and_replay();
        }
        self.replica.one(command)
    }

    fn moderate(&mut self, by: u8, whom: UserId, measure: Measure) {
        let command =
            Moderate { channel: channel(1), tenant: Tenant(0), actor: user(by), user: whom, measure };
        assert!(matches!(self.apply(Command::Moderate(command)), Outcome::Channel { .. }));
    }

    fn send(&mut self, from: UserId) -> Outcome {
        self.sent += 1;
        self.apply(send_from(channel(1), from, self.sent, 1, "hello"))
    }

    fn join_and_send(&mut self, from: UserId) -> Outcome {
        self.apply(join(channel(1), from, from));
        self.send(from)
    }
}

#[test]
fn a_ban_or_a_mute_covers_the_owner_and_old_and_new_bots_until_it_is_lifted() {
    let person = [user(3), bot(3, 1), bot(3, 2), user(3).webhook([1; 3])];
    for (measure, lifting, code) in [
        (BAN, Measure::Ban(ServerTs(0)), Code::NOT_FOUND),
        (MUTE, Measure::Mute(ServerTs(0)), Code::FORBIDDEN),
    ] {
        for named in [user(3), bot(3, 1)] {
            for mut scene in scenes() {
                scene.moderate(2, named, measure);
                person.into_iter().for_each(|it| assert_eq!(scene.join_and_send(it), refused(code), "{it}"));
                assert!(is_new(&scene.join_and_send(bot(4, 1))), "the bot of another person");
                scene.moderate(2, named, lifting);
                person.into_iter().for_each(|it| assert!(is_new(&scene.join_and_send(it)), "{it}"));
            }
        }
    }
}

#[test]
fn the_ban_of_a_bot_covers_an_owner_who_has_never_joined() {
    for mut scene in scenes() {
        scene.join_and_send(bot(4, 1));
        scene.moderate(2, bot(4, 1), BAN);
        for other in [bot(4, 2), user(4)] {
            assert_eq!(scene.join_and_send(other), refused(Code::NOT_FOUND));
            assert_eq!(scene.apply(join(channel(1), user(3), other)), refused(Code::FORBIDDEN));
        }
    }
}

#[test]
fn the_ban_of_an_admins_bot_by_an_equal_covers_only_that_bot() {
    for mut scene in scenes() {
        scene.join_and_send(bot(2, 2));
        scene.moderate(2, bot(2, 1), BAN);
        scene.apply(leave(channel(1), user(2), user(2)));
        let can_send = [bot(2, 1), bot(2, 2), bot(2, 3), user(2)].map(|it| is_new(&scene.join_and_send(it)));
        assert_eq!(can_send, [false, true, true, true]);
    }
}

#[test]
fn bots_are_removed_with_their_owner_but_not_the_other_way_round() {
    for mut scene in scenes() {
        scene.apply(leave(channel(1), user(1), user(3)));
        scene.apply(leave(channel(1), user(1), bot(2, 1)));
        assert_eq!([bot(3, 1), user(2)].map(|it| is_new(&scene.send(it))), [false, true]);
    }
}

#[test]
fn a_member_and_their_bots_share_the_interval_of_slow_mode() {
    for order in [[user(3), bot(3, 1), bot(3, 2)], [bot(3, 1), user(3), bot(3, 2)]] {
        for mut scene in scenes() {
            scene.apply(configure(channel(1), 1, &[Setting::SlowMode(600)]));
            let mut waits = |from| matches!(scene.join_and_send(from), Outcome::TooSoon { .. });
            assert_eq!(order.map(&mut waits), [false, true, true]);
            assert_eq!([user(2), bot(2, 1), bot(2, 2), bot(2, 1)].map(waits), [false, false, false, true]);
        }
    }
}

#[test]
fn a_person_cannot_have_more_bots_in_a_channel_than_a_ban_finds() {
    let [mut scene, _] = scenes();
    let bots = Vec::from_iter((0..40).map(|number| bot(4, number)));
    let senders = |scene: &mut Scene| bots.iter().filter(|it| is_new(&scene.join_and_send(**it))).count();
    assert_eq!(senders(&mut scene), PROGRAMS_PER_PERSON_MAX);
    scene.moderate(2, bots[0], BAN);
    assert_eq!(senders(&mut scene), 0);
    assert_eq!(scene.apply(create(channel(2), user(4), ChannelClass::Open, &bots)), refused(Code::LIMIT));
}

#[test]
fn made_up_ids_neither_hide_a_bot_nor_get_their_person_banned() {
    for mut scene in scenes() {
        let decoy = |number| {
            UserId(std::array::from_fn(|at| if at == 15 { number } else { user(3).person().ids().0.0[at] }))
        };
        for made_up in (0..70).map(decoy).chain([bot(3, 9)]) {
            scene.replica.one(join(channel(1), user(1), made_up));
            scene.moderate(2, made_up, BAN);
        }
        assert!([user(3), bot(3, 1), bot(3, 2)].into_iter().all(|it| is_new(&scene.join_and_send(it))));
        scene.moderate(2, user(3), BAN);
        assert_eq!(scene.send(bot(3, 1)), refused(Code::NOT_FOUND));
    }
}

#[test]
fn a_reader_cannot_write_through_a_bot() {
    for mut scene in scenes() {
        scene.moderate(2, user(3), Measure::Role(Role::Reader));
        for program in [bot(3, 1), bot(3, 2)] {
            assert_eq!(scene.join_and_send(program), refused(Code::FORBIDDEN));
        }
    }
}

#[test]
fn a_bot_that_is_an_admin_cannot_lift_the_ban_of_its_owner() {
    for mut scene in scenes() {
        scene.moderate(1, bot(3, 1), Measure::Role(Role::Admin));
        scene.moderate(2, user(3), BAN);
        let measure = Measure::Ban(ServerTs(0));
        let lifting =
            Moderate { channel: channel(1), tenant: Tenant(0), actor: bot(3, 1), user: user(3), measure };
        assert_eq!(scene.apply(Command::Moderate(lifting)), refused(Code::FORBIDDEN));
    }
}

#[test]
fn the_bot_of_a_banned_owner_does_not_inherit_the_channel() {
    for mut scene in scenes() {
        scene.moderate(1, bot(3, 1), Measure::Role(Role::Admin));
        scene.moderate(2, user(3), BAN);
        scene.moderate(1, user(2), Measure::Role(Role::Member));
        scene.apply(leave(channel(1), user(1), user(1)));
        scene.moderate(2, bot(3, 1), BAN);
    }
}

#[test]
fn a_sanction_against_a_bot_reaches_an_owner_who_has_been_silent() {
    for (measure, code) in [(BAN, Code::NOT_FOUND), (MUTE, Code::FORBIDDEN)] {
        for decoys in [0, 70] {
            for mut scene in scenes() {
                scene.join_and_send(bot(4, 1));
                let mut decoy = user(4).person().ids().0;
                assert_eq!(scene.apply(join(channel(1), bot(4, 1), decoy)), refused(Code::FORBIDDEN));
                scene.apply(join(channel(1), user(3), user(4)));
                for number in 0..decoys {
                    decoy.0[15] = number;
                    scene.replica.one(join(channel(1), user(4), decoy));
                }
                scene.moderate(2, bot(4, 1), measure);
                assert_eq!(scene.send(user(4)), refused(code));
            }
        }
    }
}

#[test]
fn former_members_do_not_hide_a_silent_owner() {
    for version in [HISTORY_VERSION - 1, HISTORY_VERSION] {
        for mut scene in scenes() {
            scene.replica.version = version;
            let mut decoy = user(4).person().ids().0;
            for number in 0..70 {
                decoy.0[15] = number;
                scene.replica.one(join(channel(1), user(3), decoy));
                scene.replica.one(leave(channel(1), user(1), decoy));
            }
            scene.join_and_send(bot(4, 1));
            scene.apply(join(channel(1), user(3), user(4)));
            scene.moderate(2, bot(4, 1), BAN);
            assert_eq!(is_new(&scene.send(user(4))), version < HISTORY_VERSION);
        }
    }
}

#[test]
fn made_up_bots_leave_room_for_real_ones() {
    let [mut scene, _] = scenes();
    for number in 100..140 {
        scene.apply(join(channel(1), user(3), bot(4, number)));
    }
    assert!((0..20).all(|number| is_new(&scene.join_and_send(bot(4, number)))));
}

#[test]
fn a_ban_withdraws_the_invitations_of_a_bot_that_has_left() {
    for mut scene in scenes() {
        scene.apply(join(channel(1), user(3), bot(3, 2)));
        scene.apply(join(channel(1), bot(3, 2), user(9)));
        scene.apply(leave(channel(1), bot(3, 2), bot(3, 2)));
        scene.apply(join(channel(1), user(3), bot(3, 2)));
        scene.apply(leave(channel(1), bot(3, 2), bot(3, 2)));
        scene.moderate(2, user(3), BAN);
        assert_eq!(scene.send(user(9)), refused(Code::NOT_FOUND));
    }
}
