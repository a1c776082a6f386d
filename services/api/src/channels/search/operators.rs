//! Turns the names and dates of a query into ids and times. An unknown name finds nothing, and is not an error.

use futures_util::future::join_all;
use throng_api_core::Name;
use throng_search_core::{Query, Words};
use throng_wire::frame::{ChannelClass, Chats, Describe, Inbox};
use throng_wire::limits::SYNC_ENTRIES_MAX;
use throng_wire::{ChannelId, Code, ServerTs, UserId, UserSeq};

use crate::app::caller::Caller;
use crate::limits::SEARCH_NAMES_PER_READ;
use crate::problem::Problem;

/// The first time that `after:` allows, and the first that `before:` excludes. Neither includes the day that it names.
pub(super) fn times(query: &Query, utc_offset: i16) -> Result<(ServerTs, ServerTs), Problem> {
    let time = |text: &str, days_later: i64| {
        let midnight =
            midnight_s(text).ok_or_else(|| Problem::new(Code::LIMIT, "Write dates like 2026-01-31."))?;
        let seconds = midnight + days_later * 86_400 - i64::from(utc_offset) * 60;
        Ok::<_, Problem>(ServerTs(u64::try_from(seconds).unwrap_or(0) * 1_000))
    };
    let since = query.after.as_deref().map_or(Ok(ServerTs(0)), |day| time(day, 1))?;
    Ok((since, query.before.as_deref().map_or(Ok(ServerTs::MAX), |day| time(day, 0))?))
}

fn midnight_s(date: &str) -> Option<i64> {
    let (year, rest) = date.split_once('-').filter(|(year, _)| year.len() == 4)?;
    let (month, day) = rest.split_once('-')?;
    let month = month.parse::<u8>().ok()?.try_into().ok()?;
    let date = time::Date::from_calendar_date(year.parse().ok()?, month, day.parse().ok()?).ok()?;
    Some(date.midnight().assume_utc().unix_timestamp())
}

pub(super) async fn sender(caller: &Caller, query: &Query) -> Result<Option<UserId>, Problem> {
    let Some(name) = &query.from else { return Ok(None) };
    user(caller, name.trim_start_matches('@')).await.map(Some)
}

/// The channels that `in:` names, or all chats of the caller.
pub(super) async fn channels(caller: &Caller, query: &Query) -> Result<Vec<ChannelId>, Problem> {
    match query.chat.as_deref() {
        None => Ok(caller.ask(Chats).await?.channels),
        Some(text) if let Ok(channel) = text.parse() => Ok(vec![channel]),
        Some(text) if let Some(name) = text.strip_prefix('@') => Ok(vec![ChannelId::direct_in(
            caller.bearer.tenant,
            caller.bearer.user,
            user(caller, name).await?,
        )]),
        Some(name) => groups(caller, name).await,
    }
}

/// `me`, an id, the name of an account, or else the subject of one of this server's tokens.
async fn user(caller: &Caller, text: &str) -> Result<UserId, Problem> {
    if let Ok(user) = if text == "me" { Ok(caller.bearer.user) } else { caller.app.user_id(text) } {
        return Ok(user);
    }
    let person = match (caller.app.accounts_of(caller.bearer.tenant).await?, Name::parse(text)) {
        (Some(store), Ok(name)) => store.person_named(&name).await?,
        _ => None,
    };
    Ok(person.map_or_else(|| caller.app.host.user_of(text), |person| person.user))
}

/// The groups whose names have all these words. Only each group's shard knows its name, so only recent chats are asked.
async fn groups(caller: &Caller, name: &str) -> Result<Vec<ChannelId>, Problem> {
    let mut recent =
        caller.ask(Inbox { before: UserSeq(u64::MAX), limit: SYNC_ENTRIES_MAX as u16 }).await?.entries;
    recent.retain(|entry| entry.class != ChannelClass::Direct);
    caller.charge(recent.len() / SEARCH_NAMES_PER_READ);
    let asked: Vec<_> = recent.iter().map(|entry| caller.ask(Describe { channel: entry.channel })).collect();
    let wanted = Words::of(name);
    let mut found = Vec::new();
    for group in join_all(asked).await {
        let group = match group {
            Err(problem) if problem.is(Code::NOT_FOUND) => continue,
            group => group?,
        };
        let words = Words::of(&group.values().name);
        if wanted.iter().all(|wanted| words.iter().any(|word| word.text == wanted.text)) {
            found.push(group.channel);
        }
    }
    Ok(found)
}
