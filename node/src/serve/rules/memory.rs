//! Keeps the others' rules for logins on disk, so that a process applies them even if it starts while they are down.

use std::fs;
use std::path::{Path, PathBuf};

use throng_observability::HISTORY_DIR;

use super::others::Policies;

const FILE: &str = "rules.json";

pub(super) struct Memory {
    dir: PathBuf,
    cluster: String,
    pub(super) policies: Policies,
}

impl Memory {
    /// A file that is damaged, or belongs to another cluster, counts as empty.
    pub(super) fn load(data_dir: &Path, cluster: String) -> Self {
        let dir = data_dir.join(HISTORY_DIR);
        let stored = fs::read(dir.join(FILE)).ok();
        let stored = stored.and_then(|bytes| serde_json::from_slice::<(String, Policies)>(&bytes).ok());
        let policies = stored.filter(|(owner, _)| *owner == cluster).map(|(_, policies)| policies);
        Self { dir, cluster, policies: policies.unwrap_or_default() }
    }

    /// Writes the file if the rules have changed.
    pub(super) fn update(&mut self, policies: Policies) {
        if policies != self.policies {
            self.policies = policies;
            if let Err(error) = self.write() {
                tracing::warn!(%error, "cannot save the rules for logins of the other processes");
            }
        }
    }

    fn write(&self) -> anyhow::Result<()> {
        throng_runtime::create_private_dir(&self.dir)?;
        let bytes = serde_json::to_vec(&(&self.cluster, &self.policies))?;
        Ok(throng_tokens::replace_private(&self.dir.join(FILE), &bytes)?)
    }
}
