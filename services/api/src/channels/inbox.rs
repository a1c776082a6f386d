//! What an app shows first, in one response: the newest channels with their newest events, and names.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, ChannelClass, MemberList, SyncEntry};
use throng_wire::{ChannelSettings, Code, MemberNo, Seq, UserId, UserSeq, varint};
use utoipa::ToSchema;

use super::events::Event;
use super::list::{self, Row};
use super::{limit, messages};
use crate::app::ACCOUNTS_TENANT;
use crate::caller::Caller;
use crate::extract::{Json, Query};
use crate::limits::{
    INBOX_BYTES_MAX, INBOX_CHANNELS_FIT, INBOX_CHANNELS_MAX, INBOX_CHARGE, INBOX_EVENTS, INBOX_IN_FLIGHT,
    INBOX_RECENT,
};
use crate::people::Profile;
use crate::problem::Problem;

/// A channel in the list that an app shows first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Item {
    #[serde(flatten)]
    row: Row,
    /// The name of a group or open channel, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Book club")]
    name: Option<String>,
    /// The picture of a group or open channel, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    avatar: Option<String>,
    /// The newest event. Its text may be cut. It is missing if retention has deleted it, or if the channel's shard does
    /// not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    newest: Option<Event>,
    /// Id of the user who sent the newest event. It is missing if you have left the channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "00112233445566778899aabbccddeeff")]
    sender: Option<String>,
    /// The last events, oldest first and complete. Only the channels at the top have them, if there is room.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    events: Vec<Event>,
}

/// The newest channels.
#[derive(Serialize, ToSchema)]
pub(crate) struct Inbox {
    /// Channels by their newest event, newest first.
    channels: Vec<Item>,
    /// Profiles of the users in this response, if they have accounts.
    people: Vec<Profile>,
    /// For the next page, as `before`.
    #[schema(example = "1-42")]
    cursor: String,
    /// Whether there are older channels.
    more: bool,
}

/// Which channels to list.
#[derive(Deserialize)]
pub(crate) struct Range {
    before: Option<String>,
    limit: Option<u16>,
}

/// Get the first screen
///
/// Returns what a list of chats shows, and the last events of the chats at the top, in at most 64 KiB. If names and
/// texts are unusually long, a page has only 30 channels.
#[utoipa::path(get, path = "/v1/inbox", tag = "channels", responses(
    (status = 200, description = "Channels, newest first.", body = Inbox),
    (status = 410, description = "The server was restored from a backup. Begin without `before`.", body = Problem),
), params(
    ("before" = Option<String>, Query, pattern = "^[0-9]+-[0-9]+$", description = "The cursor of the page before."),
    ("limit" = Option<u16>, Query, minimum = 1, maximum = 50, description = "Number of channels, 1 to 50. 50 by default."),
), security(("access_token" = [])))]
pub(crate) async fn first_screen(caller: Caller, Query(range): Query<Range>) -> Result<Json<Inbox>, Problem> {
    caller.charge(INBOX_CHARGE)?;
    let epoch = caller.app.host.epoch();
    let before = match range.before.map(|cursor| list::parse(&cursor)).transpose()? {
        None => UserSeq(varint::MAX),
        Some((of, before)) if of == epoch => before,
        Some(_) => return Err(Problem::new(Code::STALE_EPOCH, "Begin without a cursor.")),
    };
    let limit = limit(range.limit, INBOX_CHANNELS_MAX as u16, INBOX_CHANNELS_MAX)?;
    let (mut inbox, mut entries) = page(&caller, before, limit).await?;
    if size(&inbox) > INBOX_BYTES_MAX {
        (inbox, entries) = page(&caller, before, INBOX_CHANNELS_FIT).await?;
    }
    add_events(&caller, &entries, &mut inbox).await;
    Ok(Json(inbox))
}

/// Returns a page without the last events, and the inbox entries of its channels.
async fn page(caller: &Caller, before: UserSeq, limit: u16) -> Result<(Inbox, Vec<SyncEntry>), Problem> {
    let frame::Synced { cursor, more, entries } = caller.ask(frame::Inbox { before, limit }).await?;
    let (mut channels, mut users) = (Vec::new(), BTreeSet::new());
    for some in entries.chunks(INBOX_IN_FLIGHT) {
        channels.extend(items(caller, some, &mut users).await);
    }
    let (people, epoch) = (people(caller, users).await, caller.app.host.epoch());
    Ok((Inbox { channels, people, cursor: format!("{epoch}-{cursor}"), more }, entries))
}

