//! Whether the cluster has a recent backup. That changes no verdict, because no client is affected.

use throng_ops::backup::BackupsView;

use crate::overview::cluster::Cluster;

const DAY_MS: u64 = 86_400_000;

/// As in `ThrongNoRecentBackup`. It suits daily backups.
const AGE_MAX_MS: u64 = 2 * DAY_MS;

pub(super) fn is_overdue(cluster: &Cluster) -> bool {
    newest(cluster).is_some_and(|view| view.age_ms > AGE_MAX_MS)
}

/// Returns a sentence for the end of the reason, with the space before it.
pub(super) fn remark(cluster: &Cluster) -> Option<String> {
    let view = newest(cluster)?;
    if !view.is_made {
        return Some(" No backup has been made yet.".to_owned());
    }
    if view.age_ms > AGE_MAX_MS {
        return Some(format!(" The last backup is {} days old.", view.age_ms / DAY_MS));
    }
    let is_exposed = views(cluster).any(|view| view.is_on_own_disk && view.age_ms <= AGE_MAX_MS);
    is_exposed.then(|| " The last backup is on the same disk as the data.".to_owned())
}

/// A node that was down during a backup, or has joined since, does not know of it.
fn newest(cluster: &Cluster) -> Option<&BackupsView> {
    views(cluster).min_by_key(|view| (!view.is_made, view.age_ms))
}

fn views(cluster: &Cluster) -> impl Iterator<Item = &BackupsView> {
    cluster.members.iter().filter_map(|member| member.report.backups.as_ref())
}
