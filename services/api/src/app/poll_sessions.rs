//! The sessions that polls share: one for each token, kept for a while after its last request.
//!
//! A session has the expiry and the revocation of its token, so requests with another token of the device get their own.
//! It replaces the idle ones of older tokens. The gateway loops limit the number of sessions.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use throng_api_core::polls::{Ended, Mirror};
use throng_base::Instant;
use throng_runtime::Clock;
use throng_wire::{Code, DeviceId, Tenant, UserId};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::sleep;

use crate::app::App;
use crate::host::{Received, Uplink};
use crate::limits::{
    POLL_PIPE_CHUNKS, POLL_PREDECESSORS_MAX, POLL_SESSION_LIFE, POLLS_PER_DEVICE, POLLS_PER_USER,
};
use crate::problem::Problem;

/// All that a session knows of its token. The tokens of a user are next to each other in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TokenKey {
    pub(crate) user: (Tenant, UserId),
    pub(crate) device: DeviceId,
    pub(crate) issued_s: u32,
    pub(crate) expires_s: u32,
}

pub(crate) struct Session {
    mirror: Mutex<Mirror>,
    uplink: Uplink,
    /// Wakes the requests when frames have arrived.
    pub(crate) changed: watch::Sender<()>,
}

struct Entry {
    session: Arc<Session>,
    /// Requests in progress.
    visits: usize,
    /// Whether the user's shard has accepted the token. Only then do its requests count for the device and the user.
    is_proven: bool,
    left_at: Instant,
    /// Dropping it ends the session.
    _keep: oneshot::Sender<()>,
}

/// The sessions of this process.
pub(crate) struct Sessions {
    pub(crate) clock: Clock,
    entries: Mutex<BTreeMap<TokenKey, Entry>>,
}

impl Session {
    /// Uses the mirror, and sends the frames that result.
    pub(crate) fn with<T>(&self, act: impl FnOnce(&mut Mirror) -> T) -> T {
        let mut mirror = self.mirror.lock().unwrap_or_else(PoisonError::into_inner);
        let result = act(&mut mirror);
        let frames = mirror.take_upstream();
        if !frames.is_empty() && !(self.uplink)(frames) {
            mirror.end(Ended::new(Code::OVERLOADED, "")); // their answers will never come
            self.changed.send_replace(());
        }
        result
    }
}

