//! The credentials of this process for peer links, loaded at the start and again whenever the files change.

use std::time::{Duration, Instant};

use throng_runtime::tls::{CertificateWatch, Look, PeerKind, PeerTls};
use throng_runtime::unix_millis;

use crate::error::Failure;
use crate::settings::config::Config;

/// How often the files are checked for changes. SIGHUP triggers an immediate check.
const RELOAD_EVERY: Duration = Duration::from_secs(2);

/// Time between two warnings about a certificate that expires soon.
const WARN_EVERY: Duration = Duration::from_secs(3600);

/// The certificate files, if there are any, and when to check them next.
pub(crate) struct Certificates {
    watch: Option<CertificateWatch>,
    reload_at: Instant,
    warn_at: Instant,
}

impl Certificates {
    /// Loads the configured files.
    ///
    /// # Errors
    /// [`Failure::Config`] if a file cannot be used or the certificate belongs to another node.
    pub(crate) fn load(config: &Config) -> Result<Self, Failure> {
        let files = config.peer_tls.clone();
        let unusable = |error| Failure::Config(format!("peer TLS: {error}"));
        let watch = files.map(CertificateWatch::new).transpose().map_err(unusable)?;
        if let Some(name) = watch.as_ref().map(|watch| watch.tls().name()) {
            let fits = match name.kind {
                PeerKind::Node(node) => config.router && (node == config.node || !config.is_numbered),
                PeerKind::Gateway => !config.router,
            };
            if !fits {
                let role = if config.router { format!("node {}", config.node) } else { "a gateway".into() };
                return Err(Failure::Config(format!(
                    "peer_cert belongs to {name}, but this process is {role}"
                )));
            }
        }
        let now = Instant::now();
        let mut certificates = Self { watch, reload_at: now + RELOAD_EVERY, warn_at: now };
        certificates.warn(now);
        Ok(certificates)
    }

    pub(crate) fn tls(&self) -> Option<PeerTls> {
        self.watch.as_ref().map(|watch| watch.tls().clone())
    }

    /// Warns if the certificate expires soon. Returns whether [`Self::reload`] is due.
    pub(crate) fn handle_timeout(&mut self) -> bool {
        let now = Instant::now();
        if now >= self.warn_at {
            self.warn(now);
        }
        now >= self.reload_at
    }

    /// Loads the files if they have changed, and returns whether they can be used.
    pub(crate) fn reload(&mut self) -> Option<anyhow::Result<()>> {
        self.reload_at = Instant::now() + RELOAD_EVERY;
        let watch = self.watch.as_mut()?;
        match watch.look() {
            Look::Unchanged => None,
            Look::Reloaded => {
                let life = watch.tls().life();
                tracing::info!(not_after_unix = life.not_after, "peer certificate renewed");
                Some(Ok(()))
            }
            Look::Refused(error) => {
                tracing::warn!(%error, "cannot use the new peer certificate, keeping the old one");
                Some(Err(error.into()))
            }
        }
    }

    fn warn(&mut self, now: Instant) {
        self.warn_at = now + WARN_EVERY;
        let Some(life) = self.watch.as_ref().map(|watch| watch.tls().life()) else { return };
        let now_unix = unix_millis() / 1000;
        if life.is_ending(now_unix) {
            let seconds_left = life.left(now_unix);
            tracing::warn!(
                seconds_left,
                "the peer certificate expires soon; renew it with throng cluster renew"
            );
        }
    }
}
