//! Why a replica does not count.

/// Why a replica does not count towards the majority of its group. The most serious reasons come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// It is suspect, and too few other replicas work to elect a leader that could clear it.
    SuspectWithoutMajority,
    /// It is suspect, and has no link to this leader.
    SuspectWithoutLink(u64),
    /// It may have lost entries, and waits for the leader to clear it.
    Suspect,
    /// The group counts on a replica that the node does not have.
    Absent,
    /// The node, or its router loop, does not answer.
    Silent,
    /// The node refuses writes, and stops when the rest of its disk is used up.
    DiskFull,
    /// A write to the node's log has not completed for seconds.
    DiskHangs,
    /// It has no link to this other voter, so the two cannot form a majority.
    Unlinked(u64),
    /// It needs a snapshot, or thousands of entries, before the group can commit with it.
    Behind,
    /// The shard map assigns the shard to the node, whose copy has no vote yet.
    Arriving,
}

impl Fault {
    /// All values of [`Self::label`].
    pub const LABELS: [&str; 8] =
        ["suspect", "absent", "silent", "disk_full", "disk_hangs", "unlinked", "behind", "arriving"];

    /// Returns its label in metrics.
    pub fn label(self) -> &'static str {
        match self {
            Self::SuspectWithoutMajority | Self::SuspectWithoutLink(_) | Self::Suspect => "suspect",
            Self::Absent => "absent",
            Self::Silent => "silent",
            Self::DiskFull => "disk_full",
            Self::DiskHangs => "disk_hangs",
            Self::Unlinked(_) => "unlinked",
            Self::Behind => "behind",
            Self::Arriving => "arriving",
        }
    }

    /// Whether the node has lost data of the replica, or may have.
    pub fn is_loss(self) -> bool {
        self <= Self::Absent
    }

    /// Describes the fault of replicas on a node.
    pub fn clause(self, node: u64) -> String {
        let suspect = "has suspect replicas that";
        let predicate = match self {
            Self::SuspectWithoutMajority => {
                format!("{suspect} cannot be cleared until a majority of intact replicas runs")
            }
            Self::SuspectWithoutLink(leader) => {
                format!("{suspect} cannot be cleared without a link to their leader, node {leader}")
            }
            Self::Suspect => format!("{suspect} no leader has cleared yet"),
            Self::Absent => "has no data for its replicas yet".to_owned(),
            Self::Silent => "does not report its replicas".to_owned(),
            Self::DiskFull => "has a full disk".to_owned(),
            Self::DiskHangs => "has a disk that does not complete its writes".to_owned(),
            Self::Unlinked(other) => format!("lacks a link to node {other}"),
            Self::Behind => "has replicas that are still catching up".to_owned(),
            Self::Arriving => "is still receiving its replicas".to_owned(),
        };
        format!("node {node} {predicate}")
    }
}
