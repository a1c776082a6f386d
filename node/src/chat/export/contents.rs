//! The first pages of many short channels, from one request.

use std::collections::HashMap;

use anyhow::Result;
use serde::Deserialize;
use serde_json::Value;
use throng_api::limits::{CONTENTS_CHANNELS_MAX, CONTENTS_ITEMS_MAX};
use throng_client::api::ApiError;

use super::list::Planned;
use super::members::Profiles;
use super::server::Server;

/// The first members and events of a channel.
#[derive(Deserialize)]
pub(super) struct Beginning {
    id: String,
    pub(super) members: Vec<Value>,
    pub(super) more_members: bool,
    pub(super) events: Vec<Value>,
}

#[derive(Default, Deserialize)]
struct Answer {
    channels: Vec<Beginning>,
    users: Vec<Value>,
}

/// The pages that are read ahead. Any channel may be missing.
pub(super) struct Contents {
    channels: HashMap<String, Beginning>,
    profiles: Profiles,
}

impl Contents {
    pub(super) async fn read(server: &mut Server, epoch: u64, ids: &[&str]) -> Result<Self> {
        let path = format!("/v1/service/contents?epoch={epoch}&channels={}", ids.join(","));
        let answer = if ids.is_empty() { Ok(Answer::default()) } else { server.get(&path).await };
        let Answer { channels, users } = match answer {
            // A gateway of 0.1 lacks this request.
            Err(error) if matches!(error.downcast_ref(), Some(ApiError::Refused { status: 404, .. })) => {
                Answer::default()
            }
            answer => answer?,
        };
        let channels = channels.into_iter().map(|channel| (channel.id.clone(), channel)).collect();
        Ok(Self { channels, profiles: Profiles::new(users) })
    }

    pub(super) fn take(&mut self, id: &str) -> Option<(Beginning, &Profiles)> {
        Some((self.channels.remove(id)?, &self.profiles))
    }
}

/// Takes the channels for one request. A long one ends them, so that other workers get the next long ones.
pub(super) fn next_channels(
    list: &mut impl Iterator<Item = serde_json::Result<Planned>>,
) -> serde_json::Result<Vec<Planned>> {
    let mut channels = Vec::new();
    while channels.len() < CONTENTS_CHANNELS_MAX
        && channels.last().is_none_or(is_short)
        && let Some(planned) = list.next()
    {
        channels.push(planned?);
    }
    Ok(channels)
}

pub(super) fn is_short(channel: &Planned) -> bool {
    channel.head <= u64::from(CONTENTS_ITEMS_MAX)
}
