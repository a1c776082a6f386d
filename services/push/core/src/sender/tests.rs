use super::*;
use crate::limits::{REQUESTS_PER_HOST, REQUESTS_PER_USER};

fn key(user: u8) -> PushKey {
    PushKey { tenant: Tenant(0), user: UserId([user; 16]), channel: ChannelId([1; 16]) }
}

fn web(host: &str) -> PushSubscription {
    PushSubscription::Web {
        endpoint: format!("https://{host}/x"),
        p256dh: [4; 65],
        auth: [0; 16],
        is_app: false,
    }
}

fn due(user: u8, seq: u64, devices: &[u64]) -> PushNotice {
    let devices = devices.iter().map(|n| (DeviceId(*n), web("push.example"))).collect();
    PushNotice::Due { key: key(user), seq: Seq(seq), is_removal: false, badge: 0, devices }
}

/// Runs the machine at a time; returns the requests (id, device, event) and the reports.
fn run(sender: &mut Sender, ms: u64) -> (Vec<(u64, u64, u64)>, Vec<PushReport>) {
    sender.handle_timeout(Instant::from_millis(ms));
    let mut requests = Vec::new();
    let mut reports = Vec::new();
    while let Some(output) = sender.poll_output() {
        match output {
            Output::Send(request) => requests.push((request.id, request.device.0, request.seq.0)),
            Output::Report(report) => reports.push(report),
        }
    }
    (requests, reports)
}

fn notice(sender: &mut Sender, ms: u64, notice: PushNotice) {
    sender.handle_notice(Instant::from_millis(ms), notice);
}

fn ends(sender: &mut Sender, ms: u64, request: u64, outcome: Outcome) {
    sender.handle_outcome(Instant::from_millis(ms), request, outcome);
}

#[test]
fn each_device_is_notified_once_and_failures_are_repeated() {
    let mut sender = Sender::new(1, Instant::ZERO);
    notice(&mut sender, 0, due(1, 5, &[1, 2]));
    assert_eq!(run(&mut sender, 0).0, [(1, 1, 5), (2, 2, 5)]);
    ends(&mut sender, 10, 1, Outcome::Accepted);
    ends(&mut sender, 10, 2, Outcome::Failed(None));
    assert_eq!(run(&mut sender, 700), (vec![], vec![]));
    assert_eq!(run(&mut sender, 1_010).0, [(3, 2, 5)]);
    ends(&mut sender, 1_020, 3, Outcome::Failed(Some(Duration::from_secs(60))));
    assert_eq!(run(&mut sender, 60_000), (vec![], vec![]), "the host asks to wait");
    assert_eq!(run(&mut sender, 61_020).0, [(4, 2, 5)]);
    ends(&mut sender, 61_030, 4, Outcome::Accepted);
    assert_eq!(run(&mut sender, 61_030).1, [PushReport::Finished { key: key(1), seq: Seq(5) }]);
    assert_eq!(sender.counters(), Counters { sent: 2, failed: 2, ..Counters::default() });
    assert!(sender.hosts.is_empty() && sender.poll_timeout().is_none());
}

#[test]
fn a_newer_message_replaces_one_that_waits_and_follows_one_in_flight() {
    let mut sender = Sender::new(1, Instant::ZERO);
    notice(&mut sender, 0, due(1, 5, &[1, 2]));
    run(&mut sender, 0);
    ends(&mut sender, 0, 1, Outcome::Failed(None));
    notice(&mut sender, 10, due(1, 6, &[1, 2]));
    assert_eq!(run(&mut sender, 10).0, []);
    ends(&mut sender, 20, 2, Outcome::Accepted);
    assert_eq!(run(&mut sender, 20).0, [(3, 2, 6)]);
    assert_eq!(run(&mut sender, 1_000).0, [(4, 1, 6)]);
    ends(&mut sender, 1_000, 3, Outcome::Accepted);
    ends(&mut sender, 1_000, 4, Outcome::Accepted);
    assert_eq!(run(&mut sender, 1_000).1, [PushReport::Finished { key: key(1), seq: Seq(6) }]);
}

#[test]
fn a_deferred_payload_waits_but_a_newer_message_does_not() {
    let mut sender = Sender::new(1, Instant::ZERO);
    let deferred = Outcome::Deferred(Duration::from_secs(900));
    notice(&mut sender, 0, due(1, 5, &[1]));
    run(&mut sender, 0);
    ends(&mut sender, 0, 1, deferred);
    assert_eq!(run(&mut sender, 899_999).0, []);
    assert_eq!(run(&mut sender, 900_000).0, [(2, 1, 5)]);
    ends(&mut sender, 900_000, 2, deferred);
    notice(&mut sender, 900_001, due(1, 6, &[1]));
    assert_eq!(run(&mut sender, 900_001).0, [(3, 1, 6)]);
    notice(&mut sender, 900_002, due(1, 7, &[1]));
    ends(&mut sender, 900_003, 3, deferred);
    assert_eq!(run(&mut sender, 905_000).0, [(4, 1, 7)], "it arrived while the request was in flight");
}

