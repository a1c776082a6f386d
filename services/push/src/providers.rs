//! Which providers of push are down. Each is judged separately, because the successes of a large one would hide a small one.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use throng_wire::UserId;

/// A provider is down after this many bad requests without a good one. Except for the webhook, they must be for different
/// users, because one user may have registered a wrong address.
const FAILURES_MIN: usize = 3;

/// Failures are forgotten after this time without another request.
const MEMORY: Duration = Duration::from_secs(600);

/// Web Push services with failures. Users choose them, so there can be any number.
const ORIGINS_MAX: usize = 256;

/// Where a notification is sent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Provider {
    Webhook,
    /// The name of an app in the settings.
    App(String),
    /// The origin of a Web Push service.
    Web(String),
}

#[derive(Debug)]
struct Failures {
    count: usize,
    /// Up to [`FAILURES_MIN`] of the users.
    users: BTreeSet<UserId>,
    last: Instant,
}

/// The providers whose last request was bad.
#[derive(Debug, Default)]
pub(crate) struct Providers(BTreeMap<Provider, Failures>);

impl Providers {
    /// Notes the end of a request. A bad one has failed, or was refused or late.
    pub(crate) fn record(&mut self, now: Instant, provider: Provider, user: UserId, is_bad: bool) {
        let known = self.0.remove(&provider).filter(|it| now < it.last + MEMORY);
        if !is_bad {
            return;
        }
        let origins = self.0.iter().filter(|(it, _)| matches!(it, Provider::Web(_)));
        if self.0.len() >= ORIGINS_MAX
            && let Some(least) = origins.min_by_key(|(_, it)| it.last).map(|(it, _)| it.clone())
        {
            self.0.remove(&least);
        }
        let (count, mut users) = known.map(|it| (it.count, it.users)).unwrap_or_default();
        users.extend((users.len() < FAILURES_MIN).then_some(user));
        self.0.insert(provider, Failures { count: count + 1, users, last: now });
    }

    /// Describes the first provider that is down.
    pub(crate) fn outage(&self, now: Instant) -> Option<String> {
        self.0.iter().filter(|(_, it)| now < it.last + MEMORY).find_map(
            |(provider, Failures { count, users, .. })| {
                let (name, evidence) = match provider {
                    Provider::Webhook => ("the webhook".to_owned(), *count),
                    Provider::App(app) => (format!("the provider of the app {app}"), users.len()),
                    Provider::Web(origin) => (origin.clone(), users.len()),
                };
                (evidence >= FAILURES_MIN).then(|| {
                    format!("its last {count} requests to {name} have failed, or were refused or late")
                })
            },
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_provider_is_not_hidden_by_another_and_one_user_raises_no_alarm() {
        let now = Instant::now();
        let web = || Provider::Web("https://push.example".into());
        let mut providers = Providers::default();
        for user in [1, 1, 1, 1, 2, 3] {
            assert_eq!(providers.outage(now), None);
            providers.record(now, web(), UserId([user; 16]), true);
            providers.record(now, Provider::Webhook, UserId([user; 16]), false);
        }
        assert!(
            providers.outage(now).is_some_and(|text| text.contains("6 requests to https://push.example"))
        );
        assert_eq!(providers.outage(now + MEMORY), None);
        providers.record(now, web(), UserId([4; 16]), false);
        assert_eq!(providers.outage(now), None);
        (0..999)
            .for_each(|port| providers.record(now, Provider::Web(port.to_string()), UserId([1; 16]), true));
        assert_eq!(providers.0.len(), ORIGINS_MAX);
    }
}
