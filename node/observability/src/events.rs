//! Recent changes on a node or in its cluster.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use throng_ops::overview::Event;
use throng_runtime::unix_millis;

/// Events that a node keeps, and that an answer contains.
pub(crate) const EVENTS_MAX: usize = 200;

/// The newest events, newest first.
#[derive(Debug, Default)]
pub struct Events(Mutex<VecDeque<Event>>);

impl Events {
    /// Notes that something has just happened.
    pub fn note(&self, text: String) {
        let mut events = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        events.truncate(EVENTS_MAX - 1);
        events.push_front(Event { unix_ms: unix_millis(), text });
    }

    pub(crate) fn since(&self, unix_ms: u64) -> Vec<Event> {
        let events = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        events.iter().filter(|event| event.unix_ms >= unix_ms).cloned().collect()
    }
}
