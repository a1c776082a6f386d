//! Recognizes a wrong or unreachable target long before `--connect-timeout` has passed.

use std::time::Duration;

use throng_base::Instant;
use throng_client_core::{ClientEvent, Reason};

/// Give up on a transport if all its attempts have failed for this long. Clients try about five times in that time.
const FAILING_MAX: Duration = Duration::from_secs(2);

/// Number of failures per session before giving up. With fewer, sessions may be waiting for another, slow target.
const FAILURES_MIN: usize = 3;

/// Give up on a transport if nothing has answered for this long, as with a closed UDP port or a firewall.
const SILENT_MAX: Duration = Duration::from_secs(15);

/// Whether a gateway has answered on one transport.
#[derive(Clone, Default)]
pub(super) struct Reach {
    first_attempt: Option<Instant>,
    /// When the first attempt failed, and why the latest did.
    failure: Option<(Instant, Reason)>,
    sessions: usize,
    failures: usize,
    has_answered: bool,
}

impl Reach {
    pub(super) fn attempt(&mut self, now: Instant) {
        self.first_attempt.get_or_insert(now);
        self.sessions += 1;
    }

    pub(super) fn event(&mut self, now: Instant, event: &ClientEvent) {
        match event {
            // These come from a gateway that is busy, and may have room later.
            ClientEvent::Disconnected {
                reason: Reason::Closed { .. } | Reason::Upgrade(429 | 503), ..
            }
            | ClientEvent::Connected(_) => self.has_answered = true,
            ClientEvent::Disconnected { reason, .. } => {
                self.failures += 1;
                self.failure = Some((self.failure.as_ref().map_or(now, |(first, _)| *first), reason.clone()));
            }
            _ => {}
        }
    }

    /// Returns what is wrong with the target, once further attempts are pointless.
    pub(super) fn problem(&self, now: Instant) -> Option<String> {
        let first_attempt = self.first_attempt.filter(|_| !self.has_answered)?;
        let keeps_failing = self.failures >= self.sessions * FAILURES_MIN
            && self.failure.as_ref().is_some_and(|(first, _)| now.since(*first) >= FAILING_MAX);
        if !keeps_failing && now.since(first_attempt) < SILENT_MAX {
            return None;
        }
        match &self.failure {
            None => Some(format!("did not answer within {SILENT_MAX:?}")),
            Some((_, reason @ (Reason::Upgrade(_) | Reason::Protocol(_)))) => {
                Some(format!("is not the client port of a Throng gateway ({reason})"))
            }
            Some((_, reason)) => Some(format!("is not reachable ({reason})")),
        }
    }
}
