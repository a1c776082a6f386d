//! How many loops and threads a process runs ([decision 0005](../../../docs/decisions/0005-router-loops-own-ranges-of-shards.md)).

use throng_storage_core::groups::limits::LOOPS_MAX;

use crate::error::Failure;
use crate::settings::roles::Roles;

/// Cores for each loop of a kind, if gateways, routers and their storage threads share the machine.
const CORES_PER_SHARED_LOOP: usize = 3;

/// Cores for each router loop without a gateway. The log, merges and the search index take the other half.
const CORES_PER_ROUTER_LOOP: usize = 2;

/// The defaults of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Loops {
    /// The cores for which thread pools and background work are sized.
    pub(super) cores: usize,
    /// Gateway loops of each transport.
    pub(super) gateway: usize,
    router: usize,
}

impl Loops {
    /// The setting `loops` takes the place of the machine's cores, so that it limits all threads of the process.
    pub(super) fn new(setting: Option<usize>, cores: usize, roles: Roles) -> Self {
        if let Some(loops) = setting {
            return Self { cores: loops, gateway: loops, router: if loops <= 2 { 1 } else { loops } };
        }
        let shared = cores.div_ceil(CORES_PER_SHARED_LOOP);
        Self {
            cores,
            gateway: if roles.router { shared } else { cores },
            router: if roles.gateway { shared } else { cores.div_ceil(CORES_PER_ROUTER_LOOP) },
        }
    }

    /// Returns the number of router loops, given the setting `router_loops`.
    pub(super) fn router(self, setting: Option<usize>) -> Result<usize, Failure> {
        match setting.unwrap_or(self.router.min(LOOPS_MAX)) {
            loops @ 1..=LOOPS_MAX => Ok(loops),
            _ => Err(Failure::Config(format!("router_loops must be between 1 and {LOOPS_MAX}"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the cores for threads, the gateway loops and the router loops.
    fn counts(setting: Option<usize>, cores: usize, roles: &str) -> [usize; 3] {
        let roles = Vec::from_iter(roles.split(',').map(str::to_owned));
        let loops = Loops::new(setting, cores, Roles::resolve(None, Some(&roles)).expect("known roles"));
        [loops.cores, loops.gateway, loops.router(None).expect("the default is valid")]
    }

    #[test]
    fn a_node_with_all_roles_has_a_loop_of_each_kind_for_three_cores() {
        let found = [1, 3, 4, 16, 96].map(|cores| counts(None, cores, "gateway,router,storage"));
        assert_eq!(found, [[1, 1, 1], [3, 1, 1], [4, 2, 2], [16, 6, 6], [96, 32, 16]]);
    }

    #[test]
    fn a_process_with_one_kind_of_loop_uses_all_cores() {
        assert_eq!(counts(None, 16, "gateway")[1], 16);
        assert_eq!([2, 16].map(|cores| counts(None, cores, "router,storage")[2]), [1, 8]);
    }

    #[test]
    fn the_setting_replaces_the_cores() {
        let found = [2, 8].map(|loops| counts(Some(loops), 64, "gateway,router,storage"));
        assert_eq!(found, [[2, 2, 1], [8, 8, 8]]);
    }
}
