//! Mattermost's bulk export: one file of JSON Lines, with teams, channels and people before the posts. Posts have no ids, and
//! come in any order.

use std::collections::{BTreeSet, HashMap};
use std::io::Read;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_api_core::slack;
use throng_ops::import::Person;
use throng_runtime::text::decode_lossy;
use throng_wire::frame::{ChannelClass, Role};

use super::json::{Files, first, items, required, text, topic};
use crate::operate::import::archive::Archive;
use crate::operate::import::report::{Fate, Item, Place};
use crate::operate::import::source::{Attachment, Chat, Kind, PersonNo, Record, Source, group_id};
use crate::operate::import::text::{cleaned, mentioned, with_placeholders};

/// The first line has a few fields about the export.
const FIRST_LINE_BYTES_MAX: u64 = 64 << 10;

pub(super) fn is_export(archive: &Archive, name: &str) -> bool {
    let is_version = |file: &mut dyn Read| {
        let mut start = Vec::new();
        file.take(FIRST_LINE_BYTES_MAX).read_to_end(&mut start)?;
        let (start, _) = decode_lossy(&start);
        let line = start.trim_start().lines().next().unwrap_or_default();
        Ok(serde_json::from_str::<Value>(line)?["type"] == "version")
    };
    archive.read(name, is_version).unwrap_or(false)
}

/// The length of Mattermost's ids.
const ID_BYTES: usize = 26;

struct Reader<'a> {
    archive: &'a Archive,
    root: &'a str,
    teams: HashMap<String, Team>,
    /// By team and name.
    channels: HashMap<(String, String), usize>,
    conversations: HashMap<BTreeSet<PersonNo>, usize>,
    posts: u64,
}

#[derive(Default)]
struct Team {
    title: String,
    /// Whether every account may join it.
    is_open: bool,
    members: BTreeSet<PersonNo>,
}

pub(super) fn read(files: &mut Files<'_>, root: &str, name: &str) -> Result<()> {
    let mut reader = Reader {
        archive: files.archive,
        root,
        teams: HashMap::new(),
        channels: HashMap::new(),
        conversations: HashMap::new(),
        posts: 0,
    };
    files.lines(name, |source, line, place| reader.line(source, &line, place))?;
    reader.separate_teams(files.source);
    files.source.appoint_owners();
    Ok(())
}

