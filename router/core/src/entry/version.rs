//! Versions of the replicated machines.

/// The newest version that this program can apply. Raise it when a row or an entry changes, or the effect of a command at
/// apply.
///
/// An entry carries the lowest version whose machines apply it in the same way as this one. Nodes of two versions can
/// therefore share a cluster: commands that only the newer version knows are not proposed before all nodes run it
/// ([`crate::meta::Meta::is_open`]).
pub const VERSION: u8 = FROZEN_VERSION + cfg!(feature = "next-version") as u8;

/// The version of all commands that name no other.
pub const FIRST_VERSION: u8 = 1;

/// The version of retention and holds. No released program lacks them: this gate exists so that tests and the simulator
/// exercise clusters of two versions.
pub(crate) const RETENTION_VERSION: u8 = 2;

/// The version from which edits, reactions and replies are recorded in runs for pages of messages, a thread keeps its author,
/// and a sanction against a program searches more ids for its owner. A cluster can also have more than 15 nodes.
pub const HISTORY_VERSION: u8 = 3;

/// The version from which old history can be in the object store. It also has imports, archived and opened groups, and `here`.
pub const FROZEN_VERSION: u8 = 4;

/// Versions of the replicated machines that a node supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Versions {
    /// The oldest supported version.
    pub oldest: u8,
    /// The newest supported version.
    pub newest: u8,
}

impl Versions {
    /// Whether a version is in the range.
    pub fn includes(self, version: u8) -> bool {
        (self.oldest..=self.newest).contains(&version)
    }
}
