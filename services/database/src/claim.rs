//! Decides whether a database is the one of this cluster (decision 0076).
//!
//! ```text
//!   the database belongs to   this process has used      result
//!   this cluster              this one, or none yet      it is used, and remembered
//!   no cluster                none yet                   the cluster's first node takes it; the others wait for that
//!   anything else                                        refused, unless the operator adopts it
//! ```

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use throng_wire::History;
use tokio::time::{Instant, sleep};

use crate::limits::{CLAIM_PAUSE, CLAIM_WAIT_MAX};
use crate::owner::Owner;
use crate::pool::reason;
use crate::{Database, Store};

/// The right of a process to take a database that its cluster does not own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Right {
    /// Take no database.
    None,
    /// Take one without an owner, unless the process has used another.
    Found,
    /// Take any, once.
    Adopt,
}

/// Why a database cannot be used. Each variant has a sentence for the operator.
#[derive(Debug, PartialEq, Eq)]
pub enum Unfit {
    /// It does not answer, or fails.
    Down(String),
    /// It has no owner. The first node of the cluster may still take it.
    Unclaimed(String),
    /// It is the wrong one.
    Wrong(String),
}

/// The cluster of a process, and the database that it has used.
#[derive(Debug)]
pub struct Claim {
    history: History,
    data_dir: PathBuf,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    right: Right,
    /// Id of the database that the process has used. An empty one matches every database of the cluster.
    used: Option<String>,
}

impl Claim {
    /// The file in the data directory with the cluster and the id of the database.
    pub const FILE: &str = "DATABASE";

