//! The Debian package. Its scripts are in `deploy/debian`.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::Result;
use throng_rig::file;
use throng_rig::process::{output_of, run};

use super::{Build, VERSION, architecture, copy, set_modes, size};

pub(super) fn build(build: &Build, glibc: &str) -> Result<()> {
    let root = build.scratch.join("deb");
    let architecture = architecture()?;
    let share = root.join("usr/share");
    copy(&build.tree, &root.join("usr"))?;
    copy("deploy/throng.service", &root.join("usr/lib/systemd/system/throng.service"))?;
    copy("deploy/timers", &root.join("usr/lib/systemd/system"))?;
    copy("CHANGELOG.md", &share.join("doc/throng/changelog"))?;
    fs::rename(share.join("zsh/site-functions"), share.join("zsh/vendor-completions"))?;
    run(Command::new("gzip").current_dir(&share).args(["-9nr", "man", "doc/throng/changelog"]))?;

    let files: Vec<_> = file::tree(&root)?.into_iter().filter(|path| path.is_file()).collect();
    let kib = files.iter().map(|path| Ok(size(path)?.div_ceil(1024))).sum::<Result<u64>>()?;
    let names = files.iter().flat_map(|path| path.strip_prefix(&root));
    let sums = output_of(Command::new("md5sum").current_dir(&root).args(names))?;
    copy("deploy/throng.toml", &root.join("etc/throng/throng.toml"))?;
    copy("deploy/debian", &root.join("DEBIAN"))?;
    file::write(root.join("DEBIAN/md5sums"), sums)?;
    let control = file::read(Path::new("deploy/debian/control"))?
        .replace("@VERSION@", &VERSION.replace('-', "~")) // so that 1.0.0-rc.1 is older than 1.0.0
        .replace("@ARCHITECTURE@", architecture)
        .replace("@GLIBC@", glibc)
        .replace("@KIB@", &kib.to_string());
    file::write(root.join("DEBIAN/control"), control)?;
    set_modes(&root)?;

    let mut pack = Command::new("dpkg-deb");
    pack.env("SOURCE_DATE_EPOCH", &build.time).args(["--root-owner-group", "-Zgzip"]);
    pack.arg(format!("-z{}", build.level)).arg("--build").arg(&root).arg(&build.out);
    output_of(&mut pack).map(drop)
}
