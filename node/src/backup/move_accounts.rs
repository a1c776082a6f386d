//! `throng move-accounts`: copies the accounts from SQLite to PostgreSQL.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::Path;

use rustix::fs::{FlockOperation, fcntl_lock};
use throng_database::transfer::{Export, Import};
use throng_database::{Database, Postgres};
use throng_runtime::outln;

use crate::cli::MoveAccountsArgs;
use crate::error::Failure;

/// Copies an SQLite database to an empty PostgreSQL database, with its logins, and renames the file.
///
/// # Errors
/// [`Failure`] if a node uses the file, or the other database is not empty or cannot be written.
pub(crate) fn run(args: &MoveAccountsArgs) -> Result<(), Failure> {
    let file = &args.file;
    let target = postgres(&args.to)?;
    check_unused(file)?;
    let failed = |error| Failure::runtime("no accounts were moved", error);
    let count = block_on(async { copy(&Database::File(file.clone()), &target).await.map_err(failed) })?;
    // The write-ahead log has the newest changes if the node was killed.
    for suffix in ["", "-wal", "-shm"] {
        let [from, to] = ["", ".moved"].map(|mark| {
            let mut name = file.clone().into_os_string();
            name.extend([mark, suffix].map(AsRef::<std::ffi::OsStr>::as_ref));
            name
        });
        if let Some(error) = fs::rename(&from, to).err().filter(|error| error.kind() != ErrorKind::NotFound) {
            return Err(Failure::runtime(
                format!("the accounts are copied, but {} stays", from.display()),
                error,
            ));
        }
    }
    outln!(
        "{count} accounts moved; set accounts.database, start the node, and delete {}.moved*",
        file.display()
    );
    Ok(())
}

/// Checks that no node would go on writing to the file. SQLite keeps a shared lock on it while it is open.
fn check_unused(path: &Path) -> Result<(), Failure> {
    let file =
        File::options().write(true).open(path).map_err(|error| Failure::runtime(path.display(), error))?;
    fcntl_lock(&file, FlockOperation::NonBlockingLockExclusive)
        .map_err(|_| Failure::Runtime(format!("{} is in use; stop its nodes first", path.display())))
}

async fn copy(source: &Database, target: &Database) -> io::Result<u64> {
    let mut export = Export::begin(source).await?;
    let mut import = Import::begin(target).await?;
    let mut count = 0;
    while let Some(page) = export.next_page().await? {
        count += page.accounts();
        import.add(page).await?;
    }
    import.commit().await.map(|()| count)
}

/// Returns the database with a URL from the command line.
pub(crate) fn postgres(url: &str) -> Result<Database, Failure> {
    Postgres::parse(url).map(Database::Postgres).map_err(|why| Failure::Config(format!("the database {why}")))
}

/// Runs the part of a command that uses a database.
fn block_on<T>(work: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(|error| Failure::runtime("cannot start the async runtime", error))?.block_on(work)
}
