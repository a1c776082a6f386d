//! The photo of a group.

use axum::body::Body;
use throng_wire::frame::Configure;
use throng_wire::{ChannelId, Setting};

use super::Channel;
use crate::app::caller::Caller;
use crate::app::extract::{Binary, Json, Path, id};
use crate::app::finish;
use crate::problem::Problem;

/// Set the photo of a group
///
/// The body is a JPEG, PNG, GIF or WebP of up to 256 KiB. The setting `avatar` becomes `blob:ID`, and the photo is at
/// `/v1/photos/CHANNEL/ID`, with `?tenant=N` for other tenants than 0.
#[utoipa::path(put, path = "/v1/channels/{channel}/photo", tag = "channels", responses(
    (status = 200, description = "The group has the photo.", body = Channel),
    (status = 403, description = "You may not change its name.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 413, description = "The photo is too large.", body = Problem),
    (status = 422, description = "The body is not a photo, or the channel is direct.", body = Problem),
), request_body(content((Binary = "application/octet-stream")), description = "The bytes of the photo."))]
pub(crate) async fn set_channel_photo(
    caller: Caller,
    Path(channel): Path<String>,
    body: Body,
) -> Result<Json<Channel>, Problem> {
    let channel = id(&channel)?;
    finish(async move {
        let photo = caller.upload_portrait(channel, body).await?;
        let changed = set_avatar(&caller, channel, Setting::photo(photo)).await;
        if changed.as_ref().is_err_and(Problem::is_final) {
            let _ = caller.release(channel, photo).await; // otherwise it expires
        }
        changed
    })
    .await
}

/// Remove the photo of a group
#[utoipa::path(delete, path = "/v1/channels/{channel}/photo", tag = "channels", responses(
    (status = 200, description = "The group has no avatar.", body = Channel),
    (status = 403, description = "You may not change its name.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "The channel is direct.", body = Problem),
))]
pub(crate) async fn remove_channel_photo(
    caller: Caller,
    Path(channel): Path<String>,
) -> Result<Json<Channel>, Problem> {
    set_avatar(&caller, id(&channel)?, Setting::Avatar(Box::default())).await
}

async fn set_avatar(caller: &Caller, channel: ChannelId, avatar: Setting) -> Result<Json<Channel>, Problem> {
    let changes = Setting::write_all(&[avatar]).expect("one short setting");
    caller.ask(Configure { channel, changes }).await.map(Channel::json)
}
