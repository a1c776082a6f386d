//! READ and TYPING have no answer, so they are judged by their effects.

use std::sync::Mutex;

use throng_wire::frame::{Answer, Frame, Mark, Op, Read, Subscribe, Typing, Unsubscribe};
use throng_wire::{ChannelId, Code, MemberNo, Seq};

use super::Report;
use super::model::{Act, Decision, decision, is_member};
use super::scene::{Person, Scene};
use super::wire::Session;
use crate::rig::wait;

/// A READ raises the mark if the channel is in the inbox, and is ignored otherwise (SPEC W-READ-1).
pub(super) fn check_read(scene: &Scene, person: &mut Person, report: &Mutex<Report>) {
    // All events from the creator's first message to this one are messages.
    let seq = person.others[0];
    let channel = scene.channel;
    let mark = Mark { seq, messages: seq.0 + 1 - scene.first_message.0 };
    // A READ may get lost, so it is repeated (SPEC W-READ-4).
    let found = wait("the read mark rises", || {
        person.session.send(&Frame::Read(Read { channel, mark, is_arrival: false }));
        match person.session.entry(channel) {
            Some(entry) => (entry.read.seq >= mark.seq).then_some(Decision::Done),
            None => Some(Decision::Refused(Code::NOT_FOUND)),
        }
    });
    let expected = decision(Act::Read, person.who, &scene.place);
    let case = format!("{:?} Read in {:?}: {found:?}, not {expected:?}", person.who, scene.place);
    report.lock().expect("no panic").add(&case, found == expected);
}

/// Users who are not members neither appear as typing nor see who types (SPEC W-TYP-1, W-TYP-3).
pub(super) fn check_typing(scene: &Scene, people: &mut [Person], report: &Mutex<Report>) {
    let channel = scene.channel;
    let place = scene.place;
    let typing = Frame::Typing(Typing { channel, has_stopped: false });
    let (witness, others) = people.split_first_mut().expect("the creator is first");
    let witness = &mut witness.session;
    let member = subscribe(witness, channel).expect("the creator is a member");
    let mut outsiders: Vec<_> = others.iter_mut().filter(|person| !is_member(person.who)).collect();
    for person in &mut outsiders {
        subscribe(&mut person.session, channel);
        person.session.send(&typing);
        catch_up(&mut person.session, channel);
    }
    // A TYPING may get lost, so it is repeated (SPEC W-TYP-5).
    wait("a member appears as typing", || {
        witness.send(&typing);
        catch_up(witness, channel);
        witness.typing.contains(&member).then_some(())
    });
    witness.send(&Frame::Unsubscribe(Unsubscribe { channel }));
    let case = format!("Typing in {place:?}: {:?}, not only {member:?}", witness.typing);
    report.lock().expect("no panic").add(&case, witness.typing.iter().all(|one| *one == member));
    for person in outsiders {
        catch_up(&mut person.session, channel);
        let case = format!("{:?} sees who types in {place:?}", person.who);
        report.lock().expect("no panic").add(&case, person.session.typing.is_empty());
    }
}

/// Returns the user's member number, or `None` if the subscription is refused.
fn subscribe(session: &mut Session, channel: ChannelId) -> Option<MemberNo> {
    let request = session.next_request();
    let epoch = session.epoch;
    let answer = session.ask(&Frame::Request(
        request,
        Op::Subscribe(Subscribe { channel, after: Seq(0), epoch, wants_digests: false }),
    ));
    let Ok(Some(Frame::Answer(_, Answer::Subscribed(subscribed)))) = Frame::decode(&answer) else {
        return None;
    };
    Some(subscribed.member)
}

/// Makes a round trip to the router, and reads the frames that were pushed before its answer.
fn catch_up(session: &mut Session, channel: ChannelId) {
    session.entry(channel);
}
