//! The driver of a router loop.

use core::time::Duration;

use throng_base::{Instant, Rng};
use throng_router_core::loops::LoopId;
use throng_router_core::{Output, Router};
use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::Job;
use throng_storage_core::state::StateWrite;

use super::cluster::{Cluster, HOP, Thread, WAKE};
use super::node::Node;
use super::store::Store;
use crate::disk::{Progress, View, WriteEnd};

const SYNC: Duration = Duration::from_millis(1);
const FLUSH: Duration = Duration::from_millis(100);

/// A node, and one of its router loops.
pub(super) type RouterAt = (usize, LoopId);

impl Cluster {
    pub(super) fn ask_router(
        &mut self,
        delay: Duration,
        (node, own): RouterAt,
        input: impl FnOnce(&mut Router<Store>, Instant) + 'static,
    ) {
        self.deliver(delay, Thread::Router(node, own), move |cluster| {
            input(&mut cluster.nodes[node].routers[own.0], cluster.now);
        });
    }

    /// Carries out the outputs. Returns the loop's next timeout.
    pub(super) fn drive_router(&mut self, at: RouterAt) -> Option<Instant> {
        let (number, own) = at;
        self.nodes[number].routers[own.0].handle_timeout(self.now);
        while let Some(output) = self.nodes[number].routers[own.0].poll_output() {
            match output {
                Output::ToPeer { node, message } => self.send_to_peer(at, node.0 as usize - 1, message),
                Output::ToGateway { gateway, message } => self.send_to_gateway(at, gateway, message),
                Output::ToSibling { to, message } => {
                    self.ask_router(WAKE, (number, to), |router, now| router.handle_sibling(now, message));
                }
                Output::MetaDone { result, .. } => {
                    assert!(result.is_ok(), "a command has failed: {result:?}")
                }
                Output::Timed { .. } | Output::Truncate { .. } | Output::Nodes { .. } => {}
                other => self.drive_disk(at, other),
            }
        }
        let router = &mut self.nodes[number].routers[own.0];
        router.end_turn(self.now);
        router.poll_timeout()
    }

    fn drive_disk(&mut self, at: RouterAt, output: Output) {
        let Node { store, views, log, commits, .. } = &mut self.nodes[at.0];
        let store = store.clone();
        match output {
            Output::Persist { token, records } => {
                let token = Some(PersistToken(commits.issue(at.1, token.0)));
                let progress = log.submit(Job { token, records, ..Job::default() });
                self.drive_log(at.0, progress);
            }
            Output::Flush { token, batch, .. } => {
                self.work.writes += batch.len() as u64;
                store.rows.borrow_mut().write(&batch).expect("memory takes every batch");
                self.ask_router(FLUSH, at, move |router, now| {
                    store.cached.take();
                    router.handle_flushed(now, token);
                });
            }
            Output::Load { token, misses } => self.ask_router(HOP, at, move |router, now| {
                router.handle_loaded(now, token, misses.into_iter().map(|miss| miss.load(&store)).collect());
            }),
            Output::Import { token, batch, .. } => {
                store.rows.borrow_mut().write(&batch).expect("memory takes every batch");
                self.ask_router(HOP, at, move |router, now| router.handle_imported(now, token));
            }
            Output::OpenView { view, shard, replica } => {
                let (opened, row) = View::open(store.rows.borrow().clone(), shard, replica);
                views.insert(view, opened);
                self.ask_router(HOP, at, move |router, now| router.handle_view(now, view, Some(row)));
            }
            Output::ReadView { view } => {
                let (rows, digest) = views.get_mut(&view).and_then(View::read).expect("the view is open");
                self.ask_router(HOP, at, move |router, now| router.handle_view_rows(now, view, rows, digest));
            }
            Output::CloseView { view } => drop(views.remove(&view)),
            other => panic!("a healthy node has no such output: {other:?}"),
        }
    }

    fn drive_log(&mut self, number: usize, progress: Progress) {
        if let Some(shared) = progress.durable {
            for (to, token) in self.nodes[number].commits.complete(shared.0) {
                self.ask_router(Duration::ZERO, (number, to), move |router, now| {
                    router.handle_persisted(now, PersistToken(token));
                });
            }
        }
        if progress.is_writing {
            self.work.syncs += 1;
            self.after(SYNC, move |cluster| {
                let progress = cluster.nodes[number].log.written(WriteEnd::Placed, &mut Rng::new(0));
                cluster.drive_log(number, progress);
            });
        }
    }
}
