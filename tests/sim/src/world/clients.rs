//! Users: their connections, sends and received events.

use core::net::{IpAddr, Ipv4Addr};
use core::time::Duration;

use throng_base::{Instant, Key};
use throng_client_core::{ClientEvent, Output};
use throng_gateway_core::Transport;
use throng_wire::frame::{ChannelClass, Create, Mark, Op};
use throng_wire::{
    ChannelId, ClientMsgId, Code, ContentState, Event as ChannelEvent, EventKind, RequestId, Seq, UserId,
};

use super::editing::content_of;
use super::links::STREAM_DELAY_MAX;
use super::push::SLEEPER_GROUPS_MAX;
use super::{Event, World};
use crate::actor::{Asked, Connection, Guest, GuestState, node_of};
use crate::check::{Change, Content, What};
use crate::net::Ordered;

impl World {
    /// Chooses the channels and their members at random. The first member of each channel creates it.
    pub(crate) fn make_channels(&mut self) {
        for number in 0..self.scenario.channels {
            let mut id = [0u8; 16];
            id[..8].copy_from_slice(&self.rng.next_u64().to_be_bytes());
            id[8..].copy_from_slice(&self.rng.next_u64().to_be_bytes());
            let channel = ChannelId::group(id);
            let size = self.rng.between(2, 5).min(self.scenario.clients as u64) as usize;
            let first = self.rng.below(self.scenario.clients as u64) as usize;
            let members: Vec<usize> = (0..size).map(|i| (first + i) % self.scenario.clients).collect();
            for actor in &members {
                self.actors[*actor].channels.push((number, channel));
            }
            let guest = (first + size) % self.scenario.clients;
            let visits = !members.contains(&guest) && self.rng.chance(500_000);
            self.guests.push(visits.then_some(Guest { actor: guest, state: GuestState::Outside }));
            self.channels.push((channel, members, false));
            self.create(number);
        }
    }

    pub(crate) fn create(&mut self, number: usize) {
        let (channel, members, _) = self.channels[number].clone();
        let others = members[1..].iter().map(|actor| self.actors[*actor].user);
        let sleeper = (number < SLEEPER_GROUPS_MAX).then_some(self.sleeper.user);
        let users: Vec<UserId> = others.chain(sleeper).collect();
        let creator = members[0];
        let request = Op::Create(Create { channel, class: ChannelClass::Group, members: users });
        self.ask(creator, request, Asked::Create(number));
    }

    /// Makes a request. If too many are open, a join or leave is scheduled again and other requests are dropped.
    pub(crate) fn ask(&mut self, actor: usize, request: Op, asked: Asked) -> Option<RequestId> {
        let now = self.now;
        let id = self.actors[actor].machine.request(now, request).ok();
        match (id, asked) {
            (Some(id), asked) => {
                self.actors[actor].asked.insert(id, asked);
            }
            (None, Asked::Create(_) | Asked::Read | Asked::Open | Asked::Online(_) | Asked::Moderate(_)) => {}
            (None, Asked::Since(_)) => {}
            (None, Asked::Join(number) | Asked::Leave(number)) => self.visit_soon(number),
        }
        self.pump_actor(actor);
        id
    }

    pub(crate) fn actor_timer(&mut self, actor: usize, at: Instant) {
        let now = self.now;
        let state = &mut self.actors[actor];
        if state.timer_at != Some(at) {
            return;
        }
        state.timer_at = None;
        if state.machine.poll_timeout().is_some_and(|at| at <= now) {
            state.machine.handle_timeout(now);
        }
        self.pump_actor(actor);
    }

    /// Carries out the outputs of a client and sets its timer.
    pub(crate) fn pump_actor(&mut self, actor: usize) {
        while let Some(output) = self.actors[actor].machine.poll_output() {
            match output {
                Output::Connect { endpoint } => self.connect(actor, node_of(&endpoint)),
                Output::Write => self.client_sends(actor),
                Output::Disconnect => {
                    self.client_sends(actor);
                    self.client_leaves(actor);
                }
                Output::Second(_) => unreachable!("`Config::overlap` is off"),
                Output::Event(event) if self.holder_event(actor, &event) => {}
                Output::Event(event) => self.client_event(actor, event),
            }
        }
        let now = self.now;
        let state = &mut self.actors[actor];
        if let Some(at) = state.machine.poll_timeout().map(|at| at.max(now + Duration::from_nanos(1)))
            && state.timer_at.is_none_or(|set| at < set)
        {
            state.timer_at = Some(at);
            self.at(at, Event::ActorTimer { actor, at });
        }
    }

