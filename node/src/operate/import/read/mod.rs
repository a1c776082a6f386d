//! Finds out which system an export is from, and reads it.

mod json;
mod mattermost;
mod slack;
mod slack_message;
mod slack_people;
mod throng;
mod throng_presence;

use std::path::Path;

use anyhow::{Result, bail};

use super::archive::{Archive, is_json};
use super::source::Source;
use crate::status_line::StatusLine;

/// Reads all records, and returns the name of the system.
pub(super) fn read(archive: &Archive, source: &mut Source, status: &StatusLine) -> Result<&'static str> {
    // The export may be in any folder. Its own folders may have any name, so the highest match decides.
    let mut names = Vec::from_iter(archive.names("").filter(|name| is_json(Path::new(name))));
    names.sort_by_key(|name| name.matches('/').count());
    let mut files = json::Files { archive, source, status };
    for name in names {
        let (root, file) = name.split_at(name.rfind('/').map_or(0, |at| at + 1));
        let has = |other: &str| archive.size(&format!("{root}{other}")).is_some();
        if file == "export.json" && (has("channels.jsonl") || has("channels.jsonl.part")) {
            return throng::read(&mut files, root).map(|()| "Throng");
        } else if file == "users.json" || file == "org_users.json" {
            return slack::read(&mut files, root, name).map(|()| "Slack");
        } else if mattermost::is_export(archive, name) {
            return mattermost::read(&mut files, root, name).map(|()| "Mattermost");
        }
    }
    bail!(
        "it is not an export of Slack (with users.json), Mattermost (a file of JSON Lines whose line 1 has the type \
         \"version\") or Throng (with export.json and channels.jsonl)"
    )
}
