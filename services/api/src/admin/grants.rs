//! Larger allowances for bots and backends.

use std::num::NonZeroU8;

use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_database::{ACCOUNTS_TENANT, GrantRow};
use throng_wire::{Code, Tenant};
use utoipa::ToSchema;

use super::{Admin, checked_ascii};
use crate::app::extract::Json;
use crate::limits::{GRANTS_MAX, SUBJECT_BYTES_MAX};
use crate::problem::Problem;

/// A user or a backend with larger allowances.
#[derive(Serialize, ToSchema)]
struct Grant {
    /// The id of a user, or `service:NAME`.
    to: String,
    tenant: u32,
    factor: u8,
}

/// All who have larger allowances.
#[derive(Serialize, ToSchema)]
pub(super) struct Grants {
    grants: Vec<Grant>,
}

/// A grant to store or to end.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct GrantChange {
    /// The name of an account, the id of a user, `sub:SUBJECT`, or `service:NAME` for a backend.
    #[schema(format = "grantee", example = "tides")]
    to: String,
    /// 0 by default. Only the operator can name another.
    #[serde(default)]
    tenant: u32,
    /// 2 to 255, or 1 to end the grant.
    #[schema(value_type = u8, minimum = 1, maximum = 255)]
    factor: NonZeroU8,
    /// Your own.
    #[serde(default)]
    password: String,
}

/// List the bots and backends with larger allowances
#[utoipa::path(get, path = "/v1/admin/grants", tag = "administration", responses(
    (status = 200, description = "The grants.", body = Grants),
))]
pub(super) async fn list_grants(Admin(admin): Admin) -> Result<Json<Grants>, Problem> {
    let mut rows = admin.app.store().await?.grants().await?;
    rows.retain(|row| row.tenant == ACCOUNTS_TENANT || admin.login.is_none());
    let grants = rows.into_iter().map(|GrantRow { tenant, user, service, factor }| Grant {
        to: if service.is_empty() { user.to_string() } else { format!("service:{service}") },
        tenant: tenant.0,
        factor: factor.get(),
    });
    Ok(Json(Grants { grants: grants.collect() }))
}

/// Give a bot or a backend larger allowances
///
/// A bot then has separate allowances and budgets, `factor` times as large as those of a person. It still shares the quota for
/// files and all sanctions with its owner. The change reaches all servers within a few seconds.
#[utoipa::path(put, path = "/v1/admin/grants", tag = "administration", responses(
    (status = 204, description = "The grant is stored."),
    (status = 404, description = "No account has this name.", body = Problem),
    (status = 422, description = "There are too many grants.", body = Problem),
), request_body = GrantChange)]
pub(super) async fn set_grant(
    Admin(admin): Admin,
    Json(GrantChange { to, tenant, factor, password }): Json<GrantChange>,
) -> Result<StatusCode, Problem> {
    let app = &admin.app;
    let tenant = Tenant(tenant);
    admin.require(tenant == ACCOUNTS_TENANT, "Only the operator gives grants in other tenants.")?;
    let service = checked_ascii(to.strip_prefix("service:"))?
        .filter(|name| (1..=SUBJECT_BYTES_MAX).contains(&name.len()));
    let user = match service.map_or_else(|| app.user_id(&to), |name| Ok(app.host.service_of(name))) {
        Err(_) if tenant == ACCOUNTS_TENANT => admin.find(&to).await?.person.user,
        user => user?,
    };
    admin.confirm(&password).await?;
    admin.record("grant", user, &format!("{factor} times the allowances")).await?;
    let service = service.unwrap_or_default().to_owned();
    if !app.store().await?.set_grant(GrantRow { tenant, user, service, factor }).await? {
        return Err(Problem::new(Code::LIMIT, format!("A server can have {GRANTS_MAX} grants.")));
    }
    app.load_grants().await.map(|()| StatusCode::NO_CONTENT)
}
