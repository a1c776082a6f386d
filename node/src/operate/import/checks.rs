//! Plans all chats, and checks them against the server before anything is written.

use std::collections::BTreeMap;

use anyhow::{Result, bail, ensure};
use throng_observability::calendar::timestamp;
use throng_ops::import::{ChatState, Limits};
use throng_wire::frame::{ChannelClass, Import};
use throng_wire::limits::IMPORT_MEMBERS_MAX;
use throng_wire::{ChannelId, Seq};

use super::people::Directory;
use super::plan::{self, Context, Plan, Planned};
use super::report::{Fate, Item, Report};
use super::server::Server;
use super::source::Chat;
use super::spool::Spool;
use crate::status_line::{StatusLine, bar};

/// A chat, and how far the server has got with it.
pub(super) struct Job {
    /// Its name and its place in the export.
    pub(super) label: String,
    pub(super) plan: Plan,
    pub(super) state: ChatState,
}

pub(super) struct Checks<'a> {
    pub(super) context: &'a Context<'a>,
    pub(super) server: &'a Server,
    pub(super) status: &'a StatusLine,
    pub(super) skips_existing: bool,
}

impl Checks<'_> {
    /// Returns a job for each chat that has events, and writes their batches to `spool`.
    pub(super) fn jobs(&self, chats: Vec<Chat>, spool: &mut Spool, report: &mut Report) -> Result<Vec<Job>> {
        let chats = merged(chats, self.context.directory, self.server, report)?;
        let count = chats.len() as u64;
        let mut jobs = Vec::new();
        for (mut chat, number) in chats.into_iter().zip(0..) {
            self.status.show(|| format!("checking {} chats", bar(number, count)));
            let name = if chat.class == ChannelClass::Direct {
                "a direct chat".to_owned()
            } else {
                format!("{:?}", chat.settings.name)
            };
            let label = format!("{name} ({})", report.describe(chat.place));
            let is_unused = chat.class == ChannelClass::Direct && chat.records.is_empty();
            // Half of such a chat may lack the event that hides its messages from newcomers.
            let must_be_whole =
                chat.class == ChannelClass::Open && chat.records.iter().any(|record| record.kind.hides());
            let planned =
                plan::plan(self.context, spool, &mut chat).map_err(|error| error.context(label.clone()))?;
            let Plan { channel, class, fingerprint, last, .. } = planned.plan;
            let mut fate = Fate::LeftOut("it has no messages, or no members");
            let mut state = ChatState::default();
            if matches!(chat.fate, Fate::LeftOut(_)) {
                fate = chat.fate;
            } else if !is_unused && last.0 > Seq(0) {
                state = self.server.append(
                    &Import { channel, class, plan: fingerprint, after: Seq(0), events: Vec::new() },
                    last,
                )?;
                self.check(&planned, state).map_err(|error| error.context(label.clone()))?;
                fate = match state {
                    ChatState { is_foreign: false, .. } => chat.fate,
                    ChatState { is_unfinished: true, .. } if must_be_whole => Fate::LeftOut(
                        "it has hidden messages, so only the import that has begun it can open it",
                    ),
                    _ => Fate::LeftOut("the server has that chat already"),
                };
            }
            let overall = Some(fate).filter(|fate| matches!(fate, Fate::LeftOut(_)));
            report.settle(Item::Chat, chat.place, fate)?;
            planned
                .fates
                .into_iter()
                .try_for_each(|(item, place, fate)| report.settle(item, place, overall.unwrap_or(fate)))?;
            if overall.is_none() || (state.is_unfinished && !must_be_whole) {
                jobs.push(Job { label, plan: planned.plan, state });
            }
        }
        spool.flush().map(|()| jobs)
    }

    fn check(&self, planned: &Planned, state: ChatState) -> Result<()> {
        if state.is_foreign && self.skips_existing {
            return Ok(());
        } else if state.is_foreign && state.is_unfinished {
            bail!(
                "an import of another export, or with other options, has begun this chat; repeat that one, or add \
                 --skip-existing to keep the chat as it is"
            );
        }
        ensure!(
            !state.is_foreign,
            "the server has this chat already, and history cannot go in front of its events; add --skip-existing to leave out such chats"
        );
        if state.head > 0 {
            return Ok(());
        }
        let Limits { classes: [direct, group, open], now_ms, .. } = *self.context.limits;
        let limits = match planned.plan.class {
            ChannelClass::Direct => direct,
            ChannelClass::Group => group,
            ChannelClass::Open => open,
        };
        let (most, ever) = planned.members;
        ensure!(
            most <= limits.members_max,
            "it has {most} members, and [channels] in the settings allows {}",
            limits.members_max
        );
        ensure!(
            ever <= IMPORT_MEMBERS_MAX,
            "it has had {ever} members, and an import takes up to {IMPORT_MEMBERS_MAX}"
        );
        if let Some(cutoff) = limits.max_age_ms.map(|age| now_ms.saturating_sub(age))
            && planned.oldest_ms.is_some_and(|oldest| oldest <= cutoff)
        {
            let tomorrow = timestamp(cutoff + 86_400_000);
            bail!(
                "retention would delete its older messages; keep them longer, or add --since {} to leave them out",
                &tomorrow[..10]
            );
        }
        let events = planned.plan.last.0.0;
        ensure!(
            limits.max_events.is_none_or(|most| events <= most),
            "retention would delete some of its {events} events; keep more, or leave the older ones out with --since"
        );
        Ok(())
    }
}

/// Gives direct chats their ids, and joins the chats that have the same one.
fn merged(
    chats: Vec<Chat>,
    directory: &Directory,
    server: &Server,
    report: &mut Report,
) -> Result<Vec<Chat>> {
    let mut by_id = BTreeMap::<ChannelId, Chat>::new();
    for mut chat in chats {
        let mut users = chat.members.keys().map(|person| directory.user(*person));
        if chat.class == ChannelClass::Direct {
            match users.next() {
                Some(one) => {
                    chat.id = ChannelId::direct_in(server.tenant, one, users.next_back().unwrap_or(one))
                }
                None => chat.fate = Fate::LeftOut("the export does not say who was in that chat"),
            }
        }
        match by_id.get_mut(&chat.id) {
            Some(first) => {
                report.settle(
                    Item::Chat,
                    chat.place,
                    Fate::Changed("the export has it twice, so the two are joined"),
                )?;
                first.records.append(&mut chat.records);
            }
            None => drop(by_id.insert(chat.id, chat)),
        }
    }
    Ok(by_id.into_values().collect())
}