/// Returns the items of some channels and adds their users. The requests to the shards run at the same time.
async fn items(caller: &Caller, entries: &[SyncEntry], users: &mut BTreeSet<UserId>) -> Vec<Item> {
    let pages: Vec<_> = entries
        .iter()
        .map(|entry| caller.fetch(entry.channel, Seq(entry.head.0.saturating_sub(1)), 1))
        .collect();
    let settings: Vec<_> = entries.iter().map(|entry| settings_of(caller, entry)).collect();
    let mut newest = Vec::new();
    for page in pages {
        let event = match page.await {
            Ok(Ok(frame::Page { events, changes, .. })) => {
                events.into_iter().next().map(|event| (event, changes))
            }
            _ => None,
        };
        newest.push(event);
    }
    let senders: Vec<_> = entries
        .iter()
        .zip(&newest)
        .map(|(entry, event)| {
            let (event, _) = event.as_ref()?;
            let after = MemberNo(event.sender.0.checked_sub(1)?);
            Some(caller.ask(frame::Members {
                channel: entry.channel,
                after,
                limit: 1,
                list: MemberList::All,
            }))
        })
        .collect();
    let mut items = Vec::new();
    for (((entry, event), members), settings) in entries.iter().zip(newest).zip(senders).zip(settings) {
        let (name, avatar) = settings.await;
        let members = match members {
            Some(members) => members.await.ok(),
            None => None,
        };
        let sender = match (&event, members) {
            (Some((event, _)), Some(frame::MembersPage { members, .. })) => {
                members.first().filter(|member| member.member == event.sender).map(|member| member.user)
            }
            _ => None,
        };
        users.extend(sender);
        users.extend(Some(entry.peer).filter(|peer| *peer != UserId::NIL));
        let newest =
            event.map(|(event, changes)| Event::new(entry.channel, &event, changes.first()).shortened());
        let sender = sender.map(|user| user.to_string());
        items.push(Item { row: Row::from(entry), name, avatar, newest, sender, events: Vec::new() });
    }
    items
}

/// Asks for the name and the picture of a channel. Direct channels have those of the other user.
fn settings_of(
    caller: &Caller,
    entry: &SyncEntry,
) -> impl Future<Output = (Option<String>, Option<String>)> + Send + use<> {
    let has_some = entry.class != ChannelClass::Direct && !entry.has_left;
    let asked = has_some.then(|| caller.ask(frame::Describe { channel: entry.channel }));
    async move {
        let answer = match asked {
            Some(asked) => asked.await.ok(),
            None => None,
        };
        let Some(settings) = answer else { return (None, None) };
        let ChannelSettings { name, avatar, .. } = settings.values();
        let given = |text: Box<str>| Some(String::from(text)).filter(|text| !text.is_empty());
        (given(name), given(avatar))
    }
}

/// Returns the profiles of these users. The list of channels is useful without names, so it does not need the database.
async fn people(caller: &Caller, users: BTreeSet<UserId>) -> Vec<Profile> {
    if caller.bearer.tenant != ACCOUNTS_TENANT {
        return Vec::new(); // SPEC W-TEN-1
    }
    let Ok(store) = caller.app.store().await else { return Vec::new() };
    let people = store.people(&users.into_iter().collect::<Vec<_>>()).await.unwrap_or_default();
    people.into_iter().map(Profile::from).collect()
}

/// Adds the last events of the channels at the top, until the response is full.
async fn add_events(caller: &Caller, entries: &[SyncEntry], inbox: &mut Inbox) {
    let mut room = INBOX_BYTES_MAX.saturating_sub(size(&inbox));
    for (entry, item) in entries.iter().zip(&mut inbox.channels).take(INBOX_RECENT) {
        let Ok(last) = messages::read_back(caller, entry.channel, entry.head.0, INBOX_EVENTS).await else {
            continue;
        };
        room = room.saturating_sub(r#","events":[]"#.len());
        for event in last.events.into_iter().rev() {
            let size = size(&event) + 1; // with a comma
            if size > room {
                break;
            }
            room -= size;
            item.events.push(event);
        }
        item.events.reverse();
    }
}

/// Returns the size of a value in the response, in bytes.
fn size(value: &impl Serialize) -> usize {
    serde_json::to_vec(value).expect("plain fields always serialize").len()
}
