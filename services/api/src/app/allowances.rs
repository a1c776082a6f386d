//! Charges requests to the allowances of their people (decision 0120).
//!
//! The route decides the price before the handler runs. The person pays once the handler has checked the login, so that a device
//! that was logged out cannot use up anything.

use std::cell::Cell;
use std::io;
use std::net::IpAddr;
use std::num::NonZeroU8;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::body::{Body, Bytes};
use futures_util::{Stream, TryStreamExt};
use throng_api_core::{Bearer, Rates};
use throng_base::{Rate, network_of};
use throng_runtime::Clock;
use throng_wire::ChannelId;
use throng_wire::allowance::{Balances, Grants, Limit, Meter, Payer, Price, of_answer};

use crate::app::App;
use crate::app::options::RateLimits;
use crate::limits::QUIET_CHATS;
use crate::problem::Problem;
use crate::random::random;

tokio::task_local! {
    static BILL: Cell<Bill>;
}

#[derive(Clone, Copy)]
enum Bill {
    Open(Price),
    PaidBy(Bearer),
    /// It counts towards `allowances.account`.
    PaidByDevice(Bearer),
}

/// Who pays for a download. Its URL needs no token.
#[derive(Clone, Copy)]
pub(crate) enum Downloader {
    /// The one who has asked for the URL.
    Person(Bearer),
    Address(IpAddr),
    /// A backend or a moderator.
    Exempt,
}

/// Runs a request that has this price.
pub(crate) fn with_price<F: Future>(price: Price, request: F) -> impl Future<Output = F::Output> {
    BILL.scope(Cell::new(Bill::Open(price)), request)
}

/// The remaining allowances in this process.
pub(crate) struct Allowances {
    clock: Clock,
    state: Mutex<State>,
}

struct State {
    grants: Grants,
    people: Balances,
    /// Requests of each device, before its login is checked.
    devices: Option<Rates>,
    backends: Rates,
    webhook_kb: Option<Meter>,
    /// The part of that for backlogs. Others can flood a chat, and the rest keeps the quiet chats going. A chat
    /// counts as quiet within a small rate.
    backlog_kb: Option<(Meter, Rates)>,
    photo_ms: Option<Meter>,
    /// By person, and by address.
    download_kb: Option<(Meter, Rates)>,
}

impl State {
    fn grant(&self, bearer: Bearer) -> Option<NonZeroU8> {
        self.grants.get(&(bearer.tenant, bearer.user)).copied()
    }

    fn payer(&self, bearer: Bearer) -> Payer {
        Payer::new(bearer.tenant, bearer.user, self.grant(bearer)).on(bearer.device)
    }
}

