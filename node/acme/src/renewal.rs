//! The task of one name: follows its row, and orders a certificate when one is due.

use std::fs;
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::panic::AssertUnwindSafe;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail, ensure};
use futures_util::FutureExt;
use instant_acme::{
    Account, AuthorizationStatus, ChallengeType, Identifier, NewAccount, NewOrder, Order, OrderStatus,
    RetryPolicy,
};
use rcgen::{CertificateParams, CustomExtension, KeyPair};
use throng_gateway::tls::{Certificate, Domain};
use throng_runtime::tls::CertificateLife;
use tokio::time::{sleep, timeout};

use crate::limits::{
    LEASE_S, ORDER_TIME_MAX, QUIET_MAX_S, READ_EVERY, REASON_MAX, SPREAD_TIME, STEP_TIME_MAX, pause_s,
};
use crate::record::{Record, Row};
use crate::{Authority, Orders};

const POLLS: RetryPolicy = RetryPolicy::new().backoff(1.5).timeout(STEP_TIME_MAX);

pub(crate) struct Renewal {
    authority: Authority,
    domain: Arc<Domain>,
    row: Row,
    file: PathBuf,
    node: u64,
    /// The newest certificate of the row, and when it is due (Unix seconds).
    known: Option<(String, u64)>,
    /// A certificate that was issued to this process and is not in the row yet.
    unshared: Option<String>,
    /// Keeps a process with a wrong clock from ordering one certificate after the other.
    quiet_until: Instant,
    has_just_started: bool,
    /// How long the authority has asked the present order to wait.
    retry_after_s: Arc<AtomicU64>,
}

impl Renewal {
    /// Presents the certificate in `file`, if there is one.
    pub(crate) fn new(authority: Authority, domain: Arc<Domain>, row: Row, file: PathBuf, node: u64) -> Self {
        if let Ok(pem) = fs::read_to_string(&file)
            && let Err(error) = Certificate::from_pem(&pem).and_then(|stored| domain.present(&stored))
        {
            tracing::warn!(%error, file = %file.display(), "cannot use the stored certificate");
        }
        Self {
            authority,
            domain,
            row,
            file,
            node,
            known: None,
            unshared: None,
            quiet_until: Instant::now(),
            has_just_started: true,
            retry_after_s: Arc::default(),
        }
    }

    pub(crate) async fn run(mut self, orders: Arc<Orders>) {
        let mut was_failing = false;
        loop {
            let outcome = self.step(&orders).await;
            if let (Err(error), false) = (&outcome, was_failing) {
                tracing::warn!(
                    "cannot share the certificate for {} through the database: {error:#}",
                    self.domain.name()
                );
            }
            was_failing = outcome.is_err();
            sleep(READ_EVERY).await;
        }
    }

    async fn step(&mut self, orders: &Orders) -> Result<()> {
        let mut record = self.row.read().await?;
        let has_just_started = std::mem::take(&mut self.has_just_started);
        if self.unshared.is_some() {
            return self.share(record).await;
        }
        self.answer(&record)?;
        let due_s = match &record.certificate {
            Some(pem) => self.adopt(pem).await?,
            None => 0,
        };
        let is_quiet = record.certificate.is_some() && Instant::now() < self.quiet_until;
        if now_s() < due_s || is_quiet || !record.allows_order(now_s(), self.node, has_just_started) {
            return Ok(());
        }
        record.holder = Some(self.node);
        record.wait_until_s = now_s() + LEASE_S;
        if !self.row.replace(&record).await? {
            return Ok(());
        }
        tracing::info!("ordering a certificate for {} from {}", self.domain.name(), self.authority.directory);
        // The library panics on some malformed URLs and times in answers.
        let ordered = timeout(ORDER_TIME_MAX, AssertUnwindSafe(self.order(&mut record)).catch_unwind()).await;
        let ordered = ordered
            .context("the order took too long")
            .and_then(|it| it.unwrap_or_else(|_| Err(anyhow!("its answer is malformed"))));
        let counter = if ordered.is_ok() { &orders.issued } else { &orders.failed };
        counter.fetch_add(1, Ordering::Relaxed);
        match ordered {
            Ok(()) => self.share(record).await,
            Err(error) => self.pause(record, error).await,
        }
    }

    fn answer(&self, record: &Record) -> Result<()> {
        let challenge = record.challenge.as_deref().map(Certificate::from_pem).transpose()?;
        Ok(self.domain.answer_challenge(challenge)?)
    }

    /// Presents and stores a certificate if it is new. Returns when it is due.
    async fn adopt(&mut self, pem: &str) -> Result<u64> {
        if let Some((_, due_s)) = self.known.as_ref().filter(|(known, _)| known == pem) {
            return Ok(*due_s);
        }
        let certificate = Certificate::from_pem(pem)?;
        let life = certificate.life()?;
        let due_s = life.not_after - third_s(life);
        // A database that was restored may have an older certificate than this process.
        if now_s() < due_s || self.domain.life().is_none_or(|own| own.not_after < life.not_after) {
            self.domain.present(&certificate)?;
            tracing::info!(
                not_after_unix = life.not_after,
                "using the certificate for {}",
                self.domain.name()
            );
            let file = self.file.clone();
            let pem = pem.to_owned();
            if let Err(error) = tokio::task::spawn_blocking(move || store(&file, &pem)).await? {
                tracing::warn!(%error, file = %self.file.display(), "cannot store a copy of the certificate");
            }
        }
        self.known = Some((pem.to_owned(), due_s));
        Ok(due_s)
    }

