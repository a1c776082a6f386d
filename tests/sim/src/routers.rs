//! The router loops of a simulated process. As in a real one, they share the disk and its tokens.

use std::collections::BTreeMap;

use throng_base::Instant;
use throng_router_core::loops::{LoopId, Loops, SharedTokens};
use throng_router_core::{FlushToken, ImportToken, LoadToken, Output, PeerMessage, Router, ViewId};
use throng_storage_core::entry::Conf;
use throng_storage_core::groups::PersistToken;
use throng_storage_core::state::Loaded;
use throng_wire::link::{GatewayId, ToRouter};
use throng_wire::{ChannelId, NodeId, ShardId};

use crate::disk::SharedState;

pub(crate) type LoopRouter = Router<SharedState>;

pub(crate) struct Routers {
    pub(crate) loops: Loops,
    pub(crate) all: Vec<LoopRouter>,
    commits: SharedTokens,
    flushes: SharedTokens,
    imports: SharedTokens,
    views: BTreeMap<ViewId, LoopId>,
}

impl Routers {
    pub(crate) fn new(loops: Loops, all: Vec<LoopRouter>) -> Self {
        let (commits, flushes, imports, views) = Default::default();
        Self { loops, all, commits, flushes, imports, views }
    }

    pub(crate) fn of(&self, shard: ShardId) -> &LoopRouter {
        &self.all[self.loops.of_shard(shard).0]
    }

    /// The members of the group that carries a shard.
    pub(crate) fn conf(&self, shard: ShardId) -> Conf {
        self.of(shard).groups().conf(self.of(shard).group_of(shard))
    }

    pub(crate) fn serves(&self, shard: ShardId) -> bool {
        self.of(shard).groups().is_serving(self.of(shard).group_of(shard))
    }

    pub(crate) fn of_mut(&mut self, shard: ShardId) -> &mut LoopRouter {
        &mut self.all[self.loops.of_shard(shard).0]
    }

    pub(crate) fn of_channel(&mut self, channel: &ChannelId) -> &mut LoopRouter {
        &mut self.all[self.loops.of_channel(channel).0]
    }

    pub(crate) fn each(&mut self, input: impl FnMut(&mut LoopRouter)) {
        self.all.iter_mut().for_each(input);
    }

    /// Passes an input to the loop that has opened a view, unless it has closed it.
    pub(crate) fn with_view(&mut self, view: ViewId, input: impl FnOnce(&mut LoopRouter)) {
        if let Some(id) = self.views.get(&view) {
            input(&mut self.all[id.0]);
        }
    }

    pub(crate) fn handle_peer(&mut self, now: Instant, node: NodeId, message: PeerMessage) {
        self.loops.route_peer(message, |to, message| self.all[to.0].handle_peer(now, node, message));
    }

    pub(crate) fn handle_gateway(&mut self, now: Instant, gateway: GatewayId, message: ToRouter) {
        self.loops.route_gateway(message, |to, message| self.all[to.0].handle_gateway(now, gateway, message));
    }

    pub(crate) fn handle_persisted(&mut self, now: Instant, token: PersistToken) {
        for (to, token) in self.commits.complete(token.0) {
            self.all[to.0].handle_persisted(now, PersistToken(token));
        }
    }

    pub(crate) fn handle_written(&mut self, token: FlushToken) {
        if let Some((to, token)) = self.flushes.owner(token.0) {
            self.all[to.0].handle_written(FlushToken(token));
        }
    }

    pub(crate) fn handle_flushed(&mut self, now: Instant, token: FlushToken) {
        for (to, token) in self.flushes.complete(token.0) {
            self.all[to.0].handle_flushed(now, FlushToken(token));
        }
    }

    pub(crate) fn handle_imported(&mut self, now: Instant, token: ImportToken) {
        for (to, token) in self.imports.complete(token.0) {
            self.all[to.0].handle_imported(now, ImportToken(token));
        }
    }

    pub(crate) fn handle_loaded(&mut self, now: Instant, token: LoadToken, results: Vec<Loaded>) {
        let count = self.all.len() as u64;
        let own = LoadToken { number: token.number / count, ..token };
        self.all[(token.number % count) as usize].handle_loaded(now, own, results);
    }

    pub(crate) fn poll_timeout(&self) -> Option<Instant> {
        self.all.iter().filter_map(Router::poll_timeout).min()
    }

    /// The commit that has to come first if there are several loops.
    pub(crate) fn suspicions(&mut self) -> Option<Output> {
        let records: Vec<_> =
            self.all.iter().flat_map(|router| router.groups().suspicions()).cloned().collect();
        (self.all.len() > 1 && !records.is_empty())
            .then(|| Output::Persist { token: PersistToken(self.commits.issue(LoopId::FIRST, 0)), records })
    }

    /// The next output of any loop, with a token that is unique in the process.
    pub(crate) fn poll_output(&mut self) -> Option<Output> {
        let mut outputs = self.loops.ids().zip(&mut self.all);
        let (from, mut output) = outputs.find_map(|(id, router)| Some((id, router.poll_output()?)))?;
        match &mut output {
            Output::Persist { token, .. } => token.0 = self.commits.issue(from, token.0),
            Output::Flush { token, .. } => token.0 = self.flushes.issue(from, token.0),
            Output::Import { token, .. } => token.0 = self.imports.issue(from, token.0),
            Output::Load { token, .. } => token.number = token.number * self.all.len() as u64 + from.0 as u64,
            Output::OpenView { view, .. } => drop(self.views.insert(*view, from)),
            Output::CloseView { view } => drop(self.views.remove(view)),
            _ => {} // it has no token
        }
        Some(output)
    }
}
