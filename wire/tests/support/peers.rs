//! Random peer frames.

use std::net::{IpAddr, SocketAddr};

use bytes::Bytes;
use proptest::collection::vec;
use proptest::prelude::*;
use throng_wire::frame::{ChannelClass, Freshness};
use throng_wire::link::*;
use throng_wire::peer::*;
use throng_wire::push::PushSubscription;
use throng_wire::*;

use super::frames::{
    attributes, changes, changes_of, entry, flag_change, listed, mark, marks, measure, member_list, mention,
    presence, progress, selection,
};

fn number() -> impl Strategy<Value = u64> {
    prop_oneof![0u64..64, 0u64..1 << 30, 0..=varint::MAX]
}

fn bytes() -> impl Strategy<Value = Bytes> {
    vec(any::<u8>(), 0..100).prop_map(Bytes::from)
}

/// The id of a send, and its relation to other sends.
fn sent() -> impl Strategy<Value = (ClientMsgId, Attempt)> {
    (number(), number(), number(), any::<bool>()).prop_map(|(id, oldest, after, is_retry)| {
        let (id, oldest) = (ClientMsgId(id), oldest.min(id));
        let attempt = Attempt::from_distances(id, oldest, after.min(oldest), is_retry);
        (id, attempt.expect("distances within the id"))
    })
}

fn channel() -> impl Strategy<Value = ChannelId> {
    any::<[u8; 16]>().prop_map(ChannelId)
}

fn user() -> impl Strategy<Value = UserId> {
    any::<[u8; 16]>().prop_map(UserId)
}

fn seq() -> impl Strategy<Value = Seq> {
    number().prop_map(Seq)
}

fn user_seq() -> impl Strategy<Value = UserSeq> {
    number().prop_map(UserSeq)
}

fn epoch() -> impl Strategy<Value = Epoch> {
    number().prop_map(Epoch)
}

fn member() -> impl Strategy<Value = MemberNo> {
    any::<u32>().prop_map(MemberNo)
}

fn shard() -> impl Strategy<Value = ShardId> {
    (0..SLOTS).prop_map(ShardId)
}

fn class() -> impl Strategy<Value = ChannelClass> {
    prop_oneof![Just(ChannelClass::Direct), Just(ChannelClass::Group), Just(ChannelClass::Open)]
}

fn event() -> impl Strategy<Value = Event> {
    let origin = proptest::option::of((any::<u64>(), number())).prop_map(|origin| {
        let (device, id) = origin?;
        Some(Origin { device: DeviceId(device), client_msg_id: ClientMsgId(id) })
    });
    (seq(), any::<u8>(), member(), 0u64..1 << 48, origin, attributes(), bytes()).prop_map(
        |(seq, kind, sender, ts, origin, attributes, body)| Event {
            seq,
            kind: EventKind(kind),
            sender,
            ts: ServerTs(ts),
            origin,
            attributes,
            body,
        },
    )
}

