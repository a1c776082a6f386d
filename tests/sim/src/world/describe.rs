//! Describes a stopped world for `--step`.

use throng_wire::ShardId;

use super::World;

impl World {
    /// Prints the state of all nodes.
    pub(crate) fn describe(&mut self) {
        println!("stopped after {} events at {:?}, calm: {}", self.handled, self.now, self.calm);
        for (number, node) in self.nodes.iter_mut().enumerate() {
            let paused = node.paused_until >= self.now;
            println!("node {number}: life {}, paused: {paused}, refused: {}", node.life, node.is_refused);
            let Some(process) = &mut node.process else {
                println!("  down");
                continue;
            };
            // The last group is the metadata group.
            for shard in (0..=self.scenario.shards).map(ShardId) {
                let router = process.routers.of_mut(shard);
                let suspect = if router.groups().is_suspect(shard) { ", suspect" } else { "" };
                let term = router.groups().term(shard);
                let leader = router.groups().leader(shard);
                let applied = router.machines().applied(shard);
                let peer = router.groups().peer(shard);
                let conf = router.groups().conf(shard);
                println!(
                    "  shard {shard}: {peer:?}{suspect}, term {term}, leader {leader:?}, applied {applied:?}, {conf:?}"
                );
            }
            process
                .routers
                .each(|router| println!("  {:?}\n  {:?}", router.stats(), router.groups().stats()));
        }
        println!("unanswered sends: {}, acknowledged: {}", self.model.open_sends(), self.model.acked_sends());
    }
}
