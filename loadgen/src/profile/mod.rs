//! Profiles describe the traffic of a kind of application. docs/operate/load-profiles.md documents the keys.
//!
//! ```text
//!   TOML ─► Profile ─► + command line, checked ─► Workload ─► Layout: the members of each channel
//!                                                          └► Mix: who sends or reads next, and how much
//! ```

mod layout;
mod mix;
mod options;
mod phones;
mod rules;
mod stages;
mod workload;

use std::collections::BTreeMap;
use std::fs::File;
use std::io;

use anyhow::anyhow;
use serde::{Deserialize, Serialize};
use throng_runtime::{out, text};

use crate::exit::{Exit, Failure};
use crate::limits::PROFILE_BYTES_MAX;
use crate::toml_file;

pub(crate) use layout::Layout;
pub(crate) use mix::Mix;
pub(crate) use options::Options;
pub(crate) use phones::Churn;
pub(crate) use rules::value;
pub(crate) use stages::Stage;
pub(crate) use workload::Workload;

/// Names and texts of the built-in profiles.
const BUILT_IN: [(&str, &str); 4] = [
    ("messenger", include_str!("../../profiles/messenger.toml")),
    ("office", include_str!("../../profiles/office.toml")),
    ("game", include_str!("../../profiles/game.toml")),
    ("phones", include_str!("../../profiles/phones.toml")),
];

/// The contents of a profile's file.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Profile {
    pub(crate) name: String,
    pub(crate) sessions: usize,
    /// Mean time between two messages of a session, in seconds.
    pub(crate) think_time: f64,
    /// History reads per message sent.
    pub(crate) read_ratio: f64,
    /// Share of all users who are online at the peak.
    pub(crate) online_share: f64,
    /// Sessions of a user who is online.
    pub(crate) devices_per_user: f64,
    /// Message rate at the peak, divided by the mean of a day.
    pub(crate) peak_factor: f64,
    /// Share of the messages and reads that go to any chat. The others go to one that has had a message lately.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sleeping_share: Option<f64>,
    /// Bodies are excerpts of this. Without it, they are random bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) text: Option<String>,
    pub(crate) groups: Vec<Group>,
    pub(crate) messages: Vec<Message>,
    pub(crate) reads: Pages,
    #[serde(default)]
    pub(crate) activity: Activity,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) past: Option<Past>,
    /// Weights of the transports, by name. Without any, the targets decide.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) transports: BTreeMap<String, u16>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) churn: Option<Churn>,
    /// How the rate changes during a run. Without any, it is constant.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) stages: Vec<Stage>,
}

/// What users do besides messages and history reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Activity {
    /// Share of the deliveries to other members that these mark as read.
    pub(crate) read_marks: f64,
    /// Per message sent: typing indicators, users who leave or return, and renewed tokens.
    pub(crate) typing: f64,
    pub(crate) presence: f64,
    pub(crate) renewals: f64,
}

/// The users and direct chats that `run fill` has created.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Past {
    /// The run id of the fill.
    pub(crate) name: String,
    pub(crate) users: usize,
    /// Direct chats of each user.
    pub(crate) chats: usize,
}

/// All channels of one size.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Group {
    /// Number of members. Channels of 2 are direct chats.
    pub(crate) size: usize,
    /// Number of members without a session.
    #[serde(default)]
    pub(crate) offline: usize,
    /// Share of all messages and reads that go to these channels.
    pub(crate) share: f64,
    /// Number of these channels that a session is in.
    pub(crate) per_session: usize,
}

impl Group {
    pub(crate) fn online(&self) -> usize {
        self.size - self.offline
    }
}

/// All messages of one size.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Message {
    pub(crate) bytes: usize,
    pub(crate) share: f64,
}

/// What history reads ask for.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Pages {
    /// Number of events per read.
    pub(crate) page: u16,
    /// Share of the reads that ask for a random older page instead of the newest one.
    pub(crate) older_share: f64,
}

/// `throng-loadgen profile NAME`.
pub(crate) fn print(name: &str) -> Result<Exit, Failure> {
    let text = built_in(name)
        .ok_or_else(|| Failure::usage(format!("{name} is not a built-in profile ({})", built_in_names())))?;
    out!("{text}");
    Ok(Exit::Passed)
}

impl Profile {
    /// Reads a built-in profile or a file, applies `--sessions` and `--read-ratio`, and checks the values.
    pub(crate) fn load(
        source: &str,
        sessions: Option<u64>,
        read_ratio: Option<f64>,
    ) -> Result<Self, Failure> {
        let mut profile = Self::read(source).map_err(Failure::usage)?;
        profile.sessions = sessions.map_or(profile.sessions, |sessions| sessions as usize);
        profile.read_ratio = read_ratio.unwrap_or(profile.read_ratio);
        profile.check().map_err(|why| Failure::usage(format!("{source}: {why}")))?;
        Ok(profile)
    }

    /// Reads a built-in profile or a file, and checks the values that do not depend on the command line.
    fn read(source: &str) -> anyhow::Result<Self> {
        let text = match built_in(source) {
            Some(text) => text.to_owned(),
            None => File::open(source).and_then(|file| text::read_from(file, PROFILE_BYTES_MAX)).map_err(
                |error| match error.kind() {
                    io::ErrorKind::NotFound => {
                        anyhow!("{source} is neither a file nor a built-in profile ({})", built_in_names())
                    }
                    _ => anyhow!("{source}: {error}"),
                },
            )?,
        };
        toml_file::parse(source, &text)
    }
}

fn built_in(name: &str) -> Option<&'static str> {
    BUILT_IN.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}

fn built_in_names() -> String {
    BUILT_IN.map(|(name, _)| name).join(", ")
}
