//! Backups with a secret.

use std::fs;
use std::path::{Path, PathBuf};

use ring::digest::{SHA256, digest};

use super::series::{content, entries};
use super::{Chat, get, start};
use crate::channels::Person;
use crate::rig::{self, Said};
use crate::{assert_refused, path};

impl Chat {
    pub(super) fn secret(&self, name: &str) -> PathBuf {
        let file = self.dir.path().join(name);
        fs::write(&file, format!("the {name} secret of the backups\n")).expect("written");
        file
    }

    /// Adds a backup with the keys to the series.
    fn encrypt(&self, secret: &Path) -> Said {
        self.operate(&["backup", path(&self.series()), "--keep=1d", "--secret", path(secret)])
    }
}

fn restore(from: &Path, dir: &Path, flags: &[&str]) -> Said {
    let [data, accounts] = ["node", "accounts.sqlite"].map(|name| dir.join(name));
    let words = ["restore", path(from), "--data-dir", path(&data), "--accounts-file", path(&accounts)];
    rig::throng(&[&words, flags].concat())
}

fn sha256(bytes: &[u8]) -> String {
    digest(&SHA256, bytes).as_ref().iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Changes a manifest, and corrects its checksum as anyone can.
fn forge(backup: &Path, change: impl FnOnce(&str) -> String) {
    let file = backup.join("MANIFEST.json");
    let text = content(&file).replace([' ', '\n'], "");
    let manifest = change(&text[r#"{"manifest":"#.len()..text.rfind(',').expect("a checksum")]);
    let sum = sha256(manifest.as_bytes());
    fs::write(file, format!(r#"{{"manifest":{manifest},"sha256":"{sum}"}}"#)).expect("written");
}

#[test]
fn nothing_can_be_read_in_a_backup_with_a_secret_and_everything_is_restored() {
    let mut chat = Chat::with_shards("2");
    let secret = chat.secret("right");
    let large = "file-large ".repeat(20_000);
    let file = chat.upload("name=the-contract.txt", large.as_bytes()).json(201);
    let large_message = chat.send(&file);
    chat.say("first");
    let plain = chat.dir.path().join("plain");
    assert_eq!(chat.operate(&["backup", path(&plain), "--without-token-key"]).code, Some(0));
    let words = ["text-first", "file-first", "file-large", "the-contract", "alice", "$argon2"];
    assert_eq!(words.map(|word| content(&plain).contains(word)), [true; 6]);

    assert!(chat.encrypt(&secret).stdout.contains("-full\n"));
    let [_, later_message] = chat.say("later");
    assert!(chat.encrypt(&secret).stdout.contains("-incremental\n"));
    let stored = content(&chat.series());
    for word in words.into_iter().chain(["text-later", "file-later", "token.pk8"]) {
        assert!(!stored.contains(word), "{word}");
    }
    let series = chat.series();
    assert_eq!(rig::throng(&["backup", "list", path(&series)]).stdout.matches(", encrypted").count(), 2);
    assert!(rig::throng(&["backup", "check", path(&series)]).stdout.contains("intact by their checksums"));
    let checked = rig::throng(&["backup", "check", path(&series), "--secret", path(&secret)]);
    assert!(checked.stdout.contains("2 accounts and 3 files are intact"), "{}", checked.stderr);

    let dir = tempfile::tempdir().expect("a directory");
    let said = restore(&series, dir.path(), &["--secret", path(&secret), "--without-token-key"]);
    assert!(said.stdout.contains("no keys restored"), "{}{}", said.stdout, said.stderr);
    let node = start(dir.path(), "node", &[]);
    let [alice, bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let mut new = Chat { node, alice, bob, channel: chat.channel.clone(), dir };
    assert_eq!(new.events(), chat.events());
    for (message, bytes) in [(&large_message, &*large), (&later_message, "file-later")] {
        let link = new.link(message);
        assert!(get(&new.node, &link["url"], &[]).body == bytes.as_bytes());
    }
}

#[test]
fn a_wrong_secret_or_any_change_stops_a_restore_before_it_begins() {
    let mut chat = Chat::with_shards("1");
    let [secret, wrong] = ["right", "wrong"].map(|name| chat.secret(name));
    for word in ["first", "later"] {
        chat.say(word);
        assert_eq!(chat.encrypt(&secret).code, Some(0));
    }
    let [full, last] = &entries(&chat.series())[..] else { panic!("there are two backups") };
    let new = tempfile::tempdir().expect("a directory");
    let refuse = |flags: &[&str], code, words: &[&str]| {
        assert_refused(&restore(last, new.path(), flags), code, words);
        assert!(entries(new.path()).is_empty());
    };
    refuse(&["--without-token-key"], 2, &["is encrypted", "--secret FILE"]);
    refuse(&["--secret", path(&wrong)], 1, &["is not the secret"]);
    refuse(&["--secret", path(&new.path().join("missing"))], 1, &["cannot read the secret"]);

    let right = ["--secret", path(&secret)];
    for file in [full, last].into_iter().flat_map(|backup| entries(backup)) {
        let intact = fs::read(&file).expect("readable");
        let mut changed = intact.clone();
        changed[intact.len() / 2] ^= 1;
        fs::write(&file, changed).expect("written");
        refuse(&right, 1, &[path(&file), "is damaged"]);
        fs::write(&file, intact).expect("written back");
    }

    // The accounts of the earlier backup have the same key and the same name.
    let [earlier, own] = [full, last].map(|it| fs::read(it.join("accounts.jsonl")).expect("readable"));
    fs::write(last.join("accounts.jsonl"), &earlier).expect("written");
    let entry = |bytes: &[u8]| format!(r#"{},"sha256":"{}""#, bytes.len(), sha256(bytes));
    forge(last, |manifest| manifest.replace(&entry(&own), &entry(&earlier)));
    assert_eq!(rig::throng(&["backup", "check", path(last)]).code, Some(0), "the checksums match");
    refuse(&right, 1, &["MANIFEST.json", "was changed"]);
    forge(last, |manifest| manifest[..manifest.find(r#","key_file""#).expect("there")].to_owned() + "}");
    refuse(&right, 2, &["was made without a secret"]);
}

#[test]
fn a_series_becomes_encrypted_with_a_full_backup_and_keeps_its_secret() {
    let chat = Chat::with_shards("1");
    let [secret, other] = ["right", "other"].map(|name| chat.secret(name));
    chat.back_up(&["--keep=1d"], "full");
    chat.back_up(&["--keep=1d", "--secret", path(&secret)], "full");
    let series = chat.series();
    let before = rig::contents(&series);
    assert_refused(&chat.encrypt(&other), 2, &["is not the secret", "begin a new one"]);
    let said = chat.operate(&["backup", path(&series), "--keep=1d", "--without-token-key"]);
    assert_refused(&said, 2, &["it is encrypted, and there is no --secret"]);
    assert_eq!(rig::contents(&series), before);

    fs::write(&secret, format!("\u{feff}{}\r\n", content(&secret).trim())).expect("saved by an editor");
    chat.back_up(&["--keep=1d", "--secret", path(&secret)], "incremental");
}
