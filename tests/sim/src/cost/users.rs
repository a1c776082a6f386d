//! Users who chat much as in the benchmark's profiles `cold` and `direct`.

use core::net::Ipv4Addr;
use core::time::Duration;
use std::collections::BTreeMap;

use bytes::Bytes;
use throng_base::{Instant, Key};
use throng_client_core::{Client, ClientEvent, Output, Start};
use throng_gateway_core::Transport;
use throng_wire::frame::{ChannelClass, Create, Fetch, Freshness, Mark, Op, Open};
use throng_wire::{ChannelId, ClientMsgId, Epoch, Seq, UserId};

use super::cluster::Cluster;
use super::gateways::GatewayAt;
use super::{Profile, Shape, Work};
use crate::actor::{Actor, login_of};

const OFFLINE: usize = 2_700;

/// The direct chats of each user with people who are offline.
const SLEEPING_CHATS: usize = 30;

pub(super) struct User {
    client: Client,
    gateway: GatewayAt,
    session: Key,
    /// A direct chat and a group with the next user, to which both subscribe, and then the sleeping chats.
    chats: Vec<ChannelId>,
    sent_at: BTreeMap<(ChannelId, ClientMsgId), Instant>,
}

fn id_of(user: usize) -> UserId {
    login_of(&format!("user-{user}")).0
}

impl Cluster {
    /// A cluster whose users are connected and have their chats.
    pub(super) fn filled(shape: Shape) -> Self {
        let mut cluster = Self::start(shape);
        let online = shape.online;
        let is_cold = shape.profile == Profile::Cold;
        (0..online).for_each(|user| cluster.connect(user));
        cluster.pass(Duration::from_secs(1));
        for user in 0..online {
            let next = id_of((user + 1) % online);
            let offline = |n| id_of(online + (user * SLEEPING_CHATS + n) % OFFLINE);
            cluster.create(user, vec![next]);
            if is_cold {
                cluster.create(user, vec![next, offline(0), offline(1), offline(2)]);
                (0..SLEEPING_CHATS).for_each(|n| cluster.create(user, vec![offline(n)]));
            }
        }
        cluster.pass(Duration::from_secs(3));
        for user in 0..online {
            for channel in Vec::from_iter(cluster.users[user].chats.iter().copied().take(2)) {
                for member in [user, (user + 1) % online] {
                    cluster.act(member, |client, now| {
                        client.subscribe(now, channel, Start::Head).expect("there is room")
                    });
                }
            }
        }
        cluster.pass(Duration::from_secs(3));
        cluster
    }

    fn connect(&mut self, user: usize) {
        let now = self.now;
        let gateway = (user % self.shape.nodes, self.rng.below(self.shape.loops as u64) as usize);
        let own = self.gateway(gateway);
        let session = own.machine.handle_connect(now, Transport::Stream, Ipv4Addr::LOCALHOST.into());
        let session = session.expect("there is room");
        own.sessions.insert(session, user);
        let client = Actor::new(format!("user-{user}"), 1, false, &mut self.rng, now).machine;
        self.users.push(User { client, gateway, session, chats: Vec::new(), sent_at: BTreeMap::new() });
        self.act(user, Client::handle_timeout);
    }

    fn create(&mut self, user: usize, members: Vec<UserId>) {
        let (channel, request): (_, Op) = match members[..] {
            [other] => {
                (ChannelId::direct(id_of(user), other), Open { peer: other, is_encrypted: false }.into())
            }
            _ => {
                let channel = ChannelId::group(id_of(user).0.map(|byte| !byte));
                (channel, Create { channel, class: ChannelClass::Group, members }.into())
            }
        };
        self.users[user].chats.push(channel);
        self.act(user, |client, now| client.request(now, request).expect("there is room"));
    }

    /// Sends messages at random times, and in `cold` reads as many pages. Returns the number of messages, and their work.
    pub(super) fn chat(&mut self, per_second: u32, time: Duration) -> (u64, Work) {
        self.work = Work::default();
        let messages = u64::from(per_second) * time.as_secs();
        for _ in 0..messages {
            let (delay, user, channel) = self.draw(time);
            self.after(delay, move |cluster| {
                let id = cluster
                    .act(user, |client, now| client.publish(now, channel, Bytes::from_static(&[0; 180])));
                cluster.users[user].sent_at.insert((channel, id.expect("there is room")), cluster.now);
            });
            if self.shape.profile == Profile::Direct {
                continue;
            }
            let (delay, user, channel) = self.draw(time);
            let freshness = Freshness::AtLeast(Seq(1));
            let page =
                Fetch { channel, after: Seq(0), epoch: Epoch(1), limit: 20, freshness, is_current: true };
            self.after(delay, move |cluster| {
                cluster.act(user, |client, now| client.request(now, page)).expect("there is room");
            });
        }
        self.pass(time + Duration::from_millis(50));
        assert!(self.users.iter().all(|user| user.sent_at.is_empty()), "a message has no ack after 50 ms");
        (messages, self.work)
    }

    fn draw(&mut self, time: Duration) -> (Duration, usize, ChannelId) {
        let user = self.rng.below(self.users.len() as u64) as usize;
        let chat = match self.rng.below(5) {
            _ if self.shape.profile == Profile::Direct => 0,
            0 | 1 => 0,
            2 => 1,
            _ => 2 + self.rng.below(SLEEPING_CHATS as u64) as usize,
        };
        (Duration::from_nanos(self.rng.below(time.as_nanos() as u64)), user, self.users[user].chats[chat])
    }

    /// Gives a client an input, and carries out its outputs.
    pub(super) fn act<T>(&mut self, user: usize, input: impl FnOnce(&mut Client, Instant) -> T) -> T {
        let now = self.now;
        let result = input(&mut self.users[user].client, now);
        while let Some(output) = self.users[user].client.poll_output() {
            let &mut User { ref mut client, gateway, session, .. } = &mut self.users[user];
            match output {
                Output::Connect { .. } => client.handle_connected(now),
                Output::Write => {
                    let bytes = client.outgoing().to_vec();
                    client.sent(now, bytes.len());
                    self.send(gateway, session, bytes);
                }
                Output::Event(event) => self.handle_event(user, event),
                Output::Disconnect | Output::Second(_) => panic!("user {user} has lost the session"),
            }
        }
        result
    }

    fn handle_event(&mut self, user: usize, event: ClientEvent) {
        match event {
            ClientEvent::Acked { channel, client_msg_id, .. } => {
                let sent_at =
                    self.users[user].sent_at.remove(&(channel, client_msg_id)).expect("it was sent");
                self.work.ack_micros += self.now.since(sent_at).as_micros() as u64;
            }
            ClientEvent::Delivered { channel, event, messages, .. }
                if event.origin.is_none() && self.shape.profile == Profile::Cold =>
            {
                let mark = Mark { seq: event.seq, messages };
                self.after(Duration::from_millis(777), move |cluster| {
                    cluster.act(user, |client, now| {
                        client.mark_read(now, channel, mark).expect("there is room");
                        client.handle_timeout(now);
                    });
                });
            }
            ClientEvent::Answered { result: Err(failure), .. } => panic!("a request has failed: {failure:?}"),
            _ => {}
        }
    }
}
