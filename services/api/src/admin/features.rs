//! Previews of links, and the address for meetings.

use serde::Deserialize;
use throng_api_core::limits::MEETING_URL_BYTES_MAX;
use throng_api_core::meeting_url;
use throng_database::Features;
use throng_wire::{Code, UserId};
use utoipa::ToSchema;

use super::Admin;
use crate::app::extract::Json;
use crate::problem::Problem;

/// Changes of features. Those that are missing stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct FeaturesChange {
    link_previews: Option<bool>,
    /// An `https` URL without credentials, query and fragment. An empty text removes it.
    #[schema(format = "meeting-url", example = "https://meet.example.org")]
    meeting_url: Option<String>,
    /// Your own. You need it to turn previews on, and to set an address.
    #[serde(default)]
    password: String,
}

/// Ask whether links get previews, and where meetings take place
#[utoipa::path(get, path = "/v1/admin/features", tag = "administration", responses(
    (status = 200, description = "Both settings.", body = Features),
))]
pub(super) async fn show_features(Admin(admin): Admin) -> Result<Json<Features>, Problem> {
    Ok(Json(admin.app.store().await?.features().await?))
}

/// Turn previews of links on or off, or set the address for meetings
///
/// People learn both from `GET /v1/me`.
#[utoipa::path(patch, path = "/v1/admin/features", tag = "administration", responses(
    (status = 200, description = "Both settings. They apply on all servers.", body = Features),
    (status = 422, description = "The address is not allowed.", body = Problem),
), request_body = FeaturesChange)]
pub(super) async fn change_features(
    Admin(admin): Admin,
    Json(change): Json<FeaturesChange>,
) -> Result<Json<Features>, Problem> {
    let url = change.meeting_url.as_deref().map(checked_url).transpose()?;
    // Both send something to other hosts: the links of all chats, or people's meetings.
    if change.link_previews == Some(true) || url.as_ref().is_some_and(|url| !url.is_empty()) {
        admin.confirm(&change.password).await?;
    }
    let store = admin.app.store().await?;
    if let Some(are_on) = change.link_previews {
        admin.record("link-previews", UserId::NIL, if are_on { "on" } else { "off" }).await?;
        store.set_link_previews(are_on).await?;
    }
    if let Some(url) = url.as_deref() {
        admin.record("meeting-url", UserId::NIL, if url.is_empty() { "none" } else { url }).await?;
        store.set_meeting_url(url).await?;
    }
    Ok(Json(store.features().await?))
}

fn checked_url(text: &str) -> Result<String, Problem> {
    if text.is_empty() {
        return Ok(String::new());
    }
    meeting_url(text).ok_or_else(|| {
        let rule = format!(
            "A meeting address is an https URL of up to {MEETING_URL_BYTES_MAX} ASCII characters, without a user name, \
             a query and a fragment."
        );
        Problem::new(Code::LIMIT, rule)
    })
}
