//! Events as JSON.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use throng_wire::attributes::{CALL, FILES, HERE, MENTIONS, REPLY_TO, SILENT, SYSTEM, TARGET, THREAD};
use throng_wire::event::{Membership, Restriction, Standing};
use throng_wire::frame::{CallStatus, CallUpdate};
use throng_wire::{ChannelId, ContentState, EventChange, EventKind, MessageId, Reaction, varint};
use utoipa::ToSchema;

use super::RoleName;
use super::settings::Settings;
use crate::limits::PREVIEW_BYTES_MAX;
use crate::media::File;

/// An event of a channel.
#[derive(Clone, Serialize, ToSchema)]
pub(crate) struct Event {
    /// Global id for links and databases, 60 hexadecimal digits. No other event has it, and sorted ids are in the order of
    /// time. `GET /v1/events/{id}` returns the event.
    #[schema(example = "01a0c38e1c00000000000000000300112233445566778899aabbccddeeff")]
    id: String,
    /// Number of the event. A channel's events are numbered 1, 2, 3 … without gaps.
    #[schema(example = 3)]
    pub(crate) seq: u64,
    /// When it was stored, Unix milliseconds.
    #[schema(example = 1_790_000_000_000_u64)]
    pub(crate) ts: u64,
    /// Number of the member who sent it.
    #[schema(example = 1)]
    pub(super) sender: u32,
    /// Id of that member. It is missing in the first screen except in a `preview`, and may be missing if you are no longer a member.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "00112233445566778899aabbccddeeff")]
    pub(super) sender_id: Option<String>,
    /// `other` stands for kinds that this server does not know.
    #[schema(example = "message")]
    kind: &'static str,
    /// The content, if it is a text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "See you at six")]
    text: Option<String>,
    /// Any other content, in base64.
    #[serde(skip_serializing_if = "Option::is_none")]
    data: Option<String>,
    /// Id of the user who joined, left or accepted, or whose role changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    user: Option<String>,
    /// The role that the user has from now on.
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<RoleName>,
    /// Until when the user is muted, Unix milliseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    muted_until: Option<u64>,
    /// Until when the user is banned, Unix milliseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    banned_until: Option<u64>,
    /// The settings that were changed, with their new values.
    #[serde(skip_serializing_if = "Option::is_none")]
    settings: Option<Settings>,
    /// The message that an edit, deletion, reaction, pin or change of a call is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    target: Option<u64>,
    /// The event that a message answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    reply_to: Option<u64>,
    /// The first message of the thread that a message belongs to.
    #[serde(skip_serializing_if = "Option::is_none")]
    thread: Option<u64>,
    /// True if a reply in a thread is also a message of the chat. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    also_in_chat: Option<bool>,
    /// The members that a message mentions, by their numbers. 0 stands for everyone.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    mentions: Vec<u32>,
    /// True if `mentions` has the members who were online. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    here: Option<bool>,
    /// The files of a message. Lists of channels leave them out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<File>,
    /// True if the message has caused no push notification. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    silent: Option<bool>,
    /// True if a backend has sent the message as a notice. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    system: Option<bool>,
    /// Only if the message began a call.
    #[serde(skip_serializing_if = "Option::is_none")]
    call: Option<CallKind>,
    /// The state of the call that `target` began.
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<CallState>,
    /// How long that call has lasted since the first answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    seconds: Option<u64>,
    /// How many messages the thread has that begins with this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    replies: Option<u32>,
    /// Whether a reaction adds the emoji in `text`, and does not remove it, or whether a message was pinned, and not
    /// unpinned.
    #[serde(skip_serializing_if = "Option::is_none")]
    added: Option<bool>,
    /// Missing if the content is as it was sent. Former members get edited messages without a text.
    #[serde(skip_serializing_if = "Option::is_none")]
    state: Option<MessageState>,
    /// The reactions to a message.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    reactions: Vec<ReactionCount>,
    /// Other attributes by their numbers, in base64.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, String>)]
    attributes: BTreeMap<u16, String>,
}

/// How a call began.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum CallKind {
    Voice,
    Video,
}

/// The state of a call.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum CallState {
    Ongoing,
    Ended,
    Missed,
    Declined,
    Lost,
}

/// Whether a message was edited or erased. An erased message has no content.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum MessageState {
    Edited,
    Erased,
}

/// How many members have reacted to a message with one emoji.
#[derive(Clone, Serialize, ToSchema)]
pub(crate) struct ReactionCount {
    #[schema(example = "👍")]
    emoji: String,
    #[schema(example = 2)]
    count: u32,
    /// Whether you are one of them.
    own: bool,
}

impl From<&throng_wire::ReactionCount> for ReactionCount {
    fn from(reaction: &throng_wire::ReactionCount) -> Self {
        Self { emoji: reaction.emoji.to_string(), count: reaction.count, own: reaction.is_own }
    }
}