#[test]
fn what_is_cancelled_or_logged_out_is_not_repeated() {
    let mut sender = Sender::new(1, Instant::ZERO);
    (1..=2).for_each(|user| notice(&mut sender, 0, due(user, 5, &[1])));
    run(&mut sender, 0);
    (1..=2).for_each(|request| ends(&mut sender, 0, request, Outcome::Failed(None)));
    notice(&mut sender, 1, PushNotice::Cancelled { key: key(1) });
    let tenant = Tenant(0);
    let user = key(2).user;
    let devices = vec![DeviceId(1)];
    notice(&mut sender, 1, PushNotice::Ended { tenant, user, devices });
    assert_eq!(run(&mut sender, 60_000), (vec![], vec![PushReport::Finished { key: key(2), seq: Seq(5) }]));
    assert!(sender.deliveries.is_empty() && sender.waiting.is_empty() && sender.open.is_empty());
}

#[test]
fn an_unknown_subscription_ends_and_old_notifications_are_given_up() {
    let mut sender = Sender::new(1, Instant::ZERO);
    (1..=2).for_each(|user| notice(&mut sender, 0, due(user, 5, &[1])));
    run(&mut sender, 0);
    ends(&mut sender, 0, 1, Outcome::Gone);
    let address = web("push.example").address().to_owned();
    let gone = PushReport::Gone { tenant: Tenant(0), user: key(1).user, device: DeviceId(1), address };
    assert_eq!(run(&mut sender, 0).1, [gone, PushReport::Finished { key: key(1), seq: Seq(5) }]);
    let late = TIME_TO_LIVE.as_millis() as u64 + 1;
    ends(&mut sender, late, 2, Outcome::Failed(None));
    assert_eq!(run(&mut sender, late).1, [PushReport::Finished { key: key(2), seq: Seq(5) }]);
    assert_eq!((sender.counters().gone, sender.counters().dropped), (1, 1));
}

#[test]
fn a_newer_message_is_not_given_up_with_an_older_one() {
    let mut sender = Sender::new(1, Instant::ZERO);
    let day = TIME_TO_LIVE.as_millis() as u64;
    notice(&mut sender, 0, due(1, 5, &[1]));
    run(&mut sender, 0);
    notice(&mut sender, day, due(1, 6, &[1]));
    ends(&mut sender, day + 1, 1, Outcome::Failed(None));
    assert_eq!(run(&mut sender, day + 2_000), (vec![(2, 1, 6)], vec![]));
}

#[test]
fn a_new_subscription_does_not_end_with_the_old_one() {
    let mut sender = Sender::new(1, Instant::ZERO);
    notice(&mut sender, 0, due(1, 5, &[1]));
    run(&mut sender, 0);
    let devices = vec![(DeviceId(1), web("other.example"))];
    notice(
        &mut sender,
        1,
        PushNotice::Due { key: key(1), seq: Seq(6), is_removal: false, badge: 0, devices },
    );
    assert_eq!(run(&mut sender, 1).0, [(2, 1, 6)]);
    ends(&mut sender, 2, 1, Outcome::Gone);
    ends(&mut sender, 2, 2, Outcome::Accepted);
    assert_eq!(run(&mut sender, 2).1, [PushReport::Finished { key: key(1), seq: Seq(6) }]);
}

#[test]
fn the_devices_of_one_user_cannot_take_all_places() {
    let mut sender = Sender::new(1, Instant::ZERO);
    let slow = |n: u64| (DeviceId(n), web(&format!("{n}.slow.example")));
    let devices = (0..2 * REQUESTS_MAX as u64).map(slow).collect();
    notice(
        &mut sender,
        0,
        PushNotice::Due { key: key(1), seq: Seq(5), is_removal: false, badge: 0, devices },
    );
    notice(&mut sender, 0, due(2, 7, &[1]));
    let (mut requests, _) = run(&mut sender, 0);
    assert_eq!(requests.len(), REQUESTS_PER_USER + 1);
    assert!(requests.iter().any(|(.., seq)| *seq == 7));
    let mut count = 0;
    while let Some((id, ..)) = requests.pop() {
        count += 1;
        ends(&mut sender, 0, id, Outcome::Accepted);
        requests.extend(run(&mut sender, 0).0);
    }
    assert_eq!(count, 2 * REQUESTS_MAX + 1, "the others follow");
    assert!(sender.hosts.is_empty() && sender.users.is_empty() && sender.open.is_empty());
}