fn op() -> impl Strategy<Value = Op> {
    let freshness = prop_oneof![
        Just(Freshness::Stale),
        seq().prop_map(Freshness::AtLeast),
        Just(Freshness::Linearizable)
    ];
    prop_oneof![
        (channel(), sent(), any::<u8>(), attributes(), bytes()).prop_map(
            |(channel, (client_msg_id, attempt), kind, attributes, body)| {
                Op::Publish { channel, client_msg_id, attempt, kind: EventKind(kind), attributes, body }
            }
        ),
        (channel(), class(), vec(user(), 0..5)).prop_map(|(channel, class, members)| Op::Create {
            channel,
            class,
            members
        }),
        (channel(), user()).prop_map(|(channel, user)| Op::Join { channel, user }),
        (channel(), user()).prop_map(|(channel, user)| Op::Leave { channel, user }),
        (channel(), member(), 1u16..=200, member_list())
            .prop_map(|(channel, after, limit, list)| Op::Members { channel, after, limit, list }),
        channel().prop_map(|channel| Op::Describe { channel }),
        channel().prop_map(|channel| Op::Readers { channel }),
        (channel(), attributes()).prop_map(|(channel, changes)| Op::Configure { channel, changes }),
        (channel(), user(), measure()).prop_map(|(channel, user, measure)| Op::Moderate {
            channel,
            user,
            measure
        }),
        (channel(), seq(), epoch(), 1u16..=200, freshness, any::<bool>()).prop_map(
            |(channel, after, epoch, limit, freshness, is_current)| {
                Op::Fetch { channel, after, epoch, limit, freshness, is_current }
            }
        ),
        (channel(), selection(), 1u16..=50).prop_map(|(channel, selection, limit)| Op::List {
            channel,
            selection,
            limit
        }),
        (channel(), seq(), epoch()).prop_map(|(channel, after, epoch)| Op::Subscribe {
            channel,
            after,
            epoch
        }),
        (user_seq(), epoch(), 1u16..=200).prop_map(|(after, epoch, limit)| Op::Sync { after, epoch, limit }),
        (user_seq(), 1u16..=200).prop_map(|(before, limit)| Op::Inbox { before, limit }),
        (number(), 1u16..=200).prop_map(|(before, limit)| Op::Mentions { before, limit }),
        (user(), channel()).prop_map(|(user, channel)| Op::Reader { user, channel }),
        (channel(), mark(), any::<bool>()).prop_map(|(channel, mark, is_arrival)| Op::Read {
            channel,
            mark,
            is_arrival
        }),
        (channel(), flag_change()).prop_map(|(channel, change)| Op::Flag { channel, change }),
        vec(user(), 0..5).prop_map(|users| Op::Watch { users }),
        (channel(), vec(user(), 0..5)).prop_map(|(channel, users)| Op::Online { channel, users }),
        any::<(u64, bool, u32)>().prop_map(|(session, is_invisible, issued_s)| Op::Register {
            session: SessionRef(session),
            is_invisible,
            issued_s
        }),
        any::<u32>().prop_map(|issued_s| Op::CheckToken { issued_s }),
        (revocation(), any::<u32>()).prop_map(|(revocation, tokens_s)| Op::LogOut { revocation, tokens_s }),
        (proptest::option::of(push()), any::<u32>())
            .prop_map(|(subscription, issued_s)| Op::Push { subscription, issued_s }),
        any::<bool>().prop_map(|is_hidden| Op::HideReads { is_hidden }),
        number().prop_map(|until| Op::Quiet { until: ServerTs(until) }),
        (people_list(), user(), any::<bool>()).prop_map(|(list, user, is_listed)| Op::SetListed {
            list,
            user,
            is_listed
        }),
        people_list().prop_map(|list| Op::People { list }),
        Just(Op::Requests),
        (user(), any::<bool>()).prop_map(|(user, is_hidden)| Op::HidePresence { user, is_hidden }),
        (channel(), user(), any::<bool>()).prop_map(|(channel, user, is_blocked)| Op::Block {
            channel,
            user,
            is_blocked
        }),
    ]
}

fn people_list() -> impl Strategy<Value = PeopleList> {
    prop_oneof![Just(PeopleList::Contacts), Just(PeopleList::Blocked)]
}

fn push() -> impl Strategy<Value = PushSubscription> {
    prop_oneof![
        ("https://[a-z]{1,20}/[a-zA-Z0-9]{0,40}", any::<[u8; 32]>(), any::<[u8; 16]>()).prop_map(
            |(endpoint, x, auth)| {
                let mut p256dh = [4; 65];
                p256dh[1..33].copy_from_slice(&x);
                PushSubscription::Web { endpoint, p256dh, auth }
            }
        ),
        "[ -~]{1,40}".prop_map(|token| PushSubscription::Webhook { token }),
    ]
}

fn revocation() -> impl Strategy<Value = Revocation> {
    (proptest::option::of(vec(any::<u64>().prop_map(DeviceId), 0..5)), any::<u32>())
        .prop_map(|(devices, issued_before_s)| Revocation { devices, issued_before_s })
}

fn tenant() -> impl Strategy<Value = Tenant> {
    any::<u32>().prop_map(Tenant)
}

