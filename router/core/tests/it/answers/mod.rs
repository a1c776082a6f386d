//! Everything that an answer tells (events, heads, floors, counts, marks, mentions, members and presence) equals a recount
//! by a model. The readers are members, former members, members with a hidden history, and strangers.

mod compare;
mod model;

use std::collections::BTreeSet;

use proptest::prelude::*;
use throng_wire::frame::{
    Channel, ChannelClass, Configure, Create, Done, Join, Leave, Published, Read, Register,
};
use throng_wire::link::{Answer, Op, SessionRef};
use throng_wire::*;

use crate::harness::{channel, user};
use crate::world::{World, publish_content};
use model::{Model, OWNER};

/// All users. The last one never joins.
const USERS: [u8; 5] = [1, 2, 3, 4, 5];

/// Time in which inboxes learn of an event, and lists of mentions are flushed.
const SETTLE_MS: u64 = 2_500;

/// A step of a scenario. Messages are chosen by their distance from the newest one.
#[derive(Clone, Debug)]
enum Step {
    /// A user sends a message, which may mention a member, or everyone with 0.
    Send(u8, Option<u32>),
    Edit(u8, usize),
    Delete(u8, usize),
    React(u8, usize),
    Pin(u8, usize),
    Join(u8),
    /// A user leaves, or with `true` is removed.
    Leave(u8, bool),
    HideHistory,
    /// A user reads up to this many events before the newest one that it can see.
    Read(u8, u64),
    Connect(u8),
    Compare,
}

fn step() -> impl Strategy<Value = Step> {
    let change =
        |step: fn(u8, usize) -> Step| (1..5u8, 0..6usize).prop_map(move |(who, back)| step(who, back));
    prop_oneof![
        10 => (1..=5u8, prop::option::of(0..5u32)).prop_map(|(who, mention)| Step::Send(who, mention)),
        5 => change(Step::Edit),
        4 => change(Step::Delete),
        3 => change(Step::React),
        3 => change(Step::Pin),
        4 => (2..5u8).prop_map(Step::Join),
        2 => (2..5u8, any::<bool>()).prop_map(|(who, is_removed)| Step::Leave(who, is_removed)),
        2 => Just(Step::HideHistory),
        3 => (1..5u8, 0..6u64).prop_map(|(who, back)| Step::Read(who, back)),
        2 => (1..=5u8).prop_map(Step::Connect),
        1 => Just(Step::Compare),
    ]
}

struct Scene {
    world: World,
    model: Model,
    online: BTreeSet<u8>,
    next_id: u64,
}

impl Scene {
    fn new(class: ChannelClass) -> Self {
        let mut world = World::new(1, 2);
        world.pass_ms(16_000); // from then on the node knows who is offline
        let create = Op::Create(Create { channel: channel(1), class, members: vec![user(2)] });
        world.call(user(OWNER), create).expect("a new channel");
        world.pass_ms(100);
        let mut model = Model::new(class);
        [OWNER, 2].into_iter().for_each(|who| model.join(OWNER, who));
        Self { world, model, online: BTreeSet::new(), next_id: 0 }
    }

    fn ask(&mut self, who: u8, op: Op) -> Result<Answer, Code> {
        self.world.call(user(who), op).map_err(|refusal| refusal.code)
    }

    fn take(&mut self, step: &Step) {
        let model = &self.model;
        let channel = channel(1);
        let message = |back| Seq(model.messages(0, model.len()).nth_back(back).unwrap_or(1));
        let text = format!("text {}", model.len());
        match *step {
            Step::Send(who, None) => self.publish(who, text.into()),
            Step::Send(who, Some(member)) => {
                let attributes = Attributes::NONE.with_mentions(&[MemberNo(member)]).expect("short");
                self.publish(who, Content { attributes, ..text.into() });
            }
            Step::Edit(who, back) => self.publish(who, Content::edit(message(back), text)),
            Step::Delete(who, back) => self.publish(who, Content::deletion(message(back))),
            Step::React(who, back) => {
                let is_added = !model.reactors(message(back).0).contains(&who);
                self.publish(who, Content::reaction(message(back), Reaction { is_added, emoji: "👍" }));
            }
            Step::Pin(who, back) => {
                self.publish(who, Content::pin(message(back), !model.is_pinned(message(back).0)))
            }
            // Former members return only to open channels, where they need no one to add them.
            Step::Join(who) if model.class == ChannelClass::Open && model.present(who).is_none() => {
                self.join(who, who)
            }
            Step::Join(who) if !model.people.contains_key(&who) => self.join(OWNER, who),
            Step::Leave(who, is_removed) if model.present(who).is_some() => {
                let actor = if is_removed { OWNER } else { who };
                self.model.leave(actor, who);
                self.change(actor, who, Op::Leave(Leave { channel, user: user(who) }));
            }
            Step::HideHistory => {
                self.model.hides_history ^= true;
                let changes =
                    Setting::write_all(&[Setting::HideHistory(self.model.hides_history)]).expect("short");
                self.model.append(OWNER, EventKind::SETTINGS, changes.as_ref().as_bytes().to_vec().into());
                self.change(OWNER, OWNER, Op::Configure(Configure { channel, changes }));
            }
            Step::Read(who, back) if model.people.contains_key(&who) => {
                let mark = model.mark(model.head(who).saturating_sub(back));
                self.model.people.entry(who).and_modify(|person| person.read = person.read.max(mark.seq.0));
                assert_eq!(
                    self.ask(who, Op::Read(Read { channel, mark, is_arrival: false })),
                    Ok(Answer::Done(Done))
                );
            }
            Step::Connect(who) if self.online.insert(who) => {
                let session = SessionRef(who.into());
                self.ask(who, Op::Register(Register { session, is_invisible: false, issued_s: 0 }))
                    .expect("room");
            }
            Step::Compare => self.compare(),
            Step::Join(_) | Step::Leave(..) | Step::Read(..) | Step::Connect(_) => {}
        }
    }

    fn publish(&mut self, who: u8, content: Content) {
        self.next_id += 1;
        let found = self.ask(who, publish_content(channel(1), self.next_id, content.clone())).map(|answer| {
            let Answer::Published(Published { seq, duplicate: false, .. }) = answer else {
                panic!("{answer:?}")
            };
            seq
        });
        assert_eq!(found, self.model.publish(who, content));
    }

    fn join(&mut self, actor: u8, who: u8) {
        // The inbox learns of the previous absence first, and has the channel before the user reads it.
        self.world.pass_ms(100);
        self.model.join(actor, who);
        self.change(actor, who, Op::Join(Join { channel: channel(1), user: user(who) }));
        self.world.pass_ms(100);
    }

    /// Makes a request about `who` that the model has carried out.
    fn change(&mut self, actor: u8, who: u8, op: Op) {
        let Model { class, ref people, .. } = self.model;
        let wanted = Answer::Channel(Channel {
            channel: channel(1),
            class,
            head: Seq(self.model.head(who)),
            member: people[&who].number,
        });
        assert_eq!(self.ask(actor, op), Ok(wanted));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn every_answer_equals_a_recount(is_open: bool, steps in prop::collection::vec(step(), 20..70)) {
        let mut scene = Scene::new(if is_open { ChannelClass::Open } else { ChannelClass::Group });
        steps.iter().for_each(|step| scene.take(step));
        scene.compare();
    }
}
