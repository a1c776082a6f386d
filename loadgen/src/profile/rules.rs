//! The values that a profile may have. Each error is a sentence that names the key.

use std::fmt::Display;
use std::ops::RangeInclusive;

use anyhow::{anyhow, bail, ensure};
use throng_wire::limits::{BODY_MAX_CAP, CREATE_MEMBERS_MAX, PAGE_EVENTS_MAX};

use super::{Group, Past, Profile};
use crate::lane::BODY_MIN;
use crate::limits::{
    GROUP_SIZE_MAX, MEMBERSHIPS_MAX, RATE_STAGES_MAX, SESSION_CHANNELS_MAX, TRANSPORT_WEIGHTS,
};
use crate::toml_file::{Contents, Invalid};

/// Numbers of sessions. Each is a member of at least one channel.
pub(super) const SESSIONS: RangeInclusive<usize> = 2..=MEMBERSHIPS_MAX;

/// Numbers of history reads per message.
pub(super) const READ_RATIOS: RangeInclusive<f64> = 0.0..=1000.0;

/// Shares that must not be zero.
const SHARES: RangeInclusive<f64> = 0.000_001..=1.0;

/// Multiples of the rate in a stage.
const FACTORS: RangeInclusive<f64> = 0.001..=1000.0;

const TRANSPORTS: [&str; 6] = ["ws", "wss", "quic", "poll", "long-poll", "sse"];

/// How far the sum of shares may be from 1, so that thirds can be written as 0.333.
const SHARES_TOLERANCE: f64 = 0.002;

impl Contents for Profile {
    fn check_values(&self) -> Result<(), Invalid> {
        self.check()
    }
}

impl Profile {
    /// Checks the values that do not depend on the command line.
    pub(crate) fn check(&self) -> Result<(), Invalid> {
        value("sessions", self.sessions, SESSIONS)?;
        value("think_time", self.think_time, 0.0001..=86_400.0)?;
        value("read_ratio", self.read_ratio, READ_RATIOS)?;
        value("online_share", self.online_share, SHARES)?;
        value("devices_per_user", self.devices_per_user, 1.0..=64.0)?;
        value("peak_factor", self.peak_factor, 1.0..=1000.0)?;
        value("sleeping_share", self.sleeping_share.unwrap_or(1.0), SHARES)?;
        if self.text.as_ref().is_some_and(|text| text.trim().is_empty()) {
            return Err(Invalid::new("text", anyhow!("text has no words")));
        }
        value("reads.page", self.reads.page, 1..=PAGE_EVENTS_MAX as u16)?;
        value("reads.older_share", self.reads.older_share, 0.0..=1.0)?;
        for (row, group) in self.groups.iter().enumerate() {
            cell(row, "groups.size", group.size, 2..=GROUP_SIZE_MAX)?;
            // Only the creator can add those who are offline.
            cell(row, "groups.offline", group.offline, 0..=CREATE_MEMBERS_MAX.min(group.size - 1))?;
            cell(row, "groups.per_session", group.per_session, 1..=SESSION_CHANNELS_MAX)?;
        }
        if [0, 1].into_iter().any(|offline| self.direct(offline).count() > 1) {
            let why = anyhow!(
                "groups.size = 2 may appear only once with the same `offline`: two users have one direct chat"
            );
            return Err(Invalid::new("groups", why));
        }
        value("activity.read_marks", self.activity.read_marks, 0.0..=1.0)?;
        value("activity.typing", self.activity.typing, 0.0..=100.0)?;
        value("activity.presence", self.activity.presence, 0.0..=100.0)?;
        value("activity.renewals", self.activity.renewals, 0.0..=100.0)?;
        self.past.as_ref().map_or(Ok(()), Past::check)?;
        within("the sum of groups.per_session", self.channels_per_session(), 1..=SESSION_CHANNELS_MAX)
            .map_err(|why| Invalid::new("groups", why))?;
        for (row, message) in self.messages.iter().enumerate() {
            cell(row, "messages.bytes", message.bytes, BODY_MIN..=BODY_MAX_CAP)?;
        }
        self.check_phones()?;
        self.check_stages()?;
        shares("groups.share", self.groups.iter().map(|group| group.share))?;
        shares("messages.share", self.messages.iter().map(|message| message.share))
    }

