//! A run of a profile in a child process, for `agent` and `--threads`. A new process starts each run with the
//! same memory and sockets, and the run is exactly what `throng-loadgen run profile` does.

mod child;

use std::ffi::OsString;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use throng_runtime::Waker;

use crate::exit::Failure;
use crate::fleet::Interrupt;
use crate::options::{Credentials, Route};
use crate::profile::Profile;

pub(crate) use child::{Child, exit_with_parent};

/// How often to check whether a child has ended or Ctrl-C was pressed.
pub(crate) const POLL: Duration = Duration::from_millis(50);

/// What to run. Agents receive this from the network, so it must not contain paths or free arguments.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Job {
    pub(crate) profile: Profile,
    pub(crate) route: Route,
    /// Messages per second.
    pub(crate) rate: f64,
    pub(crate) duration: Duration,
    pub(crate) warmup: Duration,
    pub(crate) seed: u64,
    pub(crate) run_id: Option<String>,
}

/// Formats `--name=value`. In this form, a value cannot be mistaken for another option.
pub(crate) fn option(name: &str, value: impl Into<OsString>) -> OsString {
    let mut word = OsString::from(format!("--{name}="));
    word.push(value.into());
    word
}

impl Job {
    /// Gives each part its share of the sessions and of the rate, its own users and its own seed.
    pub(crate) fn split(&self, parts: usize) -> anyhow::Result<Vec<Self>> {
        let sessions = self.profile.sessions;
        let part = |number: usize| -> anyhow::Result<Self> {
            let share = sessions / parts + usize::from(number < sessions % parts);
            let profile = Profile { sessions: share, ..self.profile.clone() };
            profile.check_channels()?;
            Ok(Self {
                profile,
                route: self.route.clone(),
                rate: self.rate * share as f64 / sessions as f64,
                seed: self.seed.wrapping_add(number as u64),
                run_id: self.run_id.as_ref().map(|run_id| format!("{run_id}-{number}")),
                ..*self
            })
        };
        (0..parts).map(part).collect()
    }

    fn options(&self) -> Vec<OsString> {
        let seconds = |time: Duration| time.as_secs_f64().to_string();
        let mut options = vec![
            option("rate", self.rate.to_string()),
            option("duration", seconds(self.duration)),
            option("warmup", seconds(self.warmup)),
            option("seed", self.seed.to_string()),
            option("lag-max", seconds(self.route.lag_max)),
            option("ramp", self.route.ramp.to_string()),
        ];
        options.extend(self.route.connect_timeout.map(|time| option("connect-timeout", seconds(time))));
        options.extend(self.route.token_ttl.map(|time| option("token-ttl", seconds(time))));
        options.extend(self.route.targets.iter().map(|target| option("target", target)));
        options.extend(self.route.transport.iter().map(|transport| option("transport", transport)));
        options.extend(self.route.region.iter().map(|region| option("region", region)));
        options.extend(self.run_id.iter().map(|id| option("run-id", id)));
        options
    }
}

impl Credentials {
    pub(crate) fn options(&self) -> Vec<OsString> {
        let mut options = vec![option("key", &self.key)];
        options.extend(self.ca.iter().map(|file| option("ca", file)));
        options.extend(self.from.map(|address| option("from", address.to_string())));
        options
    }
}

/// Ctrl-C or SIGTERM, for commands that have no event loop.
pub(crate) struct Stop(Interrupt);

impl Stop {
    pub(crate) fn watch() -> Result<Self, Failure> {
        let interrupt = Waker::new().and_then(Interrupt::watch);
        interrupt.map(Self).map_err(|error| Failure::preflight(format!("cannot handle signals: {error}")))
    }

    pub(crate) fn is_requested(&self) -> bool {
        self.0.is_interrupted()
    }

    /// Whether SIGUSR1 has asked to end the sending.
    pub(crate) fn is_finishing(&self) -> bool {
        self.0.is_finishing()
    }

    /// Runs `work` until it ends or a stop is requested.
    pub(crate) async fn cancels(
        &self,
        work: impl Future<Output = Result<(), Failure>>,
    ) -> Result<(), Failure> {
        let requested = async {
            while !self.is_requested() {
                tokio::time::sleep(POLL).await;
            }
        };
        tokio::select! {
            result = work => result,
            () = requested => Err(Failure::interrupted()),
        }
    }
}
