//! One channel with a user for each relation to it.

use throng_wire::frame::{
    Answer, ChannelClass, Configure, Create, Frame, Leave, Measure, Moderate, Op, Open, Publish, Role,
};
use throng_wire::*;

use super::Tokens;
use super::model::{ALL, Class, Decision, Place, Who};
use super::wire::{Session, verdict_of};
use crate::rig::wait;

/// Members on whom each user may act.
const VICTIMS: usize = 10;

/// Messages that each member sends first.
const OWN: usize = 4;

/// A user with a session.
pub(super) struct Person {
    pub(super) who: Who,
    pub(super) session: Session,
    pub(super) token: String,
    pub(super) next_id: ClientMsgId,
    /// The user's messages.
    pub(super) own: Vec<Seq>,
    /// Messages of another member: one to edit, one to delete with a frame, and one to delete over HTTP.
    pub(super) others: [Seq; 3],
    /// The member who sent these messages.
    pub(super) author: UserId,
    /// Members without any role, for this user alone.
    pub(super) victims: Vec<UserId>,
    /// A user who was never a member.
    pub(super) new: [UserId; 2],
}

pub(super) struct Scene {
    pub(super) place: Place,
    pub(super) channel: ChannelId,
    /// An id without a channel.
    pub(super) missing: ChannelId,
    pub(super) people: Vec<Person>,
    pub(super) outcast: UserId,
    pub(super) second_owner: UserId,
    pub(super) first_message: Seq,
    /// Ids of two messages, each with whether it follows the removal of former members.
    pub(super) links: Vec<(MessageId, bool)>,
}

pub(super) fn role(rank: u8) -> Role {
    [Role::Reader, Role::Member, Role::Admin, Role::Owner][usize::from(rank)]
}

impl Scene {
    pub(super) fn new(tokens: &Tokens, number: usize, place: Place) -> Self {
        let name = |what: &str| format!("{what} {number}");
        let user = |what: &str| UserId::of("throng", &name(what));
        let present = |who: &Who| match place.class {
            Class::Direct => matches!(who, Who::Member | Who::OldEpoch | Who::Stranger | Who::OtherDevice),
            Class::Group | Class::Open => true,
        };
        let person = |&who: &Who| {
            let device = if who == Who::OtherDevice { Who::Owner } else { who };
            let token = tokens.mint(&name(&format!("{who:?}")), DeviceId(device as u64 + 1));
            let each = |what: &str, count| {
                (0..count).map(|n| user(&format!("{who:?} {what} {n}"))).collect::<Vec<_>>()
            };
            let new = each("new", 2).try_into().expect("two");
            Person {
                who,
                session: Session::open(&tokens.address, &token),
                token,
                next_id: ClientMsgId(1),
                own: Vec::new(),
                others: [Seq(0); 3],
                author: UserId::NIL,
                victims: each("victim", VICTIMS),
                new,
            }
        };
        let people = ALL.iter().filter(|who| present(who)).map(person).collect();
        let ids = [number as u8 + 1, 99 - number as u8].map(|n| ChannelId::group([n; 16]));
        let [channel, missing] = ids;
        let outcast = user("outcast");
        let second_owner = user("second owner");
        let mut scene = Self {
            place,
            channel,
            missing,
            people,
            outcast,
            second_owner,
            first_message: Seq(0),
            links: Vec::new(),
        };
        scene.create();
        scene.await_inboxes();
        scene.talk();
        scene.first_message = scene.people[0].own[0];
        let early = scene.say(0);
        if place.class != Class::Direct {
            scene.assign();
        }
        let late = scene.say(0);
        scene.links = vec![(early, false), (late, true)];
        scene
    }

    /// Waits until the channel is in the inbox of every member, because READ and FLAG depend on it (SPEC W-FLAG-1).
    fn await_inboxes(&mut self) {
        let channel = self.channel;
        for person in &mut self.people {
            if !matches!(person.who, Who::Stranger | Who::OtherDevice) {
                wait("the channel is in the inbox", || person.session.entry(channel));
            }
        }
    }

    /// Sends a frame that must succeed.
    fn act(&mut self, by: usize, frame: impl FnOnce(RequestId) -> Frame<'static>) -> Vec<u8> {
        let session = &mut self.people[by].session;
        let frame = frame(session.next_request());
        let answer = session.ask(&frame);
        assert_eq!(verdict_of(&answer), Decision::Done, "{frame:?}");
        answer
    }

