//! Turns the records of a chat into the exact events that it will have.
//!
//! Members are there from the beginning, unless their first record says that they join. Those who are no longer members leave
//! after their last record, and so cannot read what came later.

mod events;
mod members;
mod messages;

use std::collections::{BTreeMap, HashMap, HashSet};

use anyhow::{Context as _, Result};
use throng_ops::import::Limits;
use throng_wire::event::Standing;
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::{Seq, UserId};

use self::events::Events;
pub(super) use self::events::{Batch, Plan};
use self::members::Members;
use self::messages::Messages;
use super::files::Files;
use super::people::Directory;
use super::report::{Fate, Item, Place};
use super::source::{Chat, Indexed, Kind, Record};
use super::spool::Spool;

/// The things that the plans of all chats depend on.
pub(super) struct Context<'a> {
    pub(super) records: &'a Spool,
    pub(super) directory: &'a Directory,
    pub(super) files: &'a Files<'a>,
    pub(super) limits: &'a Limits,
    /// Earlier messages are left out. Unix microseconds.
    pub(super) since_us: u64,
    /// The time of the export's oldest record, at which a chat without any time begins.
    pub(super) oldest_us: u64,
}

/// A plan, and the facts by which it is checked against the server's limits.
pub(super) struct Planned {
    pub(super) plan: Plan,
    /// Those of all its records.
    pub(super) fates: Vec<(Item, Place, Fate)>,
    /// The most members at any time, and all that it ever had.
    pub(super) members: (usize, usize),
    /// The time of its first message, Unix milliseconds.
    pub(super) oldest_ms: Option<u64>,
}

struct Planner<'a> {
    context: &'a Context<'a>,
    events: Events<'a>,
    members: Members,
    messages: Messages,
    /// The keys of the messages that have replies.
    threads: HashSet<u64>,
    /// The two users of a direct chat, who may be the same.
    pair: Option<[UserId; 2]>,
    /// The key of each record, and the number at which its events begin. Only [`Kind::HideEarlier`] needs them.
    starts: Option<Vec<(u64, Seq)>>,
    fates: Vec<(Item, Place, Fate)>,
}

/// Writes the events of a chat to `spool`.
pub(super) fn plan(context: &Context<'_>, spool: &mut Spool, chat: &mut Chat) -> Result<Planned> {
    let mut records = std::mem::take(&mut chat.records);
    records.sort_by_key(|record| record.time_us);
    let is_direct = chat.class == ChannelClass::Direct;
    let user_of = |record: &Indexed| context.directory.user(record.actor);
    let roles = BTreeMap::from_iter(
        chat.members.iter().map(|(person, role)| (context.directory.user(*person), *role)),
    );
    let mut planner = Planner {
        context,
        events: Events::new(spool, chat.id, chat.class),
        members: Members::new((!is_direct).then(|| chat.settings.clone())),
        messages: Messages::default(),
        threads: records
            .iter()
            .filter(|it| it.thread != 0 && context.excuse(it).is_none())
            .map(|it| it.thread)
            .collect(),
        pair: roles
            .keys()
            .next()
            .zip(roles.keys().next_back())
            .map(|(one, other)| [*one, *other])
            .filter(|_| is_direct),
        starts: records.iter().any(|record| record.kind == Kind::HideEarlier).then(Vec::new),
        fates: Vec::new(),
    };
    let times = records.first().map(|it| it.time_us).into_iter().chain(chat.created_us);
    planner.events.advance(times.min().unwrap_or(context.oldest_us).min(context.limits.now_ms * 1_000));
    planner.begin(chat, &roles, &records)?;
    let last = HashMap::<_, _>::from_iter(records.iter().map(user_of).zip(0..));
    // An archived chat takes only changes of members and settings.
    let last_content = records
        .iter()
        .rposition(|it| matches!(it.kind, Kind::Message | Kind::Deleted | Kind::Reaction | Kind::Pin));
    let mut oldest_ms = None;
    for (indexed, position) in records.iter().zip(0_usize..) {
        let user = user_of(indexed);
        if planner.add(indexed, user)? && indexed.kind == Kind::Message {
            oldest_ms.get_or_insert(indexed.time_us / 1_000);
        }
        if Some(position) >= last_content {
            planner.members.archive(&mut planner.events, user)?;
        }
        if !is_direct && last[&user] == position && !roles.contains_key(&user) {
            planner.members.leave(&mut planner.events, user)?;
        }
    }
    for (&user, &role) in roles.iter().filter(|_| !is_direct) {
        planner.members.join(&mut planner.events, user)?;
        planner.members.set_role(&mut planner.events, user, role)?;
        planner.members.archive(&mut planner.events, user)?;
    }
    let members = (planner.members.most, planner.members.ever());
    Ok(Planned { plan: planner.events.finish()?, fates: planner.fates, members, oldest_ms })
}

