//! The values that a claim may have.

use super::claim::Record;
use super::costs::{Cluster, Costs};
use crate::limits::{CLUSTER_COUNTS, COSTS};
use crate::profile::value;
use crate::toml_file::{Contents, Invalid};

impl Contents for Record {
    fn check_values(&self) -> Result<(), Invalid> {
        self.profile.check().map_err(|it| Invalid { key: format!("profile.{}", it.key), ..it })?;
        for trial in &self.trials {
            value("trials.acked_per_second", trial.acked_per_second, COSTS)?;
            value("trials.cpu_seconds_per_message", trial.cpu_seconds_per_message.unwrap_or(0.0), COSTS)?;
        }
        let Some((cluster, costs)) = self.cluster.as_ref().zip(self.costs.as_ref()) else { return Ok(()) };
        cluster.check().and_then(|()| costs.check())
    }
}

impl Cluster {
    /// A plan divides by these numbers.
    fn check(&self) -> Result<(), Invalid> {
        value("cluster.nodes", self.nodes, CLUSTER_COUNTS)?;
        value("cluster.shards", self.shards, CLUSTER_COUNTS)?;
        value("cluster.replicas", self.replicas, CLUSTER_COUNTS)?;
        value("cluster.cores", self.cores, CLUSTER_COUNTS)?;
        value("cluster.cores_together", self.cores_together.unwrap_or(1), CLUSTER_COUNTS)
    }
}

impl Costs {
    fn check(&self) -> Result<(), Invalid> {
        value("costs.cpu_seconds_per_message", self.cpu_seconds_per_message, COSTS)?;
        value("costs.memory_bytes_per_session", self.memory_bytes_per_session, COSTS)?;
        value("costs.memory_bytes_per_node", self.memory_bytes_per_node, COSTS)?;
        value("costs.block_reads_per_message", self.block_reads_per_message.unwrap_or(0.0), COSTS)?;
        value("costs.state_bytes_per_node", self.state_bytes_per_node.unwrap_or(0.0), COSTS)?;
        value("costs.log_bytes_per_node", self.log_bytes_per_node, COSTS)?;
        value("costs.client_sent_bytes_per_message", self.client_sent_bytes_per_message, COSTS)?;
        value("costs.client_received_bytes_per_message", self.client_received_bytes_per_message, COSTS)?;
        value("costs.peer_bytes_per_message", self.peer_bytes_per_message, COSTS)
    }
}
