//! `throng db inspect`: describes a data directory, and changes nothing in it.

use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use throng_observability::calendar;
use throng_router_core::{applied, history};
use throng_runtime::{outln, raise_nofile_limit};
use throng_storage::{FORMAT_VERSION, RocksState, TableFiles, needs_conversion, read_format};
use throng_wire::ClusterId;

use crate::cli::db::DbCommand;
use crate::error::Failure;

/// Prints one part after the other, so that the first ones appear even if the state store is damaged.
///
/// # Errors
/// [`Failure::Runtime`] with the part that cannot be read.
pub(crate) fn run(DbCommand::Inspect { data_dir: dir }: DbCommand) -> Result<(), Failure> {
    let format = read_format(&dir).map_err(|error| Failure::Runtime(error.to_string()))?;
    let format = format.ok_or_else(|| {
        Failure::runtime(dir.display(), "not the data directory of a node with the storage role")
    })?;
    outln!("node {} of cluster {}", format.node, ClusterId(format.cluster));
    let created = calendar::timestamp(format.created_ms);
    outln!("{} shards, epoch {}, format {}, created {created}", format.shards, format.epoch, format.version);
    print_parts(&dir).map_err(|error| Failure::runtime(format!("cannot list {}", dir.display()), error))?;
    if needs_conversion(&dir, &format) {
        let reason = format!("they can be read after a node has converted them to format {FORMAT_VERSION}");
        return Err(Failure::runtime("the tables have an older data format", reason));
    }
    raise_nofile_limit(); // all files of the state store are opened
    print_state(&dir.join("state"), format.shards).map_err(|error| Failure::Runtime(error.to_string()))
}

fn print_parts(dir: &Path) -> io::Result<()> {
    let mut names = fs::read_dir(dir)?.map(|entry| Ok(entry?.file_name())).collect::<io::Result<Vec<_>>>()?;
    names.sort();
    outln!("\n{:<24} {:>9} {:>12}", "part", "files", "MB");
    for name in names {
        let (files, bytes) = measure(&dir.join(&name))?;
        outln!("{:<24} {files:>9} {:>12.1}", name.to_string_lossy(), bytes as f64 / 1e6);
    }
    Ok(())
}

/// Returns the number of files and the bytes that they occupy. Links are not followed.
fn measure(path: &Path) -> io::Result<(u64, u64)> {
    let measured = fs::symlink_metadata(path).and_then(|found| match found.is_dir() {
        true => fs::read_dir(path)?.try_fold((0, 0), |sum, entry| {
            measure(&entry?.path()).map(|(files, bytes)| (sum.0 + files, sum.1 + bytes))
        }),
        false => Ok((1, found.blocks() * 512)),
    });
    match measured {
        // A running node removes files, and only root may list lost+found.
        Err(error) if error.kind() == io::ErrorKind::NotFound || path.ends_with("lost+found") => Ok((0, 0)),
        other => other,
    }
}

fn print_state(dir: &Path, shards: u32) -> anyhow::Result<()> {
    let state = RocksState::open_read_only(dir)?;
    outln!("\n{:<24} {:>9} {:>12} {:>14}", "table", "files", "MB", "entries");
    for TableFiles { name, files, bytes, entries } in state.table_files()? {
        outln!("{name:<24} {files:>9} {:>12.1} {entries:>14}", bytes as f64 / 1e6);
    }
    outln!("\n{:<24} {:>9} {:>12} {:>14}", "shard", "version", "term", "applied");
    for (shard, (source, _)) in history::copies(&state, shards)? {
        let row = applied(&state, shard, source.replica)?;
        outln!("{:<24} {:>9} {:>12} {:>14}", shard.0, row.version, row.term, row.index);
    }
    outln!("\nTables and shards are as of the last flush. Newer entries are only in the log.");
    Ok(())
}
