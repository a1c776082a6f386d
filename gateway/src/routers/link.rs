//! The messages and events of the link to one router node.

use throng_base::{Full, Instant};
use throng_runtime::{DialledLink, LinkEvent};
use throng_wire::limits::{PEER_BATCH_MESSAGES_MAX, PEER_BATCH_TARGET, PUSH_ADDRESS_MAX};
use throng_wire::link::{ToGateway, ToRouter};
use throng_wire::{NodeId, PeerFrame};

use crate::handle::LoopInput;

/// Converts the events of the link to `node` into inputs of the loop.
pub(super) fn take_events(now: Instant, node: NodeId, link: &mut DialledLink, inputs: &mut Vec<LoopInput>) {
    let received = |messages| LoopInput::Router { node, messages, handed: None };
    let address = |link: &DialledLink| link.dialled_address().map(|address| address.to_string());
    while let Some(event) = link.poll_event() {
        match event {
            LinkEvent::Up(_) => {
                tracing::info!(%node, address = address(link), "linked to router");
                inputs.push(LoopInput::RouterUp(node));
            }
            LinkEvent::Frame(PeerFrame::ToGateway(messages)) => inputs.push(received(messages)),
            LinkEvent::Frame(_) => link.reject_frame(now),
            LinkEvent::Unknown => inputs.push(received(vec![ToGateway::Unknown])), // the state machine counts it
            LinkEvent::Silent(_) => {}
            LinkEvent::Down { error, was_up, is_refused } => {
                let address = address(link);
                if was_up {
                    tracing::warn!(%node, address, reason = %error, "link to router lost");
                    inputs.push(LoopInput::RouterDown(node));
                } else {
                    tracing::debug!(%node, address, reason = %error, "no link to router");
                }
                if is_refused {
                    tracing::error!(%node, address, reason = %error, "link to router refused");
                }
            }
        }
    }
}

/// Queues messages on an established link, in frames of about [`PEER_BATCH_TARGET`] bytes.
pub(super) fn send(link: &mut DialledLink, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>> {
    let mut rest = messages;
    while !rest.is_empty() {
        if !link.has_room() {
            return Err(Full(rest));
        }
        let after = rest.split_off(batch_len(&rest));
        link.send(&PeerFrame::ToRouter(std::mem::replace(&mut rest, after))).expect("room was checked");
    }
    Ok(())
}

/// Returns how many messages from the front fit into one frame, at least one.
fn batch_len(messages: &[ToRouter]) -> usize {
    let mut bytes = 0;
    let fits = messages.iter().take(PEER_BATCH_MESSAGES_MAX).take_while(|message| {
        bytes += weight(message);
        bytes <= PEER_BATCH_TARGET
    });
    fits.count().max(1)
}

/// Estimates the size of a message in a frame, in bytes. The estimate is never much too low.
fn weight(message: &ToRouter) -> usize {
    let variable = match message {
        ToRouter::Request(request) => request.op.size(),
        ToRouter::Presence { users, .. } => users.len() * 20,
        ToRouter::Report { .. } => 1_024,
        ToRouter::Push { .. } => PUSH_ADDRESS_MAX,
        ToRouter::Unsubscribe { .. }
        | ToRouter::PushOffer
        | ToRouter::SharePresence { .. }
        | ToRouter::Unregister { .. }
        | ToRouter::Typing { .. }
        | ToRouter::Audience { .. }
        | ToRouter::Unknown { .. } => 0,
    };
    128 + variable
}
