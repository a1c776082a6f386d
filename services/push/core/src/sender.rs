//! Sends notifications: one delivery per notification and device, with retries, pauses and limits per host.
//!
//! ```text
//!   Due ─► waiting ─ time ─► ready, by host ─ room at the host ─► request ─► done
//!             ▲                                                     │
//!             └── pause that grows, or the one that the host wants ─┘ failed
//! ```
//!
//! A host that asks to wait (`Retry-After`) does so for one subscription. The others continue: otherwise, a single device
//! with too many messages would delay those of everyone who uses the same browser.
//!
//! Push services that never answer must not keep the others waiting either. If there is no room for a new notification,
//! those that keep failing go back to the router, which repeats them later.

use core::ops::RangeInclusive;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::{Instant, Rng};
use throng_wire::ids::{ChannelId, DeviceId, Seq, Tenant, UserId};
use throng_wire::push::{PushKey, PushNotice, PushReport, PushSubscription};

use crate::hosts::{Hosts, host_of};
use crate::limits::{DELIVERIES_MAX, LONG_PAUSE, REQUESTS_MAX, RETRY_MAX, RETRY_MIN, TIME_TO_LIVE};
use crate::unread::Unread;
use crate::users::Users;

/// One device that has to get one notification.
type Place = (PushKey, DeviceId);

/// The event that a notification names, and whether it is a removal.
type Content = (Seq, bool);

/// A request to send now. Answer with [`Sender::handle_outcome`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// Names the request in its outcome.
    pub id: u64,
    /// The user and the channel.
    pub key: PushKey,
    /// The newest event.
    pub seq: Seq,
    /// Whether the device has to remove the notification of that event.
    pub is_removal: bool,
    /// Whether an app has got several notifications of this channel, and no removal after them.
    pub is_follow_up: bool,
    /// Number of channels whose notification the user has not read.
    pub badge: u32,
    pub device: DeviceId,
    /// Where the device gets it.
    pub subscription: PushSubscription,
}

/// How a request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The push service has accepted the notification.
    Accepted,
    /// The push service does not know the subscription any more (404, 410).
    Gone,
    /// The push service refuses this notification, and would refuse it again.
    Refused,
    /// The request failed, or the push service is overloaded. It may have named the time to wait.
    Failed(Option<Duration>),
    /// The request failed, and its payload must wait for this time. A newer message need not.
    Deferred(Duration),
}

/// An effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Send this request.
    Send(Request),
    /// Pass this report to the router.
    Report(PushReport),
}

/// Numbers for operators, since the start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// Requests that a push service accepted.
    pub sent: u64,
    /// Requests that failed and are repeated.
    pub failed: u64,
    /// Deliveries that were given up.
    pub dropped: u64,
    /// Subscriptions that their push service did not know any more.
    pub gone: u64,
}

/// A notification that at least one device waits for.
#[derive(Clone, Copy, Debug)]
struct Open {
    /// The newest event.
    seq: Seq,
    /// Whether a device has got the notification.
    is_sent: bool,
    /// Whether a delivery has given its room to others.
    is_postponed: bool,
}

#[derive(Debug)]
struct Delivery {
    content: Content,
    badge: u32,
    subscription: PushSubscription,
    since: Instant,
    /// Failed attempts in a row.
    failures: u32,
    /// The request in flight and the event it names.
    request: Option<(u64, Content)>,
    /// The time of its entry in [`Sender::waiting`].
    waits_until: Option<Instant>,
    /// Whether it waits after [`Outcome::Deferred`].
    is_deferred: bool,
}

/// The machine that sends notifications.
#[derive(Debug)]
pub struct Sender {
    /// Invariant: exactly the keys of `deliveries`.
    open: BTreeMap<PushKey, Open>,
    deliveries: BTreeMap<Place, Delivery>,
    waiting: BTreeSet<(Instant, Place)>,
    /// Deliveries that are ready.
    hosts: Hosts<Place>,
    /// Deliveries whose host has room, but whose user has too many requests.
    users: Users<Place>,
    unread: Unread<Place>,
    requests: BTreeMap<u64, (Place, String)>,
    next_request: u64,
    rng: Rng,
    now: Instant,
    counters: Counters,
    outputs: VecDeque<Output>,
}

impl Sender {
    /// Creates a machine without notifications. `seed` spreads retries.
    pub fn new(seed: u64, now: Instant) -> Self {
        Self {
            open: BTreeMap::new(),
            deliveries: BTreeMap::new(),
            waiting: BTreeSet::new(),
            hosts: Hosts::new(),
            users: Users::new(),
            unread: Unread::new(now),
            requests: BTreeMap::new(),
            next_request: 1,
            rng: Rng::new(seed),
            now,
            counters: Counters::default(),
            outputs: VecDeque::new(),
        }
    }

