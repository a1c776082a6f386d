//! The people of Slack's export, and the members of the conversations for which it lists none.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use anyhow::Result;
use throng_ops::import::Person;
use throng_wire::frame::{ChannelClass, Role};

use super::json::{Files, first, required, text};
use crate::operate::import::report::Fate;
use crate::operate::import::source::{Chat, Kind, PersonNo, Source};

/// People of other companies share channels through Slack Connect. They become guests.
pub(super) fn read_people(files: &mut Files<'_>, lists: &BTreeSet<String>) -> Result<()> {
    let mut teams = BTreeMap::<String, Vec<(PersonNo, bool)>>::new();
    let mut grids = HashMap::new();
    for list in lists {
        files.list(list, |source, user, place| {
            let id = required(&user, "id")?;
            let profile = &user["profile"];
            let number = source.person(id, place, || Person {
                source: format!("slack {id}"),
                user: None,
                name: first([&user["name"], &profile["display_name"]]).to_owned(),
                display_name: first([
                    &user["real_name"],
                    &profile["real_name"],
                    &profile["display_name"],
                    &user["name"],
                ])
                .to_owned(),
                address: profile["email"].as_str().map(str::to_owned),
                is_bot: user["is_bot"] == true || id == "USLACKBOT",
                is_disabled: user["deleted"] == true,
                is_guest: ["is_restricted", "is_ultra_restricted", "is_stranger"]
                    .iter()
                    .any(|flag| user[flag] == true),
            });
            let team = text(&user["team_id"]).to_owned();
            if let Some(grid) = user["enterprise_user"]["enterprise_id"].as_str() {
                grids.insert(team.clone(), grid.to_owned());
            }
            teams.entry(team).or_default().push((number, user["is_primary_owner"] == true));
            Ok(())
        })?;
    }
    // A company is a workspace, or all workspaces of an Enterprise Grid.
    let mut companies = BTreeMap::<_, Vec<(PersonNo, bool)>>::new();
    for (team, people) in teams.iter().filter(|(team, _)| !team.is_empty()) {
        companies.entry(grids.get(team).unwrap_or(team)).or_default().extend(people.iter().copied());
    }
    let mut companies = Vec::from_iter(companies.into_values());
    companies.sort_by_key(|people| (people.iter().any(|(_, is_owner)| *is_owner), people.len()));
    for (number, _) in companies.iter().rev().skip(1).flatten() {
        files.source.people[*number as usize].0.is_guest = true;
    }
    Ok(())
}

/// Slack lists no members for some archived channels, and some tools list none at all.
pub(super) fn infer_members(source: &mut Source, number: usize) {
    let chat = &source.chats[number];
    let mut records = Vec::from_iter(&chat.records);
    records.sort_by_key(|record| record.time_us);
    let last = BTreeMap::from_iter(records.into_iter().map(|record| (record.actor, record)));
    let person = |number: PersonNo| &source.people[number as usize].0;
    let stayed = last.into_values().filter(|it| it.kind != Kind::Leave && !person(it.actor).is_bot);
    let members = if chat.class == ChannelClass::Direct {
        let all = Vec::from_iter(stayed.map(|it| it.actor).chain(chat.members.keys().copied()));
        let Chat { class, settings, members, .. } = source.conversation(chat.id, &all, chat.place);
        source.chats[number].class = class;
        source.chats[number].settings = settings;
        members
    } else {
        // Anyone else may have been removed without a record, and must not read on. An archived channel needs only an owner.
        let takes_all = chat.class == ChannelClass::Open && !chat.settings.rules.is_archived;
        let mut colleagues =
            Vec::from_iter(stayed.filter(|it| !person(it.actor).is_disabled && !person(it.actor).is_guest));
        colleagues.sort_by_key(|it| it.time_us);
        let chosen = colleagues.iter().rev().take(if takes_all { usize::MAX } else { 1 });
        chosen.map(|it| (it.actor, Role::Member)).collect()
    };
    let chat = &mut source.chats[number];
    if chat.fate == Fate::Imported && !members.is_empty() {
        chat.fate = Fate::Changed("the export lists no members, so they are chosen from those who wrote");
    }
    chat.members = members;
}
