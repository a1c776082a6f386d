//! Faults that prove that the load generator finds them (`./x bench faults`). Only the feature `faults` compiles this
//! module, and the environment variable `THRONG_FAULT` selects one, such as `drop` or `drop/1000`. The number says how
//! rare the fault is; by default one in 100,000 messages is affected. Each occurrence is logged.

use std::io;
use std::time::{Duration, SystemTime};

use bytes::Bytes;
use throng_base::{Instant, Key};
use throng_gateway_core::Gateway;
use throng_wire::frame::Published;
use throng_wire::link::{Answer, Op, Reply, Request, ToGateway, ToRouter};
use throng_wire::{Attempt, ChannelId, DeviceId, NodeId, Seq, ServerTs};

const EVERY_DEFAULT: u64 = 100_000;

/// `stall` stops the loop in the first second of each such period of the wall clock.
const STALL_PERIOD: Duration = Duration::from_secs(30);
const STALL: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    /// A message is acknowledged but not stored.
    Lose,
    /// A message is stored twice.
    StoreTwice,
    /// A message is stored after the next one of its sender.
    StoreLate,
    /// A DELIVER is dropped without LAGGED.
    Drop,
    /// A DELIVER is sent twice.
    Double,
    /// A DELIVER is sent after the next one of its channel.
    Reorder,
    Stall,
}

const NAMES: [(&str, Fault); 7] = [
    ("lose", Fault::Lose),
    ("store-twice", Fault::StoreTwice),
    ("store-late", Fault::StoreLate),
    ("drop", Fault::Drop),
    ("double", Fault::Double),
    ("reorder", Fault::Reorder),
    ("stall", Fault::Stall),
];

/// Chooses every n-th message.
#[derive(Clone, Copy, Debug)]
struct Chooser {
    fault: Fault,
    every: u64,
    seen: u64,
}

impl Chooser {
    fn chooses(&mut self) -> bool {
        self.seen += 1;
        let is_chosen = self.seen.is_multiple_of(self.every);
        if is_chosen {
            tracing::warn!(fault = ?self.fault, "planted a fault");
        }
        is_chosen
    }
}

/// The fault of one loop.
pub(crate) struct Faults {
    chooser: Chooser,
    /// The message that is stored late.
    held: Option<(NodeId, Request)>,
    /// The period of the last stall.
    stalled: u64,
}

impl Faults {
    /// Reads the environment, and plants the faults of deliveries in the machine.
    ///
    /// # Errors
    /// The variable names no fault.
    pub(crate) fn plant(machine: &mut Gateway) -> io::Result<Option<Self>> {
        let Ok(text) = std::env::var("THRONG_FAULT") else { return Ok(None) };
        let (name, every) = text.split_once('/').map_or((&*text, Some(EVERY_DEFAULT)), |(name, every)| {
            (name, every.parse().ok().filter(|every| *every > 0))
        });
        let fault = NAMES.iter().find(|(known, _)| *known == name).map(|(_, fault)| *fault);
        let (fault, every) = fault.zip(every).ok_or_else(|| io::Error::other(format!("no fault {text}")))?;
        let chooser = Chooser { fault, every, seen: 0 };
        if matches!(fault, Fault::Drop | Fault::Double | Fault::Reorder) {
            machine.tamper_with_deliveries(Box::new(tamper(chooser)));
        }
        Ok(Some(Self { chooser, held: None, stalled: period() }))
    }

    /// Call this at the start of each turn.
    pub(crate) fn turn(&mut self) {
        if self.chooser.fault == Fault::Stall
            && std::mem::replace(&mut self.stalled, period()) != self.stalled
        {
            tracing::warn!(fault = ?Fault::Stall, thread = std::thread::current().name(), "planted a fault");
            std::thread::sleep(STALL);
        }
    }

    /// Returns what to send to the routers in place of a message.
    pub(crate) fn pass(
        &mut self,
        now: Instant,
        machine: &mut Gateway,
        (node, message): (NodeId, ToRouter),
    ) -> Vec<(NodeId, ToRouter)> {
        let request = match message {
            ToRouter::Request(request) if matches!(request.op, Op::Publish { .. }) => request,
            other => return vec![(node, other)],
        };
        let fault = self.chooser.fault;
        let requests = match fault {
            Fault::Lose if self.chooser.chooses() => {
                let result =
                    Ok(Answer::Published(Published { seq: Seq(1), ts: ServerTs(1), duplicate: false }));
                machine.handle_router(now, node, ToGateway::Reply(Reply { id: request.id, result }));
                Vec::new()
            }
            Fault::StoreTwice if self.chooser.chooses() => {
                // The channel recognises repeated sends by their device. The gateway ignores an answer to an unknown id.
                let copy =
                    Request { id: !request.id, device: DeviceId(!request.device.0), ..request.clone() };
                vec![(node, request), (node, unordered(copy))]
            }
            Fault::StoreLate => self.store_late(node, request),
            _ => vec![(node, request)],
        };
        requests.into_iter().map(|(node, request)| (node, ToRouter::Request(request))).collect()
    }

    fn store_late(&mut self, node: NodeId, request: Request) -> Vec<(NodeId, Request)> {
        if let Some(held) = self.held.take_if(|(_, held)| held.user == request.user) {
            return vec![(node, unordered(request)), held];
        }
        if self.held.is_none() && self.chooser.chooses() {
            self.held = Some((node, request));
            return Vec::new();
        }
        vec![(node, request)]
    }
}

/// Lets a message be stored before the one that it names (SPEC W-PUB-12).
fn unordered(mut request: Request) -> Request {
    if let Op::Publish { attempt, .. } = &mut request.op {
        *attempt = Attempt { after: None, ..*attempt };
    }
    request
}

fn tamper(mut chooser: Chooser) -> impl FnMut(Key, ChannelId, Bytes) -> Vec<Bytes> + Send {
    let mut held: Option<((Key, ChannelId), Bytes)> = None;
    move |session, channel, frame| {
        if let Some((_, late)) = held.take_if(|(place, _)| *place == (session, channel)) {
            return vec![frame, late];
        }
        match (held.is_none() && chooser.chooses()).then_some(chooser.fault) {
            Some(Fault::Drop) => Vec::new(),
            Some(Fault::Double) => vec![frame.clone(), frame],
            Some(Fault::Reorder) => {
                held = Some(((session, channel), frame));
                Vec::new()
            }
            _ => vec![frame],
        }
    }
}

fn period() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs() / STALL_PERIOD.as_secs()
}
