//! `throng export`: channels as JSON Lines with their files (docs/use/export.md). It uses only the HTTP API.
//!
//! The files themselves are the state: each is written as `NAME.part`, and renamed when it is complete and on disk.

mod batch;
mod channel;
mod contents;
mod lines;
mod list;
mod members;
mod progress;
mod server;

use std::cell::RefCell;
use std::fs::{self, File};
use std::path::Path;

use anyhow::{Context, Result, anyhow, ensure};
use futures_util::future::try_join_all;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use throng_api::limits::REQUESTS_PER_CLIENT;
use throng_client::ClientOptions;
use throng_runtime::{outln, unix_millis};
use throng_wire::Tenant;

use self::batch::Batch;
use self::lines::Lines;
use self::progress::Progress;
use self::server::Server;
use super::connect::{block_on, endpoint, options, tls_advice};
use super::token::minter;
use crate::cli::ExportArgs;
use crate::error::Failure;

/// Requests in flight. This leaves half of the requests of its address to other programs.
const WORKERS: usize = REQUESTS_PER_CLIENT / 2;

/// Life of the token that the command issues for itself, in seconds.
const TOKEN_TTL_S: u64 = 7 * 86_400;

/// `export.json`. An export continues only if this is the same.
#[derive(PartialEq, Serialize, Deserialize)]
struct Manifest {
    format: u32,
    tenant: u32,
    channel: Option<String>,
    epoch: u64,
}

/// The tenant of the token, and the history that the server has.
#[derive(Deserialize)]
struct Source {
    tenant: u32,
    epoch: u64,
}

/// Begins an export, or continues it.
///
/// # Errors
/// [`Failure::Runtime`] if the server refuses or stays away, its store has lost files, or the directory is unsuitable.
pub(crate) fn run(args: &ExportArgs) -> Result<(), Failure> {
    let keys = args.data_dir.join("keys");
    let token = match &args.token {
        Some(token) => token.clone(),
        None => minter(&keys)?.for_tenant(Tenant(args.tenant)).mint_for_service(
            "export",
            unix_millis() / 1_000,
            TOKEN_TTL_S,
        ),
    };
    let options = options(&endpoint(None, &args.server), &token, &keys);
    let failed = |error| Failure::Runtime(format!("cannot export to {}: {error:#}", args.dir.display()));
    block_on(async { export(args, &options).await.map_err(failed) })
}

async fn export(args: &ExportArgs, options: &ClientOptions) -> Result<()> {
    let dir = &args.dir;
    let mut server = Server::new(options)?;
    let Source { tenant, epoch } = server
        .get_once("/v1/service/channels")
        .await
        .with_context(|| format!("the client port {}{}", args.server, tls_advice(None, &args.server)))?;
    if let Some(id) = args.channel {
        let found = server.get::<Value>(&format!("/v1/channels/{id}")).await;
        found.with_context(|| format!("cannot read the channel in tenant {tenant}"))?;
    }
    let manifest = Manifest { format: 1, tenant, channel: args.channel.map(|id| id.to_string()), epoch };
    let lock = claim(dir, &manifest)?;
    let batch = Batch::new(lock.try_clone()?);
    let list = dir.join("channels.jsonl");
    let progress = Progress::new(args.accept_lost_files);
    ensure!(
        !dir.join("COMPLETE").exists(),
        "it has a complete export already; use a new directory for later messages"
    );
    if !list.exists() {
        list::write(&mut server, &list, manifest.channel, &progress).await?;
    }
    list::read(&list)?.try_for_each(|channel| channel.map(|channel| progress.plan(channel.head)))?;
    let channels = RefCell::new(list::read(&list)?);
    let next = || contents::next_channels(&mut *channels.borrow_mut());
    let work = async |_| {
        let mut server = Server::new(options)?;
        while let planned = next()?
            && !planned.is_empty()
        {
            channel::export_all(&mut server, (dir, epoch), &planned, &batch, &progress).await?;
        }
        anyhow::Ok(())
    };
    try_join_all((0..WORKERS).map(work)).await?;
    batch.commit().await?;
    let lost = progress.lost_files();
    ensure!(
        lost <= args.accept_lost_files,
        "the store lacks {lost} of the files; bring them back and run this again, or add --accept-lost-files {lost}"
    );
    // All names must be on disk before this file is.
    batch.commit().await?;
    File::create(dir.join("COMPLETE"))?;
    lock.sync_all()?;
    outln!("{}", progress.finish());
    Ok(())
}

/// Locks the directory, and checks that it is empty or has the same export.
fn claim(dir: &Path, manifest: &Manifest) -> Result<File> {
    fs::create_dir_all(dir)?;
    let lock = File::open(dir)?;
    let path = dir.join("export.json");
    lock.try_lock().map_err(|_| anyhow!("another export is writing there"))?;
    if path.exists() {
        let known: Manifest = serde_json::from_slice(&fs::read(path)?)?;
        ensure!(
            known.epoch == manifest.epoch,
            "the cluster was restored since it began; use a new directory"
        );
        ensure!(known == *manifest, "the directory has the export of another tenant or channel");
    } else {
        let is_empty = fs::read_dir(dir)?.flatten().all(|entry| entry.file_name() == "export.json.part");
        ensure!(is_empty, "the directory has other files");
        let mut file = Lines::create(&path)?;
        file.append(&[json!(manifest)])?;
        file.finish()?;
    }
    Ok(lock)
}