    /// Handles a notice of the router.
    pub fn handle_notice(&mut self, now: Instant, notice: PushNotice) {
        self.now = now;
        match notice {
            PushNotice::Due { key, seq, is_removal, badge, devices } => {
                self.due(key, (seq, is_removal), badge, devices)
            }
            PushNotice::Cancelled { key } => {
                self.open.remove(&key);
                self.places(key).into_iter().for_each(|place| self.forget(&place));
            }
            PushNotice::Ended { tenant, user, devices } => {
                let places = self.deliveries.range(places_of(tenant, user)).map(|(place, _)| *place);
                let places = places.filter(|(_, device)| devices.contains(device));
                for place in places.collect::<Vec<_>>() {
                    self.forget(&place);
                    self.finish(place.0);
                }
            }
        }
    }

    fn due(
        &mut self,
        key: PushKey,
        content @ (seq, _): Content,
        badge: u32,
        devices: Vec<(DeviceId, PushSubscription)>,
    ) {
        if !self.make_room(devices.len()) {
            return self.outputs.push_back(Output::Report(PushReport::Busy { key }));
        }
        for place in self.places(key) {
            if !devices.iter().any(|(device, _)| *device == place.1) {
                self.forget(&place);
            }
        }
        // A notification of another channel that is repeated later must not bring back an older badge.
        self.deliveries.range_mut(places_of(key.tenant, key.user)).for_each(|(_, other)| other.badge = badge);
        self.open.insert(key, Open { seq, is_sent: false, is_postponed: false });
        for (device, subscription) in devices {
            let place = (key, device);
            match self.deliveries.get_mut(&place) {
                // It keeps its pause after a failure, but not the time at which it is given up.
                Some(known) if known.subscription == subscription => {
                    if known.content != content {
                        known.content = content;
                        known.since = self.now;
                        if core::mem::take(&mut known.is_deferred) {
                            self.wait(place, self.now);
                        }
                    }
                }
                // The outcome of a request to the old subscription does not matter any more.
                Some(_) | None => {
                    self.forget(&place);
                    let delivery = Delivery {
                        content,
                        badge,
                        subscription,
                        since: self.now,
                        failures: 0,
                        request: None,
                        waits_until: None,
                        is_deferred: false,
                    };
                    self.deliveries.insert(place, delivery);
                    self.wait(place, self.now);
                }
            }
        }
        self.finish(key);
    }

    /// Handles the end of a request.
    pub fn handle_outcome(&mut self, now: Instant, request: u64, outcome: Outcome) {
        self.now = now;
        let Some((place, host)) = self.requests.remove(&request) else { return };
        self.hosts.ended(&host);
        self.users.ended(owner(&place), place.1);
        self.release(&place);
        let delivery = self.deliveries.get_mut(&place);
        // The notification may have been cancelled in the meantime.
        let Some(delivery) = delivery.filter(|one| one.request.is_some_and(|(id, _)| id == request)) else {
            return self.counters.sent += u64::from(outcome == Outcome::Accepted);
        };
        let (_, sent) = delivery.request.take().expect("just seen");
        match outcome {
            Outcome::Accepted => {
                self.counters.sent += 1;
                delivery.failures = 0;
                if matches!(delivery.subscription, PushSubscription::App { .. }) {
                    self.unread.record(now, place, sent.1);
                }
                if delivery.content != sent {
                    return self.wait(place, now); // a newer message has arrived
                }
                self.open.get_mut(&place.0).expect("a device waits for it").is_sent = true;
            }
            Outcome::Gone => {
                self.counters.gone += 1;
                let (PushKey { tenant, user, .. }, device) = place;
                let address = delivery.subscription.address().to_owned();
                self.outputs.push_back(Output::Report(PushReport::Gone { tenant, user, device, address }));
            }
            Outcome::Refused => {
                self.counters.dropped += 1;
                let (PushKey { tenant, user, .. }, device) = place;
                let address = delivery.subscription.address().to_owned();
                self.outputs.push_back(Output::Report(PushReport::Refused { tenant, user, device, address }));
            }
            Outcome::Failed(_) | Outcome::Deferred(_) if now.since(delivery.since) > TIME_TO_LIVE => {
                self.counters.dropped += 1
            }
            Outcome::Failed(wish) => return self.repeat(place, wish),
            Outcome::Deferred(time) => {
                delivery.is_deferred = delivery.content == sent;
                let wish = delivery.is_deferred.then_some(time);
                return self.repeat(place, wish);
            }
        }
        self.forget(&place);
        self.finish(place.0);
    }

    /// Plans the next attempt of a delivery that has failed.
    fn repeat(&mut self, place: Place, wish: Option<Duration>) {
        let delivery = self.deliveries.get_mut(&place).expect("its request has just ended");
        self.counters.failed += 1;
        delivery.failures += 1;
        let pause = pause(delivery.failures, &mut self.rng).max(wish.unwrap_or_default());
        self.wait(place, self.now + pause.min(TIME_TO_LIVE));
    }

    /// Makes the deliveries ready whose time has come.
    pub fn handle_timeout(&mut self, now: Instant) {
        self.now = now;
        while let Some((_, place)) = self.waiting.first().copied().filter(|(at, _)| *at <= now) {
            self.waiting.pop_first();
            let delivery = self.deliveries.get_mut(&place).expect("a delivery that waits exists");
            delivery.waits_until = None;
            delivery.is_deferred = false;
            self.make_ready(place);
        }
    }

