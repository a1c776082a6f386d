//! The first screen as JSON: the newest channels with their newest events, and names.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, ChannelClass, SyncEntry, Synced};
use throng_wire::{ChannelSettings, Code, UserId, UserSeq, varint};
use utoipa::ToSchema;

use super::{Tail, View, newest, recent, sender_of};
use crate::app::App;
use crate::app::caller::{Caller, Unchecked};
use crate::app::compression::{GZIP_BYTES, Packer, Part, respond};
use crate::app::extract::Query;
use crate::channels::events::Event;
use crate::channels::list::{self, Row};
use crate::channels::{limit, messages, named_limit, senders};
use crate::limits::{
    INBOX_BYTES_MAX, INBOX_CHANNELS_FIT, INBOX_CHANNELS_MAX, INBOX_EVENTS, INBOX_EVENTS_MAX,
    INBOX_PACKED_MAX, INBOX_RECENT, INBOX_RECENT_MAX,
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
    /// True if the channel takes no more messages. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    archived_for_all: Option<bool>,
    /// The newest event. Its text may be cut. It is missing if retention has deleted it, or if the channel's shard does
    /// not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    newest: Option<Event>,
    /// Id of the user who sent the newest event. It is missing if you have left the channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "00112233445566778899aabbccddeeff")]
    sender: Option<String>,
    /// If the newest event is an edit, a reaction or a reply in a thread: the newest one that the chat shows, with its
    /// `sender_id`. Its text may be cut. It is missing if there is no room, or if it takes more than one page to find it.
    #[serde(skip_serializing_if = "Option::is_none")]
    preview: Option<Event>,
    /// The last events, oldest first and complete. Only the channels at the top have them, if there is room.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    events: Vec<Event>,
}

/// The newest channels.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what `Screen` writes in parts")]
pub(crate) struct Inbox {
    /// Channels by their newest event, newest first.
    channels: Vec<Item>,
    /// Profiles of the users in this response, if they have any.
    people: Vec<Profile>,
    /// The `cursor` of the next page, if there are older channels.
    #[schema(example = "1-42")]
    next: Option<String>,
}

/// Which channels to list.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// The `next` of the previous page.
    #[param(pattern = "^[0-9]+-[0-9]+$")]
    cursor: Option<String>,
    /// Number of channels. 50 by default.
    #[param(minimum = 1, maximum = 50)]
    limit: Option<u16>,
    /// Channels at the top that come with their last events. 5 by default.
    #[param(minimum = 1, maximum = 20)]
    recent: Option<u16>,
    /// Number of these events for each. 20 by default.
    #[param(minimum = 1, maximum = 50)]
    events: Option<u16>,
    /// Whether `newest` and `events` leave out edits, reactions and replies in threads, as pages of messages do.
    #[serde(default)]
    history: bool,
}

/// How many channels at the top get their last events, how many each, and which ones.
#[derive(Clone, Copy)]
struct Depth {
    channels: usize,
    events: u16,
    view: View,
}

