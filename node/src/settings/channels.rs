//! How many members channels may have, which of them are large, and whether people are asked before they are added.

use serde::Deserialize;
use throng_database::ACCOUNTS_TENANT;
use throng_gateway_core::ConsentScope;
use throng_router_core::GroupLimits;

use crate::error::Failure;

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct ChannelsSection {
    large_above: Option<u32>,
    group_members_max: Option<u32>,
    open_members_max: Option<u32>,
    consent: Option<bool>,
}

impl ChannelsSection {
    /// Returns where adding a user needs consent. `admits_strangers` tells whether anyone on a public network can create
    /// an account.
    pub(crate) fn consent(&self, admits_strangers: bool) -> ConsentScope {
        match self.consent {
            Some(true) => ConsentScope::All,
            None if admits_strangers => ConsentScope::Tenant(ACCOUNTS_TENANT),
            Some(false) | None => ConsentScope::None,
        }
    }

    /// Checks the ranges and adds the defaults.
    ///
    /// # Errors
    /// [`Failure::Config`] for a number out of its range.
    pub(crate) fn resolve(&self) -> Result<GroupLimits, Failure> {
        let default = GroupLimits::default();
        let limits = GroupLimits {
            small: self.large_above.unwrap_or(default.small),
            group: self.group_members_max.unwrap_or(default.group),
            open: self.open_members_max.unwrap_or(default.open),
        };
        let possible = limits.within_range();
        for (name, wanted, nearest) in [
            ("large_above", limits.small, possible.small),
            ("group_members_max", limits.group, possible.group),
            ("open_members_max", limits.open, possible.open),
        ] {
            if wanted != nearest {
                return Err(Failure::Config(format!(
                    "channels.{name} is {wanted}; the nearest possible value is {nearest}"
                )));
            }
        }
        Ok(limits)
    }
}
