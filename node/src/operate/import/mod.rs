//! `throng import`: the history of Slack, Mattermost or another Throng (docs/operate/import.md, decision 0151).
//!
//! ```text
//!   archive ─► read/ ─► source ─► people, plan/, checks ─► accounts ─► write, read back ─► hand the chats over
//!   └──────────────── changes nothing ───────────────┘
//! ```
//!
//! The command keeps no state. Each run makes the same plan, and asks the server how far it has got.

mod archive;
mod checks;
mod files;
mod limits;
mod links;
mod people;
mod plan;
mod read;
mod report;
mod server;
mod source;
mod spool;
mod text;
mod write;

use std::fs::File;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Instant;

use anyhow::{Context, Result};
use throng_runtime::{out, outln};
use throng_wire::Seq;

use self::archive::Archive;
use self::checks::{Checks, Job};
use self::files::Files;
use self::limits::{REQUEST_TIME_MAX, WORKERS};
use self::links::Links;
use self::people::Directory;
use self::report::Report;
use self::server::Server;
use self::source::Source;
use self::spool::Spool;
use self::write::Writer;
use crate::cli::import::ImportArgs;
use crate::error::Failure;
use crate::operate::operator::Operator;
use crate::status_line::{StatusLine, bar};

/// Begins an import, or continues it.
///
/// # Errors
/// [`Failure::Runtime`] if the export is unsuitable, or the server refuses or stays away.
pub(crate) fn run(args: &ImportArgs) -> Result<(), Failure> {
    let connection =
        Operator::find(&args.node.operator, args.node.ops)?.connect(args.node.ops, REQUEST_TIME_MAX)?;
    let imported = import(args, connection, &StatusLine::new());
    let (table, result) = imported
        .map_err(|error| Failure::Runtime(format!("cannot import {}: {error:#}", args.export.display())))?;
    out!("{table}");
    outln!("{result}");
    Ok(())
}

/// Returns the table of the records, and a line with the result.
fn import(
    args: &ImportArgs,
    connection: throng_ops::client::Connection,
    status: &StatusLine,
) -> Result<(String, String)> {
    let began = Instant::now();
    let archive = Archive::open(&args.export)?;
    let list = args.report.as_deref().map(File::create).transpose().context("cannot create the --report")?;
    let mut source = Source::new(Report::new(list))?;
    let system = read::read(&archive, &mut source, status)?;
    source.records.flush()?;
    let server = Server { connection, tenant: source.tenant };
    let limits = server.limits()?;
    let directory = Directory::plan(&mut source, &server)?;
    let links =
        args.fetch_files.as_deref().map(|folder| Links::new(folder, &args.private_origin)).transpose()?;
    let files = Files { archive: &archive, links, bytes_max: limits.file_bytes_max };
    let now_ms = limits.now_ms.cast_signed();
    let since_us =
        args.since.map_or(0, |since| u64::try_from(since.unix_ms(now_ms, now_ms)).unwrap_or(0) * 1_000);
    let oldest_us =
        source.chats.iter().flat_map(|chat| &chat.records).map(|record| record.time_us).min().unwrap_or(0);
    let context = plan::Context {
        records: &source.records,
        directory: &directory,
        files: &files,
        limits: &limits,
        since_us,
        oldest_us,
    };
    let mut batches = Spool::new()?;
    let checks = Checks { context: &context, server: &server, status, skips_existing: args.skip_existing };
    let mut jobs = checks.jobs(source.chats, &mut batches, &mut source.report)?;
    files.links.as_ref().map_or(Ok(()), Links::check_some_work)?;
    let table = source.report.finish()?;
    let planned = jobs.len();
    jobs.retain(|job| job.state.head == 0 || job.state.is_unfinished);
    let before = planned - jobs.len();
    if args.dry_run {
        let result = format!(
            "this export of {system} can be imported, and nothing was written; chats to write: {}; imported before: {before}",
            jobs.len()
        );
        return Ok((table, result));
    }
    status.show(|| "creating accounts".to_owned());
    directory.create(&server)?;
    let events = carry_out(&Writer { server: &server, batches: &batches, files: &files }, &mut jobs, status)?;
    let seconds = began.elapsed().as_secs_f64();
    let chats = format!("chats written: {}; imported before: {before}", jobs.len());
    Ok((
        table,
        format!(
            "the export of {system} is imported; {chats}; read back and compared: {events} events; {seconds:.1} s"
        ),
    ))
}

/// Returns the number of events that were compared.
fn carry_out(writer: &Writer<'_>, jobs: &mut [Job], status: &StatusLine) -> Result<u64> {
    // The longest chats go first, so that the workers end together.
    jobs.sort_by_key(|job| std::cmp::Reverse(job.plan.last.0));
    let own = Vec::from_iter(jobs.iter().filter(|job| !job.state.is_foreign));
    let events = own.iter().map(|job| job.plan.last.0.0).sum();
    let [written, compared] = [const { AtomicU64::new(0) }; 2];
    let show = |verb: &str, done: &AtomicU64, count| {
        let done = done.fetch_add(count, Ordering::Relaxed) + count;
        status.show(|| format!("{verb} {} events", bar(done, events)));
    };
    in_parallel(&own, |job| {
        writer.write(&job.plan, Seq(job.state.head), |count| show("writing", &written, count))
    })?;
    in_parallel(&own, |job| writer.verify(&job.plan, |count| show("reading back", &compared, count)))?;
    // Lists of chats begin with the one that has arrived last.
    jobs.sort_by_key(|job| job.plan.last.1);
    let finished = AtomicU64::new(0);
    in_parallel(&Vec::from_iter(&*jobs), |job| {
        status.show(|| format!("opening {} chats", bar(finished.load(Ordering::Relaxed), jobs.len() as u64)));
        finished.fetch_add(1, Ordering::Relaxed);
        writer.server.finish(job.plan.channel)
    })?;
    Ok(events)
}

/// Takes no more jobs after a failure.
fn in_parallel(jobs: &[&Job], work: impl Fn(&Job) -> Result<()> + Sync) -> Result<()> {
    let next = AtomicUsize::new(0);
    let take_turns = || {
        while let Some(job) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
            work(job)
                .with_context(|| job.label.clone())
                .inspect_err(|_| next.store(jobs.len(), Ordering::Relaxed))?;
        }
        Ok(())
    };
    std::thread::scope(|scope| {
        let workers = [(); WORKERS].map(|()| scope.spawn(take_turns));
        workers
            .into_iter()
            .try_for_each(|worker| worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}