/// Get the first screen
///
/// Returns what a list of chats shows, and the last events of the chats at the top, in at most 64 KiB, which gzip
/// makes 32 KiB or less. If names and texts are unusually long, a page has only 30 channels.
#[utoipa::path(get, path = "/v1/inbox", tag = "channels", responses(
    (status = 200, description = "Channels, newest first.", body = Inbox),
    (status = 304, description = "They are the same as those with the `ETag` in `If-None-Match`."),
    (status = 410, description = "The server was restored from a backup. Begin without `cursor`.", body = Problem),
), params(Range))]
pub(crate) async fn read_inbox(
    State(app): State<Arc<App>>,
    caller: Unchecked,
    Query(range): Query<Range>,
    request: HeaderMap,
) -> Result<Response, Problem> {
    let before = match range.cursor.map(|cursor| list::parse(&cursor)).transpose()? {
        None => UserSeq(varint::MAX),
        Some((of, before)) if of == app.host.epoch() => before,
        Some(_) => return Err(Problem::new(Code::STALE_EPOCH, "Begin without a cursor.")),
    };
    let depth = Depth {
        channels: named_limit("recent", range.recent, INBOX_RECENT as u16, INBOX_RECENT_MAX)?.into(),
        events: named_limit("events", range.events, INBOX_EVENTS, INBOX_EVENTS_MAX)?,
        view: View { history: range.history },
    };
    let limit = limit(range.limit, INBOX_CHANNELS_MAX as u16, INBOX_CHANNELS_MAX)?;
    // Only the shard knows the cursor of a shorter page, and asking for it later would take another round trip.
    let lists = [limit, limit.min(INBOX_CHANNELS_FIT)].map(|limit| frame::Inbox { before, limit });
    let (caller, [list, short]) = caller.check_and_read(lists).await?;
    caller.charge(depth.channels.saturating_sub(INBOX_RECENT));
    let mut list = list.await?;
    let (mut screen, mut chats) = Screen::new(&caller, &list, load_all(&caller, &list, depth).await).await?;
    if !screen.fits() {
        let short = short.await?;
        if !list.entries.starts_with(&short.entries) {
            chats = load_all(&caller, &short, depth).await; // a message has arrived between the two reads
        }
        chats.truncate(short.entries.len());
        list = short;
        (screen, chats) = Screen::new(&caller, &list, chats).await?;
    }
    // The size of the short page has no room for previews.
    if !screen.fits() && chats.iter().any(|chat| chat.item.preview.is_some()) {
        chats.iter_mut().for_each(Chat::drop_preview);
        (screen, chats) = Screen::new(&caller, &list, chats).await?;
    }
    // Finding out how many long messages fit takes up to 0.2 s of compressing.
    let finish = move || {
        chats.into_iter().enumerate().for_each(|(place, chat)| screen.add_events(place, chat));
        respond(&request, "application/json", &screen.parts)
    };
    caller.in_turn(finish).await
}

/// The data about one channel.
struct Chat {
    /// Without its last events.
    item: Item,
    /// The newest event, as the shard has sent it.
    last: Option<Tail>,
    /// The last events.
    recent: Option<Tail>,
    /// The users whom the item names: the sender, the peer, and the sender of the preview.
    users: [Option<UserId>; 3],
}

impl Chat {
    fn drop_preview(&mut self) {
        self.item.preview = None;
        self.users[2] = None;
    }
}

async fn load_all(caller: &Caller, list: &Synced, depth: Depth) -> Vec<Chat> {
    let events = |place| (place < depth.channels).then_some(depth.events);
    let chats =
        list.entries.iter().enumerate().map(|(place, entry)| load(caller, entry, depth.view, events(place)));
    join_all(chats).await
}

async fn load(caller: &Caller, entry: &SyncEntry, view: View, events: Option<u16>) -> Chat {
    let history = async { recent(caller, entry, view, events?).await };
    let last = async {
        let Some(last) = newest(caller, entry, view).await else { return (None, None, None) };
        let (sender, preview) = tokio::join!(sender_id(caller, &last), preview(caller, &last));
        (Some(last), sender, preview)
    };
    let ((last, sender, preview), settings, history) =
        tokio::join!(last, settings_of(caller, entry), history);
    let (preview, author) = preview.unzip();
    let given = |text: Box<str>| Some(String::from(text)).filter(|text| !text.is_empty());
    let item = Item {
        row: Row::from(entry),
        name: given(settings.name),
        avatar: given(settings.avatar),
        archived_for_all: settings.rules.is_archived.then_some(true),
        newest: None,
        sender: sender.map(|user| user.to_string()),
        preview,
        events: Vec::new(),
    };
    let peer = Some(entry.peer).filter(|peer| *peer != UserId::NIL);
    Chat { item, last, recent: history, users: [sender, peer, author.flatten()] }
}

async fn sender_id(caller: &Caller, last: &Tail) -> Option<UserId> {
    let sender = last.parts().1.first()?.sender;
    let member = *sender_of(caller, last, 0).await?.members.first()?;
    (member.member == sender).then_some(member.user)
}

