//! `throng doctor`: prints the limits of this machine, which benchmark results depend on.

use std::path::PathBuf;

use throng_runtime::outln;

use crate::cli::DoctorArgs;
use crate::error::Failure;

/// Number of syncs to time.
const SAMPLES: usize = 2_000;

/// Measures and prints.
///
/// # Errors
/// [`Failure::Runtime`] if the directory cannot be written to.
pub(crate) fn run(args: &DoctorArgs) -> Result<(), Failure> {
    let dir: PathBuf = args.dir.clone();
    let floor = throng_storage::fsync_floor(&dir, SAMPLES)
        .map_err(|e| Failure::runtime(format!("cannot write to {}", dir.display()), e))?;
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    outln!("cores        {cores}");
    outln!("descriptors  {} per process (each TCP session needs one)", throng_runtime::nofile_limit());
    match throng_photo::has_seccomp() {
        true => outln!("seccomp      confines the decoder of photos"),
        false => outln!("seccomp      not available: the decoder of photos has only resource limits"),
    }
    outln!(
        "fdatasync    of one 4 KiB block in {}: p50 {:?}, p99 {:?}, max {:?} ({} samples)",
        dir.display(),
        floor.p50,
        floor.p99,
        floor.max,
        floor.samples
    );
    Ok(())
}
