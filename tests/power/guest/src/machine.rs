//! The virtual machine: a Debian kernel, a memory file system with our program, two disks and no network.
//!
//! ```text
//!  /dev/vda (base image) ─┐
//!                         ├─ dm-log-writes "power" ─ ext4 ─ /disk/data
//!  /dev/vdb (recording)  ─┘
//! ```
//!
//! It is emulated (TCG), because KVM is not available everywhere. That is slow, but fast enough here, and starts
//! within seconds.

use std::env;
use std::fs::{self, File};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};
use throng_rig::file;
use throng_rig::process::{output_of, run, status_of};

/// Size of the disk: enough for a minute of load with its log and state.
const DISK_BYTES: u64 = 256 << 20;
/// Maximum size of the recording, a sparse file.
const RECORDING_BYTES: u64 = 4 << 30;
/// Time limit in seconds. Starting takes 5 s, and the load less than a minute.
const SECONDS_MAX: &str = "240";
/// Kernel modules in the order in which they must be loaded.
const MODULES: [&str; 8] = [
    "drivers/virtio/virtio_ring.ko",
    "drivers/virtio/virtio.ko",
    "drivers/virtio/virtio_pci_modern_dev.ko",
    "drivers/virtio/virtio_pci_legacy_dev.ko",
    "drivers/virtio/virtio_pci.ko",
    "drivers/block/virtio_blk.ko",
    "drivers/md/dm-mod.ko",
    "drivers/md/dm-log-writes.ko",
];
/// The last line that the virtual machine prints if everything went well.
const DONE: &str = "guest: recorded";

/// Options of the workload.
pub(super) struct Load {
    /// How long each of its five runs sends messages.
    pub(super) millis: u64,
    /// Whether to acknowledge only after the log is synced. False is the planted bug.
    pub(super) syncs: bool,
}

/// A virtual machine that is ready to start.
pub(super) struct Guest {
    folder: PathBuf,
    kernel: PathBuf,
}

impl Guest {
    /// Packs the memory file system and formats the disk.
    pub(super) fn new(folder: &Path, program: &Path) -> Result<Self> {
        // `./x` has prepared these files.
        let root =
            PathBuf::from(env::var_os("THRONG_GUEST").context("no guest kernel; start this through ./x")?);
        let kernel = entry_of(&root.join("boot"), "vmlinuz-")?;
        let modules = entry_of(&root.join("lib/modules"), "")?.join("kernel");
        let guest = Self { folder: folder.to_owned(), kernel };
        guest.pack(program, &modules).context("guest")?;
        guest.format()?;
        Ok(guest)
    }

    /// Path of the disk image before the recording.
    pub(super) fn base(&self) -> PathBuf {
        self.folder.join("base.img")
    }

    /// Path of the recording by dm-log-writes.
    pub(super) fn recording(&self) -> PathBuf {
        self.folder.join("recording.img")
    }

    /// Removes the images, which are not needed to investigate failures.
    pub(super) fn remove_images(&self) -> Result<()> {
        for path in [self.base(), self.recording(), self.disk(), self.packed()] {
            fs::remove_file(&path).with_context(|| path.display().to_string())?;
        }
        Ok(())
    }

    fn disk(&self) -> PathBuf {
        self.folder.join("disk.img")
    }

    fn packed(&self) -> PathBuf {
        self.folder.join("guest.cpio")
    }

    /// Runs the workload to its end.
    pub(super) fn record(&self, load: &Load, seed: u64) -> Result<()> {
        let said = self.folder.join("guest.txt");
        let output = file::create(&said)?;
        let sync = if load.syncs { "keep" } else { "early" };
        let mut qemu = Command::new("timeout");
        qemu.args(["-s", "KILL", SECONDS_MAX, "qemu-system-x86_64"]);
        qemu.args([
            "-accel",
            "tcg,thread=multi",
            "-smp",
            "2",
            "-m",
            "768",
            "-nodefaults",
            "-display",
            "none",
        ]);
        // RocksDB is compiled for SSE 4.2, which the default processor does not support.
        qemu.args(["-cpu", "max"]);
        qemu.args(["-no-reboot", "-serial", "stdio", "-kernel"]).arg(&self.kernel);
        qemu.arg("-initrd").arg(self.packed()).arg("-append");
        qemu.arg(format!("console=ttyS0 quiet panic=-1 seed={seed} millis={} sync={sync}", load.millis));
        for disk in [self.disk(), self.recording()] {
            // The recording contains everything that the disks guarantee. How the host stores the files does not
            // matter.
            qemu.arg("-drive").arg(format!("file={},format=raw,if=virtio,cache=unsafe", disk.display()));
        }
        let status = status_of(qemu.stdin(Stdio::null()).stdout(output))?;
        let text = fs::read(&said).with_context(|| said.display().to_string())?;
        let text = String::from_utf8_lossy(&text);
        if !status.success() || !text.contains(DONE) {
            bail!("the guest failed ({status}):\n{text}");
        }
        for line in text.lines().filter(|line| line.contains("acknowledged")) {
            println!("power: guest: {line}");
        }
        Ok(())
    }

