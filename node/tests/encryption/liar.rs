//! A server that changes the fields of its answers, one at a time.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use throng_client::Client;
use throng_client::encryption::{Access, Device, Error, Host, MemoryVault};
use throng_wire::event::Origin;
use throng_wire::frame::{Answer, ChannelClass, DeviceList, Devices, KeyHolder, Op, Role};
use throng_wire::{Attributes, ChannelId, ClientMsgId, Content, DeviceId, EventKind, Seq, ServerTs, UserId};

use super::hostile::Later;
use super::{Member, read, trust};
use crate::rig::{Node, PATIENCE};

/// Changes an answer, if it is of the right type.
pub(super) type Lie = Box<dyn Fn(&mut Answer) + Send>;

const SECRET: &str = "zqxjsecret";

/// A server can always stall a device, so each lie ends after this many answers.
const REPETITIONS: usize = 10;

#[derive(Default)]
pub(super) struct Script {
    pub(super) lie: Option<Lie>,
    told: usize,
    pub(super) clock_ahead_ms: u64,
    /// Replaces the random bytes, so that the test knows the key of a message.
    pub(super) random: Option<[u8; 32]>,
}

#[derive(Clone)]
pub(super) struct Liar(Client, Arc<Mutex<Script>>);

impl Liar {
    /// Puts itself between a new device and the server.
    pub(super) async fn log_in(node: &Node, name: &str) -> (Self, Member) {
        let member = Member::log_in(node, name).await;
        let liar = Self(member.client.clone(), Arc::default());
        let device = Device::open(member.user, Box::new(liar.clone()), Box::new(MemoryVault::default()));
        (liar, Member { device: device.expect("empty"), ..member })
    }

    pub(super) fn script(&self) -> MutexGuard<'_, Script> {
        self.1.lock().expect("no panic")
    }
}

impl Host for Liar {
    fn ask(&self, request: Op) -> Later<'_, Result<Answer, Error>> {
        assert!(!format!("{request:?}").contains(SECRET));
        Box::pin(async move {
            let truth = Host::ask(&self.0, request).await?;
            let mut answer = truth.clone();
            let mut script = self.script();
            script.lie.iter().filter(|_| script.told < REPETITIONS).for_each(|lie| lie(&mut answer));
            script.told += usize::from(answer != truth);
            Ok(answer)
        })
    }

    fn publish(&self, channel: ChannelId, content: Content) -> Later<'_, Result<(Seq, ServerTs), Error>> {
        assert!(!format!("{content:?}").contains(SECRET));
        Host::publish(&self.0, channel, content)
    }

    fn sleep(&self, _: Duration) -> Later<'_, ()> {
        Box::pin(async {})
    }

    fn now(&self) -> ServerTs {
        ServerTs(self.0.now().0 + self.script().clock_ahead_ms)
    }

    fn random(&self) -> [u8; 32] {
        self.script().random.unwrap_or_else(|| self.0.random())
    }
}

pub(super) fn spoil(bytes: &mut Bytes) {
    *bytes = bytes.iter().enumerate().map(|(at, byte)| byte ^ u8::from(at + 1 == bytes.len())).collect();
}

/// The user and the devices that the server passes off as Bob's.
struct Accomplice {
    user: UserId,
    list: DeviceList,
}

type Change = fn(&mut Answer, &Accomplice, UserId);

macro_rules! lies {
    ($it:ident, $eve:ident, $alice:ident; $($answer:ident: [$($change:expr,)*])*) => {
        &[$($((stringify!($answer: $change), |answer, $eve, $alice| {
            let _ = ($eve, $alice);
            if let Answer::$answer($it) = answer {
                $change;
            }
        }),)*)*]
    };
}

