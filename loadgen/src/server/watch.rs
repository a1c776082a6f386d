//! Reads the operations ports. Each node has its own thread, so a slow node delays neither sends nor other nodes.

use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{Duration, Instant};

use anyhow::Context;
use serde_json::Value;

use super::Node;
use crate::exit::Failure;
use crate::hlog::Totals;
use crate::http;

/// Nodes publish their histograms once a second. After this time, they include the last message, unless they are late.
const PUBLISHED_AFTER: Duration = Duration::from_millis(1200);

/// How often to wait that long for the counts of messages to settle. With other clients, they never do.
const SETTLE_ROUNDS_MAX: usize = 5;

/// Time limit for pending requests: a little more than that of a single one.
const WAIT_MAX: Duration = Duration::from_secs(8);

/// The same time limit after Ctrl-C.
const WAIT_INTERRUPTED_MAX: Duration = Duration::from_secs(1);

/// How often to check for Ctrl-C while waiting.
const POLL: Duration = Duration::from_millis(50);

/// When a page is read. There are three requests per phase and a few at the end, which limits the queues.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Moment {
    /// The status before the first connect.
    Empty,
    /// The status when sending starts.
    Before,
    /// The histograms when the warm-up ends.
    Measuring,
    /// The status when sending ends.
    After,
    /// The histograms after the last answer.
    Measured,
}

enum Page {
    Status(Value),
    Histograms(Totals),
}

type Answer = (usize, Moment, anyhow::Result<Page>);

/// A node and what was read from it.
struct Watched {
    node: Node,
    requests: Sender<Moment>,
    pending: usize,
    first: Option<Totals>,
    last: Option<Totals>,
}

/// All nodes of `--ops`.
pub(crate) struct Watch {
    nodes: Vec<Watched>,
    answers: Receiver<Answer>,
}

impl Watch {
    /// Reads the first status of each node, and fails if one does not answer.
    pub(crate) fn start(addresses: &[String], is_interrupted: &dyn Fn() -> bool) -> Result<Self, Failure> {
        let (reply, answers) = mpsc::channel();
        let nodes =
            addresses.iter().enumerate().map(|(number, address)| spawn(number, address, reply.clone()));
        let mut watch = Self { nodes: nodes.collect::<Result<_, _>>()?, answers };
        watch.request(Moment::Empty);
        watch.wait(is_interrupted);
        match watch.nodes.iter().find_map(|watched| watched.node.error.clone()) {
            Some(error) if !is_interrupted() => Err(Failure::preflight(error)),
            _ => Ok(watch),
        }
    }

    /// Asks all nodes for a page, without waiting.
    pub(crate) fn request(&mut self, moment: Moment) {
        for watched in &mut self.nodes {
            watched.pending += usize::from(watched.requests.send(moment).is_ok());
        }
    }

    /// Takes the status pages that were requested so far.
    pub(crate) fn take_pages(&mut self, is_interrupted: &dyn Fn() -> bool) -> Vec<Node> {
        self.wait(is_interrupted);
        let take = |Watched { node, .. }: &mut Watched| {
            core::mem::replace(node, Node { address: node.address.clone(), ..Node::default() })
        };
        self.nodes.iter_mut().map(take).collect()
    }

    /// Returns the status pages, and the histograms of each node since the last [`Moment::Measuring`]. It reads them
    /// until the counts of messages stay the same. If the run `has_acks`, they must also be above zero.
    pub(crate) fn finish(
        mut self,
        has_acks: bool,
        is_interrupted: &dyn Fn() -> bool,
    ) -> (Vec<Node>, Vec<Totals>) {
        let mut counts = self.read_counts(is_interrupted);
        for _ in 0..SETTLE_ROUNDS_MAX {
            let asked = Instant::now();
            while asked.elapsed() < PUBLISHED_AFTER && !is_interrupted() {
                std::thread::sleep(POLL);
            }
            if is_interrupted() {
                break;
            }
            let earlier = core::mem::replace(&mut counts, self.read_counts(is_interrupted));
            let is_settled = counts == earlier && !(has_acks && counts.contains(&0));
            if is_settled || self.nodes.iter().any(|watched| watched.node.error.is_some()) {
                break;
            }
        }
        let histograms = self.nodes.iter_mut().filter_map(Watched::measured).collect();
        (self.nodes.into_iter().map(|watched| watched.node).collect(), histograms)
    }

