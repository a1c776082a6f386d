//! The previews of links that this process has or is fetching, and the limits of its fetches.

use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use lru::LruCache;
use throng_api_core::Bearer;
use throng_api_core::previews::Page;
use throng_runtime::Clock;
use tokio::sync::{Semaphore, watch};
use url::Url;

use crate::app::Limiter;
use crate::app::turns::Turns;
use crate::limits::{
    LINK_FAILURE_LIFE, LINK_FETCHES, LINK_FETCHES_MAX, LINK_FETCHES_PER_PERSON, LINK_PREVIEW_LIFE,
    LINK_PREVIEWS_KEPT, LINK_SITE_REQUESTS,
};
use crate::problem::Problem;

pub(crate) struct Preview {
    pub(crate) page: Page,
    /// A `data:` URL.
    pub(crate) thumbnail: Option<String>,
}

/// `Ok(None)` if the link has no preview. An error is a limit of this server, and says nothing about the link.
pub(crate) type Outcome = Result<Option<Arc<Preview>>, Problem>;

pub(crate) struct Previews {
    fetches: Mutex<LruCache<Url, Fetch>>,
    places: Arc<Semaphore>,
    fetchers: Turns,
    by_person: Limiter,
    /// Each request counts, also those after a redirect and for a picture.
    pub(crate) by_site: Limiter,
}

struct Fetch {
    began: Instant,
    /// `None` while it is in progress.
    outcome: watch::Receiver<Option<Outcome>>,
}

impl Fetch {
    fn is_usable(&self, now: Instant) -> bool {
        let life = match &*self.outcome.borrow() {
            Some(Ok(Some(_))) => LINK_PREVIEW_LIFE,
            Some(Ok(None)) | None => LINK_FAILURE_LIFE,
            Some(Err(_)) => Duration::ZERO,
        };
        now.duration_since(self.began) < life
    }
}

impl Previews {
    pub(crate) fn new(clock: Clock) -> io::Result<Self> {
        Ok(Self {
            fetches: Mutex::new(LruCache::new(LINK_PREVIEWS_KEPT)),
            places: Arc::new(Semaphore::new(LINK_FETCHES_MAX)),
            fetchers: Turns::default(),
            by_person: Limiter::new(clock, LINK_FETCHES, "previews of new links")?,
            by_site: Limiter::new(clock, LINK_SITE_REQUESTS, "previews of this site")?,
        })
    }

    /// Returns the preview of a link. `fetch` runs only if no one else has fetched it lately, or is doing so.
    ///
    /// # Errors
    /// RATE_LIMITED if a fetch is needed, but not allowed now.
    pub(crate) async fn get(
        &self,
        reader: Bearer,
        url: &Url,
        fetch: impl Future<Output = Outcome> + Send + 'static,
    ) -> Outcome {
        let mut receiver = self.join_or_begin(reader, url, fetch)?;
        let outcome = receiver.wait_for(Option::is_some).await.map_err(|error| Problem::internal(&error))?;
        Option::clone(&outcome).expect("it has waited for one")
    }

    fn join_or_begin(
        &self,
        reader: Bearer,
        url: &Url,
        fetch: impl Future<Output = Outcome> + Send + 'static,
    ) -> Result<watch::Receiver<Option<Outcome>>, Problem> {
        let now = Instant::now();
        let mut fetches = self.fetches.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = fetches.get(url).filter(|known| known.is_usable(now)) {
            return Ok(known.outcome.clone());
        }
        let busy = || Problem::too_often("previews at the same time", Duration::from_secs(2));
        let entrant = self.fetchers.enter(reader, LINK_FETCHES_PER_PERSON).ok_or_else(busy)?;
        let place = Arc::clone(&self.places).try_acquire_owned().map_err(|_| busy())?;
        self.by_person.take((reader.tenant, reader.user.person()))?;
        let (sender, receiver) = watch::channel(None);
        fetches.put(url.clone(), Fetch { began: now, outcome: receiver.clone() });
        // It goes on if this reader disconnects, because others may wait for it.
        tokio::spawn(async move {
            let outcome = fetch.await;
            drop((entrant, place));
            sender.send_replace(Some(outcome));
        });
        Ok(receiver)
    }
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use futures_util::FutureExt;
    use throng_wire::{Code, Tenant, UserId};

    use super::*;

    fn reader(number: usize) -> Bearer {
        Bearer::of(Tenant(0), UserId([number as u8 + 1; 16]))
    }

    fn link(number: usize) -> Url {
        format!("https://a.example/{number}").parse().expect("a URL")
    }

    #[test]
    fn a_failure_is_forgotten_sooner_than_a_preview_and_a_refusal_at_once() {
        let began = Instant::now();
        let page = Page { title: "A".into(), description: None, site: None, image: None };
        let uses = |outcome: Outcome| {
            let fetch = Fetch { began, outcome: watch::channel(Some(outcome)).1 };
            [Duration::ZERO, LINK_FAILURE_LIFE, LINK_PREVIEW_LIFE].map(|age| fetch.is_usable(began + age))
        };
        assert_eq!(uses(Ok(Some(Arc::new(Preview { page, thumbnail: None })))), [true, true, false]);
        assert_eq!(uses(Ok(None)), [true, false, false]);
        assert_eq!(uses(Err(Problem::new(Code::RATE_LIMITED, ""))), [false; 3]);
    }

    #[tokio::test]
    async fn sites_that_hang_take_only_some_places_and_one_person_only_a_part_of_them() {
        let previews = Previews::new(Clock::new()).expect("random bytes");
        let waits =
            |who, number| previews.get(reader(who), &link(number), pending()).now_or_never().is_none();
        assert!(previews.get(reader(0), &link(999), ready(Ok(None))).await.is_ok());
        assert_eq!((0..LINK_FETCHES_MAX).filter(|number| waits(0, *number)).count(), LINK_FETCHES_PER_PERSON);
        let others = (100..200).filter(|number| waits(*number, *number)).count();
        assert_eq!(others, LINK_FETCHES_MAX - LINK_FETCHES_PER_PERSON);
        assert!(waits(1, 0), "joining a fetch needs no place");
        assert!(previews.get(reader(1), &link(999), pending()).await.is_ok(), "nor does a known link");
    }
}