    fn create(&mut self) {
        if self.place.class == Class::Direct {
            let peer = self.people[1].session.user;
            let answer =
                self.act(0, |request| Frame::Request(request, Op::Open(Open { peer, is_encrypted: false })));
            let Ok(Some(Frame::Answer(_, Answer::Channel(opened)))) = Frame::decode(&answer) else {
                panic!("a channel")
            };
            self.channel = opened.channel;
            self.missing = ChannelId::direct(peer, UserId([7; 16]));
            return;
        }
        let is_in = |person: &&Person| !matches!(person.who, Who::Stranger | Who::OtherDevice);
        let known = self.people.iter().skip(1).filter(is_in).map(|person| person.session.user);
        let victims = self.people.iter().flat_map(|person| person.victims.iter().copied());
        let members: Vec<_> = known.chain(victims).chain([self.outcast, self.second_owner]).collect();
        let class = if self.place.class == Class::Open { ChannelClass::Open } else { ChannelClass::Group };
        let channel = self.channel;
        self.act(0, |request| Frame::Request(request, Op::Create(Create { channel, class, members })));
    }

    /// Lets every member send messages, and assigns those of others.
    fn talk(&mut self) {
        for at in 0..self.people.len() {
            if !matches!(self.people[at].who, Who::Stranger | Who::OtherDevice) {
                self.people[at].own = (0..OWN).map(|_| self.say(at).seq).collect();
            }
        }
        for at in 0..self.people.len() {
            let by = usize::from(at == 0); // the owner's by the admin, and all others by the owner
            self.people[at].others = [self.say(by).seq, self.say(by).seq, self.say(by).seq];
            self.people[at].author = self.people[by].session.user;
        }
    }

    fn say(&mut self, by: usize) -> MessageId {
        let channel = self.channel;
        let id = self.people[by].next_id;
        self.people[by].next_id.0 += 1;
        let answer = self.act(by, |_| publish(channel, id, &Content::from("hello")));
        let Ok(Some(Frame::Ack(ack))) = Frame::decode(&answer) else { panic!("an ACK") };
        MessageId { ts: ack.ts, seq: ack.seq, channel }
    }

    /// Gives everyone the relation to the channel that it is about, and sets the rules.
    fn assign(&mut self) {
        let channel = self.channel;
        let id_of = |scene: &Self, who| {
            let person = scene.people.iter().find(|person| person.who == who);
            person.expect("everyone is here").session.user
        };
        let measures = [
            (id_of(self, Who::Admin), Measure::Role(Role::Admin)),
            (id_of(self, Who::Reader), Measure::Role(Role::Reader)),
            (id_of(self, Who::Muted), Measure::Mute(ServerTs::MAX)),
            (id_of(self, Who::Banned), Measure::Ban(ServerTs::MAX)),
            (self.second_owner, Measure::Role(Role::Owner)),
            (self.outcast, Measure::Ban(ServerTs::MAX)),
        ];
        for (user, measure) in measures {
            self.act(0, |request| Frame::Request(request, Op::Moderate(Moderate { channel, user, measure })));
        }
        let former =
            self.people.iter().position(|person| person.who == Who::Former).expect("everyone is here");
        self.act(former, |request| Frame::Request(request, Op::Leave(Leave { channel, user: UserId::NIL })));
        let Place { post, add, mention_all, rename, is_slow, .. } = self.place;
        let changes = Setting::write_all(&[
            Setting::Post(role(post)),
            Setting::Add(role(add)),
            Setting::MentionAll(role(mention_all)),
            Setting::Rename(role(rename)),
            Setting::SlowMode(if is_slow { 86_400 } else { 0 }),
        ]);
        let changes = changes.expect("short");
        self.act(0, |request| Frame::Request(request, Op::Configure(Configure { channel, changes })));
    }
}

/// A first attempt to send something.
pub(super) fn publish(channel: ChannelId, id: ClientMsgId, content: &Content) -> Frame<'static> {
    let Content { kind, attributes, body } = content.clone();
    let attributes = Box::leak(Box::new(attributes)).as_ref();
    let body = &*body.to_vec().leak();
    Frame::Publish(Publish {
        channel,
        client_msg_id: id,
        attempt: Attempt::first(id),
        kind,
        attributes,
        body,
    })
}