impl Allowances {
    pub(crate) fn new(clock: Clock, rates: &RateLimits) -> io::Result<Self> {
        let seed = u64::from_be_bytes(random()?);
        let state = State {
            grants: Grants::new(),
            people: Balances::new(seed, rates.allowances),
            devices: rates.requests_per_device.map(|rate| Rates::new(seed, rate)),
            backends: Rates::new(seed, rates.backends),
            webhook_kb: rates.webhook_kb.map(|rate| Meter::new(seed, rate)),
            backlog_kb: rates.webhook_kb.map(|Rate { every, burst }| {
                let quiet = Rate { every: every * QUIET_CHATS, burst: burst.div_ceil(QUIET_CHATS) };
                (
                    Meter::new(seed, Rate { every: every * 4 / 3, burst: burst - burst / 4 }),
                    Rates::new(seed, quiet),
                )
            }),
            photo_ms: rates.photo_ms.map(|rate| Meter::new(seed, rate)),
            download_kb: rates.download_kb.map(|rate| (Meter::new(seed, rate), Rates::new(seed, rate))),
        };
        Ok(Self { clock, state: Mutex::new(state) })
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Checks that a person could pay a price.
    pub(crate) fn check(&self, bearer: Bearer, price: Price) -> Result<(), Problem> {
        let state = self.lock();
        let checked = state.people.check(self.clock.now(), state.payer(bearer), price);
        checked.map_err(|wait| Problem::over(price.allowance().name(), wait))
    }

    /// Counts a request of a device whose login may have ended. If its person could not pay, the login is not even checked.
    pub(crate) fn admit(&self, bearer: Bearer) -> Result<(), Problem> {
        if let Ok(Bill::Open(price)) = BILL.try_with(Cell::get) {
            self.check(bearer, price)?;
        }
        let mut state = self.lock();
        let grant = state.grant(bearer);
        let Some(devices) = state.devices.as_mut().filter(|_| !bearer.is_service) else { return Ok(()) };
        self.take(devices, bearer, 1, grant).map_err(|wait| Problem::over(Limit::Frames.name(), wait))
    }

    /// Charges the price of the route, unless the request has paid it. A backend has one allowance for all kinds of requests.
    pub(crate) fn pay(&self, bearer: Bearer) -> Result<(), Problem> {
        let Ok(Bill::Open(price)) = BILL.try_with(Cell::get) else { return Ok(()) };
        let mut state = self.lock();
        if bearer.is_service {
            let grant = state.grant(bearer);
            let taken = self.take(&mut state.backends, bearer, price.units, grant);
            taken.map_err(|wait| Problem::over("allowances.backends", wait))?;
        } else {
            let payer = state.payer(bearer);
            let taken = state.people.take(self.clock.now(), payer, price);
            taken.map_err(|wait| Problem::over(price.allowance().name(), wait))?;
        }
        BILL.with(|bill| bill.set(Bill::PaidBy(bearer)));
        Ok(())
    }

    fn take(
        &self,
        rates: &mut Rates,
        bearer: Bearer,
        units: u32,
        grant: Option<NonZeroU8>,
    ) -> Result<(), Duration> {
        let now = self.clock.now();
        let key = (bearer.tenant, bearer.user, bearer.device);
        rates
            .check(now, key)
            .map(|()| rates.charge_fraction(now, key, units, grant.unwrap_or(NonZeroU8::MIN)))
    }

    /// Charges a person for work that depends on the parameters of a request. If too little is left, later requests wait.
    pub(crate) fn charge(&self, bearer: Bearer, price: Price) {
        if price.units == 0 {
            return;
        }
        let now = self.clock.now();
        let mut state = self.lock();
        if bearer.is_service {
            let factor = state.grant(bearer).unwrap_or(NonZeroU8::MIN);
            state.backends.charge_fraction(
                now,
                (bearer.tenant, bearer.user, bearer.device),
                price.units,
                factor,
            );
        } else {
            let payer = state.payer(bearer);
            state.people.charge(now, payer, price);
        }
    }

    /// Checks that a person has time left for photos. Only its bytes tell whether an upload is one, so this applies to all.
    pub(crate) fn check_photo_time(&self, bearer: Bearer) -> Result<(), Problem> {
        let state = self.lock();
        let checked =
            state.photo_ms.as_ref().map_or(Ok(()), |it| it.check(self.clock.now(), state.payer(bearer)));
        checked.map_err(|wait| Problem::over("allowances.photo_ms", wait))
    }

    pub(crate) fn charge_photo_time(&self, bearer: Bearer, time: Duration) {
        let mut state = self.lock();
        let payer = state.payer(bearer);
        if let Some(meter) = state.photo_ms.as_mut().filter(|_| !bearer.is_service) {
            meter.charge(self.clock.now(), payer, u32::try_from(time.as_millis()).unwrap_or(u32::MAX));
        }
    }

    /// Charges a part of a download, after it has waited for the earlier ones. A refusal would leave a broken picture.
    pub(crate) async fn pay_download(&self, downloader: Downloader, bytes: usize) {
        if let Some(wait) = self.charge_download(downloader, 0) {
            tokio::time::sleep(wait).await;
        }
        self.charge_download(downloader, bytes.div_ceil(1_000) as u32);
    }

    /// Returns the time to wait afterwards.
    fn charge_download(&self, downloader: Downloader, kilobytes: u32) -> Option<Duration> {
        let now = self.clock.now();
        let mut state = self.lock();
        match downloader {
            Downloader::Person(bearer) => {
                let payer = state.payer(bearer);
                let (people, _) = state.download_kb.as_mut()?;
                people.charge(now, payer, kilobytes);
                people.check(now, payer).err()
            }
            Downloader::Address(address) => {
                let (_, addresses) = state.download_kb.as_mut()?;
                addresses.charge(now, network_of(address), kilobytes);
                addresses.check(now, network_of(address)).err()
            }
            Downloader::Exempt => None,
        }
    }

    /// Charges the events of one channel to the part for backlogs. If that is used up, only a quiet channel passes.
    pub(crate) fn take_backlog(&self, owner: Bearer, channel: ChannelId, bytes: usize) -> bool {
        let now = self.clock.now();
        let mut state = self.lock();
        let payer = state.payer(owner);
        let Some((meter, quiet)) = state.backlog_kb.as_mut().filter(|_| !owner.is_service) else {
            return true;
        };
        let chat = (owner.user.person(), channel);
        let kilobytes = 1 + bytes.div_ceil(1_000) as u32;
        let is_quiet = quiet.check(now, chat).map(|()| quiet.charge(now, chat, kilobytes)).is_ok();
        let passes = is_quiet || meter.check(now, payer).is_ok();
        if passes {
            meter.charge(now, payer, kilobytes);
        }
        passes
    }

    /// Charges a request of an outgoing webhook, with a kilobyte for its head. Those of backends are free.
    ///
    /// # Errors
    /// The time until the person may send again.
    pub(crate) fn take_delivery(&self, owner: Bearer, bytes: usize) -> Result<(), Duration> {
        let now = self.clock.now();
        let mut state = self.lock();
        let payer = state.payer(owner);
        let Some(meter) = state.webhook_kb.as_mut().filter(|_| !owner.is_service) else { return Ok(()) };
        meter.check(now, payer).map(|()| meter.charge(now, payer, 1 + bytes.div_ceil(1_000) as u32))
    }
}

impl App {
    /// Charges a request to `allowances.account`.
    pub(super) fn pay_by_device(&self, bearer: Bearer) -> Result<(), Problem> {
        self.admit_device((bearer.tenant, bearer.user, bearer.device))?;
        if matches!(BILL.try_with(Cell::get), Ok(Bill::Open(price)) if price.units == 0) {
            BILL.with(|bill| bill.set(Bill::PaidByDevice(bearer)));
        }
        Ok(())
    }

