//! The differences between `profile`, `messenger` and `publish`, apart from their channels and schedules.

use crate::fleet::SessionNo;

/// Who subscribes, and what is read and compared at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Audit {
    /// Members subscribe at the head. The first one reads the history, which is compared with the acks and with the
    /// deliveries to all members.
    FirstMember,
    /// Members subscribe from the first event, and each reads the history through its own session.
    EveryMember,
    /// There are no subscribers. The head of each channel is compared with the acks.
    Heads,
}

impl Audit {
    pub(super) fn has_subscribers(self) -> bool {
        self != Self::Heads
    }
}

pub(crate) struct Kind {
    pub(super) name: &'static str,
    pub(super) audit: Audit,
    /// Selects the transport of each user.
    pub(super) transport: fn(SessionNo) -> usize,
    /// Whether a refused send misses the objective.
    pub(super) forbids_refusals: bool,
    // The words for the parts of the run in errors and in the reasons of a report.
    pub(super) cannot_create: &'static str,
    pub(super) setting_up: &'static str,
    pub(super) draining: &'static str,
    pub(super) verifying: &'static str,
}

impl Kind {
    pub(super) const PROFILE: Self = Self {
        name: "profile",
        audit: Audit::FirstMember,
        transport: |user| user,
        forbids_refusals: true,
        cannot_create: "cannot create or join a channel",
        setting_up: "setting up the channels",
        draining: "sending",
        verifying: "reading the histories",
    };

    pub(crate) const MESSENGER: Self = Self {
        name: "messenger",
        audit: Audit::EveryMember,
        // The ends of a pair use different transports, and every transport has first and second ends.
        transport: |user| user / 2 + user % 2,
        cannot_create: "cannot open a channel",
        setting_up: "opening channels",
        draining: "waiting for acks and deliveries",
        ..Self::PROFILE
    };

    pub(crate) const PUBLISH: Self = Self {
        name: "publish",
        audit: Audit::Heads,
        transport: |user| user,
        forbids_refusals: false,
        cannot_create: "cannot make a channel",
        setting_up: "making the channels",
        draining: "waiting for acks",
        verifying: "verifying",
    };
}
