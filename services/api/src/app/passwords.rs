//! Hashing of passwords with Argon2id. Each hash takes much memory and about 30 ms of a core, so few run at a time, on
//! blocking threads, and the others wait in a bounded, fair queue.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use argon2::password_hash::Error;
use argon2::{Algorithm, Argon2, Params, PasswordHasher, PasswordVerifier, Version};
use ring::rand::{SecureRandom, SystemRandom};
use throng_api_core::Password;
use throng_database::fair_semaphore::FairSemaphore;
use throng_wire::Code;
use tokio::time::timeout;

use crate::app::options::Hashing;
use crate::limits::{HASH_WAIT_MAX, HASHES_WAITING_MAX};
use crate::problem::Problem;

pub(crate) struct Passwords {
    argon2: Argon2<'static>,
    /// A hash of zeros with the same cost, verified for names without an account, so that a login takes the same time.
    decoy: Arc<str>,
    cores: Arc<FairSemaphore>,
}

impl Passwords {
    /// # Errors
    /// The parameters are out of range.
    pub(crate) fn new(cost: Hashing) -> Result<Self, Error> {
        let params = Params::new(cost.memory_kib, cost.passes, 1, None).map_err(|_| Error::ParamsInvalid)?;
        let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
        let decoy = decoy(cost).into();
        // Half of the cores, so that logins never hold up messages.
        let cores = std::thread::available_parallelism().map_or(1, |cores| cores.get().div_ceil(2));
        Ok(Self { argon2, decoy, cores: FairSemaphore::new(cores, HASHES_WAITING_MAX) })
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
        let hash = hash.filter(|hash| hash.starts_with('$')); // bots and accounts of the provider have none
        let argon2 = self.argon2.clone();
        let is_known = hash.is_some();
        let hash: Arc<str> = hash.map_or_else(|| Arc::clone(&self.decoy), Into::into);
        match self.run(client, move || argon2.verify_password(password.as_bytes(), &*hash)).await? {
            Ok(()) if is_known => Ok(true),
            Ok(()) | Err(Error::PasswordInvalid) => {
                self.cores.note_failure(client);
                Ok(false)
            }
            Err(error) => Err(Problem::internal(&error)),
        }
    }

    /// Runs a hash on a blocking thread when it is the client's turn. It keeps its core if the client disconnects, because
    /// it cannot be stopped.
    ///
    /// # Errors
    /// BUSY if it was evicted from the queue, or has waited too long.
    async fn run<T: Send + 'static>(
        &self,
        client: IpAddr,
        hash: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let Ok(Some(core)) = timeout(HASH_WAIT_MAX, self.cores.acquire(Some(client))).await else {
            return Err(Problem::new(Code::BUSY, "Too many logins are in progress.")
                .with_retry_after(Duration::from_secs(2)));
        };
        let hashed = tokio::task::spawn_blocking(move || {
            let _core = core;
            hash()
        });
        hashed.await.map_err(|error| Problem::internal(&error))
    }
}

fn hash(argon2: &Argon2<'_>, password: &[u8]) -> Result<String, Error> {
    let hashed: argon2::PasswordHash = argon2.hash_password_with_salt(password, &random()?)?;
    Ok(hashed.to_string())
}

/// Returns a PHC string whose salt (16 bytes) and hash (32 bytes) are zeros in Base64.
fn decoy(Hashing { memory_kib, passes }: Hashing) -> String {
    format!("$argon2id$v=19$m={memory_kib},t={passes},p=1${}${}", "A".repeat(22), "A".repeat(43))
}

fn random() -> Result<[u8; 16], Error> {
    let mut bytes = [0; 16];
    SystemRandom::new().fill(&mut bytes).map_err(|_| Error::RngFailure)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_decoy_has_the_cost_and_the_length_of_a_real_hash() {
        let passwords = Passwords::new(Hashing { memory_kib: 16, passes: 3 }).expect("in range");
        let real = hash(&passwords.argon2, b"password").expect("random bytes");
        let cost = |hash: &str| hash.rsplitn(3, '$').last().map(str::to_owned);
        assert_eq!((cost(&passwords.decoy), passwords.decoy.len()), (cost(&real), real.len()));
    }
}
