//! Connects the sessions that the HTTP service keeps for polls with the gateway loops.

use throng_api::{Received, Uplink};
use throng_gateway::{Attachment, GatewayHandle, Pipe};
use throng_gateway_core::Applicant;
use throng_wire::{Code, UserSeq};
use tokio::sync::mpsc;

#[derive(Debug)]
struct ToService(mpsc::Sender<Received>);

impl Pipe for ToService {
    fn has_room(&self) -> bool {
        self.0.capacity() > 0
    }

    fn is_closed(&self) -> bool {
        self.0.is_closed()
    }

    fn send(&self, frames: Vec<u8>, inbox: UserSeq) {
        let _ = self.0.try_send(Box::new((frames, inbox))); // the service may have ended the session
    }
}

/// Begins a session on a loop.
///
/// # Errors
/// OVERLOADED if the loop's queue is full.
pub(crate) fn attach(
    handle: &GatewayHandle,
    applicant: Applicant,
    frames: mpsc::Sender<Received>,
) -> Result<Uplink, Code> {
    let attachment =
        Attachment::open(handle, applicant, Box::new(ToService(frames))).ok_or(Code::OVERLOADED)?;
    Ok(Box::new(move |frames| attachment.send(frames)))
}
