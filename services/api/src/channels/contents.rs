//! The first members and events of many channels at once. For a short channel, a request costs more than its contents.

use std::sync::Arc;

use axum::Extension;
use axum::extract::State;
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};
use throng_api_core::Bearer;
use throng_wire::frame::{self, MemberList};
use throng_wire::{ChannelId, Code, MemberNo, UserId};
use utoipa::ToSchema;

use super::events::Event;
use super::members::{self, Member};
use super::{messages, senders};
use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::{Backend, Json, Query, id};
use crate::limits::{CONTENTS_BYTES_MAX, CONTENTS_CHANNELS_MAX, CONTENTS_ITEMS_MAX};
use crate::people::Profile;
use crate::problem::Problem;

/// The price of a channel: a page of members and a page of events.
const READS_PER_CHANNEL: usize = 4;

/// The beginning of a channel.
#[derive(Serialize, ToSchema)]
pub(crate) struct ChannelContents {
    /// Id of the channel.
    id: String,
    /// The first present and former members, up to 50.
    members: Vec<Member>,
    /// Whether more members follow.
    more_members: bool,
    /// The first events, up to 50. Long messages fill the page earlier.
    events: Vec<Event>,
}

/// The beginnings of some channels.
#[derive(Serialize, ToSchema)]
pub(crate) struct TenantContents {
    /// In the order of the request.
    #[schema(value_type = Vec<ChannelContents>)]
    channels: Vec<Box<RawValue>>,
    /// The profiles of those members who have one.
    users: Vec<Profile>,
}

/// Which channels to read.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wanted {
    /// Up to 16 ids, separated by commas.
    #[param(format = "ids-to-read")]
    channels: String,
    /// The `epoch` of the answer from which you have the ids.
    epoch: Option<u64>,
}

/// The channels whose contents a response has, for the audit log.
#[derive(Clone)]
pub(crate) struct Disclosed(pub(crate) Vec<String>);

/// Read the beginnings of several channels
///
/// The answer leaves out the channels that your tenant does not have, and those that would make it longer than 1 MiB. Read the
/// rest with the requests for one channel.
#[utoipa::path(get, path = "/v1/service/contents", tag = "backend", responses(
    (status = 200, description = "The first members and events of each channel.", body = TenantContents),
    (status = 403, description = "This needs a service token.", body = Problem),
    (status = 410, description = "The server was restored from a backup: `epoch` is old.", body = Problem),
), params(Wanted))]
pub(crate) async fn read_contents(
    State(app): State<Arc<App>>,
    Backend(service): Backend,
    Query(Wanted { channels, epoch }): Query<Wanted>,
) -> Result<(Extension<Disclosed>, Json<TenantContents>), Problem> {
    let wanted: Vec<ChannelId> = channels.split_terminator(',').map(id).collect::<Result<_, _>>()?;
    if wanted.len() > CONTENTS_CHANNELS_MAX {
        return Err(Problem::new(Code::LIMIT, format!("Name at most {CONTENTS_CHANNELS_MAX} channels.")));
    }
    let caller = Caller { app, bearer: Bearer { user: UserId::SERVICE, ..service } };
    messages::current_epoch(&caller, epoch)?;
    caller.charge(READS_PER_CHANNEL * wanted.len());
    let mut channels = Vec::new();
    let mut disclosed = Vec::new();
    let mut users = Vec::new();
    let mut bytes = 0;
    let asked = Vec::from_iter(wanted.iter().map(|channel| read(&caller, *channel)));
    for answer in join_all(asked).await {
        let (contents, members) = match answer {
            Err(problem) if problem.is(Code::NOT_FOUND) => continue,
            answer => answer?,
        };
        let text = to_raw_value(&contents).map_err(|error| Problem::internal(&error))?;
        bytes += text.get().len();
        if bytes > CONTENTS_BYTES_MAX {
            break;
        }
        channels.push(text);
        disclosed.push(contents.id);
        users.extend(members);
    }
    users.sort_unstable();
    users.dedup();
    let users = caller.app.profiles_for(caller.bearer, &users).await?;
    Ok((Extension(Disclosed(disclosed)), Json(TenantContents { channels, users })))
}

/// Also returns the ids of the members.
async fn read(caller: &Caller, channel: ChannelId) -> Result<(ChannelContents, Vec<UserId>), Problem> {
    let limit = CONTENTS_ITEMS_MAX;
    let request = frame::Members { channel, after: MemberNo(0), limit, list: MemberList::All };
    let (members, page) = members::read(caller, request).await?;
    // This saves another request for the senders.
    for member in &page.members {
        caller.app.sender_ids.insert((channel, member.member), member.user);
    }
    let mut events = messages::read_on(caller, channel, 0, limit).await?.events;
    senders::name(caller, channel, &mut events).await?;
    let contents = ChannelContents { id: channel.to_string(), members, more_members: page.more, events };
    Ok((contents, page.members.iter().map(|member| member.user).collect()))
}
