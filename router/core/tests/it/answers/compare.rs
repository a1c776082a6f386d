//! Asks every question as every user, and compares the answers with the model.

use std::collections::BTreeMap;

use throng_wire::frame::{
    ChannelClass, Describe, Fetch, Freshness, History, List, Listed, MemberList, MemberProgress, Members,
    MembersPage, Mentions, MentionsPage, Online, OnlineList, Page, PresenceStatus, Progress, ResetChannel,
    Selection, Settings, Subscribed, Synced,
};
use throng_wire::link::{Answer, Op, ToGateway};
use throng_wire::*;

use super::model::{OWNER, Shown};
use super::{SETTLE_MS, Scene, USERS};
use crate::harness::{channel, user};
use crate::world::{EPOCH, subscribe, sync};

/// Events in a page or a list. Many answers end before the head.
const LIMIT: u16 = 20;

fn shown(events: Vec<Event>) -> Vec<Shown> {
    let show = |one: Event| (one.seq, one.kind, one.sender, one.origin.is_some(), one.attributes, one.body);
    events.into_iter().map(show).collect()
}

impl Scene {
    pub(super) fn compare(&mut self) {
        self.world.pass_ms(SETTLE_MS);
        for who in USERS {
            self.world.node(1).heard.clear();
            let floor = self.model.people.get(&who).map_or(1, |person| person.floor);
            let head = self.model.people.get(&who).map_or(0, |_| self.model.head(who));
            let near = |seq: u64| seq.saturating_sub(2)..=seq + 1;
            for after in [0, head / 2, self.model.len()].into_iter().chain(near(floor)).chain(near(head)) {
                [false, true].into_iter().for_each(|is_current| self.compare_page(who, after, is_current));
                [false, true].into_iter().for_each(|is_forward| self.compare_history(who, after, is_forward));
                self.compare_subscription(who, after);
            }
            self.compare_lists(who);
            self.compare_members(who);
            self.compare_presence(who);
            self.compare_inbox(who);
        }
        self.compare_readers();
    }

    /// The answer to a cursor that cannot be continued (SPEC W-RST-1, W-SET-8).
    fn reset(&self, who: u8, after: u64) -> Option<Answer> {
        let floor = self.model.people[&who].floor;
        let head = self.model.head(who);
        let is_ahead = after > head && self.model.present(who).is_some();
        (after + 1 < floor || is_ahead).then_some(Answer::ResetChannel(ResetChannel {
            channel: channel(1),
            epoch: EPOCH,
            floor: Seq(floor),
            head: Seq(head),
        }))
    }

    /// SPEC W-FETCH-4, W-FETCH-5.
    fn compare_page(&mut self, who: u8, after: u64, is_current: bool) {
        let channel = channel(1);
        let freshness = Freshness::Linearizable;
        let found = self.ask(
            who,
            Op::Fetch(Fetch {
                channel,
                after: Seq(after),
                epoch: EPOCH,
                limit: LIMIT,
                freshness,
                is_current,
            }),
        );
        if !self.model.people.contains_key(&who) {
            return assert_eq!(found, Err(Code::NOT_FOUND));
        }
        if let Some(reset) = self.reset(who, after) {
            return assert_eq!(found, Ok(reset), "user {who} after {after}");
        }
        let Ok(Answer::Page(Page { head, messages, events, changes, .. })) = found else {
            panic!("{found:?}")
        };
        let model = &self.model;
        let last = self.model.head(who);
        assert_eq!(
            (head.0, messages),
            (last, model.mark(after.min(last)).messages),
            "user {who} after {after}"
        );
        let wanted = model.show(who, (after + 1..=last).take(LIMIT.into()), is_current);
        assert_eq!((shown(events), changes), wanted, "user {who} after {after}");
    }

