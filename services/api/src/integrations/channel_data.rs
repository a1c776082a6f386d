//! The ids and the values that a backend gives to its channels, and by which it finds them. Members do not see them.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State;
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_database::ChannelData;
use throng_wire::frame::Summarize;
use throng_wire::{ChannelId, Code};
use utoipa::ToSchema;

use crate::app::App;
use crate::app::extract::{Backend, Json, Path, Query, id};
use crate::limits::{
    CHANNEL_VALUE_BYTES_MAX, CHANNEL_VALUE_NAME_BYTES_MAX, CHANNEL_VALUES_MAX, FOUND_CHANNELS_MAX,
};
use crate::problem::Problem;

/// The name under which the own id is stored.
const OWN_ID: &str = "";

/// What you want to know about a channel.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewChannelRecord {
    /// Your id of it, which no other channel of your tenant has. 1 to 256 bytes.
    #[schema(format = "record-value", example = "order-1042")]
    own_id: Option<String>,
    /// Up to 16 texts of 1 to 256 bytes. Their names have up to 64 letters, digits, dots, dashes and underscores.
    #[serde(default)]
    #[schema(example = json!({"state": "open"}))]
    data: BTreeMap<String, String>,
}

/// A channel with what you have said about it.
#[derive(Serialize, ToSchema)]
pub(crate) struct ChannelRecord {
    /// Id of the channel.
    id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    own_id: Option<String>,
    data: BTreeMap<String, String>,
}

impl ChannelRecord {
    fn new(channel: ChannelId, mut data: ChannelData) -> Self {
        Self { id: channel.to_string(), own_id: data.remove(OWN_ID), data }
    }
}

/// Channels in the order of their ids.
#[derive(Serialize, ToSchema)]
pub(crate) struct ChannelRecords {
    channels: Vec<ChannelRecord>,
    /// The `cursor` of the next page, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wanted {
    /// The name of a value in `data`. Without it, `value` is an `own_id`.
    #[param(format = "record-name")]
    name: Option<String>,
    /// The value to find. It must match exactly.
    #[param(format = "record-value")]
    value: String,
    /// The `next` of the previous page.
    #[param(format = "id")]
    cursor: Option<String>,
}

/// Give a channel your own id and data
#[utoipa::path(put, path = "/v1/service/channels/{channel}/record", tag = "backend", responses(
    (status = 200, description = "The record. It replaces an earlier one.", body = ChannelRecord),
    (status = 403, description = "This needs a service token.", body = Problem),
    (status = 404, description = "Your tenant has no such channel.", body = Problem),
    (status = 409, description = "Another channel has this `own_id`.", body = Problem),
    (status = 422, description = "A name or a text is not allowed, or there are too many.", body = Problem),
), request_body = NewChannelRecord)]
pub(crate) async fn set_channel_record(
    State(app): State<Arc<App>>,
    Backend(Bearer { tenant, .. }): Backend,
    Path(channel): Path<String>,
    Json(NewChannelRecord { own_id, mut data }): Json<NewChannelRecord>,
) -> Result<Json<ChannelRecord>, Problem> {
    if data.len() > CHANNEL_VALUES_MAX {
        return Err(Problem::new(Code::LIMIT, format!("`data` has at most {CHANNEL_VALUES_MAX} values.")));
    }
    data.keys().try_for_each(|name| check_name(name))?;
    data.extend(own_id.map(|own_id| (OWN_ID.to_owned(), own_id)));
    data.values().try_for_each(|value| check_value(value))?;
    let channel = id(&channel)?;
    if !data.is_empty() {
        app.ask(Bearer::service(tenant), Summarize { channel, invitation: None }).await?;
    }
    if !app.store().await?.set_channel_data((tenant, channel), &data).await? {
        return Err(Problem::new(
            Code::CONFLICT,
            "Another channel has this `own_id`. Take it from that one first.",
        ));
    }
    Ok(Json(ChannelRecord::new(channel, data)))
}

/// Get your own id and data of a channel
#[utoipa::path(get, path = "/v1/service/channels/{channel}/record", tag = "backend", responses(
    (status = 200, description = "The record. It is empty if you have set none.", body = ChannelRecord),
    (status = 403, description = "This needs a service token.", body = Problem),
))]
pub(crate) async fn show_channel_record(
    State(app): State<Arc<App>>,
    Backend(Bearer { tenant, .. }): Backend,
    Path(channel): Path<String>,
) -> Result<Json<ChannelRecord>, Problem> {
    let channel = id(&channel)?;
    Ok(Json(ChannelRecord::new(channel, app.store().await?.channel_data((tenant, channel)).await?)))
}

/// Find channels by your own id or data
#[utoipa::path(get, path = "/v1/service/records", tag = "backend", responses(
    (status = 200, description = "Up to 100 channels.", body = ChannelRecords),
    (status = 403, description = "This needs a service token.", body = Problem),
), params(Wanted))]
pub(crate) async fn find_channel_records(
    State(app): State<Arc<App>>,
    Backend(Bearer { tenant, .. }): Backend,
    Query(Wanted { name, value, cursor }): Query<Wanted>,
) -> Result<Json<ChannelRecords>, Problem> {
    name.as_deref().map(check_name).transpose()?;
    check_value(&value)?;
    let from = cursor.as_deref().map_or(Ok(ChannelId::NIL), id)?;
    let wanted = (name.as_deref().unwrap_or(OWN_ID), value.as_str());
    let mut found = app.store().await?.channels_with((tenant, from), wanted, FOUND_CHANNELS_MAX + 1).await?;
    let next = (found.len() > FOUND_CHANNELS_MAX as usize).then(|| found.pop_last()).flatten();
    let channels = found.into_iter().map(|(channel, data)| ChannelRecord::new(channel, data)).collect();
    Ok(Json(ChannelRecords { channels, next: next.map(|(channel, _)| channel.to_string()) }))
}

fn check_name(name: &str) -> Result<(), Problem> {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
    if is_plain && (1..=CHANNEL_VALUE_NAME_BYTES_MAX).contains(&name.len()) {
        return Ok(());
    }
    let sentence = format!(
        "{name:?}: a name has 1 to {CHANNEL_VALUE_NAME_BYTES_MAX} letters, digits, dots, dashes and underscores."
    );
    Err(Problem::new(Code::LIMIT, sentence))
}

/// PostgreSQL fails on a NUL.
fn check_value(value: &str) -> Result<(), Problem> {
    if (1..=CHANNEL_VALUE_BYTES_MAX).contains(&value.len()) && !value.contains('\0') {
        return Ok(());
    }
    Err(Problem::new(
        Code::LIMIT,
        format!("A value or an `own_id` has 1 to {CHANNEL_VALUE_BYTES_MAX} bytes, and no NUL."),
    ))
}
