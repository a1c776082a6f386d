//! The groups that new accounts join.

use axum::http::StatusCode;
use futures_util::future::try_join_all;
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_database::limits::DEFAULT_GROUPS_MAX;
use throng_database::{ACCOUNTS_TENANT, DefaultGroup};
use throng_wire::frame::{Summarize, Summary};
use throng_wire::{ChannelId, ChannelSettings, Code, UserId};
use utoipa::ToSchema;

use super::Admin;
use crate::app::App;
use crate::app::extract::{Json, Path, id};
use crate::app::team::standing_invitation;
use crate::problem::Problem;

/// A group that new accounts join.
#[derive(Serialize, ToSchema)]
struct ListedDefaultGroup {
    /// Id of the channel.
    id: String,
    /// Empty if it has none, or admits no one.
    name: String,
    /// False if the person who has chosen it is no longer an admin, or may no longer add people to it. Choose it again.
    admits: bool,
}

/// All default groups.
#[derive(Serialize, ToSchema)]
pub(super) struct DefaultGroups {
    groups: Vec<ListedDefaultGroup>,
}

/// The proof for a new default group.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewDefaultGroup {
    /// Your own.
    #[serde(default)]
    password: String,
}

/// Describes a group if the inviter may add people to it.
async fn summarize(app: &App, channel: ChannelId, inviter: UserId) -> Result<Summary, Problem> {
    let invitation = Some(standing_invitation(inviter));
    app.ask(Bearer::service(ACCOUNTS_TENANT), Summarize { channel, invitation }).await
}

/// List the groups that new accounts join
#[utoipa::path(get, path = "/v1/admin/default-groups", tag = "administration", responses(
    (status = 200, description = "The groups.", body = DefaultGroups),
))]
pub(super) async fn list_default_groups(Admin(admin): Admin) -> Result<Json<DefaultGroups>, Problem> {
    let app = &admin.app;
    let describe = |DefaultGroup { channel, inviter, has_admin }| async move {
        let summary = match summarize(app, channel, inviter).await {
            Err(problem) if !problem.is_final() => return Err(problem),
            summary => summary.ok().filter(|_| has_admin),
        };
        let name = summary.map(|it| ChannelSettings::read(it.settings.as_ref()).name.into());
        Ok(ListedDefaultGroup {
            id: channel.to_string(),
            admits: name.is_some(),
            name: name.unwrap_or_default(),
        })
    };
    let groups = app.store().await?.default_groups().await?;
    Ok(Json(DefaultGroups { groups: try_join_all(groups.into_iter().map(describe)).await? }))
}

/// Let new accounts join a group
///
/// They join at their first login, as long as you are an admin and may add people to the group. Present accounts do not.
#[utoipa::path(put, path = "/v1/admin/default-groups/{channel}", tag = "administration", responses(
    (status = 204, description = "It is a default group."),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "The channel is direct or encrypted, or there are 20 default groups.", body = Problem),
), request_body = NewDefaultGroup)]
pub(super) async fn add_default_group(
    Admin(admin): Admin,
    Path(channel): Path<String>,
    Json(NewDefaultGroup { password }): Json<NewDefaultGroup>,
) -> Result<StatusCode, Problem> {
    let channel: ChannelId = id(&channel)?;
    admin.confirm(&password).await?;
    summarize(&admin.app, channel, admin.user()).await?;
    if channel.is_encrypted() {
        let sentence = "An encrypted group cannot be a default group, because new people have no keys yet.";
        return Err(Problem::new(Code::UNSUPPORTED, sentence));
    }
    admin.record("default group", UserId::NIL, &channel.to_string()).await?;
    match admin.app.store().await?.add_default_group(channel, admin.user()).await? {
        true => Ok(StatusCode::NO_CONTENT),
        false => Err(Problem::new(
            Code::LIMIT,
            format!("There are {DEFAULT_GROUPS_MAX} default groups. Remove one."),
        )),
    }
}

/// Stop new accounts from joining a group
#[utoipa::path(delete, path = "/v1/admin/default-groups/{channel}", tag = "administration", responses(
    (status = 204, description = "It is not a default group (any more). Those who have joined stay."),
))]
pub(super) async fn remove_default_group(
    Admin(admin): Admin,
    Path(channel): Path<String>,
) -> Result<StatusCode, Problem> {
    let channel: ChannelId = id(&channel)?;
    admin.record("no default group", UserId::NIL, &channel.to_string()).await?;
    admin.app.store().await?.remove_default_group(channel).await?;
    Ok(StatusCode::NO_CONTENT)
}
