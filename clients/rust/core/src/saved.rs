//! The state that a device keeps to survive a restart.

use throng_wire::frame::Mark;
use throng_wire::{ChannelId, ClientMsgId, Content, Epoch, Seq, UserSeq};

/// A position in a channel's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Cursor {
    /// The last event that was delivered to the application.
    pub after: Seq,
    /// Epoch of the history. `None` means the epoch that is current on first use.
    pub epoch: Option<Epoch>,
}

impl Cursor {
    /// Creates a position in the current history.
    pub fn after(after: Seq) -> Self {
        Self { after, epoch: None }
    }
}

/// A send in the outbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedSend {
    /// Channel that the message is sent to.
    pub channel: ChannelId,
    /// Id of the send.
    pub client_msg_id: ClientMsgId,
    /// Kind, attributes and body.
    pub content: Content,
    /// Whether the send was already answered. It is then kept without its content, because the window of
    /// unacknowledged sends starts at an earlier send that is still unanswered.
    pub answered: bool,
}

/// The outbox and the cursors of a device. Save this together with the events that were delivered to the
/// application. A device that loses it needs a new device id (contract C3).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedState {
    /// Lower bound for the id of the next send. Zero means unknown: ids then start from the server's clock in
    /// microseconds when the first session is established, and nothing can be sent before that. A saved counter is
    /// safer. The clock fails if two runs reach servers whose clocks differ by more than the time between the runs.
    pub next_client_msg_id: ClientMsgId,
    /// Inbox cursor.
    pub user_seq: UserSeq,
    /// Epoch of the inbox cursor.
    pub inbox_epoch: Option<Epoch>,
    /// Subscribed channels, with the application's position in each.
    pub cursors: Vec<(ChannelId, Cursor)>,
    /// The outbox, sorted by id within each channel.
    pub sends: Vec<SavedSend>,
    /// Read marks that the server has not confirmed.
    pub marks: Vec<(ChannelId, Mark)>,
    /// Epoch of the last session, to which the numbers in `sends` and `marks` belong.
    pub epoch: Option<Epoch>,
}

impl Default for SavedState {
    /// The state of a device that has never sent or read anything.
    fn default() -> Self {
        Self {
            next_client_msg_id: ClientMsgId(1),
            user_seq: UserSeq(0),
            inbox_epoch: None,
            cursors: Vec::new(),
            sends: Vec::new(),
            marks: Vec::new(),
            epoch: None,
        }
    }
}