    fn check_phones(&self) -> Result<(), Invalid> {
        for (name, weight) in &self.transports {
            let key = format!("transports.{name}");
            if !TRANSPORTS.contains(&name.as_str()) {
                let why = anyhow!("unknown key `{name}`, expected one of {}", TRANSPORTS.join(", "));
                return Err(Invalid::new(&key, why));
            }
            value(&key, *weight, TRANSPORT_WEIGHTS)?;
        }
        let Some(churn) = &self.churn else { return Ok(()) };
        value("churn.session_seconds", churn.session_seconds, 0.1..=86_400.0)?;
        value("churn.away_seconds", churn.away_seconds, 0.0..=86_400.0)?;
        value("churn.drop_share", churn.drop_share, 0.0..=1.0)
    }

    fn check_stages(&self) -> Result<(), Invalid> {
        if self.stages.is_empty() {
            return Ok(());
        }
        within("the number of stages", self.stages.len(), 1..=RATE_STAGES_MAX)
            .map_err(|why| Invalid::new("stages", why))?;
        for (row, stage) in self.stages.iter().enumerate() {
            cell(row, "stages.factor", stage.factor, FACTORS)?;
            cell(row, "stages.ramp_to", stage.ramp_to.unwrap_or(1.0), FACTORS)?;
        }
        shares("stages.share", self.stages.iter().map(|stage| stage.share))
    }

    /// Checks that the channels can be made of the devices.
    pub(crate) fn check_channels(&self) -> anyhow::Result<()> {
        let sessions = self.devices();
        if let Some(group) = self.groups.iter().find(|group| group.online() > sessions) {
            bail!("groups.size = {} is larger than the {sessions} sessions", group.size);
        }
        if let Some(past) = &self.past {
            let stride = self.stride();
            let reach = past.chats / 2;
            let wanted = self.direct(1).map(|group| group.per_session).sum::<usize>();
            ensure!(
                stride > 0 && wanted <= 2 * (reach - reach / stride),
                "past.users and past.chats are too small for {sessions} sessions with their direct chats"
            );
        }
        let memberships = sessions * self.channels_per_session();
        let who = if self.churn.is_some() { "sessions, with those that are away," } else { "sessions" };
        within(&format!("{who} times the sum of groups.per_session"), memberships, 2..=MEMBERSHIPS_MAX)
    }

    /// The direct chats with this many members offline.
    fn direct(&self, offline: usize) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(move |group| group.size == 2 && group.offline == offline)
    }

    /// The distance between two users with a session, on the ring of the past. It is as large as possible, but the
    /// direct chats between them must exist.
    pub(crate) fn stride(&self) -> usize {
        let Some(past) = &self.past else { return 1 };
        let farthest = self.direct(0).map(|group| group.per_session.div_ceil(2)).max().unwrap_or(1);
        (past.users / self.devices()).min(past.chats / 2 / farthest)
    }

    fn channels_per_session(&self) -> usize {
        self.groups.iter().map(|group| group.per_session).sum()
    }
}

impl Past {
    pub(crate) fn check(&self) -> Result<(), Invalid> {
        value("past.chats", self.chats, 2..=SESSION_CHANNELS_MAX)?;
        if !self.chats.is_multiple_of(2) {
            return Err(Invalid::new("past.chats", anyhow!("past.chats must be even, not {}", self.chats)));
        }
        value("past.users", self.users, self.chats + 1..=MEMBERSHIPS_MAX)
    }
}

/// Checks that a value is in its range. NaN is in no range.
pub(super) fn within<T: PartialOrd + Display>(
    key: &str,
    value: T,
    range: RangeInclusive<T>,
) -> anyhow::Result<()> {
    ensure!(range.contains(&value), "{key} must be from {} to {}, not {value}", range.start(), range.end());
    Ok(())
}

/// Checks the value of a key in the file.
pub(crate) fn value<T: PartialOrd + Display>(
    key: &str,
    value: T,
    range: RangeInclusive<T>,
) -> Result<(), Invalid> {
    within(key, value, range).map_err(|why| Invalid::new(key, why))
}

/// Checks the value of a key in one entry of an array.
fn cell<T: PartialOrd + Display>(
    row: usize,
    key: &str,
    cell: T,
    range: RangeInclusive<T>,
) -> Result<(), Invalid> {
    value(key, cell, range).map_err(|invalid| Invalid { row: Some(row), ..invalid })
}

fn shares(key: &str, shares: impl Iterator<Item = f64>) -> Result<(), Invalid> {
    let mut sum = 0.0;
    for (row, share) in shares.enumerate() {
        cell(row, key, share, SHARES)?;
        sum += share;
    }
    if (sum - 1.0).abs() > SHARES_TOLERANCE {
        return Err(Invalid::new(key, anyhow!("the values of {key} must add up to 1, not to {sum:.3}")));
    }
    Ok(())
}
