//! `POST /users` on the operations port, and the hint for a server that has no account yet.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow};
use axum::extract::State;
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use throng_api::Operator;
use throng_observability::audit::requests::UNRECORDED;
use throng_ops::users::{UserOrder, Who};
use throng_runtime::noteln;
use throng_tokens::ISSUER;
use throng_wire::{Tenant, UserId};

use super::{Admin, answer};
use crate::settings::config::Config;

/// Pause before the next attempt to learn whether there are accounts.
const HINT_PAUSE: Duration = Duration::from_secs(5);

/// Carries out a request.
pub(super) async fn serve(State(admin): State<Arc<Admin>>, body: String) -> Response {
    // The parser's error could quote a password.
    let Ok(order) = serde_json::from_str(&body) else {
        return (StatusCode::BAD_REQUEST, "this is not a request of `throng user`\n").into_response();
    };
    let is_json = matches!(order, UserOrder::Admin { .. });
    match carry_out(&admin, order).await {
        // It may have a secret link or reported messages.
        Ok(json) if is_json => ([(CONTENT_TYPE, UNRECORDED)], json).into_response(),
        result => answer(result.map(|text| text + "\n")).into_response(),
    }
}

async fn carry_out(admin: &Admin, order: UserOrder) -> anyhow::Result<String> {
    let accounts = admin.accounts.as_ref().context(
        "this node lacks the gateway role, or accounts.enabled is false; send the request to another one",
    )?;
    match order {
        UserOrder::Add { name, display_name, password } => {
            let user = accounts.add(name.clone(), display_name, password).await?;
            Ok(format!("created {name}, id {user}"))
        }
        UserOrder::Admin { method, path, body } => Ok(accounts.administer(&method, &path, &body).await?),
        UserOrder::Password { name, password } => {
            accounts.set_password(name.clone(), password).await?;
            Ok(format!("{name} has a new password and is logged out"))
        }
        UserOrder::Revoke { service, tenant } => {
            accounts.revoke_service(Tenant(tenant), throng_tokens::service_id(&service)).await?;
            Ok(format!("all tokens of the service {service:?} in tenant {tenant} are revoked, if it has any"))
        }
        UserOrder::Logout { user, device } => {
            let device = device.map(|id| id.parse().context("a device id has 16 hexadecimal digits"));
            let has_account = matches!(user, Who::Account(_));
            let device = device.transpose()?;
            let (tenant, user) = resolve(admin, accounts, user).await?;
            match device {
                Some(device) if has_account => accounts.end_login(user, device).await?,
                // Only the issuer of its tokens knows the devices of a user without an account.
                _ => accounts.log_out(tenant, user, device).await?,
            }
            let place = device.map_or("all devices".to_owned(), |device| format!("device {device}"));
            Ok(format!("user {user} is logged out on {place}"))
        }
    }
}

async fn resolve(admin: &Admin, accounts: &Operator, who: Who) -> anyhow::Result<(Tenant, UserId)> {
    match who {
        Who::Account(name) => Ok((Tenant(0), accounts.find(name).await?)),
        Who::Own { subject, tenant } => Ok((Tenant(tenant), UserId::of(ISSUER, &subject))),
        Who::Foreign { issuer, subject } => match admin.issuers.iter().find(|known| known.issuer == issuer) {
            Some(known) => Ok((known.tenant, UserId::of(&issuer, &subject))),
            None => Err(anyhow!("{issuer:?} is not in tokens.issuers of this node")),
        },
    }
}

/// Says how to create the first account, as soon as the database answers. A server that knows its address prints a link.
pub(crate) fn hint_at_first_account(accounts: Operator, config: &Config, ops: SocketAddr) {
    if (config.accounts.policy.sign_up && config.accounts.url.is_none()) || accounts.health().is_none() {
        return;
    }
    let token = match config.keys.parent().filter(|_| config.keys.ends_with("keys")) {
        Some(dir) if dir.as_os_str().is_empty() => "--data-dir .".to_owned(),
        Some(dir) => format!("--data-dir {}", dir.display()),
        None => "# with the token in ops.token as THRONG_OPS_TOKEN".to_owned(),
    };
    let command = format!("throng user add NAME --ops {ops} {token}");
    tokio::spawn(async move {
        while hint(&accounts, &command).await.is_err() {
            tokio::time::sleep(HINT_PAUSE).await;
        }
    });
}

async fn hint(accounts: &Operator, command: &str) -> anyhow::Result<()> {
    if accounts.is_empty().await? {
        match accounts.invite_first_admin().await? {
            Some(link) => noteln!("to become the first admin, open this link within a day: {link}"),
            None => tracing::info!(
                "sign-up needs an invitation, and there is no account yet. To create the first one, run: {command}"
            ),
        }
    }
    Ok(())
}