    /// Charges the bytes of a response to whoever has paid for the request.
    pub(crate) fn charge_response(&self, bytes: usize) {
        let price = of_answer(bytes);
        match BILL.try_with(Cell::get) {
            Ok(Bill::PaidBy(bearer)) => self.allowances.charge(bearer, price),
            Ok(Bill::PaidByDevice(Bearer { tenant, user, device, .. })) => {
                self.by_client.charge(super::at_site((tenant, user, device)), price.units);
            }
            _ => {}
        }
    }

    /// Returns a body that flows no faster than `allowances.download_mb` permits.
    pub(crate) fn throttled<E: Into<axum::BoxError> + Send + 'static>(
        self: Arc<Self>,
        downloader: Downloader,
        chunks: impl Stream<Item = Result<Bytes, E>> + Send + 'static,
    ) -> Body {
        Body::from_stream(chunks.and_then(move |chunk| {
            let app = Arc::clone(&self);
            async move {
                app.allowances.pay_download(downloader, chunk.len()).await;
                Ok(chunk)
            }
        }))
    }

    /// Reads the grants from the database, and passes them to the gateway loops if they have changed.
    pub(crate) async fn load_grants(&self) -> Result<(), Problem> {
        let rows = self.store().await?.grants().await?;
        let grants = Grants::from_iter(rows.iter().map(|row| ((row.tenant, row.user), row.factor)));
        let mut state = self.allowances.lock();
        if state.grants != grants && self.host.set_grants(&grants) {
            state.grants = grants;
        }
        Ok(())
    }
}
