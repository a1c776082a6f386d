//! Converts what the parts of a node report into the answer to `GET /status`.

use throng_admin::status::{CertificateView, RouterView};
use throng_admin::store_view::StoreView;
use throng_router::RouterStatus;
use throng_router_core::{Budgets, Pressure};
use throng_runtime::tls::PeerTls;
use throng_runtime::unix_millis;
use throng_storage_core::groups::GroupsStats;
use throng_wire::NodeId;

pub(super) fn certificate_view(tls: &PeerTls) -> CertificateView {
    let (life, now) = (tls.life(), unix_millis() / 1000);
    CertificateView {
        name: tls.name().to_string(),
        seconds_left: life.left(now),
        is_ending: life.is_ending(now),
    }
}

pub(super) fn router_view(status: RouterStatus) -> RouterView {
    let (shards, metadata) = (|| status.shards.iter(), status.metadata.as_ref());
    let here = || shards().filter(|shard| !shard.members.is_empty());
    let suspects = shards().chain(metadata).filter(|shard| shard.is_suspect);
    let number = |node: Option<NodeId>| node.map_or(0, |node| node.0);
    let positions = shards().map(|shard| (number(shard.leader), shard.term, shard.applied));
    let reason = |pressure: &Pressure| match pressure {
        Pressure::Disk => "disk".to_owned(),
        Pressure::State => "state".to_owned(),
    };
    RouterView {
        shards: status.shards.len(),
        serving: shards().filter(|shard| shard.serving).count(),
        leaderless: here().filter(|shard| shard.leader.is_none()).count(),
        unavailable: here().filter(|shard| !shard.is_available).count(),
        replicas: here().count(),
        shard_members: shards().map(|shard| shard.members.iter().map(|node| node.0).collect()).collect(),
        shard_voters: shards().map(|shard| shard.voters.iter().map(|node| node.0).collect()).collect(),
        metadata_leader: number(metadata.and_then(|metadata| metadata.leader)),
        metadata_applied: metadata.map_or(0, |metadata| metadata.applied),
        shard_leader_term_applied: positions.collect(),
        shard_lag: shards().map(|shard| shard.lag).collect(),
        links_up: status.links_up.iter().map(|node| node.0).collect(),
        gateways: status.gateways,
        peers_refused: status.peers_refused,
        registered_sessions: status.sessions,
        registry_bytes: status.registry_bytes,
        retentions: status.retentions,
        presence_changes: status.presence_changes,
        budget_refusals: Budgets::NAMES.map(str::to_owned).into_iter().zip(status.budget_refusals).collect(),
        events: status.events,
        inbox_rows: status.inbox_rows,
        busy: status.pressures.iter().map(reason).collect(),
        applied_entries: shards().map(|shard| shard.applied).sum(),
        store: store_view(&status.store, suspects.map(|shard| shard.shard.0).collect()),
    }
}

fn store_view(stats: &GroupsStats, suspects: Vec<u32>) -> StoreView {
    let dropped = [
        ("stranger", stats.dropped_stranger),
        ("shard", stats.dropped_shard),
        ("kind", stats.dropped_kind),
        ("malformed", stats.dropped_malformed),
        ("stale", stats.dropped_stale),
        ("beyond_log", stats.dropped_beyond_log),
        ("apply_lag", stats.dropped_apply_lag),
    ];
    StoreView {
        suspects,
        suspected: stats.suspects,
        cleared: stats.released,
        elections: stats.campaigns,
        transfers: stats.transfers,
        let_go: stats.let_go,
        snapshots_sent: stats.snapshots_sent,
        snapshots_taken: stats.snapshots_taken,
        truncations: stats.truncations,
        group_commits: stats.persists,
        log_reads: stats.log_reads,
        dropped: dropped.map(|(reason, count)| (reason.to_owned(), count)).into(),
        tail_bytes: stats.tail_bytes,
    }
}
