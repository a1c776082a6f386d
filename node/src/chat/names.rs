//! The users that names on the command line stand for.
//!
//! A name stands for the account with this name. Without such an account, it is the subject of a token, as for
//! users whose tokens come from the operator's own backend. `sub:NAME` is always a subject.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::Path;

use throng_database::{AccountLookup, Database, Postgres};
use throng_wire::UserId;

use crate::chat::connect;
use crate::cli::AccountsArgs;
use crate::error::Failure;
use crate::settings::accounts::DATABASE_FILE;

/// Converts between names and users.
pub(crate) struct Names {
    directory: AccountLookup,
    /// The names that were typed, and those of the members of one channel.
    known: BTreeMap<UserId, String>,
    /// Those members, also if they have no name.
    loaded: BTreeSet<UserId>,
}

impl Names {
    /// Opens the accounts in the given database, or else those in the data directory.
    pub(crate) async fn open(args: &AccountsArgs, data_dir: &Path) -> Result<Self, Failure> {
        let postgres = args.accounts.as_deref().map(Postgres::parse).transpose();
        let postgres = postgres.map_err(|why| Failure::Config(format!("--accounts {why}")))?;
        let database =
            postgres.map_or_else(|| Database::File(data_dir.join(DATABASE_FILE)), Database::Postgres);
        Ok(Self {
            directory: AccountLookup::open(&database).await.map_err(unreadable)?,
            known: BTreeMap::new(),
            loaded: BTreeSet::new(),
        })
    }

    /// Returns the subject in the tokens of the user with this name.
    pub(crate) async fn subject(&mut self, name: &str) -> Result<String, Failure> {
        let subject = match name.strip_prefix("sub:") {
            Some(subject) => subject.to_owned(),
            None => {
                self.directory.subject(name).await.map_err(unreadable)?.unwrap_or_else(|| name.to_owned())
            }
        };
        self.known.insert(connect::user(&subject), name.to_owned());
        Ok(subject)
    }

    /// Returns the user with this name. A user without a known name is printed as an id, so an id is accepted too.
    pub(crate) async fn user(&mut self, name: &str) -> Result<UserId, Failure> {
        if let Some(id) = name.parse().ok().filter(|id| self.loaded.contains(id)) {
            return Ok(id);
        }
        Ok(connect::user(&self.subject(name).await?))
    }

    /// Loads the names of up to 1,000 users for [`Self::of`].
    pub(crate) async fn load(&mut self, users: &[UserId]) -> Result<(), Failure> {
        self.loaded.extend(users);
        self.known.extend(self.directory.names(users).await.map_err(unreadable)?);
        Ok(())
    }

    /// Returns the name of a user, if it was typed or loaded.
    pub(crate) fn of(&self, user: &UserId) -> Option<&str> {
        self.known.get(user).map(String::as_str)
    }
}

fn unreadable(error: io::Error) -> Failure {
    Failure::runtime("cannot read the accounts", error)
}
