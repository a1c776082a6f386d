//! A message to send, as JSON.

use std::collections::BTreeMap;
use std::fmt;

use axum::http::StatusCode;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::de::{self, IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use throng_wire::attributes::{APPLICATION_ATTRIBUTE_MIN, AttributesError};
use throng_wire::limits::ATTRIBUTES_MAX;
use throng_wire::{Attributes, Code, Content, EventKind, MemberNo, Seq, varint};
use utoipa::ToSchema;

use crate::media::File;
use crate::problem::Problem;

/// A message to send: either `text` or `data`. One with files needs neither.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewMessage {
    #[schema(example = "See you at six")]
    text: Option<String>,
    /// Content that is not a text, in base64.
    #[schema(format = "base64")]
    data: Option<String>,
    /// The event that the message answers.
    #[schema(minimum = 1)]
    reply_to: Option<u64>,
    /// The first message of the thread that the message belongs to.
    #[schema(minimum = 1)]
    thread: Option<u64>,
    /// Whether a reply in a thread is also a message of the chat, which counts as unread for everyone.
    #[serde(default)]
    also_in_chat: bool,
    /// Up to 50 members that the message mentions, by their numbers in the channel. 0 mentions everyone.
    #[serde(default)]
    #[schema(max_items = 200)]
    mentions: Vec<u32>,
    /// Whether `mentions` has the members who are online. Then it may have 200, and you need the right to mention everyone.
    #[serde(default)]
    here: bool,
    /// Up to 10 files that you have uploaded to this channel and not sent yet.
    #[serde(default)]
    #[schema(max_items = 10)]
    files: Vec<File>,
    /// Whether the message causes no push notification.
    #[serde(default)]
    silent: bool,
    /// Whether apps should show it as a notice, and not as the words of its user. It needs a service token.
    #[serde(default)]
    pub(super) system: bool,
    /// Attributes of your application by their numbers, 64 to 65535, in base64. All attributes together have up to 1 KiB.
    #[serde(default, deserialize_with = "first_attributes")]
    attributes: BTreeMap<String, String>,
}

/// Keeps [`ATTRIBUTES_MAX`] attributes, and only skips over the others. Each takes several bytes, so that many are refused anyway.
fn first_attributes<'de, D: Deserializer<'de>>(from: D) -> Result<BTreeMap<String, String>, D::Error> {
    struct First;

    impl<'de> Visitor<'de> for First {
        type Value = BTreeMap<String, String>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a map")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
            let mut kept = BTreeMap::new();
            while let Some((id, value)) = map.next_entry()? {
                if kept.insert(id, value).is_some() {
                    return Err(de::Error::custom("an attribute is given twice"));
                }
                if kept.len() == ATTRIBUTES_MAX {
                    return IgnoredAny.visit_map(map).map(|_| kept);
                }
            }
            Ok(kept)
        }
    }

    from.deserialize_map(First)
}

impl NewMessage {
    /// Converts the message. The shard checks the events and members that it names.
    pub(super) fn into_content(self) -> Result<Content, Problem> {
        let own = self.attributes.iter().map(own_attribute).collect::<Result<Vec<_>, _>>()?;
        let mut attributes = self.attributes_with(&own).map_err(too_long)?;
        let files = self.files.into_iter().map(File::try_into).collect::<Result<Vec<_>, Problem>>()?;
        if !files.is_empty() {
            attributes = attributes.with_files_fitted(&files).map_err(too_long)?;
        }
        let has_only_files = !files.is_empty() && self.text.is_none() && self.data.is_none();
        let body = if has_only_files { Vec::new() } else { body(self.text, self.data)? };
        Ok(Content { kind: EventKind::MESSAGE, attributes, body: body.into() })
    }

    fn attributes_with(&self, own: &[(u16, Vec<u8>)]) -> Result<Attributes, AttributesError> {
        let mut all = Attributes::new(own.iter().map(|(id, value)| (*id, &value[..])))?;
        if let Some(first) = self.thread {
            all = if self.also_in_chat {
                all.with_thread_and_chat(event(first))
            } else {
                all.with_thread(event(first))
            }?;
        }
        if let Some(answered) = self.reply_to {
            all = all.with_reply_to(event(answered))?;
        }
        if self.here {
            all = all.with_here()?;
        }
        if !self.mentions.is_empty() {
            all = all.with_mentions(&self.mentions.iter().copied().map(MemberNo).collect::<Vec<_>>())?;
        }
        if self.system {
            all = all.with_system()?;
        }
        if self.silent { all.with_silent() } else { Ok(all) }
    }
}

/// The new body of a message: either `text` or `data`. The message keeps its quote, thread, mentions, files and attributes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewBody {
    #[schema(example = "See you at seven")]
    text: Option<String>,
    /// Content that is not a text, in base64.
    #[schema(format = "base64")]
    data: Option<String>,
    /// Members to add to its mentions, by their numbers. It can have 50 in all. An edit cannot mention everyone.
    #[serde(default)]
    #[schema(minimum = 1, max_items = 50)]
    mentions: Vec<u32>,
}

impl NewBody {
    /// Converts the body to an edit of a message.
    pub(super) fn into_edit(self, target: Seq) -> Result<Content, Problem> {
        let mentions: Vec<_> = self.mentions.into_iter().map(MemberNo).collect();
        Content::edit_with_mentions(target, body(self.text, self.data)?, &mentions).map_err(too_long)
    }
}

fn body(text: Option<String>, data: Option<String>) -> Result<Vec<u8>, Problem> {
    match (text, data) {
        (Some(text), None) => Ok(text.into_bytes()),
        (None, Some(data)) => decode(&data, "The data is not valid base64."),
        _ => Err(Problem::new(Code::PROTOCOL, "Give either a text or data.")),
    }
}

fn own_attribute((id, value): (&String, &String)) -> Result<(u16, Vec<u8>), Problem> {
    let id = id.parse().ok().filter(|id| *id >= APPLICATION_ATTRIBUTE_MIN).ok_or_else(|| {
        Problem::new(Code::UNSUPPORTED, "The attributes of applications have the numbers 64 to 65535.")
            .with_status(StatusCode::UNPROCESSABLE_ENTITY)
    })?;
    Ok((id, decode(value, "The value of an attribute is not valid base64.")?))
}

fn decode(text: &str, refusal: &'static str) -> Result<Vec<u8>, Problem> {
    STANDARD.decode(text).map_err(|_| Problem::new(Code::PROTOCOL, refusal))
}

/// Converts the number of an event. One that is too large for the wire becomes the largest, which no channel reaches.
pub(super) fn event(number: u64) -> Seq {
    Seq(number.min(varint::MAX))
}

/// The answer to attributes that cannot be encoded (SPEC W-ATT-3).
fn too_long(error: AttributesError) -> Problem {
    Problem::new(Code::LIMIT, format!("The message cannot be sent: {error}."))
}
