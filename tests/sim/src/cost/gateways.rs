//! The driver of a gateway loop.

use throng_base::{Instant, Key};
use throng_gateway_core::{Claims, Output};
use throng_wire::{Reach, Tenant};

use super::cluster::{Cluster, HOP, Thread};
use super::node::GatewayLoop;
use crate::actor::login_of;
use crate::node::WALL_START_MS;

/// A node, and one of its gateway loops.
pub(super) type GatewayAt = (usize, usize);

impl Cluster {
    pub(super) fn gateway(&mut self, (node, own): GatewayAt) -> &mut GatewayLoop {
        &mut self.nodes[node].gateways[own]
    }

    /// Passes bytes of a session to its gateway, which reads them at its tick.
    pub(super) fn send(&mut self, at: GatewayAt, session: Key, mut bytes: Vec<u8>) {
        self.after(HOP, move |cluster| {
            let now = cluster.now;
            let wait = cluster.gateway(at).reads_at.since(now);
            cluster.deliver(wait, Thread::Gateway(at.0, at.1), move |cluster| {
                let now = cluster.now;
                let GatewayLoop { machine, tick, .. } = cluster.gateway(at);
                tick.handle_input(session.index);
                machine.handle_bytes(now, session, &mut bytes);
            });
        });
    }

    /// Carries out the outputs. Returns the loop's next timeout.
    pub(super) fn drive_gateway(&mut self, at: GatewayAt) -> Option<Instant> {
        let now = self.now;
        self.gateway(at).machine.handle_timeout(now);
        while let Some(output) = self.gateway(at).machine.poll_output() {
            let GatewayLoop { machine, sessions, .. } = self.gateway(at);
            match output {
                Output::Write { session } => {
                    let mut bytes = Vec::new();
                    machine.pull(now, session, &mut bytes, usize::MAX);
                    let user = sessions[&session];
                    self.after(HOP, move |cluster| {
                        cluster.act(user, |client, now| client.handle_bytes(now, &mut bytes))
                    });
                }
                Output::Authenticate { session, token, .. } => {
                    let (user, device) = login_of(&String::from_utf8_lossy(&token));
                    let claims = Claims {
                        tenant: Tenant(0),
                        user,
                        device,
                        expires_ms: WALL_START_MS + 900_000,
                        issued_s: 0,
                        is_account: false,
                        reach: Reach::Usual,
                    };
                    machine.handle_authenticated(now, session, Ok(claims), &[]);
                }
                Output::ToRouter { node, message } => self.send_to_router(at, node.0 as usize - 1, message),
                Output::Sent { .. } => {}
                other => panic!("a healthy node has no such output: {other:?}"),
            }
        }
        let GatewayLoop { machine, tick, reads_at, .. } = self.gateway(at);
        *reads_at = tick.end_turn(now).unwrap_or(*reads_at);
        machine.poll_timeout()
    }
}
