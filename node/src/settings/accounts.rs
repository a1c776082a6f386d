//! `[accounts]`: the accounts of the HTTP service.

use serde::Deserialize;
use throng_api::limits::{LOGINS_PER_ACCOUNT, LOGINS_PER_ACCOUNT_MAX};

use crate::error::Failure;

/// File of the embedded database in the data directory.
pub(crate) const DATABASE_FILE: &str = "accounts.sqlite";

/// `[accounts]` as written.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct AccountsSection {
    enabled: Option<bool>,
    sign_up: Option<bool>,
    devices_max: Option<u32>,
    database: Option<String>,
}

/// How accounts are served.
#[derive(Clone)]
pub(crate) struct AccountsSettings {
    /// Whether the client port serves accounts and the chat app.
    pub(crate) enabled: bool,
    /// Whether anyone may create an account.
    pub(crate) sign_up: bool,
    /// Number of devices on which one account can be logged in.
    pub(crate) devices_max: u32,
    /// URL of the PostgreSQL database. Without one, a node that is alone uses a file in its data directory.
    pub(crate) postgres: Option<String>,
}

impl std::fmt::Debug for AccountsSettings {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // The URL contains a password.
        f.debug_struct("AccountsSettings").field("enabled", &self.enabled).finish_non_exhaustive()
    }
}

impl AccountsSection {
    /// Applies the defaults and checks the kind of database. `is_public` tells whether other hosts can reach the port:
    /// a server whose users come from its operator's own backend must not let strangers in by default.
    ///
    /// # Errors
    /// [`Failure::Config`] if the database is neither `sqlite` nor a PostgreSQL URL, or the number of devices is out of
    /// range.
    pub(crate) fn resolve(self, is_public: bool) -> Result<AccountsSettings, Failure> {
        let postgres = match self.database.as_deref() {
            None | Some("sqlite") => None,
            Some(url) if url.starts_with("postgres://") || url.starts_with("postgresql://") => self.database,
            // The value is not repeated, because it may contain a password.
            Some(_) => {
                return Err(Failure::Config(
                    "accounts.database is neither \"sqlite\" nor a URL that starts with postgres://".into(),
                ));
            }
        };
        let devices_max = self.devices_max.unwrap_or(LOGINS_PER_ACCOUNT);
        if !(1..=LOGINS_PER_ACCOUNT_MAX).contains(&devices_max) {
            return Err(Failure::Config(format!(
                "accounts.devices_max must be between 1 and {LOGINS_PER_ACCOUNT_MAX}"
            )));
        }
        Ok(AccountsSettings {
            devices_max,
            enabled: self.enabled.unwrap_or(true),
            sign_up: self.sign_up.unwrap_or(!is_public),
            postgres,
        })
    }
}
