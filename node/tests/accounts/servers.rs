//! PostgreSQL and PgBouncer for one test. They listen on Unix sockets in their directories.

use std::fs;
use std::os::unix::fs::chown;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use tempfile::TempDir;
use throng_rig::process::Process;

use crate::rig;

/// A directory, and the user who runs programs in it. Neither server runs as root.
pub(super) struct Home {
    dir: TempDir,
    account: Option<(u32, u32)>,
}

impl Home {
    fn new() -> Self {
        let id = |flag| {
            rig::run(Command::new("id").args([flag, "postgres"])).stdout.trim().parse().expect("an id")
        };
        let account = rustix::process::geteuid().is_root().then(|| (id("-u"), id("-g")));
        let dir = tempfile::tempdir().expect("a directory");
        chown(dir.path(), account.map(|it| it.0), account.map(|it| it.1)).expect("it is ours");
        Self { dir, account }
    }

    fn command(&self, program: impl Into<PathBuf>) -> Command {
        let mut command = Command::new(program.into());
        command.current_dir(self.dir.path());
        if let Some((user, group)) = self.account {
            command.uid(user).gid(group);
        }
        command
    }

    /// Runs a program of PostgreSQL, and returns its output.
    fn run(&self, program: &str, args: &[&str]) -> String {
        let said = rig::run(self.command(programs().join(program)).args(args));
        assert_eq!(said.code, Some(0), "{program} {args:?}: {}", said.stderr);
        said.stdout.trim().to_owned()
    }

    fn path(&self) -> &str {
        crate::path(self.dir.path())
    }

    /// Returns the directory as the host of a URL.
    fn host(&self) -> String {
        self.path().replace('/', "%2F")
    }
}

fn programs() -> PathBuf {
    std::env::var_os("THRONG_TEST_POSTGRES_PROGRAMS").expect("`./x http` names PostgreSQL's programs").into()
}

/// A running PostgreSQL. Only the user `postgres` needs no password.
pub(super) struct Postgres(Home);

impl Postgres {
    pub(super) fn create() -> Self {
        let home = Home::new();
        home.run("initdb", &["--no-sync", "--no-locale", "-EUTF8", "-Upostgres", "-Atrust", "data"]);
        let rules = "local all,replication postgres trust\nlocal all all scram-sha-256\n";
        fs::write(home.dir.path().join("data/pg_hba.conf"), rules).expect("written");
        let server = Self(home);
        server.start();
        server
    }

    /// Starts a standby that follows this server.
    pub(super) fn standby(&self) -> Self {
        let home = Home::new();
        home.run(
            "pg_basebackup",
            &["-h", self.0.path(), "-Upostgres", "-Ddata", "-cfast", "--no-sync", "-R"],
        );
        let server = Self(home);
        server.start();
        server
    }

    pub(super) fn start(&self) {
        let options = format!("-F -h '' -k {}", self.0.path());
        self.0.run("pg_ctl", &["start", "-Ddata", "-llog", "-o", &options]);
    }

    /// Stops the server as a crash does.
    pub(super) fn stop(&self) {
        self.0.run("pg_ctl", &["stop", "-Ddata", "-mimmediate"]);
    }

    pub(super) fn sql(&self, statement: &str) -> String {
        self.0.run("psql", &["-h", self.0.path(), "-Upostgres", "-qAtc", statement])
    }

    pub(super) fn host(&self) -> String {
        self.0.host()
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        // It fails if the test has stopped the server.
        rig::run(self.0.command(programs().join("pg_ctl")).args(["stop", "-Ddata", "-mimmediate"]));
    }
}

/// A running PgBouncer that gives each transaction the next of two connections to the server.
pub(super) struct Bouncer {
    _process: Process,
    home: Home,
}

impl Bouncer {
    pub(super) fn start(server: &Postgres) -> Self {
        let home = Home::new();
        let settings = format!(
            "[databases]\npostgres = host={}\n[pgbouncer]\nunix_socket_dir = {}\nlisten_port = 5432\nauth_type = trust\n\
             auth_file = users\npool_mode = transaction\ndefault_pool_size = 2\nserver_round_robin = 1\n",
            server.0.path(),
            home.path()
        );
        fs::write(home.dir.path().join("settings"), settings).expect("written");
        fs::write(home.dir.path().join("users"), "\"postgres\" \"\"\n").expect("written");
        let process = Process::start(home.command("pgbouncer").arg("settings").stderr(Stdio::null()));
        let process = process.expect("PgBouncer is installed");
        rig::wait("PgBouncer listens", || UnixStream::connect(home.dir.path().join(".s.PGSQL.5432")).ok());
        Self { _process: process, home }
    }

    pub(super) fn host(&self) -> String {
        self.home.host()
    }
}
