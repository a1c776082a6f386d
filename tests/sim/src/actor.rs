//! A simulated user with one device, who receives every event of some channels and sends messages with unique bodies.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use throng_base::{Instant, Rng};
use throng_client_core::{Client, Config, Endpoint, Login, SavedState};
use throng_wire::frame::PresenceStatus;
use throng_wire::{ChannelId, ClientMsgId, Content, DeviceId, RequestId, UserId};

use crate::check::TimeQuery;

/// One connection of a client.
pub(crate) struct Connection {
    /// Random and different for each connection attempt, so that late events of an earlier connection can be ignored.
    pub(crate) id: u64,
    pub(crate) node: usize,
    /// The gateway's key for the session, once it has accepted the connection.
    pub(crate) session: Option<throng_base::Key>,
    /// Whether the client does not read, so that the gateway cannot write.
    pub(crate) is_stalled: bool,
    pub(crate) to_server: crate::net::Ordered,
    pub(crate) to_client: crate::net::Ordered,
}

/// The purpose of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Asked {
    /// Create the channel with this number.
    Create(usize),
    /// Add the guest of the channel with this number.
    Join(usize),
    /// Remove the guest of the channel with this number.
    Leave(usize),
    /// Change members or settings of the channel with this number. Its events show the result.
    Moderate(usize),
    /// Read a range of a channel.
    Read,
    /// Read a channel from a time on.
    Since(TimeQuery),
    /// Open the direct channel with the next client.
    Open,
    /// See who is online in the channel with this number, which the user has left.
    Online(usize),
}

/// A member who joins a channel, stays for a while and is then removed permanently.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Guest {
    pub(crate) actor: usize,
    pub(crate) state: GuestState,
}

/// The state of a guest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum GuestState {
    Outside,
    Joining,
    Inside,
    Leaving,
    Gone,
}

pub(crate) struct Actor {
    /// The beginning of its tokens; see [`login_of`].
    pub(crate) name: String,
    pub(crate) user: UserId,
    pub(crate) machine: Client,
    pub(crate) connection: Option<Connection>,
    /// Channels that the user is a member of: number in the scenario, and id.
    pub(crate) channels: Vec<(usize, ChannelId)>,
    /// Contents of all sends. They are kept after the final answer, because a send may be repeated.
    pub(crate) contents: BTreeMap<(ChannelId, ClientMsgId), Content>,
    pub(crate) sent: u64,
    /// Requests without an answer.
    pub(crate) asked: BTreeMap<RequestId, Asked>,
    /// Number of reads made so far.
    pub(crate) reads: u64,
    pub(crate) timer_at: Option<Instant>,
    /// The watched users, and whether they were last reported to be online.
    pub(crate) seen: BTreeMap<UserId, PresenceStatus>,
}

impl Actor {
    pub(crate) fn new(name: String, nodes: usize, websocket: bool, rng: &mut Rng, now: Instant) -> Self {
        let first = rng.below(nodes as u64) as usize;
        let endpoints: Vec<Arc<Endpoint>> = (0..nodes)
            .map(|i| {
                let node = (first + i) % nodes;
                let scheme = if websocket { "ws" } else { "quic" };
                Arc::new(format!("{scheme}://node-{node}:4400").parse().expect("a well-formed endpoint"))
            })
            .collect();
        let login = Login { endpoints: endpoints.into(), token: Bytes::from(name.clone()) };
        let config = Config {
            // Short enough for a run of a few virtual seconds, and long enough for elections.
            answer_timeout: core::time::Duration::from_secs(2),
            digests: !websocket,
            ..Config::default()
        };
        Self {
            user: login_of(&name).0,
            name,
            machine: Client::new(Arc::new(config), login, SavedState::default(), rng.next_u64(), now),
            connection: None,
            channels: Vec::new(),
            contents: BTreeMap::new(),
            sent: 0,
            asked: BTreeMap::new(),
            reads: 0,
            timer_at: None,
            seen: BTreeMap::new(),
        }
    }
}

/// The user and the device of a name such as `user-3`, or `holder-1/9` for a user with several devices.
pub(crate) fn login_of(name: &str) -> (UserId, DeviceId) {
    let device = name.rsplit(['-', '/']).next().and_then(|number| number.parse::<u64>().ok());
    (UserId::of("throng", name.split('/').next().unwrap_or(name)), DeviceId(device.map_or(0, |n| n + 1)))
}

/// Returns the number of the node that an endpoint refers to.
pub(crate) fn node_of(endpoint: &Endpoint) -> usize {
    endpoint.host.trim_start_matches("node-").parse().expect("Actor::new creates all endpoints")
}