impl Sessions {
    pub(crate) fn new(clock: Clock) -> Self {
        Self { clock, entries: Mutex::default() }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<TokenKey, Entry>> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts a request for the session of a token, which it begins if necessary. [`Sessions::leave`] must follow.
    ///
    /// # Errors
    /// RATE_LIMITED if too many requests are in progress, or the reason why there is no session.
    pub(crate) fn enter(
        app: &Arc<App>,
        key: TokenKey,
        token: &str,
        client: IpAddr,
    ) -> Result<Arc<Session>, Problem> {
        let mut entries = app.polls.lock();
        let others = entries.range(tokens_of(key)).filter(|(other, entry)| entry.is_proven || **other == key);
        let (of_person, of_device) = others.fold((0, 0), |(person, device), (other, entry)| {
            (person + entry.visits, device + if other.device == key.device { entry.visits } else { 0 })
        });
        let reserved = if key.user.1.is_program() { POLLS_PER_DEVICE } else { 0 };
        if of_person + reserved >= POLLS_PER_USER || of_device >= POLLS_PER_DEVICE {
            let detail = format!(
                "A device may have {POLLS_PER_DEVICE} polls at a time, and a person with all bots {POLLS_PER_USER}."
            );
            return Err(Problem::new(Code::RATE_LIMITED, detail).with_retry_after(Duration::from_secs(1)));
        }
        if !entries.contains_key(&key) {
            let of_person = entries.range(tokens_of(key));
            let others =
                of_person.filter(|(other, entry)| entry.is_proven && other.device == key.device).count();
            drop(entries); // the host verifies a signature
            let entry = begin(app, key, token, client, (1..=POLL_PREDECESSORS_MAX).contains(&others))?;
            entries = app.polls.lock();
            entries.entry(key).or_insert(entry);
        }
        let entry = entries.get_mut(&key).expect("found or inserted above");
        entry.visits += 1;
        app.counters.polls.requests.fetch_add(1, Ordering::Relaxed);
        Ok(Arc::clone(&entry.session))
    }

    /// Notes that a session has had its WELCOME.
    pub(crate) fn prove(&self, key: TokenKey) {
        let mut entries = self.lock();
        if entries.get_mut(&key).is_some_and(|entry| !std::mem::replace(&mut entry.is_proven, true)) {
            entries.extract_if(older_tokens(key), |_, entry| entry.visits == 0).for_each(drop);
        }
    }

    /// Notes the end of a request.
    pub(crate) fn leave(app: &App, key: TokenKey, session: &Arc<Session>) {
        app.counters.polls.requests.fetch_sub(1, Ordering::Relaxed);
        if let Some(entry) =
            app.polls.lock().get_mut(&key).filter(|entry| Arc::ptr_eq(&entry.session, session))
        {
            entry.visits -= 1;
            entry.left_at = app.polls.clock.now();
        }
    }

    /// Forgets a session that has ended, so that the next request begins another one.
    pub(crate) fn remove(&self, key: TokenKey, session: &Arc<Session>) {
        self.lock().extract_if(key..=key, |_, entry| Arc::ptr_eq(&entry.session, session)).for_each(drop);
    }

    /// Ends all sessions. Their tasks wake the requests that wait.
    pub(crate) fn end_all(&self, ended: &Ended) {
        let entries = std::mem::take(&mut *self.lock());
        for entry in entries.into_values() {
            entry.session.with(|mirror| mirror.end(ended.clone()));
        }
    }

    /// Removes a session that has had no request for too long. Returns when to check it again.
    fn expire(&self, key: TokenKey) -> Instant {
        let now = self.clock.now();
        let mut entries = self.lock();
        let idle = entries.get(&key).filter(|entry| entry.visits == 0);
        let end = idle.map_or(now, |entry| entry.left_at) + POLL_SESSION_LIFE;
        if end <= now {
            entries.remove(&key);
        }
        end
    }
}

/// Returns the range of the tokens of a person and their bots.
fn tokens_of(TokenKey { user: (tenant, user), .. }: TokenKey) -> std::ops::RangeInclusive<TokenKey> {
    let (first, last) = user.person().ids();
    let key = |user, device, time| TokenKey {
        user: (tenant, user),
        device: DeviceId(device),
        issued_s: time,
        expires_s: time,
    };
    key(first, 0, 0)..=key(last, u64::MAX, u32::MAX)
}

/// Returns the range of the older tokens of a device.
fn older_tokens(key: TokenKey) -> std::ops::Range<TokenKey> {
    TokenKey { issued_s: 0, expires_s: 0, ..key }..key
}

fn begin(
    app: &Arc<App>,
    key: TokenKey,
    token: &str,
    client: IpAddr,
    is_successor: bool,
) -> Result<Entry, Ended> {
    let (sender, frames) = mpsc::channel(POLL_PIPE_CHUNKS);
    let uplink = app.host.attach(token, client, is_successor, sender).map_err(|code| Ended::new(code, ""))?;
    let session =
        Arc::new(Session { mirror: Mutex::new(Mirror::new()), uplink, changed: watch::Sender::new(()) });
    let (keep, removed) = oneshot::channel();
    tokio::spawn(receive(Arc::clone(app), key, Arc::clone(&session), frames, removed));
    Ok(Entry { session, visits: 0, is_proven: false, left_at: app.polls.clock.now(), _keep: keep })
}

/// Passes the frames of a session to its mirror. When this ends, the gateway treats the session as a lost connection.
async fn receive(
    app: Arc<App>,
    key: TokenKey,
    session: Arc<Session>,
    mut frames: mpsc::Receiver<Received>,
    mut removed: oneshot::Receiver<()>,
) {
    let clock = app.polls.clock;
    app.counters.polls.sessions.fetch_add(1, Ordering::Relaxed);
    let mut timer = std::pin::pin!(sleep(POLL_SESSION_LIFE));
    loop {
        tokio::select! {
            biased;
            _ = &mut removed => break,
            () = &mut timer => {
                session.with(|mirror| mirror.sweep(clock.now()));
                timer.as_mut().reset(clock.to_std(app.polls.expire(key)).into());
            }
            received = frames.recv() => {
                let Some((bytes, inbox)) = received.map(|boxed| *boxed) else { break };
                if frames.len() + 1 >= POLL_PIPE_CHUNKS {
                    (session.uplink)(Vec::new()); // there is room again
                }
                let is_open = session.with(|mirror| {
                    mirror.handle_frames(clock.now(), &bytes, inbox);
                    mirror.is_open()
                });
                if is_open.is_err() {
                    break;
                }
                session.changed.send_replace(());
            }
        }
    }
    app.polls.remove(key, &session);
    session.with(|mirror| mirror.end(Ended::new(Code::GOING_AWAY, "")));
    session.changed.send_replace(());
    app.counters.polls.sessions.fetch_sub(1, Ordering::Relaxed);
}