fn to_router() -> impl Strategy<Value = ToRouter> {
    prop_oneof![
        4 => (any::<u64>(), tenant(), user(), any::<(u64, bool)>(), op()).prop_map(|(id, tenant, user, (device, needs_consent), op)| {
            ToRouter::Request(Request { id, tenant, user, device: DeviceId(device), needs_consent, op })
        }),
        1 => channel().prop_map(|channel| ToRouter::Unsubscribe { channel }),
        1 => (tenant(), user(), any::<u64>(), any::<bool>()).prop_map(|(tenant, user, session, is_final)| {
            ToRouter::Unregister { tenant, user, session: SessionRef(session), is_final }
        }),
        1 => (tenant(), user(), channel(), any::<bool>()).prop_map(|(tenant, user, channel, has_stopped)| {
            ToRouter::Typing { tenant, user, channel, has_stopped }
        }),
        1 => (tenant(), vec(user(), 0..5)).prop_map(|(tenant, users)| ToRouter::Presence { tenant, users }),
        1 => any::<u64>().prop_map(|id| ToRouter::Unknown { id }),
    ]
}

fn answer() -> impl Strategy<Value = Answer> {
    let events = (1u64..1 << 40, vec(event(), 0..5)).prop_map(|(first, mut events)| {
        events.iter_mut().zip(first..).for_each(|(event, seq)| event.seq = Seq(seq));
        events
    });
    prop_oneof![
        (seq(), 0u64..1 << 48, any::<bool>()).prop_map(|(seq, ts, duplicate)| Answer::Published {
            seq,
            ts: ServerTs(ts),
            duplicate
        }),
        (class(), seq(), member()).prop_map(|(class, head, member)| Answer::Channel { class, head, member }),
        (any::<bool>(), vec(listed(), 0..5)).prop_map(|(more, members)| Answer::Members { more, members }),
        (class(), seq(), listed(), attributes())
            .prop_map(|(class, head, member, settings)| Answer::Settings { class, head, member, settings }),
        (seq(), number(), events, changes()).prop_map(|(head, messages, events, changes)| {
            let changes = changes_of(changes, events.iter().map(|event| event.seq));
            Answer::Page { head, messages, events, changes }
        }),
        (any::<bool>(), seq(), vec(event(), 0..5), changes()).prop_map(|(more, head, events, changes)| {
            let changes = changes_of(changes, events.iter().map(|event| event.seq));
            Answer::Listed { more, head, events, changes }
        }),
        (epoch(), seq(), seq()).prop_map(|(epoch, floor, head)| Answer::ResetChannel { epoch, floor, head }),
        (seq(), number(), member()).prop_map(|(head, messages, member)| Answer::Subscribed {
            head,
            messages,
            member
        }),
        (user_seq(), any::<bool>(), vec(entry(), 0..5)).prop_map(|(cursor, more, entries)| Answer::Synced {
            cursor,
            more,
            entries
        }),
        (epoch(), user_seq()).prop_map(|(epoch, user_seq)| Answer::ResetInbox { epoch, user_seq }),
        Just(Answer::Read),
        progress().prop_map(|progress| Answer::Reader { progress }),
        (any::<bool>(), vec(mention(), 0..5))
            .prop_map(|(more, mentions)| Answer::Mentions { more, mentions }),
        Just(Answer::Flagged),
        vec(user(), 0..5).prop_map(|users| Answer::Watched { users }),
        vec(presence(), 0..5).prop_map(|users| Answer::Online { users }),
        (user_seq(), any::<bool>())
            .prop_map(|(user_seq, hides_reads)| Answer::Registered { user_seq, hides_reads }),
        Just(Answer::LoggedOut),
        Just(Answer::PushSet),
        Just(Answer::Blocked),
        vec(user(), 0..5).prop_map(|users| Answer::People { users }),
    ]
}

fn node() -> impl Strategy<Value = Option<NodeId>> {
    proptest::option::of(any::<u64>().prop_map(NodeId))
}

fn address() -> impl Strategy<Value = SocketAddr> {
    (any::<IpAddr>(), any::<u16>()).prop_map(|(ip, port)| SocketAddr::new(ip, port))
}