    /// Reads which database the process has used. A gateway may have served another cluster before; that is ignored.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn load(history: History, data_dir: &Path, right: Right) -> io::Result<Self> {
        let used = match fs::read_to_string(data_dir.join(Self::FILE)) {
            Ok(text) => text.strip_prefix(&format!("{history}:")).map(|id| id.trim().to_owned()),
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => None,
            Err(error) => return Err(error),
        };
        Ok(Self { history, data_dir: data_dir.to_owned(), state: Mutex::new(State { right, used }) })
    }

    /// Notes in a data directory which database it needs. With an empty id, any database of the cluster is accepted.
    ///
    /// # Errors
    /// The file cannot be written.
    pub fn remember(data_dir: &Path, owner: &Owner) -> io::Result<()> {
        throng_runtime::create_private_dir(data_dir)?;
        let temporary = data_dir.join(Self::FILE).with_extension(format!("tmp{}", std::process::id()));
        let mut file = File::create(&temporary)?;
        writeln!(file, "{}: {}", owner.history, owner.id).and_then(|()| file.sync_all())?;
        fs::rename(temporary, data_dir.join(Self::FILE))?;
        File::open(data_dir)?.sync_all()
    }

    /// Whether the process has used a database, or was restored with one.
    pub fn expects_database(&self) -> bool {
        self.state().used.is_some()
    }

    /// Returns the id of that database, if it is known.
    pub fn id(&self) -> Option<String> {
        self.state().used.clone().filter(|id| !id.is_empty())
    }

    /// Checks a database, and takes it if the process has the right to. The service does the same whenever it starts.
    ///
    /// # Errors
    /// Why the database cannot be used.
    pub async fn settle(&self, database: &Database) -> Result<(), Unfit> {
        let Some(store) = Store::new(database) else { return Ok(()) };
        let opened = self.open(&store).await;
        store.close().await;
        opened
    }

    /// Finds what [`Claim::settle`] would refuse, and changes nothing.
    ///
    /// # Errors
    /// Why the database cannot be used.
    pub async fn inspect(&self, database: &Database) -> Result<(), Unfit> {
        let Some(store) = Store::new(database) else { return Ok(()) };
        let found = self.owner_of(&store).await;
        store.close().await;
        let found = found?;
        if self.takes(found.as_ref()) { Ok(()) } else { self.check(found).map(drop) }
    }

    /// Returns the cluster that a database belongs to, and changes nothing.
    ///
    /// # Errors
    /// The database does not answer.
    pub async fn cluster_of(database: &Database) -> Result<Option<History>, Unfit> {
        let Some(store) = Store::new(database) else { return Ok(None) };
        let found = store.owner().await;
        store.close().await;
        Ok(found?.map(|owner| owner.history))
    }

    /// Returns whether the database knows the cluster with this time of founding. The first call stores it, and so does one that
    /// `replaces` it.
    ///
    /// # Errors
    /// Why the database cannot be used.
    pub async fn is_same_founding(
        &self,
        database: &Database,
        founded_ms: u64,
        replaces: bool,
    ) -> Result<bool, Unfit> {
        let Some(store) = Store::new(database) else { return Ok(true) };
        let known = async {
            self.check(store.owner().await?)?;
            Ok::<_, Unfit>(store.founding(self.history, founded_ms, replaces).await?)
        };
        let known = known.await;
        store.close().await;
        Ok(known? == founded_ms)
    }

    /// Connects to a database for a single task, and changes nothing. The caller closes the store.
    ///
    /// # Errors
    /// Why the database cannot be used.
    pub async fn connect(&self, database: &Database) -> Result<Option<Store>, Unfit> {
        let Some(store) = Store::new(database) else { return Ok(None) };
        let checked = async { self.check(store.owner().await?).map(drop) }.await;
        if checked.is_err() {
            store.close().await;
        }
        checked.map(|()| Some(store))
    }

    /// Prepares the tables, unless the database is the wrong one.
    pub(crate) async fn open(&self, store: &Store) -> Result<(), Unfit> {
        let right = self.state().right;
        let deadline = Instant::now() + CLAIM_WAIT_MAX;
        let mut found = self.owner_of(store).await?;
        if self.takes(found.as_ref()) {
            store.migrate().await?;
            let mut changes = store.0.begin().await?;
            let owner = Owner::new(self.history).map_err(sqlx::Error::Io)?;
            owner.write(&mut changes, right == Right::Adopt).await?;
            changes.commit().await?;
            self.state().used = None;
            found = store.owner().await?;
        }
        // The nodes of a new cluster start at the same time.
        while found.is_none() && !self.expects_database() && Instant::now() < deadline {
            sleep(CLAIM_PAUSE).await;
            found = store.owner().await?;
        }
        self.accept(self.check(found)?);
        Ok(store.migrate().await?)
    }

    async fn owner_of(&self, store: &Store) -> Result<Option<Owner>, Unfit> {
        match store.owner().await {
            Err(sqlx::Error::Io(error)) if error.kind() == ErrorKind::NotFound && self.expects_database() => {
                let advice = "correct accounts.database, or create it and start once with --adopt-database";
                Err(Unfit::Wrong(format!("the database of accounts is missing ({error}): {advice}")))
            }
            found => Ok(found?),
        }
    }

    /// Whether the process takes a database with this owner for its cluster.
    fn takes(&self, found: Option<&Owner>) -> bool {
        let right = self.state().right;
        right == Right::Adopt || (right == Right::Found && found.is_none() && !self.expects_database())
    }

    /// Returns the owner if it is the right one.
    pub(crate) fn check(&self, found: Option<Owner>) -> Result<Owner, Unfit> {
        let advice = |problem: &str| {
            format!(
                "the database of accounts {problem}: correct accounts.database or accounts.file, or start once with \
                 --adopt-database to use this one from now on"
            )
        };
        let wrong = |problem: &str| Err(Unfit::Wrong(advice(problem)));
        match (found, self.state().used.as_deref()) {
            (None, None) => {
                Err(Unfit::Unclaimed(advice("is not the one that the cluster's first node has set up")))
            }
            (None, Some(_)) => wrong("is new or empty, but this node had another one"),
            (Some(Owner { history, .. }), _) if history != self.history => {
                wrong(&format!("belongs to {history}, not to {}", self.history))
            }
            (Some(owner), Some(id)) if !id.is_empty() && id != owner.id => {
                wrong("is not the one that this node had before")
            }
            (Some(owner), _) => Ok(owner),
        }
    }

    fn accept(&self, owner: Owner) {
        // A gateway needs no disk. It still refuses the databases of other clusters, and empty ones.
        if self.id().is_none()
            && let Err(error) = Self::remember(&self.data_dir, &owner)
        {
            tracing::warn!(%error, "cannot note in the data directory which database of accounts is in use");
        }
        *self.state() = State { right: Right::None, used: Some(owner.id) };
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Unfit {
    /// Returns the sentence for the operator.
    pub fn into_sentence(self) -> String {
        let (Self::Down(sentence) | Self::Unclaimed(sentence) | Self::Wrong(sentence)) = self;
        sentence
    }
}

impl From<sqlx::Error> for Unfit {
    fn from(error: sqlx::Error) -> Self {
        Self::Down(reason(&error))
    }
}
