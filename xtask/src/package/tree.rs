//! The files of an installation, as they are below `/usr` or `/usr/local`.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use throng_rig::file::{self, Folder};
use throng_rig::process::run;
use throng_rig::programs::{LOADGEN, THRONG};

use super::materials::Materials;
use super::{copy, line_of, name_of, write};

/// The crates of the programs.
pub(super) const PROGRAMS: [&str; 2] = ["throng-node", "throng-loadgen"];

/// The beginnings of the names of glibc's libraries.
const GLIBC: [&str; 3] = ["libc.so.", "libm.so.", "ld-linux"];

const EXAMPLES: [&str; 9] = [
    "throng.service",
    "timers",
    "throng.toml",
    "compose.yaml",
    "nginx",
    "turnserver.conf",
    "prometheus.yml",
    "alerts.yml",
    "grafana-dashboard.json",
];

/// Creates the files. Returns the oldest version of glibc with which the programs run.
pub(super) fn fill(tree: &Path, materials: &Materials) -> Result<String> {
    let mut glibc = 0;
    for (name, program) in [("throng", THRONG), ("throng-loadgen", LOADGEN)] {
        let stripped = file::create_dir(tree.join("bin"))?.join(name);
        run(Command::new("strip").args(["-R", ".comment", "-o"]).arg(&stripped).arg(program.build()?))?;
        let headers = line_of("objdump", &["-p", &stripped.to_string_lossy()])?;
        glibc = glibc.max(glibc_minor(&headers).context(name)?);
        manuals(&stripped, &tree.join("share"))?;
    }
    let doc = tree.join("share/doc/throng");
    write(&doc.join("sbom.cdx.json"), materials.bill(&PROGRAMS, Vec::new()))?;
    write(&doc.join("copyright"), materials.notices(&PROGRAMS)?)?;
    copy("docs/operate/install.md", &doc.join("install.md"))?;
    for name in EXAMPLES {
        copy(Path::new("deploy").join(name), &doc.join("examples").join(name))?;
    }
    Ok(format!("2.{glibc}"))
}

/// Returns the newest `GLIBC_2.N` in the headers of a program, or an error if it needs another library.
pub(super) fn glibc_minor(headers: &str) -> Result<u32> {
    for library in headers.lines().filter_map(|line| line.trim().strip_prefix("NEEDED")).map(str::trim) {
        ensure!(
            GLIBC.iter().any(|name| library.starts_with(name)),
            "it needs {library}, which is not part of glibc; node/build.rs needs libstdc++.a and libgcc_eh.a"
        );
    }
    let minor = |word: &str| word.strip_prefix("GLIBC_2.")?.split('.').next()?.parse().ok();
    headers.split_whitespace().filter_map(minor).max().context("it does not use glibc")
}

fn manuals(program: &Path, share: &Path) -> Result<()> {
    let folder = Folder::new()?;
    run(Command::new(program).arg("manuals").arg(&*folder))?;
    for path in file::entries(&*folder)? {
        let name = name_of(&path);
        let place = match name.rsplit_once('.') {
            Some((program, "bash")) => format!("bash-completion/completions/{program}"),
            Some((_, "fish")) => format!("fish/vendor_completions.d/{name}"),
            Some(_) => format!("man/man1/{name}"),
            None => format!("zsh/site-functions/{name}"),
        };
        copy(&path, &share.join(place))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_may_need_only_glibc() {
        let headers = "  NEEDED  libc.so.6\n  0x0 0x00 05 GLIBC_2.9\n  0x0 0x00 06 GLIBC_2.34\n  0x0 0x00 07 GLIBC_2.2.5\n";
        assert_eq!(glibc_minor(headers).ok(), Some(34));
        assert!(glibc_minor(&format!("{headers}  NEEDED  libstdc++.so.6\n")).is_err());
    }
}
