//! Records calls and returns per channel in the order in which they happened, as a linearizability checker needs
//! them.

use std::collections::BTreeMap;

/// A call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Op {
    /// Store one more event.
    Publish,
    /// Read the head.
    Read,
}

/// The result of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Returned {
    /// Number of the stored event.
    Seq(u64),
    Head(u64),
}

/// A step in a history: call number `0` was made, or it returned.
pub type Step = (usize, Result<Op, Returned>);

/// The histories of all channels.
#[derive(Clone, Debug, Default)]
pub struct History {
    open: BTreeMap<(usize, Vec<u8>), usize>,
    calls: usize,
    /// Steps by channel.
    pub channels: BTreeMap<usize, Vec<Step>>,
}

impl History {
    pub(super) fn call(&mut self, channel: usize, key: Vec<u8>, op: Op) {
        self.calls += 1;
        self.open.insert((channel, key), self.calls);
        self.channels.entry(channel).or_default().push((self.calls, Ok(op)));
    }

    pub(super) fn returns(&mut self, channel: usize, key: &[u8], returned: Returned) {
        if let Some(call) = self.open.remove(&(channel, key.to_vec())) {
            self.channels.entry(channel).or_default().push((call, Err(returned)));
        }
    }
}
