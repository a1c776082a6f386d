//! Loops of one process that share the changes of presence.

use crossbeam_channel::{Sender, unbounded};
use throng_base::Full;
use throng_gateway::{LoopConfig, LoopInput, RouterSink, Routers};
use throng_wire::frame::{Presence, PresenceStatus, UserPresence};
use throng_wire::link::{GatewayId, ToGateway, ToRouter};
use throng_wire::{Frame, NodeId, RequestId, ServerTs, Tenant, UserId};

use crate::client::{Carrier, Client, decode, quic, websocket};
use crate::fixture::{PATIENCE, Running, config, identity, machine, quic_over, run, tcp_over};
use crate::router::{InProcess, NODE};

/// So many that the regular questions of a loop cannot cover them at once.
const WATCHED: u8 = 100;

/// Reports the processes that a loop names to its router.
struct Tap(InProcess, Sender<GatewayId>);

impl RouterSink for Tap {
    fn send(&mut self, node: NodeId, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>> {
        for message in &messages {
            if let ToRouter::SharePresence { process } = message {
                let _ = self.1.send(*process); // the test may have ended
            }
        }
        self.0.send(node, messages)
    }
}

fn start(id: u64, named: &Sender<GatewayId>, spawn: impl FnOnce(LoopConfig) -> Running) -> Running {
    let (sink, start_router) = InProcess::new();
    let routers = Routers::InProcess(Box::new(Tap(sink, named.clone())));
    let running = spawn(LoopConfig { id: GatewayId(id), ..config(machine(), routers) });
    start_router(running.handle());
    running
}

fn users() -> impl Iterator<Item = UserId> {
    (1..=WATCHED).map(|n| UserId([n; 16]))
}

async fn watch<C: Carrier>(mut client: Client<C>) -> Client<C> {
    client.greet_and_expect_welcome("alice:1").await;
    let presence = Presence { request: RequestId(1), is_invisible: false, users: users().collect() };
    client.send(&[Frame::Presence(presence)]).await;
    expect(&mut client, PresenceStatus::Offline).await;
    client
}

/// Waits for one update in which most users have this status.
async fn expect<C: Carrier>(client: &mut Client<C>, status: PresenceStatus) {
    loop {
        let payload = client.receive().await.expect("open");
        if let Frame::PresenceUpdate(update) = decode(&payload)
            && update.users.iter().filter(|user| user.status == status).count() > usize::from(WATCHED / 2)
        {
            return;
        }
    }
}

#[test]
fn watchers_on_all_loops_get_the_changes_that_one_receives_and_those_that_it_loses() {
    let identity = identity();
    let (named, processes) = unbounded();
    let loops = [
        start(1, &named, |config| tcp_over(config, None, true)),
        start(2, &named, |config| tcp_over(config, None, true)),
        start(3, &named, |config| quic_over(config, &identity)),
    ];
    let handles = Vec::from_iter(loops.iter().map(Running::handle));
    for handle in &handles {
        handle.send(LoopInput::Loops(handles.clone())).expect("room");
        assert_eq!(processes.recv_timeout(PATIENCE), Ok(GatewayId(1)));
    }
    run(async {
        let mut over_tcp = watch(websocket(loops[1].address).await).await;
        let mut over_quic = watch(quic(loops[2].address, &identity).await).await;
        let online =
            |user| UserPresence { user, status: PresenceStatus::Online, last_active_at: ServerTs(2) };
        let changes = ToGateway::SharedPresence { tenant: Tenant(0), users: users().map(online).collect() };
        handles[0]
            .send(LoopInput::Router { node: NODE, messages: vec![changes], handed: None })
            .expect("room");
        expect(&mut over_tcp, PresenceStatus::Online).await;
        expect(&mut over_quic, PresenceStatus::Online).await;

        // For the router, all users are offline. That change is lost with the link.
        handles[0].send(LoopInput::RouterDown(NODE)).expect("room");
        expect(&mut over_tcp, PresenceStatus::Offline).await;
        expect(&mut over_quic, PresenceStatus::Offline).await;
    });
}
