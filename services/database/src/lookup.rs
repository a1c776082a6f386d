//! Finds accounts by name or id, for the operator's commands.

use std::io;

use throng_api_core::Name;
use throng_wire::UserId;

use crate::{Database, Store};

/// A view of the accounts that changes nothing. A node may use the database at the same time.
#[derive(Debug)]
pub struct AccountLookup(Option<Store>);

impl AccountLookup {
    /// Opens a database. An embedded one that no node has set up yet has no accounts.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn open(database: &Database) -> io::Result<Self> {
        Store::read(database).await.map(Self).map_err(io::Error::other)
    }

    /// Returns the subject in the tokens of the account with this name, if there is one.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn subject(&self, name: &str) -> io::Result<Option<String>> {
        let (Some(store), Ok(name)) = (&self.0, Name::parse(name)) else { return Ok(None) };
        Ok(store.account(&name).await.map_err(io::Error::other)?.map(|account| account.subject))
    }

    /// Returns the names of those users who have accounts. Pass up to 1,000 at a time.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn names(&self, users: &[UserId]) -> io::Result<Vec<(UserId, String)>> {
        let Some(store) = &self.0 else { return Ok(Vec::new()) };
        let people = store.people(users).await.map_err(io::Error::other)?;
        Ok(people.into_iter().map(|person| (person.user, person.name)).collect())
    }
}
