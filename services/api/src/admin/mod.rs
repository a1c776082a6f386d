//! Administration (decision 0115). The app's page and `throng user` reach the same handlers: the first with the token of an
//! account that has a role, the second through the operations port.
//!
//! Nothing here reads a chat. A report has copies of the messages that the reporter has chosen.

mod belongings;
mod default_groups;
mod features;
mod grants;
mod handover;
pub(crate) mod import;
mod invitations;
mod mail;
mod notices;
pub(crate) mod operator;
mod people;
mod reports;
pub(crate) mod retention;
mod scim_token;
mod server;

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use serde::{Deserialize, Serialize};
use throng_api_core::{Bearer, Name};
use throng_database::{Listed, ServerRole};
use throng_wire::{Code, DeviceId, UserId};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::accounts::check_password;
use crate::app::counters::Change;
use crate::app::extract::{Client, Verified};
use crate::app::{App, login_ended};
use crate::limits::ADMIN_PAGE;
use crate::people::Profile;
use crate::problem::Problem;

pub(crate) fn routes() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::new()
        .routes(routes!(people::list_people))
        .routes(routes!(people::show_person, people::change_person))
        .routes(routes!(people::make_reset_link))
        .routes(routes!(people::make_provider_link))
        .routes(routes!(people::export_person))
        .routes(routes!(people::erase_person))
        .routes(routes!(belongings::list_belongings))
        .routes(routes!(handover::hand_over))
        .routes(routes!(invitations::list_server_invitations, invitations::invite_to_server))
        .routes(routes!(invitations::withdraw_server_invitation))
        .routes(routes!(default_groups::list_default_groups))
        .routes(routes!(default_groups::add_default_group, default_groups::remove_default_group))
        .routes(routes!(reports::file_report))
        .routes(routes!(reports::list_reports))
        .routes(routes!(reports::list_reported_files))
        .routes(routes!(reports::close_report))
        .routes(routes!(reports::list_tenant_reports))
        .routes(routes!(reports::close_tenant_report))
        .routes(routes!(retention::list_retention_rules, retention::set_retention_rule))
        .routes(routes!(grants::list_grants, grants::set_grant))
        .routes(routes!(mail::show_mail_server))
        .routes(routes!(mail::send_test_mail))
        .routes(routes!(mail::mail_unclaimed))
        .routes(routes!(mail::set_person_address))
        .routes(routes!(features::show_features, features::change_features))
        .routes(routes!(server::set_sign_up))
        .routes(routes!(server::show_storage))
        .routes(routes!(server::read_log))
}

/// Marks a request that came through the operations port. No client can add an extension.
#[derive(Clone, Copy)]
pub(crate) struct FromOperator;

/// A moderator, an admin or the operator.
struct Staff {
    app: Arc<App>,
    role: ServerRole,
    /// `None` for the operator.
    login: Option<(Bearer, IpAddr)>,
}

/// An admin or the operator.
struct Admin(Staff);

impl FromRequestParts<Arc<App>> for Staff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        if parts.extensions.get::<FromOperator>().is_some() {
            return Ok(Self { app: Arc::clone(app), role: ServerRole::Admin, login: None });
        }
        let Verified(bearer) = Verified::from_request_parts(parts, app).await?;
        let Client(client) = Client::from_request_parts(parts, app).await?;
        let user = app.owner(bearer).await?.user;
        let Listed { role, is_from_provider, .. } =
            app.store().await?.listed(user).await?.ok_or_else(login_ended)?;
        let staff = Self { app: Arc::clone(app), role, login: Some((bearer, client)) };
        staff.require(
            role >= ServerRole::Moderator,
            "Only the admins and moderators of this server can do this.",
        )?;
        staff.require(
            is_from_provider || !app.lacks_factor(user, role).await?,
            "This server requires a second factor of its staff. Set one up in your settings first.",
        )?;
        Ok(staff)
    }
}