impl Context<'_> {
    fn is_in_future(&self, time_us: u64) -> bool {
        time_us / 1_000 > self.limits.now_ms
    }

    /// Returns why a record is left out because of its time.
    fn excuse(&self, record: &Indexed) -> Option<&'static str> {
        match record.kind {
            kind if kind.hides() => None,
            _ if self.is_in_future(record.time_us) => Some("its time is in the future"),
            Kind::Message | Kind::Deleted if record.time_us < self.since_us => {
                Some("it is older than --since")
            }
            _ => None,
        }
    }
}

impl Planner<'_> {
    /// Adds the first members, beginning with an owner.
    fn begin(&mut self, chat: &Chat, roles: &BTreeMap<UserId, Role>, records: &[Indexed]) -> Result<()> {
        if let Some(pair) = self.pair {
            return pair.into_iter().try_for_each(|user| self.members.join(&mut self.events, user).map(drop));
        }
        let mut first_kinds = BTreeMap::new();
        for record in records {
            first_kinds.entry(self.context.directory.user(record.actor)).or_insert(record.kind);
        }
        // A group with hidden history must tell those who were there from those who came later. In others, a former member
        // appears only with their first message.
        let hides = chat.settings.rules.hides_history || records.iter().any(|record| record.kind.hides());
        let everyone = BTreeMap::from_iter(
            first_kinds.keys().filter(|_| hides).map(|user| (*user, Role::Member)).chain(roles.clone()),
        );
        let mut first =
            Vec::from_iter(everyone.iter().filter(|(user, _)| first_kinds.get(user) != Some(&Kind::Join)));
        first.sort_by_key(|(_, role)| std::cmp::Reverse(**role));
        if !chat.has_roles {
            let all = first_kinds.keys().map(|user| (*user, Role::Member)).chain(roles.clone());
            self.members.first_roles = all.collect();
        }
        for (user, _) in &first {
            self.members.join(&mut self.events, **user)?;
        }
        let founder = first
            .first()
            .map(|(user, _)| **user)
            .or(records.first().map(|it| self.context.directory.user(it.actor)));
        founder.map_or(Ok(()), |user| {
            self.members.hide_history(&mut self.events, user, chat.settings.rules.hides_history)
        })
    }

    /// Plans one record, and returns whether it is imported.
    fn add(&mut self, indexed: &Indexed, user: UserId) -> Result<bool> {
        let record: Record = self.context.records.get(indexed.span)?;
        if let Some(starts) = &mut self.starts {
            starts.push((record.key, self.events.head().next()));
        }
        let noted = self.fates.len();
        let fate = match self.context.excuse(indexed) {
            Some(reason) => Fate::LeftOut(reason),
            None => self.apply(&record, user)?,
        };
        let is_imported = !matches!(fate, Fate::LeftOut(_));
        if !is_imported {
            self.fates.truncate(noted);
            self.fates.extend(record.files.iter().map(|_| (Item::File, record.place, fate)));
        }
        self.fates.push((indexed.kind.item(), record.place, fate));
        Ok(is_imported)
    }

    fn apply(&mut self, record: &Record, user: UserId) -> Result<Fate> {
        if !self.context.is_in_future(record.time_us) {
            self.events.advance(record.time_us);
        }
        let Self { members, events, .. } = self;
        match record.kind() {
            Kind::Message | Kind::Deleted => return self.message(record, user),
            Kind::Reaction => return self.reaction(record, user),
            Kind::Pin => return self.pin(record, user),
            _ if self.pair.is_some() => {}
            Kind::Join => drop(members.join(events, user)?),
            Kind::Leave => members.leave(events, user)?,
            Kind::Hide => members.hide_history(events, user, !record.is_undone)?,
            Kind::HideEarlier if record.target == 0 => members.hide_earlier(events, user, Seq(0))?,
            Kind::HideEarlier => {
                let first = self.starts.iter().flatten().find(|(key, _)| *key >= record.target);
                let &(_, from) = first.context("\"history_from\" is later than its event")?;
                members.hide_earlier(events, user, from)?;
            }
            Kind::Role => {
                let Standing { role, restriction, .. } =
                    Standing::decode(&record.body).context("a role is malformed")?;
                members.set_standing(events, user, (role, restriction))?;
            }
        }
        Ok(Fate::Imported)
    }
}
