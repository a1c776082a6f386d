//! `POST /backup`: sends one part of a backup.
//!
//! ```text
//!   shard      read barrier ─► write ─► a view of the state ─► chunks
//!   blobs      the store ─► a pack
//!   accounts   one transaction ─► pages
//! ```
//!
//! Each part marks its own end, so the receiver notices when a transfer breaks off.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use bytes::{Bytes, BytesMut};
use crossbeam_channel::{Receiver, TryRecvError};
use futures_util::stream::{poll_fn, unfold};
use futures_util::{StreamExt, TryStreamExt};
use throng_database::transfer::{Export, Page};
use throng_database::{Claim, Database, Store};
use throng_media::Media;
use throng_observability::audit::requests::UNRECORDED;
use throng_ops::backup::{Order, Summary};
use throng_router::RouterInput;
use throng_router_core::limits::SNAPSHOT_CHUNK_BYTES;
use throng_router_core::snapshot::{Cursor, next_chunk};
use throng_router_core::{Operation, applied};
use throng_storage::{FORMAT_VERSION, View};
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_tokens::keyring;
use throng_wire::frame::Blob;
use throng_wire::peer::{PeerFrame, SnapshotMessage};
use throng_wire::{ClusterId, Epoch, History, ShardId, Tenant};
use tokio::sync::{Notify, mpsc};

use super::Admin;
use crate::archive::record::BackupRecord;
use crate::serve::maintenance::{Maintenance, NO_STORAGE, operate};
use crate::serve::roles::http;
use crate::settings::config::Config;

/// Time limit for applied entries to reach the state store.
const WRITE_TIMEOUT: Duration = Duration::from_secs(60);

/// How often to check whether they have.
const POLL_EVERY: Duration = Duration::from_millis(2);

/// Time limit for the receiver to take a page of accounts, because an open transaction keeps old rows in the database.
const SEND_TIMEOUT: Duration = Duration::from_secs(60);

/// Chunks or pages that are read ahead of the receiver.
const READ_AHEAD: usize = 4;

type Refusal = (StatusCode, String);

/// The sources of a backup other than the shards.
pub(crate) struct Source {
    pub(super) cluster: ClusterId,
    pub(super) epoch: Epoch,
    pub(super) keys: PathBuf,
    pub(super) data_dir: PathBuf,
    database: Database,
    pub(super) store: Option<throng_media::Options>,
    is_gateway: bool,
    /// `None` without the storage role.
    pub(super) record: Option<Arc<BackupRecord>>,
}

impl Source {
    pub(crate) fn new(config: &Config, history: History) -> Self {
        let database = http::database(config);
        let store = http::media(config, history).map(|media| media.store);
        Self {
            cluster: history.cluster,
            epoch: history.epoch,
            keys: config.keys.clone(),
            data_dir: config.data_dir.clone(),
            database,
            store,
            is_gateway: config.gateway,
            record: config.router.then(|| Arc::new(BackupRecord::open(&config.data_dir))),
        }
    }

    /// Connects to the database of accounts, if this node has one. The caller closes the store.
    pub(super) async fn connect(&self, claim: &Claim) -> anyhow::Result<Option<Store>> {
        if self.has_accounts(claim) != Some(true) {
            return Ok(None);
        }
        claim.connect(&self.database).await.map_err(|unfit| anyhow::anyhow!(unfit.into_sentence()))
    }

    fn has_accounts(&self, claim: &Claim) -> Option<bool> {
        match &self.database {
            Database::Postgres(_) => Some(true),
            Database::File(path) if path.exists() || claim.expects_database() => Some(true),
            Database::File(_) | Database::None(_) => self.is_gateway.then_some(false),
        }
    }
}

/// Handles `POST /backup`.
pub(super) async fn answer(State(admin): State<Arc<Admin>>, body: String) -> Result<Response, Refusal> {
    let order = serde_json::from_str(&body).map_err(|e| conflict(format!("invalid backup request: {e}")))?;
    if matches!(order, Order::Summary) {
        return Ok(part(&admin, order).await?.into_response());
    }
    Ok(([(header::CONTENT_TYPE, UNRECORDED)], part(&admin, order).await?).into_response())
}

/// Returns the answer to an order.
pub(super) async fn part(admin: &Arc<Admin>, order: Order) -> Result<Body, Refusal> {
    let source = &admin.backup;
    let storage = admin.maintenance.clone().ok_or_else(|| conflict(NO_STORAGE))?;
    Ok(match order {
        Order::Summary => {
            admin.events.note("backup started".to_owned());
            let epoch = source.epoch.0;
            let has_accounts = source.has_accounts(&admin.claim);
            let shards = storage.shards;
            let has_store = source.store.is_some();
            let summary = Summary { format: FORMAT_VERSION, shards, epoch, has_accounts, has_store };
            serde_json::to_string(&summary).expect("plain fields always serialize").into()
        }
        Order::Shard { number, is_current } => shard(storage, ShardId(number), is_current).await?,
        Order::Blobs(names) => blobs(source.store.clone(), &names).await?,
        Order::Accounts => accounts(&source.database, &admin.claim).await?,
        Order::Keys => keyring::pack(&source.keys).map_err(conflict)?.into(),
        Order::Share(share) => super::share::start(Arc::clone(admin), share, None).map_err(unavailable)?,
        Order::EncryptedShare(share, key) => {
            super::share::start(Arc::clone(admin), share, Some(key)).map_err(unavailable)?
        }
        Order::Made(made) => {
            let record = source.record.clone().ok_or_else(|| conflict(NO_STORAGE))?;
            let noted = tokio::task::spawn_blocking(move || record.note_backup(&made)).await;
            noted.map_err(unavailable)?.map_err(unavailable)?;
            Body::empty()
        }
    })
}

