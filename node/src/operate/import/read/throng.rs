//! The folder that `throng export` writes (docs/use/export.md). Its messages have their last texts already.

use std::collections::HashMap;

use anyhow::{Context, Result, bail, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;
use throng_ops::import::Person;
use throng_wire::attributes::{File, HERE, SILENT};
use throng_wire::event::{Membership, Restriction, Standing};
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::{Attributes, ChannelId, MemberNo, Rules, ServerTs, Tenant, UserId};

use super::json::{Files, items, required, text};
use super::throng_presence::Presence;
use crate::operate::import::report::{Item, Place};
use crate::operate::import::source::{Attachment, Chat, Kind, PersonNo, Record, Source};
use crate::operate::import::text::with_placeholders;

pub(super) fn read(files: &mut Files<'_>, root: &str) -> Result<()> {
    let is_complete = files.archive.size(&format!("{root}COMPLETE")).is_some();
    ensure!(
        is_complete,
        "the file COMPLETE is missing, so the export has not finished; run `throng export` again"
    );
    files.lines(&format!("{root}export.json"), |source, manifest, _| {
        ensure!(manifest["format"] == 1, "the format is {}, and only 1 is known", manifest["format"]);
        source.tenant = Tenant(serde_json::from_value(manifest["tenant"].clone())?);
        Ok(())
    })?;
    let mut channels = Vec::new();
    files.lines(&format!("{root}channels.jsonl"), |_, channel, place| {
        channels
            .push((chat(&channel, place)?, channel["head"].as_u64().context("the record lacks \"head\"")?));
        Ok(())
    })?;
    channels.into_iter().try_for_each(|(chat, head)| read_chat(files, root, chat, head))
}

fn chat(channel: &Value, place: Place) -> Result<Chat> {
    let id: ChannelId = required(channel, "id")?.parse()?;
    let class = match required(channel, "class")? {
        "direct" => ChannelClass::Direct,
        "group" => ChannelClass::Group,
        "open" => ChannelClass::Open,
        other => bail!("the class {other:?} is unknown"),
    };
    let settings = &channel["settings"];
    let mut chat = Chat::new(id, class, place);
    chat.has_roles = true;
    chat.settings.name = text(&settings["name"]).into();
    chat.settings.topic = text(&settings["topic"]).into();
    chat.settings.avatar =
        Some(text(&settings["avatar"])).filter(|it| !it.starts_with("blob:")).unwrap_or_default().into();
    chat.settings.is_listed = settings["listed"] == true && class == ChannelClass::Open;
    let lowest =
        |field: &str, default| role(&settings[field]).filter(|role| *role > Role::Reader).unwrap_or(default);
    chat.settings.rules = Rules {
        post: lowest("post", Rules::DEFAULT.post),
        add: lowest("add", Rules::DEFAULT.add),
        mention_all: lowest("mention_all", Rules::DEFAULT.mention_all),
        rename: lowest("rename", Rules::DEFAULT.rename),
        slow_mode_s: settings["slow_mode_s"]
            .as_u64()
            .unwrap_or(0)
            .min(throng_wire::limits::SLOW_MODE_S_MAX.into()) as u32,
        hides_history: settings["hide_history"] == true,
        is_archived: settings["archived"] == true,
    };
    Ok(chat)
}

fn role(name: &Value) -> Option<Role> {
    let roles =
        [("reader", Role::Reader), ("member", Role::Member), ("admin", Role::Admin), ("owner", Role::Owner)];
    roles.into_iter().find(|(known, _)| name == known).map(|(_, role)| role)
}

fn read_chat(files: &mut Files<'_>, root: &str, mut chat: Chat, head: u64) -> Result<()> {
    let folder = format!("{root}channels/{}", chat.id);
    let mut members = Vec::new();
    files.lines(&format!("{folder}/members.jsonl"), |_, member, place| {
        members.push((member, place));
        Ok(())
    })?;
    let events = format!("{folder}/events.jsonl");
    let reason = if chat.id.is_encrypted() {
        Some("it is of an encrypted chat")
    } else {
        let is_notifier =
            |(member, _): &(Value, Place)| member["user"] == throng_database::NOTIFIER.to_string();
        members.iter().any(is_notifier).then_some("it is of the notices of the other server")
    };
    if let Some(reason) = reason {
        files.source.report.leave_out(Item::Chat, chat.place, reason)?;
        return files.lines(&events, |source, event, place| {
            source.report.leave_out(
                if event["kind"] == "message" { Item::Message } else { Item::Other },
                place,
                reason,
            )
        });
    }
    let mut people = HashMap::new();
    for (member, place) in members {
        let number =
            person(files.source, &member, place).with_context(|| files.source.report.describe(place))?;
        people.insert(member["member"].as_u64().unwrap_or(0), number);
        if member["present"] == true {
            chat.members.insert(number, role(&member["role"]).unwrap_or(Role::Member));
        }
    }
    let chat = files.source.add_chat(chat);
    let mut reader =
        Events { root, chat, people, last: None, has_hidden: false, presence: Presence::default() };
    files.lines(&events, |source, event, place| reader.add(source, &event, place))?;
    // Retention may have dropped all events.
    ensure!(
        reader.last.is_none_or(|last| last == head),
        "{events:?} is cut off: it should end with event {head}"
    );
    reader.presence.correct(files.source, chat, &reader.people)
}

fn person(source: &mut Source, member: &Value, place: Place) -> Result<PersonNo> {
    let id = required(member, "user")?;
    id.parse::<UserId>()?;
    let has_accounts = source.tenant == throng_database::ACCOUNTS_TENANT;
    Ok(source.person(id, place, || Person {
        source: format!("throng {id}"),
        user: Some(id.to_owned()),
        name: if has_accounts { text(&member["name"]) } else { "" }.to_owned(),
        display_name: text(&member["display_name"]).to_owned(),
        address: None,
        is_bot: member["bot"] == true,
        is_disabled: member["disabled"] == true,
        is_guest: member["guest"] == true,
    }))
}

struct Events<'a> {
    root: &'a str,
    chat: usize,
    /// By the numbers of the members.
    people: HashMap<u64, PersonNo>,
    last: Option<u64>,
    /// Whether an event has changed `hide_history`.
    has_hidden: bool,
    presence: Presence,
}