fn to_gateway() -> impl Strategy<Value = ToGateway> {
    let refusal = (any::<u16>(), any::<u32>(), node()).prop_map(|(code, retry_after_ms, leader)| Refusal {
        code: Code(code),
        retry_after_ms,
        leader,
    });
    let result = prop_oneof![4 => answer().prop_map(Ok), 1 => refusal.prop_map(Err)];
    prop_oneof![
        4 => (any::<u64>(), result).prop_map(|(id, result)| ToGateway::Reply(Reply { id, result })),
        2 => (channel(), event(), user())
            .prop_map(|(channel, event, sender)| ToGateway::Deliver { channel, event, sender }),
        1 => (channel(), seq()).prop_map(|(channel, head)| ToGateway::Lagged { channel, head }),
        1 => (channel(), seq()).prop_map(|(channel, seq)| ToGateway::Withheld { channel, seq }),
        1 => any::<[u32; 6]>().prop_map(|[sends, propose, local_sync, quorum, apply, fan_out]| {
            ToGateway::Timing(Timing { sends, propose, local_sync, quorum, apply, fan_out })
        }),
        1 => (any::<u64>(), channel(), seq(), user_seq()).prop_map(|(session, channel, head, user_seq)| {
            ToGateway::Hint { session: SessionRef(session), channel, head, user_seq }
        }),
        1 => (any::<u64>(), entry())
            .prop_map(|(session, entry)| ToGateway::ReadUpdate { session: SessionRef(session), entry }),
        1 => (channel(), vec((user(), member()), 0..5))
            .prop_map(|(channel, members)| ToGateway::Typing { channel, members }),
        1 => (tenant(), vec(presence(), 0..5)).prop_map(|(tenant, users)| ToGateway::Presence { tenant, users }),
        1 => (channel(), user(), marks()).prop_map(|(channel, user, marks)| {
            ToGateway::SeenBy { channel, marks: marks.into_iter().map(|mark| (user, mark)).collect() }
        }),
        1 => (any::<u64>(), any::<bool>())
            .prop_map(|(session, is_hidden)| ToGateway::ReadsHidden { session: SessionRef(session), is_hidden }),
        1 => (any::<u64>(), vec(user(), 0..5))
            .prop_map(|(session, users)| ToGateway::Blockers { session: SessionRef(session), users }),
        1 => any::<u64>().prop_map(|session| ToGateway::Evicted { session: SessionRef(session) }),
        1 => (any::<u64>(), revocation())
            .prop_map(|(session, revocation)| ToGateway::LoggedOut { session: SessionRef(session), revocation }),
        1 => vec((shard(), node(), any::<u64>()), 0..5).prop_map(|shards| ToGateway::Leads { shards }),
        1 => vec((any::<u64>().prop_map(NodeId), address()), 0..5).prop_map(|nodes| ToGateway::Nodes { nodes }),
        1 => Just(ToGateway::Unknown),
    ]
}

fn raft() -> impl Strategy<Value = RaftMessage> {
    let entry = (any::<u32>(), any::<u64>(), any::<u64>(), bytes(), bytes())
        .prop_map(|(kind, term, index, data, context)| RaftEntry { kind, term, index, data, context });
    let numbers = (shard(), any::<u32>(), any::<[u64; 10]>(), any::<bool>(), any::<i64>());
    (numbers, vec(entry, 0..4), bytes()).prop_map(|((shard, kind, n, reject, priority), entries, context)| {
        RaftMessage {
            shard,
            kind,
            to: n[0],
            from: n[1],
            term: n[2],
            log_term: n[3],
            index: n[4],
            entries,
            commit: n[5],
            commit_term: n[6],
            request_snapshot: n[7],
            reject,
            reject_hint: n[8],
            context,
            priority,
            suspect: n[9],
        }
    })
}

fn runs() -> impl Strategy<Value = Vec<OwnRun>> {
    vec((1..1u64 << 40, 0..9u64, 0..9u64), 0..4).prop_map(|runs| {
        let mut last = 0;
        let run = |(gap, more, fewer): (u64, u64, u64)| {
            let first = last + gap;
            last = first + more;
            OwnRun { first: Seq(first), last: Seq(last), count: more + 1 - fewer.min(more) }
        };
        runs.into_iter().map(run).collect::<Vec<_>>()
    })
}

