//! `members.jsonl`: present and former members, with the names of those who have accounts.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::Value;
use throng_wire::ChannelId;
use throng_wire::limits::MEMBERS_PAGE_MAX;

use super::lines::Lines;
use super::server::Server;

#[derive(Deserialize)]
struct Page {
    members: Vec<Value>,
    more: bool,
    #[serde(default)]
    users: Vec<Value>,
}

/// Returns the complete file.
pub(super) async fn write(server: &mut Server, channel: ChannelId, path: &Path) -> Result<Lines> {
    let mut lines = Lines::create(path)?;
    let mut after = 0;
    loop {
        let path = format!("/v1/channels/{channel}/members?after={after}&limit={MEMBERS_PAGE_MAX}");
        let Page { mut members, more, users } =
            server.get(&format!("{path}&former=true&profiles=true")).await?;
        ensure!(!more || !members.is_empty(), "the list of members does not end");
        // A gateway of 0.1 does not mark the present members.
        if members.iter().any(|member| member["present"].is_null()) {
            let present = server.get::<Page>(&path).await?.members;
            for member in &mut members {
                member["present"] = present.iter().any(|it| it["member"] == member["member"]).into();
            }
        }
        for member in &mut members {
            after =
                member["member"].as_u64().filter(|it| *it > after).context("a member has a wrong number")?;
            let Some(profile) = users.iter().find(|it| it["id"] == member["user"]) else { continue };
            for field in ["name", "display_name", "bot"].into_iter().filter(|field| !profile[field].is_null())
            {
                member[field] = profile[field].clone();
            }
        }
        lines.append(&members)?;
        if !more {
            return Ok(lines);
        }
    }
}
