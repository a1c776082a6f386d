//! The name or the mail address with which a person logs in. An import may have given them a name that they do not know.

use throng_api_core::{Address, Name};
use throng_database::Account;
use throng_wire::UserId;

use crate::app::App;
use crate::problem::Problem;

pub(super) struct LoginName {
    /// The name under which wrong passwords are counted. That of an address is a digest: if it shared the count of its account, a
    /// stranger could use up the attempts for a name, and then see which address is refused too.
    pub(super) target: Name,
    pub(super) address: Option<Address>,
}

impl LoginName {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let address = Address::parse(text).ok();
        let digest = address.as_ref().map(|it| UserId::of("mail address", it.as_str()).to_string());
        Some(Self { target: Name::parse(digest.as_deref().unwrap_or(text)).ok()?, address })
    }

    /// Returns the account. It makes the same queries whether or not there is one.
    pub(super) async fn account(&self, app: &App) -> Result<Option<Account>, Problem> {
        let store = app.store().await?;
        let Some(address) = &self.address else { return Ok(store.account(&self.target).await?) };
        let holder = store.reader_at(address).await?;
        let name = holder.as_ref().map(|it| Name::parse(&it.name)).transpose()?;
        let account = store.account(name.as_ref().unwrap_or(&self.target)).await?;
        Ok(account.filter(|account| holder.is_some_and(|it| it.user == account.user)))
    }
}
