//! Places the stages of a sample on the gateway's time line.
//!
//! ```text
//!   gateway  ├────────────────────────────── message ──────────────────────────────┤
//!            ├ decode ┼ link ┤                                ├ link ┼ socket_write ┤
//!   leader                   ├──────────── commit ────────────┤
//!                            ├ propose ┼ local_sync ┼ … ──────┤
//! ```
//!
//! Clocks of different machines are never compared, so only the sum of both directions of the link is known. Each
//! direction gets half of it.

use std::time::Duration;

use throng_gateway::Sample;
use throng_runtime::latency::Stage;

/// The stages that the leader measures.
const AT_LEADER: [Stage; 5] = [Stage::Propose, Stage::LocalSync, Stage::Quorum, Stage::Apply, Stage::FanOut];

/// The position of a span in its trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// The root, on the gateway.
    Message,
    /// A child of the root, on the gateway.
    GatewayStage,
    /// A child of the root, on the leader.
    Commit,
    /// A child of the commit, on the leader.
    LeaderStage,
}

/// A span. Its times count from when the gateway read the message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Placed {
    pub(super) name: &'static str,
    pub(super) role: Role,
    pub(super) start: Duration,
    pub(super) end: Duration,
}

/// Returns the spans of a sample. `is_local` says whether the leader is in the process of the gateway.
pub(super) fn place(sample: &Sample, is_local: bool) -> Vec<Placed> {
    let time = |stage: Stage| sample.stages[stage as usize];
    let root = Placed { name: "message", role: Role::Message, start: Duration::ZERO, end: sample.total() };
    let mut line = TimeLine { spans: vec![root], now: Duration::ZERO };
    let at_leader: Duration = AT_LEADER.map(time).iter().sum();
    let link = time(Stage::Link);
    let [there, back] = match is_local {
        true => [Stage::RouterQueue, Stage::GatewayQueue].map(|stage| (stage, time(stage))),
        false => [(Stage::Link, link / 2), (Stage::Link, link - link / 2)],
    };
    line.add(Role::GatewayStage, (Stage::Decode, time(Stage::Decode)));
    if at_leader.is_zero() {
        // The leader has reported nothing, for example because it did not answer.
        line.add(Role::GatewayStage, (there.0, there.1 + back.1));
    } else {
        line.add(Role::GatewayStage, there);
        line.spans.push(Placed {
            name: "commit",
            role: Role::Commit,
            start: line.now,
            end: line.now + at_leader,
        });
        AT_LEADER.into_iter().for_each(|stage| line.add(Role::LeaderStage, (stage, time(stage))));
        line.add(Role::GatewayStage, back);
    }
    line.add(Role::GatewayStage, (Stage::SocketWrite, time(Stage::SocketWrite)));
    line.spans
}

struct TimeLine {
    spans: Vec<Placed>,
    /// The end of the last stage.
    now: Duration,
}

impl TimeLine {
    fn add(&mut self, role: Role, (stage, length): (Stage, Duration)) {
        self.spans.push(Placed { name: stage.info().name, role, start: self.now, end: self.now + length });
        self.now += length;
    }
}

#[cfg(test)]
pub(super) mod tests {
    use throng_wire::{ChannelId, NodeId, UserId};

    use super::*;

    /// Returns a sample with these stages, in nanoseconds.
    pub(in crate::traces) fn sample(stages: [u64; 10]) -> Sample {
        let user = UserId::NIL;
        let channel = ChannelId([7; 16]);
        let stages = stages.map(Duration::from_nanos);
        Sample {
            unix_us: 1,
            user,
            channel,
            seq: None,
            leader: NodeId(2),
            stages,
            refusal: None,
            is_probe: false,
            weight: 1.0,
        }
    }

    fn spans(stages: [u64; 10], is_local: bool) -> String {
        let text = |span: &Placed| format!("{} {}-{}", span.name, span.start.as_nanos(), span.end.as_nanos());
        place(&sample(stages), is_local).iter().map(text).collect::<Vec<_>>().join(", ")
    }

    #[test]
    fn the_stages_fill_the_message_without_gaps() {
        assert_eq!(
            spans([1, 9, 0, 1, 2, 3, 4, 5, 0, 2], false),
            "message 0-27, decode 0-1, link 1-5, commit 5-20, propose 5-6, local_sync 6-8, quorum 8-11, \
             apply 11-15, fan_out 15-20, link 20-25, socket_write 25-27"
        );
        assert_eq!(
            spans([1, 0, 7, 1, 2, 3, 4, 5, 2, 2], true),
            "message 0-27, decode 0-1, router_queue 1-8, commit 8-23, propose 8-9, local_sync 9-11, quorum 11-14, \
             apply 14-18, fan_out 18-23, gateway_queue 23-25, socket_write 25-27"
        );
    }

    #[test]
    fn a_leader_that_reports_nothing_has_no_spans() {
        let expected = "message 0-12, decode 0-1, link 1-10, socket_write 10-12";
        assert_eq!(spans([1, 9, 0, 0, 0, 0, 0, 0, 0, 2], false), expected);
    }
}
