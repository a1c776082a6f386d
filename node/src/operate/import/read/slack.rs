//! Slack's export: lists of people and conversations, and a folder for each conversation with a file for each day.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use anyhow::{Result, bail, ensure};
use serde_json::Value;
use throng_api_core::slack;
use throng_wire::frame::{ChannelClass, Role};

use super::json::{Files, first, items, required, text, topic};
use super::slack_message::{Conversation, microseconds, person};
use super::slack_people::{infer_members, read_people};
use crate::operate::import::archive::normal;
use crate::operate::import::report::{Item, Place};
use crate::operate::import::source::{Chat, Kind, Record, Source, group_id};

/// The lists of conversations. `None` is for those without a name.
const LISTS: [(&str, Option<ChannelClass>); 4] = [
    ("channels.json", Some(ChannelClass::Open)),
    ("groups.json", Some(ChannelClass::Group)),
    ("mpims.json", None),
    ("dms.json", None),
];

/// Enterprise Grid has a folder below `teams` for each workspace, which looks like an export.
pub(super) fn read(files: &mut Files<'_>, root: &str, users: &str) -> Result<()> {
    let archive = files.archive;
    let teams = format!("{root}teams/");
    let workspaces = archive.names(&teams).filter_map(|name| name.strip_suffix("channels.json"));
    let roots = Vec::from_iter([root].into_iter().chain(workspaces.filter(|folder| folder.ends_with('/'))));
    let lists = roots.iter().map(|root| format!("{root}users.json")).chain([users.to_owned()]);
    read_people(files, &BTreeSet::from_iter(lists.filter(|name| archive.size(name).is_some())))?;
    let mut folders = BTreeMap::new();
    let mut names = HashMap::new();
    let mut without_members = Vec::new();
    for (root, (list, class)) in roots.iter().flat_map(|root| LISTS.map(|list| (root, list))) {
        let list = format!("{root}{list}");
        if archive.size(&list).is_some() {
            files.list(&list, |source, entry, place| {
                let id = required(&entry, "id")?;
                let folder = normal(&format!("{root}{}/", first([&entry["name"], &entry["id"]])));
                names.insert(id.to_owned(), text(&entry["name"]).to_owned());
                // Some tools put all conversations into one list.
                let class = class.filter(|_| entry["is_im"] != true && entry["is_mpim"] != true);
                let chat = add_chat(source, (&entry, class), place)?;
                if items(&entry["members"]).next().is_none() {
                    without_members.push(chat);
                }
                if class == Some(ChannelClass::Open) && roots.len() > 2 {
                    source.chats[chat].keep_to_its_team();
                }
                folders.insert(folder, (chat, entry["pins"].is_array()));
                Ok(())
            })?;
        }
    }
    ensure!(
        !files.source.chats.is_empty(),
        "it has {users:?}, but no conversation in channels.json or dms.json"
    );
    read_days(files, root, &folders, &names)?;
    without_members.into_iter().for_each(|chat| infer_members(files.source, chat));
    files.source.appoint_owners();
    Ok(())
}

/// `folders` has the chat of each, and whether its pins are known.
fn read_days(
    files: &mut Files<'_>,
    root: &str,
    folders: &BTreeMap<String, (usize, bool)>,
    channels: &HashMap<String, String>,
) -> Result<()> {
    let archive = files.archive;
    let may_be_garbled = folders
        .keys()
        .find(|folder| !folder[root.len()..].is_ascii() && archive.names(folder).next().is_none());
    for name in archive.names(root).filter(|name| name.ends_with(".json")) {
        let (folder, file) = name.split_at(name.rfind('/').map_or(0, |at| at + 1));
        let is_day =
            file.len() == "2016-01-14.json".len() && file.starts_with(|first: char| first.is_ascii_digit());
        match folders.get(folder) {
            Some(&(chat, has_pins)) if is_day => {
                let conversation = Conversation { chat, has_pins, archive, root, folder, channels };
                files.list(name, |source, message, place| conversation.add(source, message, place))?;
            }
            Some(_) => {
                let place = Place { file: files.source.report.file(name), line: 1 };
                files.source.report.leave_out(Item::Other, place, "the file is not named after a day")?;
            }
            None if !is_day || folder.contains("__uploads/") || folder.ends_with("/attachments/") => {}
            None => {
                // The comments on a canvas have a folder such as `FC:F123:Title`.
                if let Some(listed) =
                    may_be_garbled.filter(|_| !folder.split('/').any(|it| it.starts_with("FC")))
                {
                    bail!(
                        "no list has the conversation of the folder {folder:?}, and the folder {listed:?} is missing; \
                         unpacking can garble names, so give the original zip file, or rename or remove that folder"
                    );
                }
                files.list(name, |source, _, place| {
                    source.report.leave_out(
                        Item::Message,
                        place,
                        "no list of the export has its conversation",
                    )
                })?;
            }
        }
    }
    Ok(())
}

fn add_chat(
    source: &mut Source,
    (entry, class): (&Value, Option<ChannelClass>),
    place: Place,
) -> Result<usize> {
    let id = group_id(&format!("slack {}", entry["id"]));
    // Slack's API names only the other person of a direct chat.
    let other = Some(&entry["user"]).filter(|id| class.is_none() && !text(id).is_empty());
    let members =
        Vec::from_iter(items(&entry["members"]).chain(other).map(|id| person(source, text(id), place)));
    let mut chat = match class {
        None => source.conversation(id, &members, place),
        Some(class) => {
            let mut chat =
                Chat::new(id, if entry["is_private"] == true { ChannelClass::Group } else { class }, place);
            let creator = source.known(text(&entry["creator"]));
            let role = |number| if Some(number) == creator { Role::Owner } else { Role::Member };
            chat.members = members.into_iter().map(|number| (number, role(number))).collect();
            chat.settings.name = required(entry, "name")?.into();
            let topic = topic([&entry["topic"]["value"], &entry["purpose"]["value"]]);
            let rendered = slack::render_text(&topic);
            chat.settings.topic = rendered.map(|message| message.text).unwrap_or_default().into();
            chat
        }
    };
    chat.created_us = microseconds(&entry["created"]);
    chat.settings.rules.is_archived = entry["is_archived"] == true && class.is_some();
    let chat = source.add_chat(chat);
    for pin in items(&entry["pins"]) {
        match microseconds(&pin["id"]) {
            Some(target) => {
                let actor = person(source, text(&pin["user"]), place);
                // The time of a pin has no fraction, and its message is read later.
                let time_us = microseconds(&pin["created"]).unwrap_or(0).max(target + 1);
                source.add(
                    chat,
                    &Record { place, kind: Kind::Pin.into(), time_us, actor, target, ..Record::default() },
                )?;
            }
            None => source.report.leave_out(Item::Pin, place, "it is not that of a message")?,
        }
    }
    Ok(chat)
}
