//! The task that owns the client machine and its transports.

use std::collections::HashMap;

use bytes::Bytes;
use throng_base::Instant;
use throng_client_core::{Client as Machine, ClientEvent, Output, SavedState, Second, Session, Start};
use throng_wire::frame::Mark;
use throng_wire::link::{Answer, Op};
use throng_wire::{ChannelId, ClientMsgId, Content, RequestId, UserId};
use tokio::sync::{broadcast, mpsc, oneshot};
use tokio::task::JoinHandle;

use crate::error::{ConnectError, Error};
use crate::handle::Ack;
use crate::subscription::{Subscription, SubscriptionEvent};
use crate::transport::Dialer;
use crate::wire::{Io, Wire};

type Reply<T> = oneshot::Sender<Result<T, Error>>;

/// A send. Sends have a separate queue, so that a full outbox delays no other command.
pub(crate) struct PublishCommand {
    pub(crate) channel: ChannelId,
    pub(crate) content: Content,
    pub(crate) reply: Reply<Ack>,
}

/// A request from a handle to the driver.
pub(crate) enum Command {
    Subscribe { channel: ChannelId, start: Start, reply: Reply<Subscription> },
    Request { request: Op, reply: Reply<Answer> },
    SetToken { token: Bytes, reply: Reply<()> },
    MarkRead { channel: ChannelId, mark: Mark, reply: Reply<()> },
    Typing { channel: ChannelId, has_stopped: bool, reply: Reply<()> },
    Watch { users: Vec<UserId>, reply: Reply<()> },
    SetInvisible { is_invisible: bool, reply: Reply<()> },
    Save { reply: Reply<SavedState> },
    Close { reply: Reply<SavedState> },
}

/// A signal from a subscription. Each subscription has at most two in flight, which bounds the queue.
#[derive(Debug)]
pub(crate) enum Signal {
    Room { channel: ChannelId, generation: u64, events: u32 },
    Dropped { channel: ChannelId, generation: u64 },
}

/// The driver's queues.
pub(crate) struct Inputs {
    pub(crate) publishes: mpsc::Receiver<PublishCommand>,
    pub(crate) commands: mpsc::Receiver<Command>,
}

struct Subscriber {
    generation: u64,
    events: mpsc::UnboundedSender<SubscriptionEvent>,
    /// Number of events that the reader still has room for.
    room: u32,
    /// Set until the first SUBSCRIBED arrives.
    pending: Option<(Reply<Subscription>, Subscription)>,
}

/// The task's state.
pub(crate) struct Driver {
    machine: Machine,
    origin: std::time::Instant,
    dialer: Dialer,
    /// The transport of the current session.
    wire: Wire,
    /// The second transport, used while the machine moves to another server.
    second: Wire,
    goodbye: Option<JoinHandle<()>>,
    notices: broadcast::Sender<ClientEvent>,
    ready: Option<oneshot::Sender<Result<Session, ConnectError>>>,
    acks: HashMap<(ChannelId, ClientMsgId), Reply<Ack>>,
    answers: HashMap<RequestId, Reply<Answer>>,
    subscribers: HashMap<ChannelId, Subscriber>,
    generations: u64,
    capacity: u32,
    signals: (mpsc::UnboundedSender<Signal>, mpsc::UnboundedReceiver<Signal>),
    /// A send that the outbox had no room for.
    stalled: Option<PublishCommand>,
    closing: Option<Reply<SavedState>>,
}

/// What woke the driver.
enum Wake {
    Publish(Option<PublishCommand>),
    Command(Option<Command>),
    Signal(Signal),
    Wire(Io),
    Second(Io),
    Timeout,
}

/// Time since `origin`, in the form the machine expects.
pub(crate) fn now_since(origin: std::time::Instant) -> Instant {
    Instant::from_millis(1) + origin.elapsed()
}

impl Driver {
    pub(crate) fn new(
        machine: Machine,
        origin: std::time::Instant,
        dialer: Dialer,
        notices: broadcast::Sender<ClientEvent>,
        ready: oneshot::Sender<Result<Session, ConnectError>>,
        capacity: usize,
    ) -> Self {
        Self {
            machine,
            origin,
            dialer,
            wire: Wire::default(),
            second: Wire::default(),
            goodbye: None,
            notices,
            ready: Some(ready),
            acks: HashMap::new(),
            answers: HashMap::new(),
            subscribers: HashMap::new(),
            generations: 0,
            capacity: u32::try_from(capacity.max(2)).unwrap_or(u32::MAX - 1),
            signals: mpsc::unbounded_channel(),
            stalled: None,
            closing: None,
        }
    }

    /// Runs until the client is closed, gives up, or loses its last handle.
    pub(crate) async fn run(mut self, mut inputs: Inputs) {
        self.machine.handle_timeout(self.now());
        loop {
            self.drain();
            if self.machine.is_done() {
                break;
            }
            let wake = self.wait(&mut inputs).await;
            self.handle(wake);
        }
        if let Some(goodbye) = self.goodbye.take() {
            let _ = goodbye.await;
        }
        if let Some(reply) = self.closing.take() {
            let _ = reply.send(Ok(self.machine.saved_state()));
        }
    }

