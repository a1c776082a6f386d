//! One record of a day in Slack's export.

use std::collections::HashMap;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_api_core::slack::{self, Mention};
use throng_ops::import::Person;

use super::json::{first, items, text};
use crate::operate::import::archive::Archive;
use crate::operate::import::report::{Item, Place};
use crate::operate::import::source::{Attachment, Kind, PersonNo, Record, Source};
use crate::operate::import::text::{cleaned, mentioned, placeholder};

/// The subtypes whose texts are their senders' words. All others are notices, such as that of a new topic.
const WORDS: [&str; 8] = [
    "",
    "bot_message",
    "me_message",
    "thread_broadcast",
    "reply_broadcast",
    "file_share",
    "file_comment",
    "file_mention",
];

pub(super) struct Conversation<'a> {
    pub(super) chat: usize,
    /// Whether the list of conversations names its pins.
    pub(super) has_pins: bool,
    pub(super) archive: &'a Archive,
    /// The folders of the export, and of this conversation.
    pub(super) root: &'a str,
    pub(super) folder: &'a str,
    /// The names of all channels by their ids.
    pub(super) channels: &'a HashMap<String, String>,
}

impl Conversation<'_> {
    pub(super) fn add(&self, source: &mut Source, mut message: Value, place: Place) -> Result<()> {
        let subtype = text(&message["subtype"]).to_owned();
        if ["message_changed", "message_deleted"].contains(&&*subtype) {
            return source.report.leave_out(Item::Message, place, "it records an edit or a deletion");
        }
        let key = microseconds(&message["ts"]).context("the message lacks a time in \"ts\"")?;
        let actor = sender(source, &message, place);
        // Old messages of a bot have no name, but the notice that it was added links to it by its name.
        if let Some((_, name)) = text(&message["text"]).rsplit_once('|').filter(|_| subtype == "bot_add") {
            bot(source, (text(&message["bot_id"]), ""), name.trim_end_matches('>'), place);
        }
        let base = Record { place, time_us: key, actor, ..Record::default() };
        let kind = match &*subtype {
            "channel_join" | "group_join" => Kind::Join,
            "channel_leave" | "group_leave" => Kind::Leave,
            "tombstone" => Kind::Deleted,
            _ => Kind::Message,
        };
        let mut record = Record { kind: kind.into(), key, ..base.clone() };
        if kind == Kind::Message {
            record.target = microseconds(&message["thread_ts"]).filter(|first| *first != key).unwrap_or(0);
            record.is_also_in_chat = subtype.ends_with("_broadcast");
            record.is_edited = message["edited"].is_object();
            record.is_notice = !WORDS.contains(&&*subtype);
            record.files = self.files(source, &message, place)?;
            if let Some(rendered) = self.render(source, &mut message, place) {
                record.mentions_all = rendered.mentions.contains(&Mention::Everyone);
                record.mentions = mentioned(&rendered.text);
                record.body = cleaned(&rendered.text).into();
            } else if subtype == "huddle_thread" {
                record.body = "Huddle".into();
            }
        }
        source.add(self.chat, &record)?;
        let about = Record { target: key, ..base };
        if !self.has_pins && items(&message["pinned_to"]).next().is_some() {
            let actor = source.known(text(&message["pinned_info"]["pinned_by"])).unwrap_or(actor);
            source.add(self.chat, &Record { kind: Kind::Pin.into(), actor, ..about.clone() })?;
        }
        items(&message["reactions"]).try_for_each(|reaction| self.add_reactions(source, reaction, &about))
    }

    /// Slack does not export the times of reactions, so they get that of their message.
    fn add_reactions(&self, source: &mut Source, reaction: &Value, about: &Record) -> Result<()> {
        let emoji = slack::emoji(text(&reaction["name"]));
        for user in items(&reaction["users"]) {
            let Some(emoji) = &emoji else {
                source.report.leave_out(Item::Reaction, about.place, "it is a custom emoji")?;
                continue;
            };
            let actor = person(source, text(user), about.place);
            source.add(
                self.chat,
                &Record { kind: Kind::Reaction.into(), actor, body: emoji.clone().into(), ..about.clone() },
            )?;
        }
        if reaction["count"].as_u64() > Some(items(&reaction["users"]).count() as u64) {
            source.report.leave_out(
                Item::Reaction,
                about.place,
                "the export does not name all who have reacted",
            )?;
        }
        Ok(())
    }

    /// Renders a message like the post of a webhook.
    fn render(&self, source: &mut Source, message: &mut Value, place: Place) -> Option<slack::Message> {
        let [own, mut blocks, mut attachments] =
            ["text", "blocks", "attachments"].map(|field| message[field].take());
        // Slack's editor stores a text twice, and the plain form keeps more of its markup. A preview repeats a link of the text.
        if let Some(blocks) = blocks.as_array_mut().filter(|_| !text(&own).is_empty()) {
            blocks.retain(|block| block["type"] != "rich_text");
        }
        if let Some(attachments) = attachments.as_array_mut() {
            attachments.retain(|it| it["from_url"].is_null() || it["is_share"] == true);
        }
        if items(&blocks).chain(items(&attachments)).next().is_none() && message["mrkdwn"] != false {
            return slack::render_text(&self.resolved(source, text(&own), place));
        }
        let mut payload = json!({ "mrkdwn": message["mrkdwn"] });
        for (field, mut value) in [("text", own), ("blocks", blocks), ("attachments", attachments)] {
            self.resolve(source, &mut value, place);
            payload[field] = value;
        }
        slack::render_whole(&payload, 0)
    }

    /// Replaces the ids of people and channels. The parser of JSON limits the depth.
    fn resolve(&self, source: &mut Source, value: &mut Value, place: Place) {
        match value {
            Value::String(text) if text.contains('<') => *text = self.resolved(source, text, place),
            Value::Array(items) => items.iter_mut().for_each(|item| self.resolve(source, item, place)),
            Value::Object(fields) => {
                fields.values_mut().for_each(|field| self.resolve(source, field, place));
                if let Some(user) = fields.get_mut("user_id")
                    && let Some(number) = source.known(text(user))
                {
                    *user = placeholder(number).into();
                }
            }
            _ => {}
        }
    }

    fn resolved(&self, source: &mut Source, text: &str, place: Place) -> String {
        let mut convert = |part: &str, is_in_code: bool| {
            let (within, after) = part.split_once('>')?;
            let (target, label) = within.split_once('|').unwrap_or((within, ""));
            let is_id =
                |id: &&str| id.starts_with(['U', 'W']) && id.bytes().all(|byte| byte.is_ascii_alphanumeric());
            if let Some(id) = target.strip_prefix('@').filter(is_id) {
                return Some(format!("@{}{after}", placeholder(person(source, id, place))));
            }
            // Slack makes links of addresses and telephone numbers as they are typed, even in code.
            let is_typed =
                target.starts_with(char::is_alphabetic) && target.contains(':') && target.ends_with(label);
            if target.starts_with("tel:") || (is_in_code && is_typed) {
                return Some(format!("{}{after}", if label.is_empty() { target } else { label }));
            }
            let id = target.strip_prefix('#')?;
            let name =
                self.channels.get(id).map(String::as_str).or(Some(label).filter(|label| !label.is_empty()));
            Some(format!("#{}{after}", name.unwrap_or(id)))
        };
        let mut parts = text.split('<');
        let mut out = parts.next().unwrap_or_default().to_owned();
        let mut backticks = out.matches('`').count();
        for part in parts {
            out += &convert(part, backticks % 2 == 1).unwrap_or_else(|| format!("<{part}"));
            backticks += part.matches('`').count();
        }
        out
    }

    /// Old exports have `file`, also in the messages that only comment on one.
    fn files(&self, source: &mut Source, message: &Value, place: Place) -> Result<Vec<Attachment>> {
        let old =
            Some(&message["file"]).filter(|file| file.is_object() && message["subtype"] == "file_share");
        let forwarded = items(&message["attachments"]).filter(|it| it["is_share"] == true);
        let mut files = Vec::new();
        for file in
            old.into_iter().chain([message].into_iter().chain(forwarded).flat_map(|it| items(&it["files"])))
        {
            let name = first([&file["name"], &file["title"]]);
            if name.is_empty() {
                source.report.leave_out(Item::File, place, "it was deleted, or Slack's plan hides it")?;
                continue;
            }
            let is_external = file["is_external"] == true;
            let url = first([&file["url_private_download"], &file["url_private"]]);
            files.push(Attachment {
                name: name.to_owned(),
                entry: self.stored(text(&file["id"]), name),
                url: if is_external { String::new() } else { url.to_owned() },
                link: if is_external { url } else { text(&file["permalink"]) }.to_owned(),
                size: file["size"].as_u64(),
                ..Attachment::default()
            });
        }
        Ok(files)
    }

    /// Returns where a tool has put a file, if one has. Tools change the characters that a file system refuses.
    fn stored(&self, id: &str, name: &str) -> String {
        let starts = [format!("{}__uploads/{id}/", self.root), format!("{}attachments/{id}-", self.folder)];
        let found = starts.iter().find_map(|start| self.archive.only(start));
        found.map_or_else(|| format!("{}{name}", starts[0]), str::to_owned)
    }
}