impl Reader<'_> {
    fn line(&mut self, source: &mut Source, line: &Value, place: Place) -> Result<()> {
        let kind = required(line, "type")?;
        let it = &line[kind];
        match kind {
            "version" => ensure!(*it == 1, "the version of the export is {it}, and only 1 is known"),
            "team" => {
                let team = self.teams.entry(required(it, "name")?.to_owned()).or_default();
                team.title = first([&it["display_name"], &it["name"]]).to_owned();
                team.is_open = it["allow_open_invite"] == true && text(&it["allowed_domains"]).is_empty();
            }
            "channel" => self.add_channel(source, it, place)?,
            "user" | "bot" => {
                // In older exports, a bot differs from a person only by this address.
                let is_bot = kind == "bot" || text(&it["email"]).ends_with("@localhost");
                self.add_person(source, it, is_bot, place)?;
            }
            "direct_channel" => {
                let participants = items(&it["participants"]).map(|it| &it["username"]);
                let members = people(source, items(&it["members"]).chain(participants), place);
                self.conversation(source, members, place);
            }
            "post" => {
                let channel = (required(it, "team")?.to_owned(), required(it, "channel")?.to_owned());
                let chat = *self.channels.entry(channel).or_insert_with_key(|channel| {
                    let mut chat =
                        Chat::new(group_id(&format!("unknown {channel:?}")), ChannelClass::Group, place);
                    chat.fate = Fate::LeftOut("the export has posts, but not their channel");
                    source.add_chat(chat)
                });
                self.add_post(source, (chat, None), it, place)?;
            }
            "direct_post" => {
                let members = members_of(source, it, place);
                let chat = self.conversation(source, members, place);
                self.add_post(source, (chat, None), it, place)?;
            }
            _ => {
                source.report.leave_out(Item::Other, place, "Throng has no custom emoji, roles or schemes")?
            }
        }
        Ok(())
    }

    fn add_channel(&mut self, source: &mut Source, channel: &Value, place: Place) -> Result<()> {
        let name = (required(channel, "team")?.to_owned(), required(channel, "name")?.to_owned());
        let class = if channel["type"] == "O" { ChannelClass::Open } else { ChannelClass::Group };
        let mut chat = Chat::new(group_id(&format!("mattermost {name:?}")), class, place);
        chat.settings.name = first([&channel["display_name"], &channel["name"]]).into();
        chat.settings.topic = topic([&channel["header"], &channel["purpose"]]);
        chat.settings.rules.is_archived = channel["deleted_at"].as_u64() > Some(0);
        self.channels.insert(name, source.add_chat(chat));
        Ok(())
    }

    fn add_person(&mut self, source: &mut Source, user: &Value, is_bot: bool, place: Place) -> Result<()> {
        let name = required(user, "username")?.to_lowercase();
        let has_role = |of: &Value, role: &str| text(&of["roles"]).split(' ').any(|it| it == role);
        let full_name = json!(format!("{} {}", text(&user["first_name"]), text(&user["last_name"])));
        let number = source.person(&name, place, || Person {
            // A name alone could be that of another person on another server.
            source: format!("mattermost {name} {}", text(&user["email"])),
            user: None,
            name: name.clone(),
            display_name: first([&full_name, &user["display_name"], &user["nickname"], &user["username"]])
                .trim()
                .to_owned(),
            address: user["email"].as_str().map(str::to_owned),
            is_bot,
            is_disabled: user["delete_at"].as_u64() > Some(0) || (!is_bot && user["email"].is_null()),
            is_guest: has_role(user, "system_guest")
                || items(&user["teams"]).any(|team| has_role(team, "team_guest")),
        });
        for team in items(&user["teams"]) {
            self.teams.entry(text(&team["name"]).to_owned()).or_default().members.insert(number);
            for channel in items(&team["channels"]) {
                let role = if has_role(channel, "channel_admin") { Role::Admin } else { Role::Member };
                if let Some(&chat) =
                    self.channels.get(&(text(&team["name"]).to_owned(), text(&channel["name"]).to_owned()))
                {
                    source.chats[chat].members.insert(number, role);
                }
            }
        }
        Ok(())
    }

    /// Returns the chat of some people. The export may list it twice, or not at all.
    fn conversation(&mut self, source: &mut Source, members: BTreeSet<PersonNo>, place: Place) -> usize {
        *self.conversations.entry(members).or_insert_with_key(|members| {
            let sources =
                BTreeSet::from_iter(members.iter().map(|number| &source.people[*number as usize].0.source));
            let id = group_id(&format!("{sources:?}"));
            let chat = source.conversation(id, &Vec::from_iter(members.iter().copied()), place);
            source.add_chat(chat)
        })
    }

    /// Adds a post, or a reply to the `first` one of a thread. Nothing can be earlier than the post that it is about.
    fn add_post(
        &mut self,
        source: &mut Source,
        (chat, first): (usize, Option<&Record>),
        post: &Value,
        place: Place,
    ) -> Result<()> {
        let time_of = |it: &Value| it["create_at"].as_u64().map(|ms| ms.saturating_mul(1_000));
        let time_us = time_of(post).context("a post lacks a time in \"create_at\"")?;
        let name = required(post, "user")?;
        self.posts += 1;
        let mut record = Record {
            place,
            kind: kind_of(post, name).into(),
            time_us: time_us.max(first.map_or(0, |first| first.time_us)),
            actor: sender(source, post, place),
            key: self.posts,
            target: first.map_or(0, |first| first.key),
            is_edited: post["edit_at"].as_u64() > Some(0),
            is_notice: text(&post["type"]).starts_with("system_"),
            files: items(&post["attachments"]).map(|file| self.attachment(text(&file["path"]))).collect(),
            ..Record::default()
        };
        set_text(source, &mut record, post);
        source.add(chat, &record)?;
        let about = Record {
            place,
            time_us: record.time_us,
            actor: record.actor,
            target: record.key,
            ..Record::default()
        };
        if post["is_pinned"] == true {
            source.add(chat, &Record { kind: Kind::Pin.into(), ..about.clone() })?;
        }
        for reaction in items(&post["reactions"]) {
            let Some(emoji) = slack::emoji(text(&reaction["emoji_name"])) else {
                source.report.leave_out(Item::Reaction, place, "it is a custom emoji")?;
                continue;
            };
            let actor = person(source, text(&reaction["user"]), place);
            let time_us = time_of(reaction).unwrap_or(0).max(about.time_us);
            source.add(
                chat,
                &Record { kind: Kind::Reaction.into(), actor, time_us, body: emoji.into(), ..about.clone() },
            )?;
        }
        items(&post["replies"])
            .try_for_each(|reply| self.add_post(source, (chat, first.or(Some(&record))), reply, place))
    }

    fn attachment(&self, path: &str) -> Attachment {
        let entry = format!("{}data/{}", self.root, path.strip_prefix("data/").unwrap_or(path));
        let (folder, name) = entry.rsplit_once('/').unwrap_or_default();
        // Unpacking may garble a name, but the folder is named after the file's id.
        let is_id = |part: &str| part.len() == ID_BYTES && part.bytes().all(|it| it.is_ascii_alphanumeric());
        let is_own_folder = folder.rsplit('/').next().is_some_and(is_id);
        let found = is_own_folder.then(|| self.archive.only(&format!("{folder}/"))).flatten();
        Attachment {
            name: name.to_owned(),
            entry: found.unwrap_or(&entry).to_owned(),
            ..Attachment::default()
        }
    }

    /// Throng has no teams. With several, a channel is named after its team, and stays open only if everyone could get in.
    fn separate_teams(&self, source: &mut Source) {
        let is_colleague = |person: &Person| !person.is_bot && !person.is_disabled && !person.is_guest;
        let colleagues = BTreeSet::from_iter(
            (0..).zip(&source.people).filter(|(_, it)| is_colleague(&it.0)).map(|it| it.0),
        );
        for ((team, _), &chat) in &self.channels {
            let Some(team) = self.teams.get(team).filter(|_| self.teams.len() > 1) else { continue };
            let chat = &mut source.chats[chat];
            chat.settings.name = format!("{} / {}", team.title, chat.settings.name).into();
            if chat.class == ChannelClass::Open && !team.is_open && !team.members.is_superset(&colleagues) {
                chat.keep_to_its_team();
            }
        }
    }
}

