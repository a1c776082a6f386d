//! Judges the components of a process by their own checks and by their recent requests.

use std::sync::{Arc, PoisonError};
use std::time::Duration;

use throng_ops::health::{Component, Health};
use throng_runtime::latency::Stage;
use throng_runtime::latency::services::{self, Outcomes};
use throng_runtime::tls::CertificateLife;
use throng_runtime::unix_millis;
use throng_storage::Pressure;

use crate::sources::Sources;

/// How far the search index may be behind. It usually has a message within a second or two.
const SEARCH_LAG_MAX_MS: u64 = 30_000;

const LOG_CHECK_EVERY: Duration = Duration::from_secs(5);

impl Sources {
    /// Checks that the files of the log exist. People take `log/*.log` for text, and delete it when a disk is full.
    pub(crate) async fn watch_log(self: Arc<Self>) {
        while let Some(log) = self.log.clone() {
            let deleted = tokio::task::spawn_blocking(move || log.deleted_segment()).await.ok().flatten();
            let advice = |name| {
                format!("log/{name} is gone, so it could not start again; make a backup before you stop it")
            };
            self.note_health(Component::Log, deleted.map(advice));
            tokio::time::sleep(LOG_CHECK_EVERY).await;
        }
    }

    /// Records the result of a check that runs in the background.
    pub fn note_health(&self, component: Component, failure: Option<String>) {
        self.noted_health.lock().unwrap_or_else(PoisonError::into_inner).insert(component, failure);
    }

    /// Returns the components that this process has, and why they fail. It waits for none of them.
    pub(crate) fn health(&self) -> Health {
        let mut health = self.program.health();
        health.extend(self.noted_health.lock().unwrap_or_else(PoisonError::into_inner).clone());
        if self.router.is_none() {
            let advice = || {
                "check the network to the peer ports, or restart it if the cluster was restored".to_owned()
            };
            health.insert(Component::Links, self.program.drain().is_cut_off.then(advice));
        }
        health.extend(self.merges().map(|merges| (Component::Merges, stall(merges))));
        health.extend(self.push.as_ref().map(|push| (Component::Push, push.outage())));
        health.extend(self.peer_tls.as_ref().map(|tls| (Component::Certificate, expiry(tls.life()))));
        health.extend(self.program.scrub().map(|scrub| (Component::Scrub, damage(scrub.errors))));
        if let Some(index) = self.program.search() {
            let lag = || format!("its index is {} s behind the messages", index.lag_ms / 1_000);
            let failure = health.entry(Component::Search).or_default();
            *failure = (index.lag_ms > SEARCH_LAG_MAX_MS).then(lag).or(failure.take());
        }
        if let Some((route, count)) = services::failing_route() {
            health.insert(
                Component::Http,
                Some(format!("its last {count} requests for {route} have failed, and its log says why")),
            );
        }
        let has_database = self.database().is_some();
        let measured = [
            (Component::Database, Stage::Sql, has_database),
            (Component::Files, Stage::ObjectStore, health.contains_key(&Component::Files)),
            (Component::Search, Stage::Search, self.http.is_some()),
            (Component::Logins, Stage::Login, has_database),
            (Component::Http, Stage::Http, self.http.is_some()),
        ];
        for (component, stage, _) in measured.into_iter().filter(|(.., is_here)| *is_here) {
            let failure = health.entry(component).or_default();
            *failure = failure.take().or_else(|| trouble(stage));
        }
        health
    }

    /// Returns how far RocksDB's merges are behind, if this process has the storage role.
    pub(crate) fn merges(&self) -> Option<Pressure> {
        self.gauges.storage.as_ref()?.1.pressure().ok()
    }
}

fn expiry(life: CertificateLife) -> Option<String> {
    let now = unix_millis() / 1_000;
    life.is_ending(now).then(|| match life.left(now).div_ceil(3_600) {
        0 => {
            "its certificate has expired, so new links fail; issue one with `throng cluster certs`".to_owned()
        }
        hours => format!("its certificate expires within {hours} h; run `throng cluster renew`"),
    })
}

fn damage(errors: u64) -> Option<String> {
    (errors > 0).then(|| {
        "a scrub has found wrong checksums, and its log names the files; replace the node".to_owned()
    })
}

fn stall(merges: Pressure) -> Option<String> {
    let Pressure { level0_files, pending_compaction_bytes, .. } = merges;
    let megabytes = pending_compaction_bytes / 1_000_000;
    merges.is_slow().then(|| format!("{level0_files} new files and {megabytes} MB wait to be merged"))
}

fn trouble(stage: Stage) -> Option<String> {
    let Outcomes { all, late, failed } = services::trouble(stage)?;
    let ms = services::objective(stage)?.as_millis();
    Some(format!("of its last {all} requests, {failed} have failed and {late} took longer than {ms} ms"))
}
