//! Sends events in the name of a caller, with the sender ids that make a repeated request harmless.

use std::sync::PoisonError;

use throng_api_core::{Bearer, Sender};
use throng_wire::frame::{Publish, Published};
use throng_wire::{Attempt, Attributes, ChannelId, Content, DeviceId, EventKind};

use crate::app::caller::Caller;
use crate::problem::Problem;
use crate::random::random;

/// Sends an event, which a later request with the same key repeats.
pub(crate) async fn publish(
    caller: &Caller,
    channel: ChannelId,
    key: Option<String>,
    content: Content,
) -> Result<Published, Problem> {
    let Some(key) = key else { return publish_once(caller, channel, content).await };
    let Bearer { tenant, user, device, .. } = caller.bearer;
    let sender = caller.app.request_ids.sender((tenant, user), device, &key);
    publish_as(caller, channel, &sender, content).await
}

async fn publish_as(
    caller: &Caller,
    channel: ChannelId,
    sender: &Sender,
    Content { kind, attributes, body }: Content,
) -> Result<Published, Problem> {
    let client_msg_id = sender.id;
    let attempt = Attempt::first(sender.id);
    let publish =
        Publish { channel, client_msg_id, attempt, kind, attributes: attributes.as_ref(), body: &body };
    caller.ask_as(sender.device, publish).await
}

/// Sends a message that no request repeats.
async fn publish_once(caller: &Caller, channel: ChannelId, content: Content) -> Result<Published, Problem> {
    let senders = || caller.app.senders.lock().unwrap_or_else(PoisonError::into_inner);
    let idle = senders().take();
    let sender = match idle {
        Some(sender) => sender,
        None => {
            let device = random().map_err(|error| Problem::internal(&error))?;
            Sender::new(DeviceId(u64::from_be_bytes(device)))
        }
    };
    let result = publish_as(caller, channel, &sender, content).await;
    // After other errors, the message may still be stored later.
    if result.as_ref().map_or_else(Problem::is_final, |_| true) {
        senders().put_back(sender);
    }
    result
}

/// Sends a text of the server as a system message, which its sender can neither edit nor delete.
pub(crate) async fn publish_notice(
    sender: &Caller,
    channel: ChannelId,
    key: Option<String>,
    text: String,
) -> Result<(), Problem> {
    let attributes = Attributes::NONE.with_system().expect("one empty attribute fits");
    let content = Content { kind: EventKind::MESSAGE, attributes, body: text.into() };
    publish(sender, channel, key, content).await.map(drop)
}