    fn connect(&mut self, actor: usize, node: usize) {
        let id = self.rng.next_u64();
        let mut to_server = Ordered::default();
        let at = to_server.arrival(self.now, STREAM_DELAY_MAX, &mut self.rng);
        let to_client = Ordered::default();
        self.actors[actor].connection =
            Some(Connection { id, node, session: None, is_stalled: false, to_server, to_client });
        self.at(at, Event::Accept { actor, connection: id });
    }

    fn connection(&mut self, actor: usize, id: u64) -> Option<&mut Connection> {
        self.actors[actor].connection.as_mut().filter(|connection| connection.id == id)
    }

    pub(crate) fn accept(&mut self, actor: usize, id: u64) {
        let now = self.now;
        let websocket = actor.is_multiple_of(2);
        let Some(node) = self.connection(actor, id).map(|connection| connection.node) else { return };
        let node_now = self.nodes[node].local(now);
        let transport = if websocket { Transport::WebSocket } else { Transport::Stream };
        let address = IpAddr::V4(Ipv4Addr::new(127, 0, 1, actor as u8));
        let accepted = self.nodes[node]
            .process
            .as_mut()
            .and_then(|p| p.gateway.handle_connect(node_now, transport, address).ok());
        let event = match accepted {
            Some(session) => {
                self.sessions[node].insert(session, (actor, id));
                if let Some(connection) = self.connection(actor, id) {
                    connection.session = Some(session);
                }
                Event::Connected { actor, connection: id }
            }
            None => Event::Broken { actor, connection: id },
        };
        let mut path = self.connection(actor, id).map(|connection| connection.to_client).unwrap_or_default();
        let at = path.arrival(now, STREAM_DELAY_MAX, &mut self.rng);
        if let Some(connection) = self.connection(actor, id) {
            connection.to_client = path;
        }
        self.at(at, event);
        self.pump_node(node);
    }

    pub(crate) fn connected(&mut self, actor: usize, id: u64) {
        let now = self.now;
        if self.connection(actor, id).is_some() {
            self.actors[actor].machine.handle_connected(now);
            self.pump_actor(actor);
        }
    }

    fn client_sends(&mut self, actor: usize) {
        let now = self.now;
        let state = &mut self.actors[actor];
        let bytes = state.machine.outgoing().to_vec();
        if bytes.is_empty() {
            return;
        }
        state.machine.sent(now, bytes.len());
        let Some(connection) = &mut state.connection else { return };
        let at = connection.to_server.arrival(now, STREAM_DELAY_MAX, &mut self.rng);
        let id = connection.id;
        // Streams arrive in pieces, split at a random position.
        let cut = self.rng.below(bytes.len() as u64) as usize;
        for piece in [&bytes[..cut], &bytes[cut..]] {
            if !piece.is_empty() {
                self.at(at, Event::ToServer { actor, connection: id, bytes: piece.to_vec() });
            }
        }
    }

    pub(crate) fn server_reads(&mut self, actor: usize, id: u64, mut bytes: Vec<u8>) {
        let Some(connection) = self.connection(actor, id) else { return };
        let (node, Some(session)) = (connection.node, connection.session) else { return };
        let now = self.nodes[node].local(self.now);
        let life = self.nodes[node].life;
        if !self.sessions[node].contains_key(&session) {
            return;
        }
        if let Some(process) = self.process(node, life) {
            process.gateway.handle_bytes(now, session, &mut bytes);
            self.pump_node(node);
        }
    }

    /// Sends bytes of a session, or its end, to the client.
    pub(crate) fn stream_to_client(&mut self, node: usize, session: Key, bytes: Option<Vec<u8>>) {
        let now = self.now;
        let Some((actor, id)) = self.sessions[node].get(&session).copied() else { return };
        let Some(connection) = self.actors[actor].connection.as_mut().filter(|c| c.id == id) else { return };
        let at = connection.to_client.arrival(now, STREAM_DELAY_MAX, &mut self.rng);
        self.at(
            at,
            match bytes {
                Some(bytes) => Event::ToClient { actor, connection: id, bytes },
                None => Event::Broken { actor, connection: id },
            },
        );
    }

    pub(crate) fn client_reads(&mut self, actor: usize, id: u64, mut bytes: Vec<u8>) {
        let now = self.now;
        if self.connection(actor, id).is_some() {
            self.actors[actor].machine.handle_bytes(now, &mut bytes);
            self.pump_actor(actor);
        }
    }

