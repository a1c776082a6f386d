//! What answers tell in addition to their decision: heads, floors, counts, marks and presence. They must equal a recount of
//! the events that the user may know of (SPEC W-FETCH-4, W-FETCH-5, W-SET-8).

use std::fmt::Debug;
use std::sync::Mutex;

use serde_json::Value;
use throng_wire::event::Membership;
use throng_wire::frame::{
    Answer, Configure, Fetch, Frame, Freshness, Join, Online, Op, PresenceStatus, Reset, ResetChannel,
};
use throng_wire::*;

use super::model::{Class, Who, is_member, was_member};
use super::scene::{Person, Scene};
use super::wire::{Http, Session};
use super::{Report, Tokens};
use crate::rig::wait;

/// A channel's history as its creator reads it: kind, sender and the member who joined or left. Event `n` is at `n - 1`.
struct History(Vec<(EventKind, MemberNo, Option<Membership>)>);

impl History {
    fn read(session: &mut Session, channel: ChannelId) -> Self {
        let mut events = Vec::new();
        loop {
            let answer = fetch(session, channel, events.len() as u64);
            let Ok(Some(Frame::Answer(_, Answer::Page(page)))) = Frame::decode(&answer) else {
                panic!("no PAGE")
            };
            if page.events.is_empty() {
                return Self(events);
            }
            events.extend(
                page.events.iter().map(|event| (event.kind, event.sender, Membership::decode(&event.body))),
            );
        }
    }

    /// The event of this kind that is about a user, and the user's number.
    fn find(&self, kind: EventKind, user: UserId) -> Option<(u64, MemberNo)> {
        let about = |&(other, _, about): &(_, _, Option<Membership>)| {
            about.filter(|about| other == kind && about.user == user)
        };
        (1..).zip(&self.0).find_map(|(seq, event)| Some((seq, about(event)?.member)))
    }

    /// The senders of the messages above `after`, up to and including `last`.
    fn senders(&self, after: u64, last: u64) -> Vec<MemberNo> {
        let events = self.0[after as usize..last as usize].iter();
        events.filter(|(kind, ..)| *kind == EventKind::MESSAGE).map(|(_, sender, _)| *sender).collect()
    }

    fn messages(&self, last: u64) -> u64 {
        self.senders(0, last).len() as u64
    }
}

/// Compares the answers for one user with the history.
struct Check<'a> {
    scene: &'a Scene,
    history: &'a History,
    report: &'a Mutex<Report>,
    name: String,
    /// The oldest and the newest event that the user may read.
    floor: u64,
    head: u64,
}

impl Check<'_> {
    fn equal<T: Debug + PartialEq>(&self, what: &str, found: &T, wanted: &T) {
        let case = format!("{} {what} in {:?}: {found:?}, not {wanted:?}", self.name, self.scene.place);
        self.report.lock().expect("no panic").add(&case, found == wanted);
    }

    fn pages(&self, session: &mut Session, http: &mut Http) {
        let Self { scene: &Scene { channel, .. }, floor, head, .. } = *self;
        for after in [0, floor - 1, head - 1, head, self.history.0.len() as u64] {
            let answer = fetch(session, channel, after);
            match Frame::decode(&answer) {
                Ok(Some(Frame::Answer(_, Answer::Page(page)))) if after + 1 >= floor => {
                    let wanted =
                        (head, self.history.messages(after.min(head)), head.saturating_sub(after).min(200));
                    self.equal("PAGE", &(page.head.0, page.messages, page.events.len() as u64), &wanted);
                    let found = get(http, &format!("/v1/channels/{channel}/events?after={after}&limit=200"));
                    self.equal(
                        "HTTP page",
                        &[&found["head"], &found["messages"]].map(Value::as_u64),
                        &[Some(wanted.0), Some(wanted.1)],
                    );
                }
                Ok(Some(Frame::Reset(Reset::Channel(_, ResetChannel { floor: first, head: last, .. }))))
                    if after + 1 < floor =>
                {
                    self.equal("RESET", &(first.0, last.0), &(floor, head));
                }
                other => panic!("{} after {after}: {other:?}", self.name),
            }
        }
    }

    fn inbox(&self, session: &mut Session, http: &mut Http) {
        let history = self.history;
        let head = self.head;
        let entry = wait("the inbox has the head", || {
            session.entry(self.scene.channel).filter(|entry| entry.head.0 >= head)
        });
        let (_, number) = history.find(EventKind::JOINED, session.user).expect("a present or former member");
        let read = entry.read.seq.0;
        let unread =
            history.senders(read, head).into_iter().filter(|sender| *sender != number).count() as u64;
        let wanted = (head, history.messages(head), history.messages(read), unread);
        self.equal("SYNCED", &(entry.head.0, entry.messages, entry.read.messages, entry.unread()), &wanted);
        for path in ["/v1/channels", "/v1/inbox"] {
            let row = &get(http, path)["channels"][0];
            self.equal(path, &[&row["head"], &row["unread"]].map(Value::as_u64), &[Some(head), Some(unread)]);
        }
    }

    /// All these people have a session, but only the members may be seen (SPEC W-PRES-8).
    fn presence(&self, session: &mut Session, people: &[(Who, UserId)]) {
        let channel = self.scene.channel;
        let users: Vec<_> = people.iter().map(|(_, user)| *user).collect();
        let statuses = wait("the members are online", || {
            let request = session.next_request();
            let answer =
                session.ask(&Frame::Request(request, Op::Online(Online { channel, users: users.clone() })));
            let Ok(Some(Frame::Answer(_, Answer::OnlineList(list)))) = Frame::decode(&answer) else {
                panic!("no ONLINE_LIST")
            };
            let statuses: Vec<_> = list.states.iter().map(|state| state.0).collect();
            let is_known =
                |((who, _), status): (&(Who, _), &_)| !is_member(*who) || *status == PresenceStatus::Online;
            people.iter().zip(&statuses).all(is_known).then_some(statuses)
        });
        let status = |(who, _): &(Who, _)| {
            if is_member(*who) { PresenceStatus::Online } else { PresenceStatus::Unknown }
        };
        self.equal("ONLINE", &statuses, &people.iter().map(status).collect());
    }
}