    /// Reads the histograms. Returns how many messages the gateways and the routers have counted in the measured time.
    fn read_counts(&mut self, is_interrupted: &dyn Fn() -> bool) -> [u64; 2] {
        self.request(Moment::Measured);
        self.wait(is_interrupted);
        let measured: Vec<_> = self.nodes.iter_mut().filter_map(Watched::measured).collect();
        ["message.", "propose."].map(|quantity| {
            let all = measured.iter().flat_map(|totals| &totals.by_tag);
            all.filter(|(tag, _)| tag.starts_with(quantity)).map(|(_, histogram)| histogram.len()).sum()
        })
    }

    fn wait(&mut self, is_interrupted: &dyn Fn() -> bool) {
        let began = Instant::now();
        let limit = || if is_interrupted() { WAIT_INTERRUPTED_MAX } else { WAIT_MAX };
        while self.nodes.iter().any(|watched| watched.pending > 0) && began.elapsed() < limit() {
            if let Ok((number, moment, page)) = self.answers.recv_timeout(POLL) {
                self.nodes[number].store(moment, page);
            }
        }
        for watched in self.nodes.iter_mut().filter(|watched| watched.pending > 0) {
            watched.fail("no answer in time");
        }
    }
}

impl Watched {
    fn store(&mut self, moment: Moment, page: anyhow::Result<Page>) {
        self.pending -= 1;
        let (status, histograms) = match page {
            Ok(Page::Status(status)) => (Some(status), None),
            Ok(Page::Histograms(histograms)) => (None, Some(histograms)),
            Err(error) => {
                self.fail(&format!("{error:#}"));
                (None, None)
            }
        };
        match moment {
            Moment::Empty => self.node.empty = status,
            Moment::Before => (self.node.before, self.node.after, self.first) = (status, None, None),
            Moment::Measuring => self.first = histograms,
            Moment::After => self.node.after = status,
            Moment::Measured => self.last = histograms,
        }
    }

    fn fail(&mut self, why: &str) {
        self.node.error = Some(format!("cannot read the operations port --ops {}: {why}", self.node.address));
    }

    fn measured(&mut self) -> Option<Totals> {
        let measured = self.last.as_ref()?.since(self.first.as_ref()?);
        if measured.is_none() {
            self.node.error =
                Some(format!("the node at --ops {} restarted during the run", self.node.address));
        }
        measured
    }
}

fn spawn(number: usize, address: &str, reply: Sender<Answer>) -> Result<Watched, Failure> {
    let (requests, requested) = mpsc::channel();
    let node = Node { address: address.into(), ..Node::default() };
    let address = address.to_owned();
    let serve = move || {
        for moment in requested {
            // This only fails if the run has stopped waiting.
            let _ = reply.send((number, moment, fetch(&address, moment)));
        }
    };
    let thread = std::thread::Builder::new().name("ops".into()).spawn(serve);
    thread.map_err(|error| Failure::preflight(format!("cannot start a thread for --ops: {error}")))?;
    Ok(Watched { node, requests, pending: 0, first: None, last: None })
}

fn fetch(address: &str, moment: Moment) -> anyhow::Result<Page> {
    let get = |path| http::get(&format!("http://{address}/{path}"));
    if matches!(moment, Moment::Measuring | Moment::Measured) {
        let mut histograms = Totals::default();
        histograms.read(get("latency.hlog")?.as_bytes())?;
        return Ok(Page::Histograms(histograms));
    }
    let status = serde_json::from_str::<Value>(&get("status")?).ok();
    let status = status.filter(|status| status["gateway_sessions"].is_u64());
    status.map(Page::Status).context("/status is not the status of a Throng node")
}