    /// Notifies the client that its connection is broken.
    pub(crate) fn broken(&mut self, actor: usize, id: u64) {
        let now = self.now;
        if self.connection(actor, id).is_some() {
            self.actors[actor].connection = None;
            self.actors[actor].machine.handle_disconnected(now, "reset");
            self.pump_actor(actor);
        }
    }

    /// Ends a connection on the client's side and notifies the gateway.
    fn client_leaves(&mut self, actor: usize) {
        let Some(connection) = self.actors[actor].connection.take() else { return };
        if let Some(session) = connection.session {
            let node = connection.node;
            let life = self.nodes[connection.node].life;
            self.after(STREAM_DELAY_MAX, Event::Left { node, life, session });
        }
    }

    pub(crate) fn left(&mut self, node: usize, life: u32, session: Key) {
        let now = self.nodes[node].local(self.now);
        if self.nodes[node].life == life && self.sessions[node].remove(&session).is_some() {
            if let Some(process) = &mut self.nodes[node].process {
                process.gateway.handle_disconnect(now, session);
            }
            self.pump_node(node);
        }
    }

    /// Injects a fault: the connection breaks. The client notices at once, the gateway up to two seconds later.
    pub(crate) fn cut_actor(&mut self, actor: usize) {
        let Some(connection) = &self.actors[actor].connection else { return };
        let id = connection.id;
        let node = connection.node;
        let session = connection.session;
        self.faults.cuts += 1;
        if let Some(session) = session {
            let life = self.nodes[node].life;
            let notices = Duration::from_millis(self.rng.between(1, 2_000));
            self.after(notices, Event::Left { node, life, session });
        }
        self.broken(actor, id);
    }

    pub(crate) fn schedule_send(&mut self, actor: usize) {
        let mean = self.scenario.plan.duration.as_nanos() as u64 / self.scenario.sends;
        let delay = Duration::from_nanos(self.rng.below(2 * mean + 1));
        self.after(delay, Event::Send { actor });
    }

    pub(crate) fn send(&mut self, actor: usize) {
        if self.actors[actor].sent >= self.scenario.sends || self.actors[actor].channels.is_empty() {
            self.actors[actor].sent = self.scenario.sends;
            return;
        }
        let now = self.now;
        let choices = self.actors[actor].channels.clone();
        let (number, channel) = choices[self.rng.below(choices.len() as u64) as usize];
        if self.channels[number].2 {
            let (content, change) = self.next_send(actor, number);
            if let Ok(id) = self.actors[actor].machine.publish(now, channel, content.clone()) {
                self.actors[actor].sent += 1;
                let body = self.known_as(actor, number, &content);
                if let Some(Change { target, what: What::Delete }) = change {
                    self.sleeper.deleting(channel, Seq(target));
                }
                match change {
                    None => {
                        self.sleeper.sending(actor, channel, id);
                        self.model.sent(actor, number, &body);
                    }
                    Some(change) => self.model.changes(actor, number, &body, change),
                }
                self.actors[actor].contents.insert((channel, id), content);
            }
            self.pump_actor(actor);
        }
        self.schedule_send(actor);
    }

