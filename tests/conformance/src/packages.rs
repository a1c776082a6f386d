//! `./x package-check`: installs and runs what `./x package` has built. The checks are in `tests/packages`.

use std::path::{PathBuf, absolute};
use std::process::Command;

use anyhow::{Result, bail, ensure};
use throng_rig::postgres::Postgres;
use throng_rig::process::{counted, output_of, read_plain_line};
use throng_rig::tally::Tally;
use throng_rig::{conda, python};

/// Where the packages are.
pub const FOLDER: &str = "target/package";

const CHECKS: [&str; 6] = ["contents", "image", "network", "release", "deb", "chart"];

/// Exact versions, so that failures are caused by our changes.
const KUBERNETES: [&str; 4] =
    ["kubernetes-server=1.34", "kubernetes-client=1.34", "kubernetes-helm=4.2", "etcd=3.4.16"];
const COMPOSE: &str = "docker-compose=5.5.1";
const CYCLONEDX: &str = "cyclonedx-python-lib[json-validation]==11.14.0";

/// Runs the named checks, or all of them.
pub fn run(names: &[String]) -> Result<Tally> {
    ensure!(absolute(FOLDER)?.join("SHA256SUMS").exists(), "there are no packages; run ./x package first");
    let names = if names.is_empty() { &CHECKS.map(str::to_owned)[..] } else { names };
    let mut sum = Tally::default();
    for name in names {
        sum += check(name)?;
    }
    Ok(sum)
}

fn check(name: &str) -> Result<Tally> {
    // In these namespaces, the packages have their default ports, and no process or mount outlasts the check.
    let mut command = Command::new("unshare");
    command.args(["--net", "--pid", "--mount-proc", "--kill-child"]);
    command.env("PACKAGES", absolute(FOLDER)?).env("PYTHONDONTWRITEBYTECODE", "1");
    let postgres = (name == "chart").then(Postgres::start).transpose()?;
    match (name, &postgres) {
        ("contents" | "image" | "network", _) => command.arg("python3"),
        ("release", _) => {
            command.arg(python::environment(&[CYCLONEDX])?).env("TOOLS", conda::programs(&[COMPOSE])?)
        }
        ("deb", _) => command.arg("python3").env("DEBIAN_ROOT", debian()?),
        ("chart", Some(postgres)) => {
            command.env("DATABASE", postgres.database("throng")?);
            command.arg("python3").env("TOOLS", conda::programs(&KUBERNETES)?)
        }
        _ => bail!("no check '{name}'; there are: {}", CHECKS.join(", ")),
    };
    counted(
        command.env("PYTHONPATH", "tests/peers").arg(format!("tests/packages/{name}.py")),
        read_plain_line,
    )
}

/// The smallest Debian 12 that boots.
fn debian() -> Result<PathBuf> {
    let folder = python::made_once("debian-bookworm", |folder| {
        let mut install = Command::new("unshare");
        install.args(["--mount", "debootstrap", "--variant=minbase", "--include=systemd-sysv", "bookworm"]);
        output_of(install.arg(folder.join("root"))).map(drop)
    })?;
    Ok(folder.join("root"))
}