const LIES: &[(&str, Change)] = lies! { it, eve, alice;
    Channel: [
        it.channel = ChannelId::direct(alice, eve.user),
        it.channel = ChannelId::direct(alice, eve.user).encrypted(),
        it.class = ChannelClass::Open,
        it.head.0 += 99,
        it.member.0 += 1,
    ]
    KeyState: [
        it.is_stale ^= true,
        it.key_epoch += 99,
        it.oldest += 99,
        it.changes += 99,
        it.head.0 += 9_999,
        it.first_epoch += 99,
        it.first_seq.0 += 9_999,
        it.tenant += 1,
        it.members.push(KeyHolder { user: eve.user, has_changed: true }),
        it.members.retain(|member| member.user == alice),
        it.members.iter_mut().filter(|member| member.user != alice).for_each(|member| member.user = eve.user),
        it.members.iter_mut().for_each(|member| member.has_changed ^= true),
    ]
    DeviceList: [
        it.user_key = eve.list.user_key.clone(),
        it.user_key.clear(),
        it.devices.extend(eve.list.devices.clone()),
        it.devices.clear(),
        it.devices.iter_mut().for_each(|device| device.device.0 ^= 1),
        it.devices.iter_mut().for_each(|device| device.stock += 99),
        it.devices.iter_mut().for_each(|device| spoil(&mut device.package.data)),
    ]
    CommitPiece: [
        it.summary.id += 1,
        it.summary.pieces += 99,
        it.summary.commit_bytes += 1,
        it.summary.added.clear(),
        spoil(&mut it.data),
    ]
    Page: [
        it.channel = ChannelId::NIL,
        it.head.0 += 99,
        it.messages += 1,
        it.changes.push(Default::default()),
        it.events.clear(),
        it.events.iter_mut().for_each(|event| event.seq.0 += 1),
        it.events.iter_mut().for_each(|event| event.kind = EventKind::RELAY),
        it.events.iter_mut().for_each(|event| event.sender.0 += 1),
        it.events.iter_mut().for_each(|event| event.ts.0 += 99_999),
        it.events.iter_mut().for_each(|event| event.origin = Some(Origin { device: DeviceId(1), client_msg_id: ClientMsgId(1) })),
        it.events.iter_mut().for_each(|event| event.attributes = Attributes::NONE.with_thread(Seq(1)).expect("short")),
        it.events.iter_mut().for_each(|event| spoil(&mut event.body)),
    ]
    MembersPage: [
        it.channel = ChannelId::NIL,
        it.more ^= true,
        it.members.clear(),
        it.members.iter_mut().for_each(|member| member.member.0 += 1),
        it.members.iter_mut().for_each(|member| member.user = eve.user),
        it.members.iter_mut().for_each(|member| member.role = Role::Reader),
        it.members.iter_mut().for_each(|member| member.until.0 += 1),
    ]
    ResetChannel: [
        it.channel = ChannelId::NIL,
        it.epoch.0 ^= 1,
        it.floor.0 += 99,
        it.head.0 += 99,
    ]
    ArchivePage: [
        it.next += 99,
        it.segments.clear(),
        it.segments.iter_mut().for_each(|segment| spoil(&mut segment.data)),
    ]
};

/// SPEC W-KEY-1, W-KEY-9.
#[tokio::test]
async fn no_lie_reveals_a_text_hides_a_reader_or_stops_a_device_for_good() {
    try_lies(|name| ["eve.", "first_", "members.retain"].iter().any(|word| name.contains(word))).await;
}

#[tokio::test]
#[ignore = "tries every field; `./x night` runs it"]
async fn all_lies_are_tried_at_night() {
    try_lies(|_| true).await;
}

async fn try_lies(is_chosen: fn(&str) -> bool) {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start_limited(dir.path());
    let (eve, _) = Member::set_up(&node, "eve").await;
    let list = eve.client.ask(Devices { user: eve.user }).await.expect("listed");
    let eve = Arc::new(Accomplice { user: eve.user, list });
    // This liar only spares Bob his pauses.
    let (_, mut bob) = Liar::log_in(&node, "bob").await;
    bob.device.set_up("bob", false).await.expect("enrolled");
    for (number, (name, change)) in LIES.iter().filter(|(name, _)| is_chosen(name)).enumerate() {
        println!("{name}");
        let trial = Box::pin(try_lie(&node, number as u8, *change, &mut bob, &eve));
        tokio::time::timeout(PATIENCE, trial).await.expect("in time");
    }
}

async fn try_lie(node: &Node, number: u8, change: Change, bob: &mut Member, eve: &Arc<Accomplice>) {
    let (liar, Member { user, client, mut device, .. }) = Liar::log_in(node, &format!("alice{number}")).await;
    let key = device.set_up("alice", false).await.expect("enrolled");
    let direct = bob.device.open_direct(user).await.expect("opened");
    let group = ChannelId::group([number; 16]).encrypted();
    client.create(group, ChannelClass::Group, vec![bob.user]).await.expect("created");
    bob.send(direct, "hello").await;

    let accomplice = Arc::clone(eve);
    liar.script().lie = Some(Box::new(move |answer| change(answer, &accomplice, user)));
    assert_eq!(device.open_direct(bob.user).await.unwrap_or(direct), direct);
    for room in [direct, group] {
        let Ok((sent, _)) = device.send(room, SECRET.into()).await else { continue };
        let changes =
            Vec::from_iter((1..=sent.0).flat_map(|seq| device.reader_changes(room, Seq(seq)).expect("read")));
        let readers = Vec::from_iter(
            device.devices(room).expect("read").iter().map(|it| it.user).filter(|it| *it != user),
        );
        for other in [bob.user, eve.user] {
            let last = changes.iter().rfind(|it| it.user == other);
            let is_shown = last.is_some_and(|it| !matches!(it.access, Access::Removed | Access::Awaited));
            assert_eq!(is_shown, readers.contains(&other), "{changes:?}");
        }
        assert!(room == group || readers == [bob.user]);
    }
    let _ = device.archive().await;
    let _ = device.recover(&key, "alice").await;
    assert!(core::mem::take(&mut *liar.script()).told > 0);

    trust(&mut device, bob.user).await;
    for room in [direct, group] {
        bob.send(room, "again").await;
        device.standing().await.expect("answered");
        let (seq, _) = device.send(room, "afterwards".into()).await.expect("sent");
        assert_eq!(read(&mut bob.device, room, seq).await.as_deref(), Ok("afterwards"));
        let reply = bob.send(room, "reply").await;
        assert_eq!(read(&mut device, room, reply).await.as_deref(), Ok("reply"));
    }
}