/// A bot may have only an id, and may give another name with each message.
fn sender(source: &mut Source, message: &Value, place: Place) -> PersonNo {
    let user = first([&message["user"], &message["comment"]["user"], &message["file"]["user"]]);
    let name = first([&message["username"], &message["bot_profile"]["name"]]);
    if user.is_empty() || (message["subtype"] == "bot_message" && source.known(user).is_none()) {
        let shown = if name.is_empty() { "integration" } else { name };
        return bot(source, (text(&message["bot_id"]), name), shown, place);
    }
    let profile = &message["user_profile"];
    source.person(user, place, || stranger(user, text(&profile["name"]), text(&profile["real_name"])))
}

fn bot(source: &mut Source, (id, stated_name): (&str, &str), name: &str, place: Place) -> PersonNo {
    let id = format!("bot {id} {stated_name}");
    source.person(&id, place, || Person { is_bot: true, ..stranger(&id, name, name) })
}

/// Returns the person with an id. The list of people may lack them.
pub(super) fn person(source: &mut Source, id: &str, place: Place) -> PersonNo {
    source.person(id, place, || stranger(id, "", ""))
}

fn stranger(id: &str, name: &str, display_name: &str) -> Person {
    let is_bot = id == "USLACKBOT";
    let name = [name, if is_bot { "slackbot" } else { id }].into_iter().find(|name| !name.is_empty());
    Person {
        source: format!("slack {id}"),
        name: name.unwrap_or_default().to_owned(),
        display_name: display_name.to_owned(),
        is_bot,
        is_disabled: true,
        ..Person::default()
    }
}

/// Reads seconds with a fraction exactly, because such a time is also the id of a message.
pub(super) fn microseconds(time: &Value) -> Option<u64> {
    let text = time.as_str().map_or_else(|| time.to_string(), str::to_owned);
    let (seconds, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let fraction: u64 = format!("{fraction:0<6.6}").parse().ok()?;
    Some(u64::from(seconds.parse::<u32>().ok()?) * 1_000_000 + fraction).filter(|time| *time > 0)
}