    /// SPEC W-HIST-1, W-HIST-2, W-HIST-4.
    fn compare_history(&mut self, who: u8, position: u64, is_forward: bool) {
        let freshness = Freshness::Linearizable;
        let limit = LIMIT / 4;
        let request = History {
            channel: channel(1),
            position: Seq(position),
            epoch: EPOCH,
            limit,
            freshness,
            is_forward,
        };
        let found = self.ask(who, request.into());
        let model = &self.model;
        let Some(person) = model.people.get(&who) else { return assert_eq!(found, Err(Code::NOT_FOUND)) };
        let Ok(Answer::HistoryPage(page)) = found else { panic!("{found:?}") };
        let is_asked =
            |seq: &u64| if is_forward { *seq > position } else { position == 0 || *seq < position };
        let is_shown = |seq: &u64| {
            model.present(who).is_none()
                || ![EventKind::EDIT, EventKind::REACTION].contains(&model.event(*seq).1.kind)
        };
        let all: Vec<_> = (person.floor..=model.head(who)).filter(is_asked).filter(is_shown).collect();
        let count = all.len().min(limit.into());
        let wanted = if is_forward { &all[..count] } else { &all[all.len() - count..] };
        let context = format!("user {who}, {request:?}");
        assert!(
            (page.after.0 + 1..=page.last.0).filter(is_shown).eq(wanted.iter().copied()),
            "{context}: {page:?}"
        );
        assert!(page.after.0 + 1 >= person.floor, "{context}");
        assert_eq!(
            (page.more, page.head.0, page.messages),
            (all.len() > count, model.head(who), model.mark(page.after.0).messages),
            "{context}"
        );
        assert_eq!(
            (shown(page.events), page.changes),
            model.show(who, wanted.iter().copied(), true),
            "{context}"
        );
    }

    fn compare_subscription(&mut self, who: u8, after: u64) {
        let all = self.model.mark(self.model.len());
        let wanted = self.model.present(who).map(|person| {
            let subscribed = Answer::Subscribed(Subscribed {
                channel: channel(1),
                head: all.seq,
                messages: all.messages,
                member: person.number,
            });
            self.reset(who, after).unwrap_or(subscribed)
        });
        assert_eq!(self.ask(who, subscribe(channel(1), after)), wanted.ok_or(Code::NOT_FOUND), "user {who}");
    }

    fn compare_lists(&mut self, who: u8) {
        for selection in [Selection::Pinned { before: Seq(0) }, Selection::Since(ServerTs(0))] {
            let found = self.ask(who, Op::List(List { channel: channel(1), selection, limit: LIMIT }));
            let model = &self.model;
            let Some(person) = model.present(who) else {
                assert_eq!(found, Err(Code::NOT_FOUND));
                continue;
            };
            let listed: Vec<_> = match selection {
                Selection::Since(_) => (person.floor..=model.len()).collect(),
                _ => (person.floor..=model.len()).rev().filter(|seq| model.is_pinned(*seq)).collect(),
            };
            let Ok(Answer::Listed(Listed { more, head, events, changes, .. })) = found else {
                panic!("{found:?}")
            };
            assert_eq!((more, head.0), (listed.len() > LIMIT.into(), model.len()), "user {who}");
            assert_eq!(
                (shown(events), changes),
                model.show(who, listed.into_iter().take(LIMIT.into()), true)
            );
        }
    }

    /// SPEC W-MEM-1, W-MEM-4.
    fn compare_members(&mut self, who: u8) {
        let reader = self.model.present(who).cloned().ok_or(Code::NOT_FOUND);
        for list in [MemberList::Present, MemberList::All] {
            let wanted = reader.clone().map(|reader| {
                let is_known = |left| list == MemberList::All && left >= reader.floor;
                let listed =
                    self.model.people.iter().filter(|(_, person)| person.left().is_none_or(is_known));
                listed.map(|(other, person)| (person.number, user(*other))).collect::<BTreeMap<_, _>>()
            });
            let found = self.ask(
                who,
                Op::Members(Members { channel: channel(1), after: MemberNo(0), limit: LIMIT, list }),
            );
            let found = found.map(|answer| {
                let Answer::MembersPage(MembersPage { more: false, members, .. }) = answer else {
                    panic!("{answer:?}")
                };
                members.into_iter().map(|one| (one.member, one.user)).collect()
            });
            assert_eq!(found, wanted, "user {who}");
        }
        let found = self.ask(who, Op::Describe(Describe { channel: channel(1) })).map(|answer| {
            let Answer::Settings(Settings { head, member, .. }) = answer else { panic!("{answer:?}") };
            (head.0, member)
        });
        assert_eq!(found, reader.map(|reader| (self.model.len(), reader.number)), "user {who}");
    }