    async fn wait(&mut self, inputs: &mut Inputs) -> Wake {
        let Self { machine, wire, second, stalled, signals, .. } = self;
        let deadline = machine.poll_timeout().map(|at| at.since(now_since(self.origin)));
        tokio::select! {
            io = wire.next(machine.outgoing()) => Wake::Wire(io),
            io = second.next(machine.second_outgoing()) => Wake::Second(io),
            command = inputs.commands.recv() => Wake::Command(command),
            publish = inputs.publishes.recv(), if stalled.is_none() => Wake::Publish(publish),
            Some(signal) = signals.1.recv() => Wake::Signal(signal),
            () = tokio::time::sleep(deadline.unwrap_or_default()), if deadline.is_some() => Wake::Timeout,
        }
    }

    fn handle(&mut self, wake: Wake) {
        let now = self.now();
        match wake {
            Wake::Publish(Some(command)) => self.publish(now, command),
            Wake::Command(Some(command)) => self.command(now, command),
            // The last handle was dropped.
            Wake::Publish(None) | Wake::Command(None) => self.machine.close(now),
            Wake::Signal(signal) => self.signal(now, signal),
            Wake::Wire(Io::Connected) => self.machine.handle_connected(now),
            Wake::Wire(Io::Read(bytes)) => self.machine.handle_bytes(now, &mut self.wire.buffer[..bytes]),
            Wake::Wire(Io::Wrote(bytes)) => self.machine.sent(now, bytes),
            Wake::Wire(Io::Gone(why)) => self.machine.handle_disconnected(now, &why),
            Wake::Second(Io::Connected) => self.machine.handle_second_connected(now),
            Wake::Second(Io::Read(bytes)) => {
                self.machine.handle_second_bytes(now, &mut self.second.buffer[..bytes]);
            }
            Wake::Second(Io::Wrote(bytes)) => self.machine.second_sent(bytes),
            Wake::Second(Io::Gone(_)) => self.machine.handle_second_disconnected(now),
            Wake::Timeout => self.machine.handle_timeout(now),
        }
    }

    fn now(&self) -> Instant {
        now_since(self.origin)
    }

    fn publish(&mut self, now: Instant, command: PublishCommand) {
        let PublishCommand { channel, content, reply } = command;
        match self.machine.publish(now, channel, content) {
            Ok(id) => {
                self.acks.insert((channel, id), reply);
            }
            Err(throng_base::Full(content)) => {
                self.stalled = Some(PublishCommand { channel, content, reply });
            }
        }
    }

    fn command(&mut self, now: Instant, command: Command) {
        match command {
            Command::Subscribe { channel, start, reply } => self.subscribe(now, channel, start, reply),
            Command::Request { request, reply } => match self.machine.request(now, request) {
                Ok(id) => {
                    self.answers.insert(id, reply);
                }
                Err(_) => drop(reply.send(Err(Error::Full))),
            },
            Command::MarkRead { channel, mark, reply } => {
                let _ = reply.send(self.machine.mark_read(now, channel, mark).map_err(|_| Error::Full));
            }
            Command::Typing { channel, has_stopped, reply } => {
                match has_stopped {
                    true => self.machine.stop_typing(now, channel),
                    false => self.machine.typing(now, channel),
                }
                let _ = reply.send(Ok(()));
            }
            Command::Watch { users, reply } => {
                let _ = reply.send(self.machine.watch(now, users).map_err(|_| Error::Full));
            }
            Command::SetInvisible { is_invisible, reply } => {
                self.machine.set_invisible(now, is_invisible);
                let _ = reply.send(Ok(()));
            }
            Command::SetToken { token, reply } => {
                self.machine.set_token(now, token);
                let _ = reply.send(Ok(()));
            }
            Command::Save { reply } => drop(reply.send(Ok(self.machine.saved_state()))),
            Command::Close { reply } => {
                self.closing = Some(reply);
                self.machine.close(now);
            }
        }
    }

    fn subscribe(&mut self, now: Instant, channel: ChannelId, start: Start, reply: Reply<Subscription>) {
        if self.machine.subscribe(now, channel, start).is_err() {
            let _ = reply.send(Err(Error::Full));
            return;
        }
        self.machine.set_room(now, channel, self.capacity);
        self.generations += 1;
        let generation = self.generations;
        let (events, receiver) = mpsc::unbounded_channel();
        let subscription = Subscription {
            channel,
            generation,
            events: receiver,
            signals: self.signals.0.clone(),
            capacity: self.capacity,
            taken: 0,
        };
        let pending = Some((reply, subscription));
        self.subscribers.insert(channel, Subscriber { generation, events, room: self.capacity, pending });
    }