impl Event {
    /// Converts an event, with what later events have changed in it.
    pub(crate) fn new(channel: ChannelId, event: &throng_wire::Event, change: Option<&EventChange>) -> Self {
        let standing = (event.kind == EventKind::ROLE).then(|| Standing::decode(&event.body)).flatten();
        let membership = match event.kind {
            EventKind::JOINED | EventKind::LEFT | EventKind::ACCEPTED => Membership::decode(&event.body),
            _ => standing.map(|standing| standing.member),
        };
        let settings = (event.kind == EventKind::SETTINGS).then(|| Settings::changed_by(event)).flatten();
        let (muted_until, banned_until) = ends_of(standing.map_or(Restriction::None, |it| it.restriction));
        let update = (event.kind == EventKind::CALL).then(|| CallUpdate::decode(&event.body)).flatten();
        let reaction = match event.kind {
            EventKind::REACTION => Reaction::decode(&event.body).ok(),
            _ => None,
        };
        // An edited message has a body only with the number of the edit (SPEC W-FETCH-6).
        let is_gone = change.is_some_and(|change| match change.state {
            ContentState::Sent => false,
            ContentState::Edited => change.by.0 == 0,
            ContentState::Erased => true,
        });
        let (text, data) = match (reaction, std::str::from_utf8(&event.body)) {
            _ if membership.is_some() || settings.is_some() || is_gone => (None, None),
            _ if event.kind == EventKind::PIN || update.is_some() => (None, None),
            (Some(reaction), _) => (Some(reaction.emoji.to_owned()), None),
            (None, Ok(text)) => (Some(text.to_owned()), None),
            (None, Err(_)) => (None, Some(STANDARD.encode(&event.body))),
        };
        let attributes = event.attributes.as_ref();
        let number = |id| attributes.get(id).and_then(|mut value| varint::decode(&mut value).ok());
        let others = attributes.iter().filter(|(id, _)| {
            ![TARGET, THREAD, REPLY_TO, MENTIONS, FILES, SILENT, CALL, SYSTEM, HERE].contains(id)
        });
        Self {
            id: MessageId { ts: event.ts, seq: event.seq, channel }.to_string(),
            seq: event.seq.0,
            ts: event.ts.0,
            sender: event.sender.0,
            sender_id: None,
            kind: event.kind.rules().map_or("other", |rules| rules.name),
            text,
            data,
            user: membership.map(|membership| membership.user.to_string()),
            role: standing.map(|standing| standing.role.into()),
            muted_until,
            banned_until,
            settings,
            target: number(TARGET).or(update.map(|update| update.call.0)),
            reply_to: number(REPLY_TO),
            thread: number(THREAD),
            also_in_chat: (attributes.thread().is_some() && event.counts_as_message()).then_some(true),
            mentions: attributes.mentions().iter().map(|member| member.0).collect(),
            files: attributes.files().into_iter().map(File::from).collect(),
            here: attributes.is_here().then_some(true),
            silent: attributes.get(SILENT).map(|_| true),
            system: attributes.get(SYSTEM).map(|_| true),
            call: attributes
                .get(CALL)
                .map(|value| if value == [1] { CallKind::Video } else { CallKind::Voice }),
            status: update.map(|update| call_state(update.status)),
            seconds: update.map(|update| update.seconds),
            replies: change.map(|change| change.replies).filter(|&replies| replies > 0),
            added: match event.kind {
                EventKind::PIN => Some(event.body == [1][..]),
                _ => reaction.map(|reaction| reaction.is_added),
            },
            state: change.and_then(|change| message_state(change.state)),
            reactions: change.into_iter().flat_map(|change| &change.reactions).map(Into::into).collect(),
            attributes: others.map(|(id, value)| (id, STANDARD.encode(value))).collect(),
        }
    }

    /// Returns the event for a list of channels: the beginning of its text, without other content, attributes and
    /// reactions.
    pub(crate) fn shortened(mut self) -> Self {
        if let Some(text) = &mut self.text {
            text.truncate(fitting(text, PREVIEW_BYTES_MAX));
            text.shrink_to_fit();
        }
        self.data = None;
        self.mentions = Vec::new();
        self.files = Vec::new();
        Self { attributes: BTreeMap::new(), reactions: Vec::new(), ..self }
    }
}

/// When a mute and a ban end.
fn ends_of(restriction: Restriction) -> (Option<u64>, Option<u64>) {
    match restriction {
        Restriction::Muted(until) => (Some(until.0), None),
        Restriction::Banned(until) => (None, Some(until.0)),
        Restriction::None => (None, None),
    }
}

fn call_state(status: CallStatus) -> CallState {
    match status {
        CallStatus::Ongoing => CallState::Ongoing,
        CallStatus::Ended => CallState::Ended,
        CallStatus::Missed => CallState::Missed,
        CallStatus::Declined => CallState::Declined,
        CallStatus::Lost => CallState::Lost,
    }
}

fn message_state(state: ContentState) -> Option<MessageState> {
    match state {
        ContentState::Sent => None,
        ContentState::Edited => Some(MessageState::Edited),
        ContentState::Erased => Some(MessageState::Erased),
    }
}

/// Returns the length of the longest beginning of a text that takes at most this many bytes in JSON.
pub(crate) fn fitting(text: &str, bytes: usize) -> usize {
    let mut room = bytes;
    let end = text.char_indices().find(|(_, letter)| {
        let size = match letter {
            '"' | '\\' => 2,
            '\0'..='\x1f' => 6, // \u001f
            letter => letter.len_utf8(),
        };
        let is_full = size > room;
        room = room.saturating_sub(size);
        is_full
    });
    end.map_or(text.len(), |(at, _)| at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_preview_is_cut_by_its_size_in_json() {
        for text in ["short", &"\u{1f600}".repeat(200), &"\n\"\\\0".repeat(200), &"x".repeat(1_000)] {
            let cut = &text[..fitting(text, 100)];
            let size = serde_json::to_string(cut).expect("a text").len() - 2;
            assert!(size <= 100 && (cut == text || size > 40), "{size} bytes: {cut:?}");
        }
    }
}
