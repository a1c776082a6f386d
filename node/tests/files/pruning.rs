//! The rules by which a series deletes backups. Those for lost and damaged files are in `series.rs`.

use std::fs::{self, File};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::Duration;

use rustix::fs::OFlags;

use super::Chat;
use super::series::{content, entries};
use crate::rig::{self, Said};
use crate::{assert_refused, path};

/// Makes a full backup if the last one has aged, and deletes all that it may.
const SHORT: [&str; 2] = ["--keep=1s", "--full-every=1s"];

/// Makes a full backup if the last one has aged, and deletes nothing.
const LONG: [&str; 2] = ["--keep=1d", "--full-every=1s"];

/// Lets all backups become older than a second.
fn age() {
    thread::sleep(Duration::from_millis(1_100));
}

impl Chat {
    fn aged_full(&self, flags: &[&str]) -> PathBuf {
        let made = self.back_up(&[&LONG, flags].concat(), "full");
        age();
        made
    }

    fn add_to(&self, series: &Path, flags: &[&str]) -> Said {
        self.operate(&[&["backup", path(series), "--without-token-key"], flags].concat())
    }
}

#[test]
fn a_chain_stays_until_a_later_full_backup_is_old_enough_and_then_goes_from_its_end() {
    let chat = Chat::with_shards("1");
    let full = chat.back_up(&["--keep=1d"], "full");
    let second = chat.back_up(&["--keep=1d"], "incremental");
    age();
    let later = chat.back_up(&SHORT, "full");
    age();
    let unfinished = chat.aged_full(&[]);
    fs::remove_file(unfinished.join("MANIFEST.json")).expect("removed");
    assert!(full.exists(), "neither an incremental nor a recent backup displaces it");
    let said = chat.add_to(&chat.series(), &SHORT);
    let deleted = Vec::from_iter(said.stdout.lines().filter_map(|line| line.strip_prefix("deleted ")));
    assert_eq!(deleted, [path(&second), path(&full)], "{}", said.stderr);
    assert!(later.exists());
}

#[test]
fn a_run_that_fails_or_lacks_a_quorum_or_finds_a_backup_from_the_future_deletes_nothing() {
    let mut chat = Chat::with_shards("1");
    chat.say("precious");
    let series = chat.series();
    let oldest = chat.aged_full(&[]);
    chat.aged_full(&[]);

    let [blobs, aside] = ["media/0", "aside"].map(|name| chat.dir.path().join(name));
    fs::rename(&blobs, &aside).expect("moved");
    assert_refused(&chat.add_to(&series, &SHORT), 1, &["is incomplete"]);
    fs::rename(&aside, &blobs).expect("moved back");
    assert!(oldest.exists());

    assert_eq!(chat.add_to(&series, &["--keep=1s", "--without-quorum"]).code, Some(0));
    assert!(oldest.exists());

    let future = series.join("29990101T000000.000Z-00-full");
    fs::create_dir(&future).expect("created");
    assert_refused(&chat.add_to(&series, &["--keep=1s"]), 1, &["from the future"]);
    assert!(oldest.exists());

    fs::remove_dir(future).expect("removed");
    assert_eq!(chat.add_to(&series, &["--keep=1s"]).code, Some(0));
    assert!(!oldest.exists());
}

#[test]
fn backups_without_accounts_keys_or_a_quorum_do_not_displace_one_that_has_them() {
    let chat = Chat::with_shards("1");
    let secret = chat.secret("right");
    let flags = ["--without-accounts", "--without-token-key", "--without-quorum"];
    let add = |flag: &str, more: &[&str]| {
        let series = chat.dir.path().join(flag);
        let said = chat.operate(&[&["backup", path(&series), "--secret", path(&secret)], more].concat());
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        entries(&series).remove(0)
    };
    let whole = flags.map(|flag| add(flag, &LONG));
    age();
    flags.iter().for_each(|flag| drop(add(flag, &[LONG[0], LONG[1], flag])));
    age();
    assert_eq!(flags.map(|flag| add(flag, &["--keep=1s"])), whole);
}

#[test]
fn a_backup_is_not_deleted_while_a_command_reads_it() {
    let chat = Chat::with_shards("1");
    let secret = chat.secret("right");
    let with_secret = ["--secret", path(&secret)];
    let oldest = chat.aged_full(&with_secret);
    chat.aged_full(&with_secret);
    let prune = || chat.back_up(&["--keep=1s", "--secret", path(&secret)], "incremental");
    // The command opens the backup, and then waits for the secret.
    let pipe = chat.dir.path().join("pipe");
    assert_eq!(rig::run(Command::new("mkfifo").arg(&pipe)).code, Some(0));
    let checked = thread::scope(|scope| {
        let check = scope.spawn(|| rig::throng(&["backup", "check", path(&oldest), "--secret", path(&pipe)]));
        let open = || File::options().write(true).custom_flags(OFlags::NONBLOCK.bits() as i32).open(&pipe);
        let mut pipe = rig::wait("the command reads its secret", || open().ok());
        prune();
        pipe.write_all(content(&secret).as_bytes()).expect("written");
        drop(pipe);
        check.join().expect("it ends")
    });
    assert_eq!(checked.code, Some(0), "{}", checked.stderr);
    prune();
    assert!(!oldest.exists());
}

#[test]
fn the_backups_from_before_a_restore_go_once_their_cluster_is_confirmed_gone_and_adds_no_more() {
    let old = Chat::with_shards("1");
    let series = old.series();
    let origin = old.back_up(&LONG, "full");
    let stranger = series.join("20000101T000000.000Z-00ff-full");
    fs::create_dir(&stranger).expect("created");
    let new = old.restored(&origin);
    let add = |chat: &Chat| {
        let said = chat.add_to(&series, &SHORT);
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        age();
        said.stdout
    };
    add(&new);
    assert!(add(&new).contains("`throng adopt-files`") && origin.exists());

    assert!(new.operate(&["adopt-files"]).stdout.contains("also deletes the old backups"));
    assert_eq!(old.add_to(&series, &["--keep=1d"]).code, Some(0));
    add(&new);
    assert!(origin.exists(), "its cluster has added a backup since");
    add(&new);
    assert!(!origin.exists() && stranger.exists());
    assert_eq!(entries(&series).len(), 3);
}
