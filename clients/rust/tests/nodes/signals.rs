//! Signals, and the message of a call.

use throng_client::{Client, ClientEvent};
use throng_wire::frame::{Call, CallAction, Signal};
use throng_wire::{Seq, UserId};

use crate::{Node, Notes, soon};

#[tokio::test]
async fn a_signal_is_a_notice_and_a_call_is_a_message() {
    let node = Node::start("");
    let options = node.options(&format!("ws://{}", node.server.websocket()), "alice");
    let client = Client::connect(options).await.expect("connected");
    let mut notices = client.notices();
    let mut notes = Notes::open(&client).await;
    let channel = notes.channel;
    let alice = UserId::of("throng", "alice");
    soon(client.signal(Signal::new(channel, alice, "cursor", "12,7"))).await.expect("allowed");
    let signal = loop {
        if let Some(Ok(ClientEvent::Signal(signal))) = soon(notices.next()).await {
            break signal;
        }
    };
    assert_eq!((signal.user, &*signal.kind, &signal.body[..]), (alice, "cursor", &b"12,7"[..]));

    let call = Call { channel, action: CallAction::Start, is_video: false, call: Seq(0), party: 1 };
    soon(client.ask(call)).await.expect("allowed");
    assert_eq!(notes.next().await, "Voice call");
    notes.talk(&client, "its id is not that of a send").await;
}