    fn format(&self) -> Result<()> {
        let base = self.base();
        make_sparse(&base, DISK_BYTES)?;
        make_sparse(&self.recording(), RECORDING_BYTES)?;
        // Write everything now that ext4 would otherwise write later, during the recording.
        let options = "lazy_itable_init=0,lazy_journal_init=0,nodiscard";
        run(Command::new("mkfs.ext4").args(["-q", "-F", "-E", options]).arg(&base))?;
        run(Command::new("cp").args(["--sparse=always"]).arg(&base).arg(self.disk()))
    }

    /// Creates the memory file system with busybox, dmsetup, modules, our program and its libraries.
    fn pack(&self, program: &Path, modules: &Path) -> Result<()> {
        let root = self.folder.join("guest");
        let _fresh = fs::remove_dir_all(&root);

        for name in ["bin", "lib", "dev", "proc", "sys", "disk"] {
            fs::create_dir_all(root.join(name))?;
        }
        for module in MODULES {
            let name = Path::new(module).file_name().expect("a file");
            fs::copy(modules.join(module), root.join("lib").join(name))?;
        }
        let stripped = root.join("bin/throng-power");
        run(Command::new("strip").arg("-o").arg(&stripped).arg(program))?;
        let dmsetup = PathBuf::from(output_of(Command::new("which").arg("dmsetup"))?.trim());
        fs::copy("/bin/busybox", root.join("bin/busybox"))?;
        symlink("busybox", root.join("bin/sh"))?;
        fs::copy(&dmsetup, root.join("bin/dmsetup"))?;
        for library in libraries(program)?.into_iter().chain(libraries(&dmsetup)?) {
            let target = root.join(library.strip_prefix("/").expect("an absolute path"));
            fs::create_dir_all(target.parent().expect("it lies in a folder"))?;
            fs::copy(&library, target)?;
        }
        fs::write(root.join("init"), INIT)?;
        fs::set_permissions(root.join("init"), fs::Permissions::from_mode(0o755))?;
        let pack = "find . | cpio --create --format=newc --quiet >../guest.cpio";
        run(Command::new("sh").args(["-c", pack]).current_dir(&root))
    }
}

/// The first process of the virtual machine. It kills the third of the workload's five runs, but the file system
/// stays mounted. The fourth run may read data that was written but not synced, and must not treat it as durable.
const INIT: &str = r#"#!/bin/sh
export PATH=/bin
mount() { busybox mount "$@"; }
fail() { echo "guest: failed: $1"; busybox poweroff -f; }
mount -t proc proc /proc; mount -t sysfs sys /sys; mount -t devtmpfs dev /dev
for module in virtio_ring virtio virtio_pci_modern_dev virtio_pci_legacy_dev virtio_pci virtio_blk dm-mod dm-log-writes
do busybox insmod /lib/$module.ko || fail "module $module"; done
for word in $(busybox cat /proc/cmdline); do
    case $word in seed=*|millis=*|sync=*) eval "$word" ;; esac
done
echo "0 $(busybox blockdev --getsz /dev/vda) log-writes /dev/vda /dev/vdb" | dmsetup create power || fail "the device"
dmsetup mknodes
mount -t ext4 /dev/mapper/power /disk || fail "mount"
throng-power write /disk/data dm:power $seed 2 $millis close $sync || fail "the first runs"
throng-power write /disk/data dm:power $seed 1 $millis abort $sync
[ $? = 134 ] || fail "the run that is killed"
throng-power write /disk/data dm:power $seed 2 $millis close $sync || fail "the last runs"
busybox umount /disk && dmsetup remove power || fail "the end"
echo "guest: recorded"
busybox poweroff -f
"#;

/// The shared libraries of a program, from `ldd`.
fn libraries(program: &Path) -> Result<Vec<PathBuf>> {
    let printed = output_of(Command::new("ldd").arg(program))?;
    let paths = printed.split_whitespace().filter(|word| word.starts_with('/'));
    Ok(paths.map(|path| PathBuf::from(path.trim_end_matches(':'))).collect())
}

/// The only entry of a directory whose name starts with `begin`.
fn entry_of(folder: &Path, begin: &str) -> Result<PathBuf> {
    let mut paths = file::entries(folder)?.into_iter();
    let found =
        paths.find(|path| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(begin)));
    found.with_context(|| format!("no {begin}* in {}", folder.display()))
}

fn make_sparse(path: &Path, bytes: u64) -> Result<()> {
    file::at(path, |path| File::create(path)?.set_len(bytes))
}