    /// SPEC W-PRES-8.
    fn compare_presence(&mut self, who: u8) {
        let status = |other| match (self.model.present(other), self.online.contains(&other)) {
            (None, _) => PresenceStatus::Unknown,
            (Some(_), true) => PresenceStatus::Online,
            (Some(_), false) => PresenceStatus::Offline,
        };
        let wanted = self.model.present(who).map(|_| USERS.map(status).to_vec()).ok_or(Code::NOT_FOUND);
        let found = self
            .ask(who, Op::Online(Online { channel: channel(1), users: USERS.map(user).to_vec() }))
            .map(|answer| {
                let Answer::OnlineList(OnlineList { states }) = answer else { panic!("{answer:?}") };
                assert!(
                    states.iter().all(|(status, at)| *status == PresenceStatus::Online || *at == ServerTs(0))
                );
                states.iter().map(|state| state.0).collect()
            });
        assert_eq!(found, wanted, "user {who}");
    }

    /// SPEC W-READ-5, W-READ-6, W-MEN-1, W-MEN-2.
    fn compare_inbox(&mut self, who: u8) {
        let synced = self.ask(who, sync(0));
        let listed = self.ask(who, Op::Mentions(Mentions { before: 0, limit: 200 }));
        let Ok(Answer::Synced(Synced { entries, .. })) = synced else { panic!("{synced:?}") };
        let Ok(Answer::MentionsPage(MentionsPage { mentions, .. })) = listed else { panic!("{listed:?}") };
        let model = &self.model;
        let Some(person) = model.people.get(&who) else {
            return assert_eq!((entries, mentions), (vec![], vec![]));
        };
        let [entry] = entries[..] else { panic!("{entries:?}") };
        let head = model.mark(model.head(who));
        assert_eq!(
            (entry.head, entry.messages, entry.read, entry.has_left),
            (head.seq, head.messages, model.mark(person.read), person.left().is_some()),
            "user {who}"
        );
        let above = || model.messages(person.read, head.seq.0);
        let own = above().filter(|seq| model.event(*seq).0 == who).count() as u64;
        let mentioning = above().filter(|seq| model.mentions(*seq, who)).count() as u64;
        assert_eq!(
            (entry.own, entry.unread(), entry.mentions),
            (own, above().count() as u64 - own, mentioning),
            "user {who}"
        );
        let wanted: Vec<_> =
            model.messages(0, model.len()).rev().filter(|seq| model.mentions(*seq, who)).collect();
        assert_eq!(mentions.iter().map(|one| one.seq.0).collect::<Vec<_>>(), wanted, "user {who}");
    }

    /// Only groups show marks, and only those of present members (SPEC W-SEEN-1, W-SEEN-2).
    fn compare_readers(&mut self) {
        self.ask(OWNER, subscribe(channel(1), 0)).expect("a member");
        self.world.pass_ms(SETTLE_MS);
        let found = self.world.node(1).heard.drain(..).flat_map(|(_, message)| match message {
            ToGateway::SeenBy { marks, .. } => marks,
            _ => Vec::new(),
        });
        let found: BTreeMap<_, _> = found.map(|(_, mark)| mark).collect();
        let mut wanted = BTreeMap::new();
        let is_group = self.model.class == ChannelClass::Group;
        for who in USERS {
            let person = self.model.present(who).filter(|_| is_group);
            let read = Seq(person.map_or(0, |person| person.read));
            let progress = Progress { read, received: read };
            wanted.extend(person.map(|person| (person.number, progress)));
            let one =
                self.ask(OWNER, Op::MemberProgress(MemberProgress { user: user(who), channel: channel(1) }));
            assert_eq!(one, Ok(Answer::Progress(progress)), "user {who}");
        }
        if wanted.len() == 1 {
            wanted.clear(); // there is no one to show the mark to
        }
        assert_eq!(found, wanted);
    }
}