/// Checks all present and former members, and a user who joins after the history was hidden.
pub(super) fn check_all(tokens: &Tokens, scene: &Scene, people: &mut [Person], report: &Mutex<Report>) {
    let everyone: Vec<_> = people.iter().map(|person| (person.who, person.session.user)).collect();
    let mut latecomer =
        (scene.place.class != Class::Direct).then(|| add_latecomer(tokens, scene, &mut people[0].session));
    let history = &History::read(&mut people[0].session, scene.channel);
    let known = people.iter_mut().filter(|person| is_member(person.who) || was_member(person.who));
    let known = known.map(|person| (format!("{:?}", person.who), &mut person.session, &person.token, false));
    let late = latecomer.iter_mut().map(|(session, token)| ("Latecomer".to_owned(), session, &*token, true));
    for (name, session, token, is_late) in known.chain(late) {
        let seq_of = |kind| history.find(kind, session.user).map(|(seq, _)| seq);
        let floor = seq_of(EventKind::JOINED).filter(|_| is_late).unwrap_or(1);
        let left = seq_of(EventKind::LEFT);
        let check =
            Check { scene, history, report, name, floor, head: left.unwrap_or(history.0.len() as u64) };
        let mut http = Http::open(&tokens.address, token);
        check.pages(session, &mut http);
        check.inbox(session, &mut http);
        if left.is_none() {
            check.presence(session, &everyone);
        }
    }
}

fn add_latecomer(tokens: &Tokens, scene: &Scene, owner: &mut Session) -> (Session, String) {
    let channel = scene.channel;
    let token = tokens.mint(&format!("latecomer {channel}"), DeviceId(1));
    let session = Session::open(&tokens.address, &token);
    let request = owner.next_request();
    let changes = Setting::write_all(&[Setting::HideHistory(true)]).expect("short");
    owner.ask(&Frame::Request(request, Op::Configure(Configure { channel, changes })));
    let request = owner.next_request();
    owner.ask(&Frame::Request(request, Op::Join(Join { channel, user: session.user })));
    (session, token)
}

fn fetch(session: &mut Session, channel: ChannelId, after: u64) -> Vec<u8> {
    let request = session.next_request();
    let epoch = session.epoch;
    let freshness = Freshness::Linearizable;
    session.ask(&Frame::Request(
        request,
        Op::Fetch(Fetch { channel, after: Seq(after), epoch, limit: 200, freshness, is_current: false }),
    ))
}

fn get(http: &mut Http, path: &str) -> Value {
    serde_json::from_str(&http.ask("GET", path, "").body).expect("JSON")
}