/// Old exports do not mark the notices of people who join and leave.
fn kind_of(post: &Value, name: &str) -> Kind {
    let is_bare =
        ["replies", "reactions", "attachments"].iter().all(|field| items(&post[field]).next().is_none());
    let unmarked = text(&post["message"]).strip_prefix(name).filter(|_| post["type"].is_null());
    match (text(&post["type"]), unmarked) {
        _ if !is_bare => Kind::Message,
        ("system_join_channel" | "system_guest_join_channel" | "system_join_team", _) => Kind::Join,
        ("system_leave_channel" | "system_leave_team", _) => Kind::Leave,
        (_, Some(" joined the channel." | " joined the team.")) => Kind::Join,
        (_, Some(" left the channel." | " left the team.")) => Kind::Leave,
        _ => Kind::Message,
    }
}

/// The text is Markdown already. The attachments of a webhook have Slack's form.
fn set_text(source: &Source, record: &mut Record, post: &Value) {
    let own = with_placeholders(text(&post["message"]), |name| {
        record.mentions_all |= ["all", "channel", "here"].contains(&name);
        source.known(name)
    });
    let attached = Some(&post["props"]["attachments"]).filter(|it| !it.is_null());
    let attached =
        attached.and_then(|it| slack::render_whole(&json!({ "attachments": it }), 0)).map(|it| it.text);
    let parts =
        [slack::with_emoji_in_prose(&own)].into_iter().chain(attached).filter(|part| !part.is_empty());
    record.mentions = mentioned(&own);
    record.body = cleaned(&Vec::from_iter(parts).join("\n\n")).into();
}

/// The post of a webhook has its creator as the user.
fn sender(source: &mut Source, post: &Value, place: Place) -> PersonNo {
    let props = &post["props"];
    if props["from_webhook"] != "true" {
        return person(source, text(&post["user"]), place);
    }
    let name =
        first([&props["override_username"], &props["webhook_display_name"], &json!("webhook")]).to_owned();
    let id = format!("webhook {name}");
    source.person(&id, place, || Person { is_bot: true, ..stranger(&id, &name) })
}

/// Exports may lack former staff among the members of a direct chat, or all of them. Its two people may both have written.
fn members_of(source: &mut Source, post: &Value, place: Place) -> BTreeSet<PersonNo> {
    let listed = people(source, items(&post["channel_members"]), place);
    if listed.len() >= 2 {
        return listed;
    }
    let writers = [post].into_iter().chain(items(&post["replies"])).map(|it| &it["user"]);
    let all = &people(source, writers, place) | &listed;
    if all.len() == 2 { all } else { listed }
}

fn people<'a>(
    source: &mut Source,
    names: impl Iterator<Item = &'a Value>,
    place: Place,
) -> BTreeSet<PersonNo> {
    names.map(|name| person(source, text(name), place)).collect()
}

/// Returns the person with a name. The export may lack them.
fn person(source: &mut Source, name: &str, place: Place) -> PersonNo {
    let name = name.to_lowercase();
    source.person(&name, place, || stranger(&name, &name))
}

fn stranger(id: &str, name: &str) -> Person {
    let display_name = name.to_owned();
    Person {
        source: format!("mattermost {id}"),
        name: name.to_owned(),
        display_name,
        is_disabled: true,
        ..Person::default()
    }
}
