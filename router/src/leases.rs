//! The gateways that report to this node. A report is soft state, and its link is its lease.

use std::collections::BTreeMap;

use throng_base::Instant;
use throng_wire::NodeId;
use throng_wire::discovery::{GatewayReport, GatewayState, Probed};
use throng_wire::limits::{GATEWAY_LEASE, GATEWAY_MARK_MAX, GATEWAYS_MAX};
use throng_wire::link::GatewayId;

use crate::limits::LIST_EVERY_MIN;

#[derive(Default)]
pub(crate) struct Leases {
    /// The last report of each link, and when it arrived. At most [`GATEWAYS_MAX`].
    reports: BTreeMap<GatewayId, (Instant, GatewayReport)>,
    /// When each link last got the list.
    answered: BTreeMap<GatewayId, Instant>,
    /// The findings for the processes that this node probes.
    pub(crate) probed: BTreeMap<NodeId, Probed>,
}

impl Leases {
    /// Renews the lease of a link.
    ///
    /// # Errors
    /// The reason for refusing the report. The gateway is then not listed.
    pub(crate) fn renew(
        &mut self,
        now: Instant,
        link: GatewayId,
        mut report: GatewayReport,
    ) -> Result<(), &'static str> {
        self.reports.remove(&link);
        report.check()?;
        if self.reports.len() >= GATEWAYS_MAX {
            self.expire(now);
        }
        if self.reports.len() >= GATEWAYS_MAX {
            return Err("more than 1,024 gateways report to this node");
        }
        report.id = link; // no gateway may replace the report of another
        report.mark = report.mark.min(GATEWAY_MARK_MAX);
        report.sessions = report.sessions.min(GATEWAY_MARK_MAX);
        self.reports.insert(link, (now, report));
        Ok(())
    }

    /// Ends the lease of a link. The last report of a gateway that has stopped on purpose stays until it expires, so that
    /// the other processes do not take it for a failure.
    pub(crate) fn end(&mut self, link: GatewayId) {
        self.answered.remove(&link);
        if self.reports.get(&link).is_some_and(|(_, report)| report.state != GatewayState::Stopping) {
            self.reports.remove(&link);
        }
    }

    /// Returns the list for a link, unless it asks too often.
    pub(crate) fn answer(&mut self, now: Instant, link: GatewayId) -> Option<Vec<GatewayReport>> {
        if self.answered.get(&link).is_some_and(|at| now.since(*at) < LIST_EVERY_MIN) {
            return None;
        }
        self.answered.insert(link, now);
        Some(self.list(now))
    }

    pub(crate) fn list(&mut self, now: Instant) -> Vec<GatewayReport> {
        self.expire(now);
        let probed = |report: &GatewayReport| self.probed.get(&report.node).copied().unwrap_or(Probed::No);
        let reports = self.reports.values();
        reports.map(|(_, report)| GatewayReport { probed: probed(report), ..report.clone() }).collect()
    }

    fn expire(&mut self, now: Instant) {
        self.reports.retain(|_, (at, _)| now.since(*at) < GATEWAY_LEASE);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Instant = Instant::ZERO;

    fn report() -> GatewayReport {
        GatewayReport {
            id: GatewayId(1),
            node: NodeId(1),
            state: GatewayState::Open,
            region: String::new(),
            zone: String::new(),
            url: "https://a.example".into(),
            quic_url: String::new(),
            certificate_hashes: String::new(),
            listen: ([0, 0, 0, 0], 4400).into(),
            ops: ([0, 0, 0, 0], 4402).into(),
            machine: [10, 0, 0, 1].into(),
            has_proxies: false,
            has_http: true,
            sessions: 0,
            mark: 100,
            probed: Probed::No,
        }
    }

    #[test]
    fn a_lease_ends_with_its_link_or_its_reports() {
        let mut leases = Leases::default();
        let stopping = GatewayReport { state: GatewayState::Stopping, ..report() };
        for (link, report) in [(1, report()), (2, report()), (3, stopping)] {
            leases.renew(NOW, GatewayId(link), report).expect("valid");
        }
        [2, 3].into_iter().for_each(|link| leases.end(GatewayId(link)));
        assert_eq!(leases.list(NOW).iter().map(|report| report.id.0).collect::<Vec<_>>(), [1, 3]);
        assert_eq!(leases.list(NOW + GATEWAY_LEASE), []);
    }

    #[test]
    fn absurd_reports_are_clamped_or_refused_and_change_no_other() {
        let mut leases = Leases::default();
        leases.renew(NOW, GatewayId(1), report()).expect("valid");
        let huge = GatewayReport { sessions: u64::MAX, mark: u64::MAX, probed: Probed::Answered, ..report() };
        leases.renew(NOW, GatewayId(2), huge).expect("clamped");
        let hostile = GatewayReport { url: "https://a; script-src *".into(), ..report() };
        assert!(leases.renew(NOW, GatewayId(3), hostile).is_err());
        assert!(
            leases.renew(NOW, GatewayId(4), GatewayReport { zone: "\x1b[2J".into(), ..report() }).is_err()
        );
        let id = GatewayId(2);
        let sessions = GATEWAY_MARK_MAX;
        let mark = GATEWAY_MARK_MAX;
        assert_eq!(leases.list(NOW), [report(), GatewayReport { id, sessions, mark, ..report() }]);

        let accepted =
            (5..5_000).filter(|link| leases.renew(NOW, GatewayId(*link), report()).is_ok()).count();
        assert_eq!(accepted + 2, GATEWAYS_MAX);
        assert_eq!(leases.renew(NOW, GatewayId(1), report()), Ok(()));
        assert_eq!((0..100).filter_map(|_| leases.answer(NOW, GatewayId(2))).count(), 1);
    }
}