fn inbox_row() -> impl Strategy<Value = InboxRow> {
    let joined = (class(), user(), mark(), user(), 0..4u8).prop_map(|(class, peer, mark, by, admission)| {
        Joined { class, peer, mark, by, admission: Admission::from_number(admission).expect("0 to 3") }
    });
    let retraction = (seq(), seq(), user(), any::<bool>())
        .prop_map(|(message, by, user, is_everyone)| Retraction { message, by, user, is_everyone });
    let shared = (vec((seq(), user()), 0..3), vec((seq(), user()), 0..3), runs(), vec(retraction, 0..3))
        .prop_map(|(mentions, senders, silent, retractions)| {
            Box::new(Shared { mentions, senders, silent, retractions })
        });
    let whose = (tenant(), user(), channel(), seq(), number());
    (
        whose,
        proptest::option::of(joined),
        any::<(bool, bool)>(),
        (runs(), runs(), proptest::option::of(shared)),
    )
        .prop_map(|((tenant, user, channel, head, messages), joined, (has_left, is_large), lists)| {
            InboxRow {
                tenant,
                user,
                channel,
                head,
                messages,
                joined,
                has_left,
                is_large,
                own: lists.0,
                mentions: lists.1,
                shared: lists.2,
            }
        })
}

fn router_message() -> impl Strategy<Value = RouterMessage> {
    let head =
        (channel(), seq(), number(), number(), runs()).prop_map(|(channel, seq, messages, ts, silent)| {
            ChannelHead { silent, channel, seq, messages, ts: ServerTs(ts) }
        });
    let mark = (tenant(), user(), channel(), progress())
        .prop_map(|(tenant, user, channel, progress)| ReaderMark { tenant, user, channel, progress });
    let reply = (tenant(), user(), channel(), seq(), any::<bool>()).prop_map(
        |(tenant, user, channel, head, is_accepted)| InvitationReply {
            tenant,
            user,
            channel,
            head,
            is_accepted,
        },
    );
    prop_oneof![
        (shard(), any::<bool>(), vec(mark, 0..5)).prop_map(|(to_shard, is_question, marks)| {
            RouterMessage::Readers { to_shard, is_question, marks }
        }),
        (shard(), any::<bool>(), vec(head, 0..5)).prop_map(|(to_shard, is_question, heads)| {
            RouterMessage::Heads { to_shard, is_question, heads }
        }),
        (any::<u64>(), tenant(), user(), vec(user(), 0..5)).prop_map(|(ticket, tenant, viewer, users)| {
            RouterMessage::WhoIsOnline { ticket, tenant, viewer, users }
        }),
        (any::<u64>(), vec(presence(), 0..5))
            .prop_map(|(ticket, users)| RouterMessage::Online { ticket, users }),
        (shard(), shard(), any::<u64>(), vec(inbox_row(), 0..5), vec(reply, 0..3)).prop_map(
            |(from_shard, to_shard, batch, rows, replies)| {
                RouterMessage::InboxUpdate { from_shard, to_shard, batch, rows, replies }
            }
        ),
        (shard(), shard(), any::<u64>()).prop_map(|(from_shard, to_shard, batch)| {
            RouterMessage::InboxStored { from_shard, to_shard, batch }
        }),
        (shard(), any::<u64>())
            .prop_map(|(shard, leader)| RouterMessage::LeaderIs { shard, leader: NodeId(leader) }),
        (any::<u64>(), bytes()).prop_map(|(ticket, command)| RouterMessage::Meta { ticket, command }),
        (any::<u64>(), bytes()).prop_map(|(ticket, answer)| RouterMessage::MetaAnswer { ticket, answer }),
    ]
}