    fn client_event(&mut self, actor: usize, event: ClientEvent) {
        match event {
            ClientEvent::Acked { channel, client_msg_id, seq, .. } => {
                self.acked(actor, channel, client_msg_id, seq);
            }
            ClientEvent::RepeatAcked { channel, client_msg_id, seq } => {
                let content = &self.actors[actor].contents[&(channel, client_msg_id)];
                self.model.acked(&self.known_as(actor, self.number_of(channel), content), seq.0);
            }
            ClientEvent::SendFailed { channel, client_msg_id, code, .. } => {
                let content = self.actors[actor].contents[&(channel, client_msg_id)].clone();
                self.send_failed(actor, self.number_of(channel), &content, code);
            }
            ClientEvent::Delivered { channel, event, messages, state } => {
                self.delivered(actor, channel, &event, messages, state);
            }
            ClientEvent::SubscriptionEnded { channel, code, .. } if !self.may_end(actor, channel) => {
                let text = format!("client {actor}'s subscription of {channel} ended with {code}");
                self.model.violations.push(text);
            }
            ClientEvent::Reset { channel, floor, head, .. } => {
                self.feed_reset(actor, channel, floor.0, head.0)
            }
            ClientEvent::Subscribed { channel, head, messages, .. } => {
                self.model.told_head(actor, self.number_of(channel), head.0);
                self.model.told_count(actor, self.number_of(channel), head.0, messages);
            }
            ClientEvent::Digest(digest) => self.model.digested(actor, self.number_of(digest.channel), digest),
            ClientEvent::SeenBy { channel, marks } => self.seen_by(self.number_of(channel), &marks),
            ClientEvent::Answered { request, result } => self.answered(actor, request, result),
            ClientEvent::Presence(user) => self.seen(actor, &user),
            ClientEvent::Inbox(entry) if entry.class == ChannelClass::Direct => self.met(actor, &entry),
            // Direct channels are only for presence.
            ClientEvent::Moved { channel, .. } if channel.is_direct() => {
                let now = self.now;
                self.actors[actor].machine.sync(now);
            }
            ClientEvent::Inbox(entry) => self.inbox_entry(actor, &entry),
            ClientEvent::Moved { channel, head } => self.inbox(actor, channel, head.0),
            ClientEvent::Irregular { channel, seq, irregularity } => {
                let text = format!("C4: event {seq} of {channel} reached client {actor}: {irregularity:?}");
                self.model.violations.push(text);
            }
            ClientEvent::InboxReset { .. } => {
                self.model.violations.push(format!("C5: client {actor}'s inbox was reset"));
            }
            // A token expires if its user's shard stays without a leader.
            ClientEvent::TokenExpiring { .. }
            | ClientEvent::TokenRefused { code: Code::TOKEN_EXPIRED, .. } => {
                let token = format!("{} {}", self.actors[actor].name, self.now.as_millis());
                self.actors[actor].machine.set_token(self.now, token.into());
            }
            ClientEvent::TokenRefused { code, .. } => {
                self.model.violations.push(format!("client {actor}'s token was refused with {code}"));
            }
            ClientEvent::Closed { reason } => {
                self.model.violations.push(format!("client {actor} gave up: {reason}"));
            }
            ClientEvent::Connected(_)
            | ClientEvent::Disconnected { .. }
            | ClientEvent::SubscriptionEnded { .. }
            | ClientEvent::Typing { .. }
            | ClientEvent::TokenRenewed
            | ClientEvent::Pong { .. }
            | ClientEvent::Audience(_)
            | ClientEvent::Signal(_)
            | ClientEvent::ServerError { .. } => {}
        }
    }

    fn acked(&mut self, actor: usize, channel: ChannelId, client_msg_id: ClientMsgId, seq: Seq) {
        let content = self.actors[actor].contents[&(channel, client_msg_id)].clone();
        self.model.acked(&self.known_as(actor, self.number_of(channel), &content), seq.0);
        let quoted = content.attributes.as_ref().reply_to().map(|quoted| quoted.0);
        if content.kind == EventKind::MESSAGE {
            self.model.quotes(self.number_of(channel), seq.0, quoted);
        }
        // A reply cannot begin a thread.
        if content.kind == EventKind::MESSAGE && content.attributes.as_ref().thread().is_none() {
            self.messages.entry(self.number_of(channel)).or_default().push((actor, seq.0));
        }
        self.sleeper.stored(actor, channel, client_msg_id, seq);
        // Occasionally, repeat a send, like a device that lost the answer.
        if self.rng.chance(100_000) {
            let now = self.now;
            self.actors[actor].machine.repeat(now, channel, client_msg_id, content);
        }
    }

    pub(crate) fn number_of(&self, channel: ChannelId) -> usize {
        self.channels.iter().position(|(id, _, _)| *id == channel).expect("only these channels exist")
    }

    fn delivered(
        &mut self,
        actor: usize,
        channel: ChannelId,
        event: &ChannelEvent,
        messages: u64,
        state: ContentState,
    ) {
        let number = self.number_of(channel);
        self.note_membership(number, event);
        let seq = event.seq.0;
        let ts = event.ts.0;
        let has_lost_name = event.kind == EventKind::SETTINGS && state == ContentState::Edited;
        match has_lost_name {
            true => self.model.named(number, seq, event.sender.0, ts),
            false => self.note_act(number, event),
        }
        match state {
            _ if has_lost_name => self.model.delivered_erased(actor, number, seq, ts, &Content::Renamed),
            ContentState::Sent => self.model.delivered(actor, number, seq, ts, &content_of(number, event)),
            ContentState::Edited => self.model.delivered_erased(actor, number, seq, ts, &Content::Replaced),
            ContentState::Erased => self.model.delivered_erased(actor, number, seq, ts, &Content::Erased),
        }
        self.model.counted(number, event.seq.0, event.counts_as_message(), messages);
        if self.rng.chance(100_000) {
            self.mark_read(actor, channel, Mark { seq: event.seq, messages });
        }
    }
}
