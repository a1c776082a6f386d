//! ONLINE and ONLINE_LIST.

use super::layout::{AtMost, layout};
use super::presence::PresenceStatus;
use crate::ids::{ChannelId, ServerTs, UserId};
use crate::limits::ONLINE_USERS_MAX;

layout! {
    /// ONLINE: asks once which members of a channel are online.
    pub struct Online {
        /// A channel of the user.
        channel: ChannelId,
        /// Other members, at most [`ONLINE_USERS_MAX`].
        users: Vec<UserId> as AtMost<ONLINE_USERS_MAX>,
    }

    /// ONLINE_LIST: who is online.
    pub struct OnlineList {
        /// For each user of the request, in its order: the status, and when the user was last known to be online. The
        /// status of those who may not be seen is unknown.
        states: Vec<(PresenceStatus, ServerTs)> as AtMost<ONLINE_USERS_MAX>,
    }
}
