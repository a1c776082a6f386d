//! Recognizes a wrong or unreachable target long before the time limit for connecting has passed.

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
    /// Whether `--connect-timeout` was given. Then only another protocol is a reason to give up early.
    is_patient: bool,
    first_attempt: Option<Instant>,
    /// When the first attempt failed, and why the latest did.
    failure: Option<(Instant, Reason)>,
    sessions: usize,
    failures: usize,
    has_answered: bool,
}

impl Reach {
    pub(super) fn new(is_patient: bool) -> Self {
        Self { is_patient, ..Self::default() }
    }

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
            // A proxy answers with a status from 500 while its gateways are down.
            Some((_, reason @ (Reason::Upgrade(..500) | Reason::Protocol(_)))) => {
                Some(format!("is not the client port of a Throng gateway ({reason})"))
            }
            _ if self.is_patient => None,
            None => Some(format!("did not answer within {SILENT_MAX:?}")),
            Some((_, reason)) => Some(format!("is not reachable ({reason})")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn with_a_connect_timeout_only_another_protocol_ends_the_attempts_early() {
        let gives_up = |is_patient, reason: Option<Reason>| {
            let mut reach = Reach::new(is_patient);
            reach.attempt(Instant::ZERO);
            reach.failure = reason.map(|reason| (Instant::ZERO, reason));
            reach.problem(Instant::ZERO + SILENT_MAX).is_some()
        };
        for reason in [None, Some(Reason::Transport("refused".into())), Some(Reason::Upgrade(502))] {
            assert!(gives_up(false, reason.clone()) && !gives_up(true, reason));
        }
        assert!(gives_up(true, Some(Reason::Upgrade(404))));
    }
}
