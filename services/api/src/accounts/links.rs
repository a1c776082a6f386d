//! Secret links, with which people sign up, reset a password, confirm an address, move to the OpenID provider or download an
//! export. Except for an export, the code follows a `#`, so no proxy logs it, and opening the link changes nothing.

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use throng_database::{Link, Purpose, ServerRole, SignUp};
use throng_mail::Letter;
use throng_wire::{Code, DeviceId, UserId};
use utoipa::ToSchema;

use crate::app::counters::Change;
use crate::app::extract::{Client, Json};
use crate::app::integrations::hash_of;
use crate::app::mail::{address, address_is_taken};
use crate::app::{App, login_ended};
use crate::limits::LINKS_MAX;
use crate::problem::Problem;
use crate::random::random_hex;

pub(crate) const EXPORT_PATH: &str = "/v1/exports/{code}";

/// A new link. It cannot be shown again.
#[derive(Serialize, ToSchema)]
pub(crate) struct SecretLink {
    /// Append it to the base URL of the server. Its last part is the code.
    path: String,
    /// The whole link, if the server knows its address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) url: Option<String>,
    /// Unix milliseconds.
    expires: u64,
}

/// A new link that was mailed, and that no one else sees.
#[derive(Serialize, ToSchema)]
pub(crate) struct MailedLink {
    mailed_to: String,
    /// Unix milliseconds.
    expires: u64,
}

impl IntoResponse for MailedLink {
    fn into_response(self) -> Response {
        (StatusCode::ACCEPTED, Json(self)).into_response()
    }
}

impl App {
    /// `caller` is the device of the link's creator; the operator has none.
    pub(crate) async fn make_link(
        &self,
        caller: Option<DeviceId>,
        link: Link,
    ) -> Result<SecretLink, Problem> {
        let code = random_hex::<16>()?;
        let link = Link { hash: hash_of(&code), ..link };
        if !self.store().await?.add_link(&link).await? {
            return Err(Problem::new(Code::LIMIT, format!("At most {LINKS_MAX} such links can be open.")));
        }
        // A new password may have ended the creator's links just before this one was stored. No one then learns its code.
        if let Some(device) = caller
            && self.store().await?.has_login(link.creator, device).await? != Some(true)
        {
            return Err(login_ended());
        }
        let path = match link.purpose {
            Purpose::Invitation | Purpose::FirstAdmin => format!("/#/welcome/{code}"),
            Purpose::Reset | Purpose::Provider => format!("/#/reset/{code}"),
            Purpose::Address => format!("/#/confirm/{code}"),
            Purpose::Export | Purpose::AccountExport => EXPORT_PATH.replace("{code}", &code),
        };
        Ok(SecretLink {
            url: self.url.as_ref().map(|url| format!("{url}{path}")),
            path,
            expires: link.expires_ms,
        })
    }

    /// Makes a link, and queues a letter with it.
    pub(crate) async fn mail_link(
        &self,
        caller: Option<DeviceId>,
        link: Link,
        letter: Letter,
    ) -> Result<MailedLink, Problem> {
        let user = link.user;
        let mailed_to = letter.to.clone();
        let SecretLink { url, expires, .. } =
            self.make_link(caller, Link { address: Some(address(&mailed_to)?), ..link }).await?;
        self.post(user, Letter { link: url, ..letter }, expires).await?;
        Ok(MailedLink { mailed_to, expires })
    }

    /// Returns a valid link for one of these purposes, without using it up.
    pub(crate) async fn link(
        &self,
        client: IpAddr,
        code: &str,
        purposes: &[Purpose],
    ) -> Result<Link, Problem> {
        let link = self.find_link(code).await?.filter(|link| purposes.contains(&link.purpose));
        link.ok_or_else(link_ended).inspect_err(|_| self.counters.count_change(Change::BadLink, client, &""))
    }

    /// Returns a valid link for any purpose.
    pub(crate) async fn find_link(&self, code: &str) -> Result<Option<Link>, Problem> {
        let code = code.trim().rsplit('/').next().unwrap_or_default(); // people paste the whole link
        Ok(self.store().await?.link(&hash_of(code)).await?)
    }