impl Events<'_> {
    fn add(&mut self, source: &mut Source, event: &Value, place: Place) -> Result<()> {
        let number =
            |field: &str| event[field].as_u64().with_context(|| format!("the event lacks \"{field}\""));
        let key = number("seq")?;
        ensure!(
            self.last.replace(key).is_none_or(|last| key.checked_sub(last) == Some(1)),
            "the event before {key} is missing"
        );
        let sender = self.people.get(&number("sender")?).copied();
        let actor = event["user"].as_str().map_or(sender, |user| source.known(user));
        let mut record = Record {
            place,
            time_us: number("ts")?.saturating_mul(1_000),
            actor: actor.context("members.jsonl lacks the member of this event")?,
            key,
            target: number("target").or(number("thread")).unwrap_or(0),
            is_undone: event["added"] == false,
            body: text(&event["text"]).into(),
            ..Record::default()
        };
        self.presence.note(text(&event["kind"]), &record);
        let settings = &event["settings"];
        let kind = match text(&event["kind"]) {
            "message" if event["state"] == "erased" => Kind::Deleted,
            "message" => self.fill_message(source, &mut record, event).map(|()| Kind::Message)?,
            "reaction" => Kind::Reaction,
            "pin" => Kind::Pin,
            "joined" => Kind::Join,
            "left" => Kind::Leave,
            "role" => {
                record.body = standing(event).encode().into();
                Kind::Role
            }
            "settings" if settings["hide_history"].is_boolean() || settings["history_from"].is_u64() => {
                return self.add_hiding(source, record, settings);
            }
            "edit" | "delete" | "settings" => {
                return source.report.leave_out(
                    Item::Other,
                    place,
                    "its message or chat is imported as it is now",
                );
            }
            _ => return source.report.leave_out(Item::Other, place, "it is about a call or an invitation"),
        };
        source.add(self.chat, &Record { kind: kind.into(), ..record })
    }

    /// These settings decide what later members can read, so they keep their place. One event may change both.
    fn add_hiding(&mut self, source: &mut Source, record: Record, settings: &Value) -> Result<()> {
        if let Some(target) = settings["history_from"].as_u64() {
            source.add(self.chat, &Record { kind: Kind::HideEarlier.into(), target, ..record.clone() })?;
        }
        let Some(is_hidden) = settings["hide_history"].as_bool() else { return Ok(()) };
        if !std::mem::replace(&mut self.has_hidden, true) {
            source.chats[self.chat].settings.rules.hides_history = !is_hidden;
        }
        source.add(self.chat, &Record { kind: Kind::Hide.into(), is_undone: !is_hidden, ..record })
    }

    fn fill_message(&self, source: &Source, record: &mut Record, event: &Value) -> Result<()> {
        record.quote = event["reply_to"].as_u64().unwrap_or(0);
        record.is_also_in_chat = event["also_in_chat"] == true;
        record.is_edited = event["state"] == "edited";
        record.is_notice = event["system"] == true;
        record.mentions_all = items(&event["mentions"]).any(|member| member == 0);
        record.mentions =
            items(&event["mentions"]).filter_map(|it| self.people.get(&it.as_u64()?)).copied().collect();
        let named = |name: &str| {
            record
                .mentions
                .iter()
                .copied()
                .find(|it| !name.is_empty() && source.people[*it as usize].0.name == name)
        };
        record.body = match bytes(&event["data"])? {
            Some(data) => data,
            None => with_placeholders(text(&event["text"]), named).into(),
        };
        let flags =
            [(SILENT, "silent"), (HERE, "here")].into_iter().filter(|(_, field)| event[field] == true);
        let mut attributes = Vec::from_iter(flags.map(|(id, _)| (id, Vec::new())));
        for (id, value) in event["attributes"].as_object().into_iter().flatten() {
            let id = id.parse().ok().filter(|id| *id >= throng_wire::attributes::APPLICATION_ATTRIBUTE_MIN);
            attributes.extend(id.zip(bytes(value)?));
        }
        record.attributes = Attributes::new(attributes.iter().map(|(id, value)| (*id, &value[..])))?
            .as_ref()
            .as_bytes()
            .into();
        record.files = items(&event["files"]).map(|file| self.attachment(file)).collect::<Result<_>>()?;
        Ok(())
    }

    fn attachment(&self, file: &Value) -> Result<Attachment> {
        let described = File {
            name: file["name"].as_str().map(str::to_owned),
            media_type: file["type"].as_str().map(str::to_owned),
            size: file["size"].as_u64(),
            width: file["width"].as_u64(),
            height: file["height"].as_u64(),
            placeholder: bytes(&file["placeholder"])?,
            duration_ms: file["duration_ms"].as_u64(),
            waveform: bytes(&file["waveform"])?,
            is_poster: file["is_poster"] == true,
            ..File::default()
        };
        Ok(Attachment {
            name: text(&file["name"]).to_owned(),
            entry: format!("{}{}", self.root, text(&file["path"])),
            description: Some(described.description()?.as_ref().as_bytes().into()),
            sha256: text(&file["sha256"]).to_owned(),
            ..Attachment::default()
        })
    }
}

/// The member is filled in once its number is known.
fn standing(event: &Value) -> Standing {
    let until = |field: &str| event[field].as_u64().map(ServerTs);
    let restriction =
        until("banned_until").map(Restriction::Banned).or(until("muted_until").map(Restriction::Muted));
    Standing {
        member: Membership { user: UserId::NIL, member: MemberNo(1) },
        role: role(&event["role"]).unwrap_or(Role::Reader),
        restriction: restriction.unwrap_or(Restriction::None),
    }
}

fn bytes(base64: &Value) -> Result<Option<Vec<u8>>> {
    Ok(base64.as_str().map(|text| STANDARD.decode(text)).transpose()?)
}
