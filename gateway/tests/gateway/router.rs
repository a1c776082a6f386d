//! A fake router: one node that leads every shard, stores no history and allows everything.

use std::collections::BTreeMap;
use std::thread;
use std::time::Instant;

use crossbeam_channel::{Receiver, Sender, TrySendError, bounded};
use throng_base::Full;
use throng_gateway::{GatewayHandle, LoopInput, RouterSink};
use throng_wire::frame::{
    PresenceStatus, Published, Registered, Subscribe, Subscribed, UserPresence, Users, Watch,
};
use throng_wire::link::{Answer, Op, Reply, ToGateway, ToRouter};
use throng_wire::{Attributes, ChannelId, Event, MemberNo, NodeId, Origin, Seq, ServerTs, ShardId, UserSeq};

pub(crate) const SHARDS: u32 = 4;
pub(crate) const NODE: NodeId = NodeId(1);

/// The state of the router.
#[derive(Default)]
pub(crate) struct FakeRouter {
    heads: BTreeMap<ChannelId, u64>,
    pub(crate) registered: u64,
}

impl FakeRouter {
    /// Returns the first message to a gateway.
    pub(crate) fn leads() -> ToGateway {
        ToGateway::Leads { shards: (0..SHARDS).map(|shard| (ShardId(shard), Some(NODE), 1)).collect() }
    }

    pub(crate) fn handle(&mut self, message: ToRouter) -> Vec<ToGateway> {
        let request = match message {
            ToRouter::Request(request) => request,
            ToRouter::Presence { tenant, users } => {
                let offline = |user| UserPresence {
                    user,
                    status: PresenceStatus::Offline,
                    last_active_at: ServerTs(1),
                };
                return vec![ToGateway::Presence { tenant, users: users.into_iter().map(offline).collect() }];
            }
            _ => return vec![],
        };
        let reply = |answer| ToGateway::Reply(Reply { id: request.id, result: Ok(answer) });
        match request.op {
            Op::Register(_) => {
                self.registered += 1;
                vec![reply(Answer::Registered(Registered { user_seq: UserSeq(0), hides_reads: false }))]
            }
            Op::Subscribe(Subscribe { channel, .. }) => {
                let head = Seq(self.heads.get(&channel).copied().unwrap_or(0));
                vec![reply(Answer::Subscribed(Subscribed {
                    channel,
                    messages: 0,
                    head,
                    member: MemberNo(1),
                }))]
            }
            Op::Publish { channel, client_msg_id, body, kind, .. } => {
                let head = self.heads.entry(channel).or_default();
                *head += 1;
                let seq = Seq(*head);
                let ts = ServerTs(1_000 + *head);
                let origin = Some(Origin { device: request.device, client_msg_id });
                let event =
                    Event { seq, kind, sender: MemberNo(1), ts, origin, attributes: Attributes::NONE, body };
                let deliver = ToGateway::Deliver { channel, event, sender: request.user };
                vec![reply(Answer::Published(Published { seq, ts, duplicate: false })), deliver]
            }
            Op::Watch(Watch { users }) => vec![reply(Answer::Users(Users { users }))],
            other => panic!("the tests do not ask for {other:?}"),
        }
    }
}

/// A router in this process, on its own thread.
pub(crate) struct InProcess(Sender<Vec<ToRouter>>);

impl InProcess {
    /// Returns the sink for a loop, and a function that starts the router with the loop's handle.
    pub(crate) fn new() -> (Self, impl FnOnce(GatewayHandle)) {
        let (sender, receiver): (_, Receiver<Vec<ToRouter>>) = bounded(4);
        let start = |handle: GatewayHandle| {
            thread::spawn(move || {
                let mut router = FakeRouter::default();
                send_input(&handle, LoopInput::RouterUp(NODE));
                let messages = vec![FakeRouter::leads()];
                send_input(&handle, LoopInput::Router { node: NODE, messages, handed: None });
                for batch in receiver {
                    let messages = batch.into_iter().flat_map(|message| router.handle(message)).collect();
                    let handed = Some(Instant::now());
                    send_input(&handle, LoopInput::Router { node: NODE, messages, handed });
                }
            });
        };
        (Self(sender), start)
    }
}

fn send_input(handle: &GatewayHandle, input: LoopInput) {
    let mut input = input;
    while let Err(Full(back)) = handle.send(input) {
        input = back;
        thread::yield_now();
    }
}

impl RouterSink for InProcess {
    fn send(&mut self, node: NodeId, messages: Vec<ToRouter>) -> Result<(), Full<Vec<ToRouter>>> {
        assert_eq!(node, NODE);
        match self.0.try_send(messages) {
            Ok(()) => Ok(()),
            Err(TrySendError::Full(messages) | TrySendError::Disconnected(messages)) => Err(Full(messages)),
        }
    }
}
