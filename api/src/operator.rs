//! What the operator of the server can see and do.

use std::sync::Arc;

use crate::app::App;
use crate::store::{Health, Monitor};

/// The service as the operations port uses it. Cheap to clone.
#[derive(Clone)]
pub struct Operator {
    app: Arc<App>,
}

impl Operator {
    pub(crate) fn new(app: Arc<App>) -> Self {
        Self { app }
    }

    /// Returns the state of the database; `None` if there is none.
    pub fn health(&self) -> Option<Health> {
        self.app.monitor.as_ref().map(Monitor::health)
    }
}

impl std::fmt::Debug for Operator {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Operator").finish_non_exhaustive()
    }
}
