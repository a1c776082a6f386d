//! Gives the people of an export valid names, and finds their accounts.

use std::collections::HashSet;

use anyhow::{Context, Result, ensure};
use throng_api_core::{Address, DisplayName, Name};
use throng_ops::import::{Person, Placed};
use throng_wire::UserId;
use throng_wire::settings::legible;

use super::report::{Fate, Item};
use super::server::Server;
use super::source::{PersonNo, Source};

/// Characters of a display name.
const DISPLAY_NAME_CHARS: usize = 64;

const SHARED_ADDRESS: Fate =
    Fate::Changed("another person of the export has the same address, so they have none");

/// The users that the people of the source are on the server.
pub(super) struct Directory {
    /// The id and the name of each. The name is empty without an account.
    users: Vec<(UserId, String)>,
    /// Those who need accounts, and the server's plan for each.
    newcomers: Vec<Person>,
    placed: Vec<Placed>,
}

impl Directory {
    /// Asks the server, which changes nothing.
    pub(super) fn plan(source: &mut Source, server: &Server) -> Result<Self> {
        let mut newcomers = Vec::new();
        let mut names = HashSet::new();
        let mut addresses = HashSet::new();
        let mut positions = vec![None; source.people.len()];
        // Of those who share a name or an address, the first one gets it. That must be one who can log in.
        let mut people = Vec::from_iter(source.people.iter().map(|(person, _)| person).zip(&mut positions));
        people.sort_by_key(|(person, _)| (person.is_disabled, person.is_guest));
        for (person, position) in people {
            if person.user.is_none() || !person.name.is_empty() {
                let mut person = valid(person, &mut names);
                // An address has one account. Two people may have shared it, and must not get each other's chats.
                let is_shared =
                    person.address.take_if(|address| !addresses.insert(address.clone())).is_some();
                *position = Some((newcomers.len(), is_shared));
                newcomers.push(person);
            }
        }
        let placed = server.place(&newcomers, false)?;
        let mut users = Vec::new();
        for ((person, place), position) in source.people.iter().zip(positions) {
            let Some((position, is_shared)) = position else {
                users.push((person.user.as_deref().unwrap_or_default().parse()?, String::new()));
                source.report.settle(Item::Person, *place, Fate::Imported)?;
                continue;
            };
            let account = placed.get(position).context("the node's answer lacks an account")?;
            users.push((account.user.parse()?, account.name.clone()));
            let fate = if is_shared { SHARED_ADDRESS } else { fate(person, &newcomers[position], account) };
            source.report.settle_person(*place, fate, &person.name, &account.name)?;
        }
        Ok(Self { users, newcomers, placed })
    }

    pub(super) fn create(&self, server: &Server) -> Result<()> {
        let is_as_planned = server.place(&self.newcomers, true)? == self.placed;
        ensure!(is_as_planned, "accounts were created or renamed meanwhile; run the command again");
        Ok(())
    }

    pub(super) fn user(&self, person: PersonNo) -> UserId {
        self.users[person as usize].0
    }

    pub(super) fn name(&self, person: PersonNo) -> Option<&str> {
        self.users.get(person as usize).map(|(_, name)| name.as_str())
    }
}

fn fate(given: &Person, valid: &Person, account: &Placed) -> Fate {
    if account.is_matched {
        Fate::Changed("an account with their address or id exists already, and gets their messages")
    } else if !account.name.eq_ignore_ascii_case(&given.name) && !given.is_bot {
        Fate::Changed("their name is taken or not allowed, so they have another one")
    } else if valid.address.is_none() && !given.is_bot && !given.is_disabled {
        Fate::Changed("they have no address, and need a link from an admin")
    } else {
        Fate::Imported
    }
}

/// Returns the person with a name that is allowed and not among `names`.
fn valid(person: &Person, names: &mut HashSet<Name>) -> Person {
    let address =
        person.address.as_deref().and_then(|text| Address::parse(text).ok()).filter(|_| !person.is_bot);
    let stem =
        Name::suggest([&*person.name, &person.display_name, address.as_ref().map_or("", Address::as_str)]);
    let own = Name::parse(&person.name).ok().filter(|name| name.check_unreserved().is_ok());
    // Beginning at the number of names keeps a thousand people without one from trying a thousand numbers each.
    let numbered =
        (names.len() + 1..).filter_map(|number| Name::parse(&format!("{}{number}", stem.as_str())).ok());
    let name = own.into_iter().chain([stem.clone()]).chain(numbered).find(|name| names.insert(name.clone()));
    let name = name.expect("the numbers do not end");
    let shown = [&person.display_name, &person.name].into_iter().find_map(|text| {
        let text = legible(&text.replace(char::is_control, " "))?;
        DisplayName::parse(&String::from_iter(text.chars().take(DISPLAY_NAME_CHARS))).ok()
    });
    Person {
        display_name: shown.unwrap_or_else(|| DisplayName::from(&name)).as_str().to_owned(),
        name: name.as_str().to_owned(),
        address: address.map(|address| address.as_str().to_owned()),
        ..person.clone()
    }
}