    /// Queues a delivery at its host; returns false if it was cancelled.
    fn make_ready(&mut self, place: Place) -> bool {
        let delivery = self.deliveries.get(&place);
        delivery.inspect(|delivery| self.hosts.add(host_of(&delivery.subscription), place)).is_some()
    }

    /// Makes the next delivery ready that waits for a request of the same user. Invariant: while any waits, another one
    /// of the user is ready or in flight.
    fn release(&mut self, place: &Place) {
        while let Some(held) = self.users.next_held(owner(place)) {
            if self.make_ready(held) {
                return;
            }
        }
    }

    /// When [`Self::handle_timeout`] must be called next.
    pub fn poll_timeout(&self) -> Option<Instant> {
        self.waiting.first().map(|(at, _)| *at)
    }

    /// The next effect.
    pub fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front().or_else(|| self.next_request().map(Output::Send))
    }

    /// Numbers for operators.
    pub fn counters(&self) -> Counters {
        self.counters
    }

    fn next_request(&mut self) -> Option<Request> {
        while self.requests.len() < REQUESTS_MAX {
            let (host, place) = self.hosts.take()?;
            let Some(delivery) = self.deliveries.get_mut(&place).filter(|one| one.request.is_none()) else {
                self.hosts.ended(&host);
                self.release(&place); // this one was cancelled in the meantime
                continue;
            };
            if !self.users.begin(owner(&place), place.1, delivery.subscription.is_app(), place) {
                self.hosts.ended(&host);
                continue;
            }
            let id = self.next_request;
            let (seq, is_removal) = delivery.content;
            let (key, device) = place;
            self.next_request += 1;
            delivery.request = Some((id, delivery.content));
            self.requests.insert(id, (place, host));
            let badge = delivery.badge;
            let subscription = delivery.subscription.clone();
            let is_follow_up = self.unread.is_follow_up(&place, is_removal);
            return Some(Request { id, key, seq, is_removal, is_follow_up, badge, device, subscription });
        }
        None
    }

    fn places(&self, key: PushKey) -> Vec<Place> {
        let range = self.deliveries.range((key, DeviceId(0))..=(key, DeviceId(u64::MAX)));
        range.map(|(place, _)| *place).collect()
    }

    /// Drops a delivery. A request in flight cannot be called back.
    fn forget(&mut self, place: &Place) {
        if let Some(at) = self.deliveries.remove(place).and_then(|delivery| delivery.waits_until) {
            self.waiting.remove(&(at, *place));
        }
    }

    /// Sends to a device at this time.
    fn wait(&mut self, place: Place, at: Instant) {
        let Some(delivery) = self.deliveries.get_mut(&place) else { return };
        if let Some(before) = delivery.waits_until.replace(at) {
            self.waiting.remove(&(before, place));
        }
        self.waiting.insert((at, place));
    }

    /// Makes room for this number of deliveries, if necessary by postponing others: those with the longest pauses, then
    /// those of users with the most. Returns false if all are about to be sent.
    fn make_room(&mut self, count: usize) -> bool {
        while self.deliveries.len() + count > DELIVERIES_MAX {
            let last = self.waiting.last().filter(|(at, _)| at.since(self.now) >= LONG_PAUSE);
            let place = last.map(|(_, place)| *place).or_else(|| self.users.take_held());
            let Some(place) = place else { return false };
            if let Some(open) = self.open.get_mut(&place.0) {
                open.is_postponed = true;
                self.forget(&place);
                self.finish(place.0);
            }
        }
        true
    }

    /// Reports a notification that no device waits for. If one device has got it, the others are given up: repeating it
    /// would notify the user again.
    fn finish(&mut self, key: PushKey) {
        if self.places(key).is_empty()
            && let Some(Open { seq, is_sent, is_postponed }) = self.open.remove(&key)
        {
            self.outputs.push_back(Output::Report(match is_postponed && !is_sent {
                true => PushReport::Postponed { key, seq },
                false => PushReport::Finished { key, seq },
            }));
        }
    }
}

fn places_of(tenant: Tenant, user: UserId) -> RangeInclusive<Place> {
    let at = |channel| PushKey { tenant, user, channel: ChannelId(channel) };
    (at([0; 16]), DeviceId(0))..=(at([0xff; 16]), DeviceId(u64::MAX))
}

/// The user to notify.
fn owner((key, _): &Place) -> (Tenant, UserId) {
    (key.tenant, key.user)
}

/// The pause after a number of failures: doubled each time, and up to a quarter shorter, so that the deliveries that
/// failed together are not repeated together.
fn pause(failures: u32, rng: &mut Rng) -> Duration {
    let longest = RETRY_MIN.saturating_mul(1 << (failures - 1).min(16)).min(RETRY_MAX).as_millis() as u64;
    Duration::from_millis(rng.between(longest * 3 / 4, longest))
}

#[cfg(test)]
mod tests;
