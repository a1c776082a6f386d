//! Push notifications: the key of the server, and the service that the router uses.

mod relay;

use std::fs;
use std::path::Path;
use std::sync::Arc;

use throng_push::{App, Figures, Identity, Options, Port, Service, VapidKey};
use throng_router::{RouterHandle, RouterInput};
use throng_tokens::keyring::PUSH_KEY_FILE;
use throng_tokens::write_private;
use throng_wire::push::PushReport;

pub(crate) use self::relay::{PushLinks, PushRelay, Unlinked};
use crate::error::Failure;
use crate::random::random_u64;
use crate::settings::config::Config;

/// An empty file in the data directory: browsers may have subscribed with the key. Without it, a lost key could not be told
/// from notifications that are turned on for the first time.
const KEY_USED_FILE: &str = "PUSH_KEY_USED";

/// The running service.
pub(crate) struct PushRole {
    service: Service,
    figures: Arc<Figures>,
}

impl PushRole {
    /// Starts the service, unless it is turned off. Creates the key on first use.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the key cannot be created or read, or there are no threads left.
    pub(crate) fn start(config: &Config, router: RouterHandle) -> Result<Option<Self>, Failure> {
        if !config.push.enabled {
            return Ok(None);
        }
        make_key(&config.keys)?;
        let used = config.data_dir.join(KEY_USED_FILE);
        if !used.exists() {
            write_private(&used, b"")?;
        }
        let figures = Arc::<Figures>::default();
        let service = start_service(config, &Credentials::load(config)?, &figures, move |report| {
            router.of(router.loops().of_report(&report)).send(RouterInput::Push(report))
        })?;
        Ok(Some(Self { service, figures }))
    }

    /// Returns where the router passes its notices.
    pub(crate) fn port(&self) -> Port {
        self.service.port()
    }

    /// Returns the numbers for operators.
    pub(crate) fn figures(&self) -> Arc<Figures> {
        Arc::clone(&self.figures)
    }

    pub(crate) fn stop(self) {
        self.service.stop();
    }
}

/// Starts a service that sends the notifications of one router.
fn start_service(
    config: &Config,
    credentials: &Credentials,
    figures: &Arc<Figures>,
    report: impl Fn(PushReport) + Send + 'static,
) -> Result<Service, Failure> {
    let settings = config.push.clone();
    let options = Options {
        identity: Arc::clone(&credentials.identity),
        apps: credentials.apps.clone(),
        webhook: settings.webhook,
        allow_private: settings.allow_private,
        followed: config.traces.as_ref().map(|traces| Arc::clone(&traces.followed)),
        seed: random_u64()?,
    };
    Service::start(options, Arc::clone(figures), report)
        .map_err(|e| Failure::runtime("cannot start the push service", e))
}

/// The keys and tokens that all services of a process share.
struct Credentials {
    identity: Arc<Identity>,
    apps: Vec<Arc<App>>,
}

impl Credentials {
    /// Only processes that send notifications need these files.
    fn load(config: &Config) -> Result<Self, Failure> {
        let urls = [config.accounts.url.as_deref().unwrap_or_default(), &config.discovery.url];
        let identity = Identity::new(existing_key(&config.keys)?, config.push.contact.as_deref(), &urls);
        let apps = config.push.apps.iter().map(|(name, settings)| App::load(name, settings).map(Arc::new));
        let apps = apps.collect::<Result<_, _>>().map_err(|error| Failure::Config(error.to_string()))?;
        Ok(Self { identity: Arc::new(identity), apps })
    }
}

pub(super) fn existing_key(keys: &Path) -> Result<VapidKey, Failure> {
    let path = keys.join(PUSH_KEY_FILE);
    let lack =
        || Failure::Config(format!("{} is missing; copy it from a node with a router", path.display()));
    read_key(keys)?.ok_or_else(lack)
}

/// Checks that a node has not lost its key. Push services refuse what another key signs, and browsers do not notice that.
///
/// # Errors
/// [`Failure::Config`] with the ways to go on.
pub(super) fn require_used_key(config: &Config) -> Result<(), Failure> {
    let used = config.data_dir.join(KEY_USED_FILE);
    if !config.push.enabled || !used.exists() || read_key(&config.keys)?.is_some() {
        return Ok(());
    }
    Err(Failure::Config(format!(
        "{} is missing, but browsers have subscribed with it. Put it back, from another node or your copy. If it is lost, \
         delete {} to get a new key. Browsers then get no notifications until they subscribe again",
        config.keys.join(PUSH_KEY_FILE).display(),
        used.display()
    )))
}

/// Creates the key unless it exists.
fn make_key(keys: &Path) -> Result<(), Failure> {
    let path = keys.join(PUSH_KEY_FILE);
    if path.exists() {
        return Ok(());
    }
    throng_runtime::create_private_dir(keys)
        .map_err(|e| Failure::runtime(format!("cannot create {}", keys.display()), e))?;
    Ok(write_private(&path, &VapidKey::generate().map_err(|e| Failure::runtime("push key", e))?)?)
}

/// Reads the key; `None` if it does not exist.
///
/// # Errors
/// [`Failure::Runtime`] if the file is not a key.
pub(crate) fn read_key(keys: &Path) -> Result<Option<VapidKey>, Failure> {
    let path = keys.join(PUSH_KEY_FILE);
    let failed = |e| Failure::runtime(path.display(), e);
    if !path.exists() {
        return Ok(None);
    }
    VapidKey::read(&fs::read(&path).map_err(failed)?).map(Some).map_err(failed)
}
