//! The user ids behind the member numbers in events.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::join_all;
use throng_wire::frame::{self, MemberList};
use throng_wire::limits::MEMBERS_PAGE_MAX;
use throng_wire::{ChannelId, Code, MemberNo, UserId};

use super::events::Event;
use crate::app::caller::Caller;
use crate::limits::SENDER_PAGES_IN_FLIGHT;
use crate::problem::Problem;

/// Adds the ids of their senders to events that the caller has read.
///
/// # Errors
/// Those of [`users_of`].
pub(crate) async fn name(caller: &Caller, channel: ChannelId, events: &mut [Event]) -> Result<(), Problem> {
    let users =
        users_of(caller, channel, events.iter().map(|event| MemberNo(event.sender)).collect()).await?;
    for event in events {
        event.sender_id = users.get(&MemberNo(event.sender)).map(UserId::to_string);
    }
    Ok(())
}

/// Returns the users with these numbers. Pass only numbers that the shard has shown to the caller as senders or as
/// typing: other former members may be hidden from it (SPEC W-MEM-4). For a former member, some may be missing.
///
/// # Errors
/// The shard does not answer.
pub(super) async fn users_of(
    caller: &Caller,
    channel: ChannelId,
    mut missing: BTreeSet<MemberNo>,
) -> Result<BTreeMap<MemberNo, UserId>, Problem> {
    let known = &caller.app.sender_ids;
    let mut users = BTreeMap::new();
    users.extend(missing.iter().filter_map(|member| Some((*member, known.get((channel, *member))?))));
    missing.retain(|member| member.0 > 0 && !users.contains_key(member));
    // One request covers all numbers that fit into a page.
    let mut pages: Vec<frame::Members> = Vec::new();
    for member in &missing {
        match pages.last_mut().filter(|page| member.0 - page.after.0 <= MEMBERS_PAGE_MAX as u32) {
            Some(page) => page.limit = (member.0 - page.after.0) as u16,
            None => {
                pages.push(frame::Members {
                    channel,
                    after: MemberNo(member.0 - 1),
                    limit: 1,
                    list: MemberList::All,
                });
            }
        }
    }
    for pages in pages.chunks(SENDER_PAGES_IN_FLIGHT) {
        let asked: Vec<_> = pages.iter().map(|page| caller.ask(*page)).collect();
        for page in join_all(asked).await {
            let members = match page {
                Err(problem) if problem.is(Code::NOT_FOUND) => return Ok(users),
                page => page?.members,
            };
            for member in members.into_iter().filter(|member| missing.contains(&member.member)) {
                known.insert((channel, member.member), member.user);
                users.insert(member.member, member.user);
            }
        }
    }
    Ok(users)
}
