//! Makes the parts of a driver from the options.

use std::sync::Arc;

use bytes::Bytes;
use throng_base::Instant;
use throng_client_core::{Client as Machine, Config, Directory, Endpoint, Login, SavedState};
use throng_wire::ClientMsgId;
use tokio::sync::watch;

use crate::client::keeper::Keeper;
use crate::error::ConnectError;
use crate::options::ClientOptions;
use crate::route::{Finder, GatewayList, Route};
use crate::transport::Dialer;

pub(crate) struct Parts {
    pub(crate) machine: Machine,
    /// Only with an `http` or `https` URL.
    pub(crate) finder: Option<Finder>,
    /// Only with a store.
    pub(crate) keeper: Option<Keeper>,
}

pub(crate) async fn parts(
    mut options: ClientOptions,
    dialer: &Dialer,
    route: watch::Sender<Route>,
    now: Instant,
) -> Result<Parts, ConnectError> {
    let endpoints: Result<Vec<Arc<Endpoint>>, _> =
        options.endpoints.iter().map(|url| url.parse().map(Arc::new)).collect();
    let mut endpoints = endpoints.map_err(ConnectError::Endpoint)?;
    if endpoints.is_empty() {
        return Err(ConnectError::NoEndpoint);
    }
    let mut saved = options.saved.take().unwrap_or_else(|| SavedState {
        next_client_msg_id: ClientMsgId(0), // not known yet
        ..SavedState::default()
    });
    let mut keeper = None;
    let mut lists = vec![core::mem::take(&mut options.gateways)];
    if let Some(store) = options.store.take() {
        let (opened, contents) = Keeper::open(store, route.subscribe()).await.map_err(ConnectError::Store)?;
        saved = SavedState {
            next_client_msg_id: contents.next_id,
            sends: contents.sends,
            epoch: saved.epoch.or(contents.epoch),
            marks: saved.marks,
            ..SavedState::default()
        };
        lists.push(GatewayList::from_json(&contents.gateways));
        keeper = Some(opened);
    }
    let mut finder = None;
    if let Some(base) = endpoints.iter().find(|endpoint| endpoint.scheme.is_http()).cloned() {
        let url = base.to_string();
        let list = lists.into_iter().find(|list| list.url == url && !list.gateways.is_empty());
        route.send_modify(|route| route.list = list.unwrap_or(GatewayList { url, ..GatewayList::default() }));
        let wishes = (options.region.take(), options.better_transport_after);
        let directory = if options.is_fixed { Directory::fixed } else { Directory::new }(&endpoints);
        finder = Some(Finder::new(dialer.clone(), directory, route, wishes, seed()?));
        endpoints = vec![base]; // the finder has the others
    }
    let login = Login { endpoints: endpoints.into(), token: Bytes::from(options.token) };
    // The driver can hold two transports.
    let config = Config { overlap: true, ..options.config };
    let mut machine = Machine::new(Arc::new(config), login, saved, seed()?, now);
    machine.set_invisible(now, options.invisible);
    Ok(Parts { machine, finder, keeper })
}

fn seed() -> Result<u64, ConnectError> {
    use ring::rand::SecureRandom;
    let mut seed = [0u8; 8];
    ring::rand::SystemRandom::new()
        .fill(&mut seed)
        .map_err(|_| ConnectError::System(std::io::Error::other("no randomness")))?;
    Ok(u64::from_le_bytes(seed))
}
