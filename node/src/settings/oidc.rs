//! `[accounts.oidc]`: the OpenID provider through which people can log in.

use std::time::Duration;

use anyhow::{Context, ensure};
use serde::Deserialize;
use throng_api::OidcOptions;
use throng_api::limits::PROVIDER_LOGIN_LIFE;
use throng_outbound::Endpoint;

use crate::duration::milliseconds;

/// The section as written.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct OidcSection {
    issuer: String,
    client_id: String,
    client_secret: Option<String>,
    name: Option<String>,
    sign_up: Option<bool>,
    #[serde(default)]
    assume_fresh: bool,
    login_life: Option<String>,
    #[serde(default)]
    redirect_uris: Vec<String>,
    #[serde(default)]
    former_issuers: Vec<String>,
    scopes: Option<String>,
    groups_claim: Option<String>,
    #[serde(default)]
    user_groups: Vec<String>,
    #[serde(default)]
    admin_groups: Vec<String>,
}

impl OidcSection {
    /// `url` is the address of the chat app.
    pub(super) fn resolve(self, url: Option<&str>) -> anyhow::Result<OidcOptions> {
        let url = url.context("oidc needs accounts.url or --domain: the provider sends people back there")?;
        ensure!(Endpoint::is_confidential(&self.issuer), "oidc.issuer must be an https URL");
        let has_openid = |scopes: &String| scopes.split(' ').any(|scope| scope == "openid");
        ensure!(self.scopes.as_ref().is_none_or(has_openid), "oidc.scopes must include openid");
        let life = self
            .login_life
            .map_or(Some(PROVIDER_LOGIN_LIFE), |time| milliseconds(&time).map(Duration::from_millis));
        Ok(OidcOptions {
            name: self.name.unwrap_or_else(|| "single sign-on".to_owned()),
            redirect_uris: [vec![format!("{url}/")], self.redirect_uris].concat(),
            sign_up: self.sign_up.unwrap_or(false),
            login_life: life.context("oidc.login_life must be a time such as \"7d\"")?,
            assume_fresh: self.assume_fresh,
            issuer: self.issuer,
            former_issuers: self.former_issuers,
            client_id: self.client_id,
            client_secret: self.client_secret,
            scopes: self.scopes,
            groups_claim: self.groups_claim.unwrap_or_else(|| "groups".to_owned()),
            user_groups: self.user_groups,
            admin_groups: self.admin_groups,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_login_through_the_provider_lasts_a_week_or_the_chosen_time() {
        for (setting, hours) in [("", 7 * 24), ("login_life = '2h'", 2)] {
            let text = format!("issuer = 'https://id.example'\nclient_id = 'chat'\n{setting}");
            let section: OidcSection = toml::from_str(&text).expect("a section");
            let options = section.resolve(Some("https://chat.example")).expect("valid");
            assert_eq!(options.login_life, Duration::from_hours(hours));
        }
    }
}