#[test]
fn a_slow_host_does_not_delay_the_others() {
    let mut sender = Sender::new(1, Instant::ZERO);
    for user in 0..100 {
        notice(&mut sender, 0, due(user, 1, &[1]));
    }
    let devices = vec![(DeviceId(7), web("other.example"))];
    notice(
        &mut sender,
        0,
        PushNotice::Due { key: key(200), seq: Seq(1), is_removal: false, badge: 0, devices },
    );
    let (requests, _) = run(&mut sender, 0);
    assert_eq!(requests.len(), REQUESTS_PER_HOST + 1);
    assert!(requests.iter().any(|(_, device, _)| *device == 7));
    let (id, ..) = requests.iter().find(|(_, device, _)| *device == 1).expect("the slow host has some");
    ends(&mut sender, 0, *id, Outcome::Accepted);
    assert_eq!(run(&mut sender, 0).0.len(), 1);
}

/// A user could subscribe with a push service that never answers, and the operator's webhook may be down for hours.
#[test]
fn notifications_that_keep_failing_give_their_room_to_others() {
    let mut sender = Sender::new(1, Instant::ZERO);
    let fail = |sender: &mut Sender, id| ends(sender, 0, id, Outcome::Failed(Some(Duration::from_secs(300))));
    notice(&mut sender, 0, due(98, 5, &[1, 2]));
    run(&mut sender, 0);
    ends(&mut sender, 0, 1, Outcome::Accepted);
    fail(&mut sender, 2);
    notice(&mut sender, 0, due(99, 5, &[1]));
    for user in 2..DELIVERIES_MAX as u128 {
        let key = PushKey { user: UserId(user.to_be_bytes()), ..key(0) };
        let devices = vec![(DeviceId(1), web("slow"))];
        notice(&mut sender, 0, PushNotice::Due { key, seq: Seq(5), is_removal: false, badge: 0, devices });
    }
    loop {
        let (requests, reports) = run(&mut sender, 0);
        assert_eq!(reports, []);
        if requests.is_empty() {
            break;
        }
        requests.iter().for_each(|(id, ..)| fail(&mut sender, *id));
    }
    notice(&mut sender, 1, due(100, 7, &[1, 2]));
    let (requests, reports) = run(&mut sender, 1);
    assert_eq!(requests.iter().map(|(_, device, seq)| (*device, *seq)).collect::<Vec<_>>(), [(1, 7), (2, 7)]);
    let sent = (key(98), Seq(5));
    let waits = (key(99), Seq(5));
    let postponed = PushReport::Postponed { key: waits.0, seq: waits.1 };
    let finished = PushReport::Finished { key: sent.0, seq: sent.1 };
    assert_eq!(reports, [postponed, finished], "one device of user 98 has got it");
}

#[test]
fn an_app_gets_one_request_at_a_time_and_always_the_newest_badge() {
    let mut sender = Sender::new(1, Instant::ZERO);
    let key = |channel| PushKey { channel: ChannelId([channel; 16]), ..key(1) };
    let due = |channel, is_removal, badge| {
        let devices = vec![(DeviceId(1), PushSubscription::App { app: "ios".into(), token: "00".into() })];
        PushNotice::Due { key: key(channel), seq: Seq(5), is_removal, badge, devices }
    };
    let sent = |sender: &mut Sender, ms| {
        sender.handle_timeout(Instant::from_millis(ms));
        let requests = core::iter::from_fn(|| sender.poll_output()).filter_map(|output| match output {
            Output::Send(request) => Some((request.key.channel.0[0], request.is_removal, request.badge)),
            Output::Report(_) => None,
        });
        requests.collect::<Vec<_>>()
    };
    notice(&mut sender, 0, due(1, false, 1));
    assert_eq!(sent(&mut sender, 0), [(1, false, 1)]);
    notice(&mut sender, 0, due(2, false, 2));
    assert_eq!(sent(&mut sender, 0), []);
    ends(&mut sender, 0, 1, Outcome::Failed(None));
    assert_eq!(sent(&mut sender, 0), [(2, false, 2)]);
    ends(&mut sender, 0, 2, Outcome::Accepted);
    assert_eq!(sent(&mut sender, 1_000), [(1, false, 2)]);
    notice(&mut sender, 1_000, PushNotice::Cancelled { key: key(1) });
    notice(&mut sender, 1_000, due(1, true, 1));
    assert_eq!(sent(&mut sender, 1_000), [], "the removal does not overtake its notification");
    ends(&mut sender, 1_000, 3, Outcome::Accepted);
    assert_eq!(sent(&mut sender, 1_000), [(1, true, 1)]);
}