/// Reads the newest event that a chat shows and its sender, unless that is the `last` one.
async fn preview(caller: &Caller, last: &Tail) -> Option<(Event, Option<UserId>)> {
    let (channel, events, _) = last.parts();
    let omitted =
        events.first().filter(|event| event.is_omitted_from_history() && !channel.is_encrypted())?;
    let page = Tail::of_messages(caller, channel, omitted.seq.0, 1).await?;
    let sender = page.parts().1.first()?.sender;
    let user = senders::users_of(caller, channel, [sender].into()).await.ok()?.remove(&sender);
    let mut event = events_of(&page).pop()?.shortened();
    event.sender_id = user.map(|user| user.to_string());
    Some((event, user))
}

fn events_of(tail: &Tail) -> Vec<Event> {
    let (channel, events, changes) = tail.parts();
    messages::all(channel, events, changes)
}

/// Asks for the settings of a channel. Direct channels have the name and the picture of the other user.
async fn settings_of(caller: &Caller, entry: &SyncEntry) -> ChannelSettings {
    if entry.class == ChannelClass::Direct || entry.has_left {
        return ChannelSettings::default();
    }
    caller
        .ask(frame::Describe { channel: entry.channel })
        .await
        .map(|found| found.values())
        .unwrap_or_default()
}

/// Returns the profiles of the users of these chats. The list is useful without names, so it does not need the database.
async fn people(caller: &Caller, chats: &[Chat]) -> Vec<Profile> {
    let users: BTreeSet<UserId> = chats.iter().flat_map(|chat| chat.users).flatten().collect();
    caller.app.profiles_for(caller.bearer, &Vec::from_iter(users)).await.unwrap_or_default()
}

/// The text of an [`Inbox`]. Each channel and each profile is a separate part, because different people write them.
struct Screen {
    packer: Packer,
    /// The first is the start of the text. The channels follow.
    parts: Vec<Part>,
}

impl Screen {
    /// Writes a page without the last events, and gives the chats back.
    async fn new(caller: &Caller, list: &Synced, mut chats: Vec<Chat>) -> Result<(Self, Vec<Chat>), Problem> {
        let people = people(caller, &chats).await;
        let epoch = caller.app.host.epoch();
        let Synced { cursor, more, .. } = list;
        let next = if *more { format!(r#""next":"{epoch}-{cursor}","#) } else { String::new() };
        let start = format!(r#"{{{next}"channels":["#);
        caller.in_turn(move || (Self::write(start, &mut chats, people), chats)).await
    }

    fn write(start: String, chats: &mut [Chat], people: Vec<Profile>) -> Self {
        for Chat { item, last, .. } in chats.iter_mut() {
            item.newest = last.as_ref().and_then(|page| events_of(page).pop()).map(Event::shortened);
        }
        let mut texts = vec![start.into_bytes()];
        texts.extend(chats.iter().enumerate().map(|(place, chat)| element(place, &chat.item)));
        texts.push(br#"],"people":["#.to_vec());
        texts.extend(people.iter().enumerate().map(|(place, profile)| element(place, profile)));
        texts.push(b"]}".to_vec());
        let mut packer = Packer::new();
        Self { parts: texts.into_iter().map(|text| packer.pack(text)).collect(), packer }
    }

    fn fits(&self) -> bool {
        let sum = |size: fn(&Part) -> usize| self.parts.iter().map(size).sum::<usize>();
        sum(|part| part.plain.len()) <= INBOX_BYTES_MAX
            && GZIP_BYTES + sum(|part| part.packed.len()) <= INBOX_PACKED_MAX
    }

    /// Adds the last events of a channel. Their number is halved until they fit.
    fn add_events(&mut self, place: usize, Chat { mut item, recent, .. }: Chat) {
        item.events = recent.as_ref().map(events_of).unwrap_or_default();
        while !item.events.is_empty() {
            let text = element(place, &item);
            if text.len() < INBOX_BYTES_MAX {
                let without = std::mem::replace(&mut self.parts[1 + place], self.packer.pack(text));
                if self.fits() {
                    return;
                }
                self.parts[1 + place] = without;
            }
            item.events.drain(..item.events.len().div_ceil(2));
        }
    }
}

/// Returns an element of a list, after a comma unless it is the first.
fn element(place: usize, value: &impl Serialize) -> Vec<u8> {
    let mut text = if place == 0 { Vec::new() } else { vec![b','] };
    serde_json::to_writer(&mut text, value).expect("plain fields always serialize");
    text
}