impl FromRequestParts<Arc<App>> for Admin {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let staff = Staff::from_request_parts(parts, app).await?;
        staff.require_admin().map(|()| Self(staff))
    }
}

impl Staff {
    /// Nil for the operator.
    fn user(&self) -> UserId {
        self.login.map_or(UserId::NIL, |(bearer, _)| bearer.user)
    }

    fn device(&self) -> Option<DeviceId> {
        self.login.map(|(bearer, _)| bearer.device)
    }

    /// The operator always passes.
    fn require(&self, is_allowed: bool, otherwise: &str) -> Result<(), Problem> {
        let Some((bearer, client)) = self.login.filter(|_| !is_allowed) else { return Ok(()) };
        self.app.counters.count_change(Change::AdminRefused, client, &bearer.user);
        Err(Problem::new(Code::FORBIDDEN, otherwise))
    }

    fn require_admin(&self) -> Result<(), Problem> {
        self.require(self.role == ServerRole::Admin, "Only the admins of this server can do this.")
    }

    /// For what a stolen token must not do: what cannot be undone, and what gives access.
    async fn confirm(&self, password: &str) -> Result<(), Problem> {
        let Some((bearer, client)) = self.login else { return Ok(()) };
        check_password(&self.app, client, bearer, password).await.map(drop)
    }

    /// Finds an account by its id, or else by its name.
    async fn find(&self, text: &str) -> Result<Listed, Problem> {
        let store = self.app.store().await?;
        let unknown = || Problem::new(Code::NOT_FOUND, format!("No account has the name {text:.40}."));
        if let Ok(user) = text.parse()
            && let Some(listed) = store.listed(user).await?
        {
            return Ok(listed);
        }
        let person =
            store.person_named(&Name::parse(text).map_err(|_| unknown())?).await?.ok_or_else(unknown)?;
        store.listed(person.user).await?.ok_or_else(unknown)
    }

    /// Finds an account that the caller may change. No one changes their own, so an admin cannot lock everyone out.
    async fn subordinate(&self, text: &str) -> Result<Listed, Problem> {
        let other = self.find(text).await?;
        self.require(other.person.user != self.user(), "You cannot do this to your own account.")?;
        self.outrank(other.person.user).await.map(|()| other)
    }

    async fn outrank(&self, other: UserId) -> Result<(), Problem> {
        let is_above =
            self.role == ServerRole::Admin || self.app.store().await?.rank(other).await? < self.role;
        self.require(is_above, "Only an admin can do this to moderators, admins and their bots.")
    }

    async fn record(&self, action: &str, user: UserId, detail: &str) -> Result<(), Problem> {
        if self.login.is_some() {
            self.app.staff_actions.take(self.user())?;
        }
        self.app.record(self.user(), action, user, detail).await
    }

    async fn profiles(&self, users: Vec<UserId>) -> Result<Vec<Profile>, Problem> {
        Ok(self.app.store().await?.people(&users).await?.into_iter().map(Profile::from).collect())
    }
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct Position {
    /// The `next` of the previous page.
    #[param(format = "ascii")]
    cursor: Option<String>,
}

/// Checks a text that goes to the database. PostgreSQL fails on a NUL.
fn checked_ascii(text: Option<&str>) -> Result<Option<&str>, Problem> {
    match text.is_none_or(|text| text.bytes().all(|byte| byte.is_ascii_graphic())) {
        true => Ok(text),
        false => Err(Problem::new(Code::PROTOCOL, "Ids and names have only visible ASCII characters.")),
    }
}

/// Takes the row that follows a full page.
fn surplus<T>(rows: &mut Vec<T>) -> Option<T> {
    if rows.len() > ADMIN_PAGE as usize { rows.pop() } else { None }
}

/// The name of a variant in JSON.
fn word(value: impl Serialize) -> String {
    serde_json::json!(value).as_str().unwrap_or_default().to_owned()
}