    fn signal(&mut self, now: Instant, signal: Signal) {
        let (Signal::Room { channel, generation, .. } | Signal::Dropped { channel, generation }) = signal;
        let Some(subscriber) = self.subscribers.get_mut(&channel) else { return };
        if subscriber.generation != generation {
            return;
        }
        match signal {
            Signal::Room { events, .. } => {
                subscriber.room += events;
                assert!(subscriber.room <= self.capacity, "room is returned at most once");
                self.machine.set_room(now, channel, subscriber.room);
            }
            Signal::Dropped { .. } => {
                self.subscribers.remove(&channel);
                self.machine.unsubscribe(now, channel);
            }
        }
    }

    /// Carries out the outputs of the machine.
    fn drain(&mut self) {
        while let Some(output) = self.machine.poll_output() {
            match output {
                Output::Connect { endpoint } => self.wire.dial(&self.dialer, endpoint),
                Output::Write | Output::Second(Second::Write) => {} // wait() writes what is outgoing
                Output::Disconnect => {
                    let last_bytes = self.machine.outgoing().to_vec();
                    self.goodbye = self.wire.close(last_bytes).or(self.goodbye.take());
                }
                Output::Second(Second::Connect { endpoint }) => self.second.dial(&self.dialer, endpoint),
                Output::Second(Second::Swap) => core::mem::swap(&mut self.wire, &mut self.second),
                Output::Second(Second::Disconnect { last_bytes }) => {
                    // No need to wait for this close: another session is already established.
                    drop(self.second.close(last_bytes.into()));
                }
                Output::Event(event) => self.event(event),
            }
        }
        if let Some(stalled) = self.stalled.take() {
            let now = self.now();
            self.publish(now, stalled);
            if self.stalled.is_none() {
                self.drain();
            }
        }
    }

    fn event(&mut self, event: ClientEvent) {
        match event {
            ClientEvent::Acked { channel, client_msg_id, seq, ts, duplicate } => {
                if let Some(reply) = self.acks.remove(&(channel, client_msg_id)) {
                    let _ = reply.send(Ok(Ack { seq, ts, duplicate, client_msg_id }));
                }
            }
            ClientEvent::SendFailed { channel, client_msg_id, code } => {
                if let Some(reply) = self.acks.remove(&(channel, client_msg_id)) {
                    let _ = reply.send(Err(Error::Refused(code)));
                }
            }
            ClientEvent::Answered { request, result } => {
                if let Some(reply) = self.answers.remove(&request) {
                    let _ = reply.send(result.map_err(Error::from));
                }
            }
            ClientEvent::Delivered { channel, event, messages, state } => {
                if let Some(subscriber) = self.subscribers.get_mut(&channel) {
                    subscriber.room -= 1;
                    let next = SubscriptionEvent::Event { event, messages, state };
                    let _ = subscriber.events.send(next);
                }
            }
            ClientEvent::Reset { channel, epoch, floor, head } => {
                if let Some(subscriber) = self.subscribers.get_mut(&channel) {
                    let _ = subscriber.events.send(SubscriptionEvent::Reset { epoch, floor, head });
                }
            }
            ClientEvent::Subscribed { channel, .. } => {
                let pending = self.subscribers.get_mut(&channel).and_then(|one| one.pending.take());
                if let Some((reply, subscription)) = pending {
                    // If the caller has gone away, dropping the subscription unsubscribes.
                    let _ = reply.send(Ok(subscription));
                }
            }
            ClientEvent::SubscriptionEnded { channel, code } => self.subscription_ended(channel, code),
            ClientEvent::RepeatAcked { .. } => {}
            ClientEvent::Connected(_)
            | ClientEvent::Disconnected { .. }
            | ClientEvent::TokenRefused { .. }
            | ClientEvent::TokenExpiring { .. }
            | ClientEvent::TokenRenewed
            | ClientEvent::Closed { .. }
            | ClientEvent::InboxReset { .. }
            | ClientEvent::Inbox(_)
            | ClientEvent::Moved { .. }
            | ClientEvent::Irregular { .. }
            | ClientEvent::Typing { .. }
            | ClientEvent::SeenBy { .. }
            | ClientEvent::Presence(_)
            | ClientEvent::Pong { .. }
            | ClientEvent::ServerError { .. } => self.notice(event),
        }
    }

    fn subscription_ended(&mut self, channel: ChannelId, code: throng_wire::Code) {
        let Some(subscriber) = self.subscribers.remove(&channel) else { return };
        match subscriber.pending {
            Some((reply, _)) => drop(reply.send(Err(Error::Refused(code)))),
            None => drop(subscriber.events.send(SubscriptionEvent::Ended(code))),
        }
    }

    /// Publishes a notice to all readers. The first outcome also answers `connect`.
    fn notice(&mut self, event: ClientEvent) {
        let outcome = match &event {
            ClientEvent::Connected(session) => Some(Ok(session.clone())),
            ClientEvent::TokenRefused { code } => Some(Err(ConnectError::Token(*code))),
            ClientEvent::Closed { reason } => Some(Err(ConnectError::Failed(Some(reason.clone())))),
            _ => None,
        };
        if let Some(outcome) = outcome
            && let Some(ready) = self.ready.take()
        {
            let _ = ready.send(outcome);
        }
        tracing::debug!(?event, "client");
        let _ = self.notices.send(event);
    }
}