    /// Returns a valid invitation to the server. One that was mailed gives its address to the new account, so that must be free.
    async fn invitation(&self, client: IpAddr, code: &str) -> Result<Link, Problem> {
        let link = self.link(client, code, &[Purpose::Invitation, Purpose::FirstAdmin]).await?;
        match &link.address {
            Some(address) if self.store().await?.reader_at(address).await?.is_some() => {
                Err(address_is_taken())
            }
            _ => Ok(link),
        }
    }

    /// Records whose invitation a new account has used. The account exists, so a failure is only logged.
    pub(crate) async fn record_admission(&self, invitation: Option<&Link>, user: UserId) {
        if let Some(Link { creator, role, guest_until_ms, .. }) = invitation {
            let kind = if guest_until_ms.is_some() { "guest".to_owned() } else { format!("{role:?}") };
            let _ = self.record(*creator, "admit", user, &format!("as {kind}").to_lowercase()).await;
        }
    }

    /// Returns who may create an account, and notes it for the app's page.
    pub(crate) async fn sign_up(&self) -> Result<SignUp, Problem> {
        let sign_up = self.store().await?.sign_up().await?.unwrap_or(self.policy().default_sign_up());
        self.is_open.store(sign_up == SignUp::Open, Ordering::Relaxed);
        Ok(sign_up)
    }

    /// Checks that a client may create an account. Returns its invitation, if it has named one.
    pub(crate) async fn admit_newcomer(
        &self,
        client: IpAddr,
        code: Option<&str>,
    ) -> Result<Option<Link>, Problem> {
        match (self.sign_up().await?, code) {
            (SignUp::Closed, _) => {
                Err(Problem::new(Code::FORBIDDEN, "This server does not let people create accounts."))
            }
            (_, Some(code)) => match self.admitting_link(code).await? {
                Some(link) => Ok(Some(link)),
                None => self.invitation(client, code).await.map(Some),
            },
            (SignUp::Invitation, None) => {
                Err(Problem::new(Code::FORBIDDEN, "You need an invitation to create an account here."))
            }
            (SignUp::Open, None) => Ok(None),
        }
    }
}

pub(crate) fn link_ended() -> Problem {
    Problem::new(Code::NOT_FOUND, "This link was used or withdrawn, or has expired. Ask for a new one.")
        .with_status(StatusCode::GONE)
}

/// The last part of a link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LinkCode {
    pub(crate) code: String,
}

/// The purpose of a link.
#[derive(Serialize, ToSchema)]
pub(crate) struct LinkOffer {
    /// The display name of the admin who has made it.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    /// The name of the account whose password it resets, or which it links to the OpenID provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    account: Option<String>,
    /// True if it links that account. Pass its code as `invitation` to `/v1/oidc/login`. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    oidc: Option<bool>,
    /// True if no one has logged in to that account yet. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    unclaimed: Option<bool>,
    /// The number of that account's bot keys and incoming webhooks, which the reset can end.
    program_keys: u64,
    /// The role that an invitation gives.
    role: ServerRole,
}

/// Look at an invitation to the server, or at a link to an existing account
#[utoipa::path(post, path = "/v1/links/inspect", tag = "accounts", responses(
    (status = 200, description = "The link is valid, and stays so.", body = LinkOffer),
    (status = 410, description = "It was used or withdrawn, or has expired.", body = Problem),
), request_body = LinkCode, security(()))]
pub(crate) async fn inspect_link(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Json(LinkCode { code }): Json<LinkCode>,
) -> Result<Json<LinkOffer>, Problem> {
    app.admit_login(client)?;
    let purposes = [Purpose::Invitation, Purpose::FirstAdmin, Purpose::Reset, Purpose::Provider];
    let link = app.link(client, &code, &purposes).await?;
    let people = app.store().await?.people(&[link.creator, link.user]).await?;
    let [from, account] =
        [link.creator, link.user].map(|user| people.iter().find(|it| it.user == user).cloned());
    let is_unclaimed = app.store().await?.reader(link.user).await?.is_some_and(|it| it.is_unclaimed);
    Ok(Json(LinkOffer {
        from: from.filter(|_| link.creator != link.user || link.address.is_none()).map(|it| it.display_name),
        unclaimed: is_unclaimed.then_some(true),
        account: account.map(|it| it.name),
        oidc: (link.purpose == Purpose::Provider).then_some(true),
        program_keys: app.store().await?.program_keys(link.user).await?,
        role: link.role,
    }))
}