fn hello() -> impl Strategy<Value = PeerHello> {
    let role = prop_oneof![
        any::<u64>().prop_map(|node| PeerRole::Node(NodeId(node))),
        any::<u64>().prop_map(|gateway| PeerRole::Gateway(GatewayId(gateway))),
        Just(PeerRole::Unknown),
    ];
    let address = proptest::option::of(address());
    let versions = (any::<u32>(), any::<u32>()).prop_map(|(min, max)| PeerVersions { min, max });
    (versions, role, any::<[u8; 16]>(), any::<u32>(), epoch(), "\\PC{0,30}", address).prop_map(
        |(versions, role, cluster, shards, epoch, node_name, address)| PeerHello {
            versions,
            role,
            cluster,
            shards,
            epoch,
            node_name,
            address,
        },
    )
}

fn conf() -> impl Strategy<Value = RaftConf> {
    let ids = || vec(any::<u64>(), 0..4);
    (ids(), ids(), ids(), ids(), any::<bool>()).prop_map(
        |(voters, learners, voters_outgoing, learners_next, auto_leave)| RaftConf {
            voters,
            learners,
            voters_outgoing,
            learners_next,
            auto_leave,
        },
    )
}

fn snapshot() -> impl Strategy<Value = SnapshotMessage> {
    let row =
        (any::<u8>(), bytes(), bytes()).prop_map(|(table, key, value)| SnapshotRow { table, key, value });
    let offer = (any::<u64>(), raft(), any::<u64>(), any::<u64>(), conf());
    prop_oneof![
        offer.prop_map(|(stream, message, index, log_term, conf)| SnapshotMessage::Offer {
            stream,
            message: Box::new(message),
            index,
            log_term,
            conf: Box::new(conf)
        }),
        (any::<u64>(), any::<u64>()).prop_map(|(stream, next)| SnapshotMessage::Accept { stream, next }),
        any::<u64>().prop_map(|stream| SnapshotMessage::Refuse { stream }),
        (any::<u64>(), any::<u64>(), vec(row, 0..5), any::<Option<u64>>()).prop_map(
            |(stream, number, rows, digest)| SnapshotMessage::Chunk { stream, number, rows, digest }
        ),
        (any::<u64>(), any::<u64>()).prop_map(|(stream, next)| SnapshotMessage::Ack { stream, next }),
        (any::<u64>(), any::<bool>()).prop_map(|(stream, ok)| SnapshotMessage::Done { stream, ok }),
    ]
}

/// Any peer frame.
pub(crate) fn any_peer_frame() -> impl Strategy<Value = PeerFrame> {
    prop_oneof![
        hello().prop_map(PeerFrame::Hello),
        hello().prop_map(PeerFrame::HelloAck),
        (any::<u16>(), "\\PC{0,30}")
            .prop_map(|(code, reason)| PeerFrame::Refused(PeerRefused { code: Code(code), reason })),
        any::<u64>().prop_map(PeerFrame::Ping),
        any::<u64>().prop_map(PeerFrame::Pong),
        vec(raft(), 0..4).prop_map(|messages| PeerFrame::Raft(RaftBatch { messages })),
        vec(to_router(), 0..6).prop_map(PeerFrame::ToRouter),
        vec(to_gateway(), 0..6).prop_map(PeerFrame::ToGateway),
        router_message().prop_map(PeerFrame::Router),
        snapshot().prop_map(PeerFrame::Snapshot),
    ]
}

/// A batch with one delivery.
pub(crate) fn deliver(body: Bytes) -> PeerFrame {
    let event = Event {
        seq: Seq(1),
        kind: EventKind::MESSAGE,
        sender: MemberNo(1),
        ts: ServerTs(1),
        origin: None,
        attributes: Attributes::NONE,
        body,
    };
    PeerFrame::ToGateway(vec![ToGateway::Deliver {
        channel: ChannelId([1; 16]),
        event,
        sender: UserId([2; 16]),
    }])
}

/// The body of [`deliver`].
pub(crate) fn body(frame: &PeerFrame) -> &Bytes {
    match frame {
        PeerFrame::ToGateway(batch) => match &batch[..] {
            [ToGateway::Deliver { event, .. }] => &event.body,
            other => panic!("one delivery expected, found {other:?}"),
        },
        other => panic!("a batch to a gateway expected, found {other:?}"),
    }
}