    async fn share(&mut self, record: Record) -> Result<()> {
        let record =
            Record { account: record.account, certificate: self.unshared.clone(), ..Record::default() };
        if self.row.replace(&record).await? {
            self.unshared = None;
        }
        Ok(())
    }

    async fn pause(&mut self, mut record: Record, error: anyhow::Error) -> Result<()> {
        let reason = format!("{error:#}");
        if reason.contains("acme:error:accountDoesNotExist") {
            record.account = None;
        }
        let reason: String = reason.chars().filter(|it| !it.is_control()).take(REASON_MAX).collect();
        let failures = record.failures.saturating_add(1);
        let name = self.domain.name();
        let directory = &self.authority.directory;
        let left_s = self.domain.life().and_then(|life| life.not_after.checked_sub(now_s()));
        let pause_s = pause_s(failures, left_s).max(self.retry_after_s.load(Ordering::Relaxed));
        tracing::warn!(
            "no certificate for {name} from {directory}: {reason}; the next attempt is in {pause_s} s"
        );
        let record =
            Record { challenge: None, holder: None, wait_until_s: now_s() + pause_s, failures, ..record };
        self.row.replace(&record).await.map(drop)
    }

    async fn order(&mut self, record: &mut Record) -> Result<()> {
        self.retry_after_s.store(0, Ordering::Relaxed);
        let account = self.account(record).await?;
        let mut order =
            account.new_order(&NewOrder::new(&[Identifier::Dns(self.domain.name().into())])).await?;
        self.prove(&mut order, record).await?;
        let key = order.finalize().await?;
        let pem = key + &order.poll_certificate(&POLLS).await?;
        let life = Certificate::from_pem(&pem)?.life()?;
        self.quiet_until = Instant::now() + Duration::from_secs(third_s(life).min(QUIET_MAX_S));
        self.adopt(&pem).await?;
        self.unshared = Some(pem);
        Ok(())
    }

    async fn account(&self, record: &mut Record) -> Result<Account> {
        let builder = Account::builder_with_http(self.authority.client(Arc::clone(&self.retry_after_s))?);
        if let Some(credentials) = record.account.as_deref().and_then(|it| serde_json::from_str(it).ok()) {
            return Ok(builder.from_credentials(credentials).await?);
        }
        let contact = self.authority.contact.as_deref();
        let new = NewAccount {
            contact: contact.as_slice(),
            terms_of_service_agreed: true,
            only_return_existing: false,
        };
        let (account, credentials) = builder.create(&new, self.authority.directory.clone(), None).await?;
        record.account = Some(serde_json::to_string(&credentials)?);
        Ok(account)
    }

    /// Proves to the authority that the name leads to this cluster.
    async fn prove(&mut self, order: &mut Order, record: &mut Record) -> Result<()> {
        let mut all = order.authorizations();
        let mut authorization = all.next().await.context("the order has no authorization")??;
        if authorization.status == AuthorizationStatus::Pending {
            let mut challenge =
                authorization.challenge(ChallengeType::TlsAlpn01).context("it does not offer TLS-ALPN-01")?;
            record.challenge = Some(challenge_certificate(
                self.domain.name(),
                challenge.key_authorization().digest().as_ref(),
            )?);
            self.answer(record)?;
            ensure!(self.row.replace(record).await?, "another process has taken over the order");
            sleep(SPREAD_TIME).await;
            challenge.set_ready().await?;
        }
        let outcome = order.poll_ready(&POLLS).await;
        if matches!(outcome, Ok(OrderStatus::Ready)) {
            return Ok(());
        }
        // Let's Encrypt gives the reason only in the challenge.
        if let Some(Ok(mut authorization)) = order.authorizations().next().await
            && let Ok(state) = authorization.refresh().await
            && let Some(detail) = state.challenges.iter().find_map(|it| it.error.as_ref()?.detail.as_ref())
        {
            bail!("TCP port 443 of that name must lead to this server, but the authority reports: {detail}");
        }
        bail!("the order is {:?}", outcome?)
    }
}

/// RFC 8737 §3.
fn challenge_certificate(name: &str, digest: &[u8]) -> Result<String> {
    let key = KeyPair::generate()?;
    let mut params = CertificateParams::new([name.to_owned()])?;
    params.custom_extensions.push(CustomExtension::new_acme_identifier(digest));
    Ok(key.serialize_pem() + &params.self_signed(&key)?.pem())
}

fn third_s(life: CertificateLife) -> u64 {
    life.not_after.saturating_sub(life.not_before) / 3
}

fn now_s() -> u64 {
    throng_runtime::unix_millis() / 1_000
}

fn store(path: &Path, pem: &str) -> io::Result<()> {
    throng_runtime::create_private_dir(path.parent().expect("it is in a folder"))?;
    let temporary = path.with_extension("tmp");
    let mut file =
        fs::File::options().write(true).create(true).truncate(true).mode(0o600).open(&temporary)?;
    file.write_all(pem.as_bytes())?;
    file.sync_all()?;
    fs::rename(temporary, path)
}
