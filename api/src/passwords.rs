//! Hashing of passwords with Argon2id. Each hash takes much memory and about 30 ms of a core, so few run at a time, on
//! blocking threads, and the others wait in a [`FairQueue`].

use std::net::IpAddr;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use argon2::password_hash::Error;
use argon2::{Algorithm, Argon2, Params, PasswordHasher, PasswordVerifier, Version};
use ring::rand::{SecureRandom, SystemRandom};
use throng_api_core::{FairQueue, Password};
use throng_runtime::Clock;
use throng_wire::Code;
use tokio::sync::oneshot;
use tokio::time::timeout;

use crate::limits::{HASH_WAIT_MAX, HASHES_WAITING_MAX};
use crate::options::Hashing;
use crate::problem::Problem;

pub(crate) struct Passwords {
    argon2: Argon2<'static>,
    /// Hash of a random password, verified for names without an account, so that a login takes the same time.
    decoy: Arc<str>,
    clock: Clock,
    work: Arc<Mutex<Work>>,
}

struct Work {
    jobs: FairQueue<Box<dyn FnOnce() + Send>>,
    /// Number of further threads that may hash.
    idle_cores: usize,
}

impl Passwords {
    /// # Errors
    /// The parameters are out of range, or the system returns no random bytes.
    pub(crate) fn new(cost: Hashing) -> Result<Self, Error> {
        let params = Params::new(cost.memory_kib, cost.passes, 1, None).map_err(|_| Error::ParamsInvalid)?;
        let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
        let decoy = hash(&argon2, &random()?)?.into();
        // Half of the cores, so that logins never hold up messages.
        let idle_cores = std::thread::available_parallelism().map_or(1, |cores| cores.get().div_ceil(2));
        let work = Work { jobs: FairQueue::new(HASHES_WAITING_MAX), idle_cores };
        Ok(Self { argon2, decoy, clock: Clock::new(), work: Arc::new(Mutex::new(work)) })
    }

    /// Returns the hash of a new password as a PHC string.
    pub(crate) async fn hash(&self, client: IpAddr, password: Password) -> Result<String, Problem> {
        let argon2 = self.argon2.clone();
        let hashed = self.run(client, move || hash(&argon2, password.as_bytes())).await?;
        hashed.map_err(|error| Problem::internal(&error))
    }

    /// Returns whether the password matches the hash. Without a hash it does not, after the same time. Handlers use
    /// [`crate::app::App::verify`], which also limits guesses.
    pub(crate) async fn matches(
        &self,
        client: IpAddr,
        password: Password,
        hash: Option<String>,
    ) -> Result<bool, Problem> {
        let (argon2, is_known) = (self.argon2.clone(), hash.is_some());
        let hash: Arc<str> = hash.map_or_else(|| Arc::clone(&self.decoy), Into::into);
        match self.run(client, move || argon2.verify_password(password.as_bytes(), &*hash)).await? {
            Ok(()) if is_known => Ok(true),
            Ok(()) | Err(Error::PasswordInvalid) => {
                lock(&self.work).jobs.note_failure(self.clock.now(), client);
                Ok(false)
            }
            Err(error) => Err(Problem::internal(&error)),
        }
    }

    /// Runs a hash on a blocking thread when it is the client's turn. It is skipped if the client has given up by then.
    ///
    /// # Errors
    /// BUSY if it was evicted from the queue, or has waited too long.
    async fn run<T: Send + 'static>(
        &self,
        client: IpAddr,
        hash: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let (sender, result) = oneshot::channel();
        self.submit(client, move || {
            if !sender.is_closed() {
                let _ = sender.send(hash()); // the client may give up during the hash
            }
        });
        timeout(HASH_WAIT_MAX, result).await.ok().and_then(Result::ok).ok_or_else(|| {
            Problem::new(Code::BUSY, "Too many logins are in progress.")
                .with_retry_after(Duration::from_secs(2))
        })
    }

    fn submit(&self, client: IpAddr, job: impl FnOnce() + Send + 'static) {
        let mut work = lock(&self.work);
        drop(work.jobs.push(self.clock.now(), client, Box::new(job))); // dropping an evicted job wakes its request
        if work.idle_cores > 0 {
            work.idle_cores -= 1;
            let work = Arc::clone(&self.work);
            tokio::task::spawn_blocking(move || run_jobs(&work));
        }
    }
}

/// Runs jobs until there are none, and then frees the core.
fn run_jobs(shared: &Mutex<Work>) {
    loop {
        let mut work = lock(shared);
        let Some(job) = work.jobs.pop() else {
            work.idle_cores += 1;
            return;
        };
        drop(work);
        let _ = catch_unwind(AssertUnwindSafe(job)); // the panic is logged, and must not cost the core
    }
}

fn lock(work: &Mutex<Work>) -> MutexGuard<'_, Work> {
    work.lock().unwrap_or_else(PoisonError::into_inner)
}

fn hash(argon2: &Argon2<'_>, password: &[u8]) -> Result<String, Error> {
    let hashed: argon2::PasswordHash = argon2.hash_password_with_salt(password, &random()?)?;
    Ok(hashed.to_string())
}

fn random() -> Result<[u8; 16], Error> {
    let mut bytes = [0; 16];
    SystemRandom::new().fill(&mut bytes).map_err(|_| Error::RngFailure)?;
    Ok(bytes)
}