async fn shard(storage: Maintenance, shard: ShardId, is_current: bool) -> Result<Body, Refusal> {
    let has_chunk = Arc::new(Notify::new());
    let wake = Arc::clone(&has_chunk);
    let opened = tokio::task::spawn_blocking(move || open(&storage, shard, is_current, wake)).await;
    let chunks = opened.map_err(|_| unavailable("the request failed unexpectedly"))??;
    Ok(Body::from_stream(unfold((chunks, has_chunk), |(chunks, has_chunk)| async move {
        loop {
            match chunks.try_recv() {
                Ok(chunk) => return Some((Ok::<_, String>(chunk), (chunks, has_chunk))),
                Err(TryRecvError::Empty) => has_chunk.notified().await,
                Err(TryRecvError::Disconnected) => return None,
            }
        }
    })))
}

/// Waits until the state store has the shard's rows, and starts a thread that reads them.
fn open(
    storage: &Maintenance,
    shard: ShardId,
    is_current: bool,
    wake: Arc<Notify>,
) -> Result<Receiver<Bytes>, Refusal> {
    if is_current {
        operate(storage, Operation::Barrier { shard })?;
    }
    let replica = write_out(storage, shard)?;
    let mut chunks = Chunks { shard, replica, number: 0, cursor: Some(Cursor::start()) };
    storage
        .state
        .stream(READ_AHEAD, move || wake.notify_one(), move |view| chunks.next(view))
        .map_err(unavailable)
}

/// Waits until the state store shows everything that a shard has applied, and returns the number of its copy. The rows
/// need not be durable, which would take up to a second for each shard.
fn write_out(storage: &Maintenance, shard: ShardId) -> Result<u32, Refusal> {
    let (reply, answer) = crossbeam_channel::bounded(1);
    storage.router.of_shard(shard).send(RouterInput::Flush(shard, reply));
    let deadline = Instant::now() + WRITE_TIMEOUT;
    let copy = answer.recv_deadline(deadline).map_err(|_| unavailable("the router loop does not answer"))?;
    let copy = copy.filter(|(replica, _)| *replica != NO_REPLICA);
    let (replica, index) = copy.ok_or_else(|| unavailable("this node has no replica of the shard"))?;
    while applied(&storage.state, shard, replica).map_err(unavailable)?.index < index {
        if Instant::now() > deadline {
            return Err(unavailable("the state store cannot keep up"));
        }
        std::thread::sleep(POLL_EVERY);
    }
    Ok(replica)
}

/// The position in the rows of a shard.
struct Chunks {
    shard: ShardId,
    replica: u32,
    number: u64,
    /// `None` after the last chunk.
    cursor: Option<Cursor>,
}

impl Chunks {
    fn next(&mut self, view: &View<'_>) -> Option<Bytes> {
        let shard = self.shard;
        let number = self.number;
        let chunk = next_chunk(view, shard, self.replica, &self.cursor.take()?, SNAPSHOT_CHUNK_BYTES);
        let chunk =
            chunk.inspect_err(|error| tracing::warn!(%shard, %error, "backup: cannot read a shard")).ok()?;
        self.cursor = chunk.next;
        self.number = number + 1;
        let stream = u64::from(shard.0);
        let mut frame = BytesMut::new();
        let message = SnapshotMessage::Chunk { stream, number, rows: chunk.rows, digest: chunk.digest };
        PeerFrame::Snapshot(message).encode(&mut frame);
        Some(frame.freeze())
    }
}

async fn blobs(
    store: Option<throng_media::Options>,
    names: &[(u32, String, String)],
) -> Result<Body, Refusal> {
    let media =
        Media::new(store.ok_or_else(|| conflict("this node has no media.store"))?).map_err(unavailable)?;
    let blobs = names.iter().map(|(tenant, channel, id)| {
        Some(Blob { tenant: Tenant(*tenant), channel: channel.parse().ok()?, id: id.parse().ok()? })
    });
    let blobs = blobs.collect::<Option<_>>().ok_or_else(|| conflict("invalid name of a blob"))?;
    let mut pack = Arc::new(media).pack(blobs);
    let first =
        pack.try_next().await.map_err(|error| unavailable(format!("cannot read the files: {error}")))?;
    let pack = futures_util::stream::iter(first.map(Ok)).chain(pack);
    Ok(Body::from_stream(pack.inspect_err(|error| tracing::warn!(%error, "backup: cannot read the files"))))
}

async fn accounts(database: &Database, claim: &Claim) -> Result<Body, Refusal> {
    let export = Export::begin_checked(database, claim).await;
    let export = export.map_err(|error| unavailable(format!("cannot read the accounts: {error}")))?;
    let (sender, mut lines) = mpsc::channel(READ_AHEAD);
    tokio::spawn(async move {
        if let Err(error) = send_pages(export, &sender).await {
            tracing::warn!(%error, "backup: cannot send the accounts");
        }
    });
    Ok(Body::from_stream(poll_fn(move |context| {
        lines.poll_recv(context).map(|line| line.map(Ok::<_, String>))
    })))
}

async fn send_pages(mut export: Export, sender: &mpsc::Sender<Vec<u8>>) -> std::io::Result<()> {
    loop {
        let page = export.next_page().await?;
        let is_last = page.is_none();
        sender.send_timeout(Page::line(page), SEND_TIMEOUT).await.map_err(std::io::Error::other)?;
        if is_last {
            return Ok(());
        }
    }
}

fn conflict(reason: impl ToString) -> Refusal {
    (StatusCode::CONFLICT, reason.to_string())
}

fn unavailable(reason: impl ToString) -> Refusal {
    (StatusCode::SERVICE_UNAVAILABLE, reason.to_string())
}
