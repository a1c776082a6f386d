//! Erasures and legal holds that came after a backup, and the confirmation of a restore.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use tempfile::TempDir;
use throng_database::LedgerEntry;

use super::layout::Layout;
use super::{assert_done, secret};
use crate::channels::Person;
use crate::integrations::{PASSWORD, id_of, minted, text};
use crate::people::leavers::bot_in;
use crate::rig::{self, Node, Said, throng, wait};
use crate::{assert_refused, path};

/// A folder for nodes and for a series of backups.
struct Site(TempDir);

impl Site {
    fn new() -> Self {
        Self(tempfile::tempdir().expect("a directory"))
    }

    fn at(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn start(&self, name: &str) -> Node {
        Node::start(&self.at(name), &["--shards=4"])
    }

    fn back_up(&self, node: &Node) {
        let secret = secret(self.0.path());
        let said =
            node.operate(&["backup", path(&self.at("series")), "--keep=1d", "--secret", path(&secret)]);
        assert_done(&said, &["4 shards"]);
    }

    fn restore(&self, name: &str, flags: &[&str]) -> Said {
        let [series, secret, data] = ["series", "secret", name].map(|name| self.at(name));
        throng(
            &[&["restore", path(&series), "--secret", path(&secret), "--data-dir", path(&data)], flags]
                .concat(),
        )
    }

    /// Returns the only ledger of the series.
    fn ledger(&self) -> PathBuf {
        let all = fs::read_dir(self.at("series")).expect("a series").map(|it| it.expect("an entry").path());
        let ledgers = Vec::from_iter(all.filter(|it| path(it).contains("/ledger-")));
        let [ledger]: [PathBuf; 1] = ledgers.try_into().expect("one ledger");
        ledger
    }
}

fn lose(node: Node) {
    let data = node.data.clone();
    node.kill();
    fs::remove_dir_all(data).expect("removed");
}

fn has(person: &mut Person, chat: &str, word: &str) -> bool {
    person.get(&format!("{chat}/events")).to_string().contains(word)
}

fn hold(node: &Node, chat: &str, state: &str) {
    assert_done(&node.operate(&["hold", id_of(chat), state]), &["on hold"]);
}

fn leave(person: &mut Person) {
    person.must("POST", "/v1/me/erase", json!({"password": PASSWORD}));
}

fn await_entry(ledger: &Path) {
    let is_entry = |file: &fs::DirEntry| LedgerEntry::parse(&file.file_name().to_string_lossy()).is_some();
    wait("the entry is written", || fs::read_dir(ledger).ok()?.flatten().find(is_entry));
}

/// Returns the newest entry that has this word.
fn entry(ledger: &Path, word: &str) -> PathBuf {
    let all = fs::read_dir(ledger).expect("a ledger").map(|it| it.expect("an entry").file_name());
    ledger.join(all.filter(|name| name.to_string_lossy().contains(word)).max().expect("such an entry"))
}

fn log_in_status(node: &Node, name: &str) -> u16 {
    super::people::with_password(node, "/v1/login", name).0
}

#[test]
fn a_restore_repeats_later_erasures_and_holds_in_their_order() {
    let site = Site::new();
    let node = site.start("lost");
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let groups @ [plain, held_first, held_later, released] = &[(); 4].map(|()| alice.open_group());
    let own = groups.each_ref().map(|group| {
        bob.set_membership("PUT", group);
        bob.write(group, "of bob");
        alice.write(group, "of alice")
    });
    hold(&node, released, "on");
    site.back_up(&node);
    hold(&node, held_first, "on");
    assert_done(&node.operate(&["user", "erase", "bob", "--yes"]), &["is erased"]);
    hold(&node, held_later, "on");
    hold(&node, released, "off");
    lose(node);

    // Without the accounts there is no job, so this is what the first reader finds.
    assert_done(&site.restore("shards", &["--keep-logins", "--without-accounts"]), &[]);
    let node = Node::start(&site.at("shards"), &["--adopt-database"]);
    let mut alice = Person::connect(&node.websocket(), &alice.token);
    let kept = [plain, held_first, held_later, released].map(|group| has(&mut alice, group, "of bob"));
    assert_eq!(kept, [false, true, false, false]);
    assert!(groups.iter().all(|group| has(&mut alice, group, "of alice")));
    assert_done(&node.operate(&["verify"]), &[]);
    node.kill();

    assert_done(&site.restore("new", &[]), &["repeating 1 erasures and 3 changes of legal holds"]);
    let node = site.start("new");
    assert_eq!(log_in_status(&node, "bob"), 401);
    let mut alice = Person::log_in(&node, "alice");
    let is_refused = own.map(|message| alice.ask("DELETE", &message, None).0 == 403);
    assert_eq!(is_refused, [false, true, true, false]);
    let members = format!("{plain}/members");
    wait("the job has ended the membership", || {
        (!alice.get(&members).to_string().contains(&bob.id)).then_some(())
    });
}

#[test]
fn a_restore_erases_only_the_bots_that_were_erased_with_their_owner() {
    let site = Site::new();
    let node = site.start("lost");
    let [mut lea, mut hal] = ["lea", "hal"].map(|name| Person::log_in(&node, name));
    let group = lea.open_group();
    hal.must("PUT", &format!("{group}/members/me"), Value::Null);
    let [kept, _] = ["kept", "gone"].map(|name| {
        let mut bot = bot_in(&node, &mut lea, name, &group);
        bot.write(&group, &format!("from {name}"));
        bot
    });
    site.back_up(&node);
    for words in [
        &["user", "disable", "lea"][..],
        &["user", "hand-over", "lea", "--to", "hal", "--only", &kept.id],
        &["user", "erase", "lea", "--yes"],
    ] {
        assert_done(&node.operate(words), &[]);
    }
    lose(node);
    assert_done(&site.restore("new", &[]), &["repeating 2 erasures"]);
    let node = site.start("new");
    assert_done(&node.operate(&["user", "show", "kept"]), &["\"enabled\""]);
    assert_ne!(node.operate(&["user", "show", "gone"]).code, Some(0));
    let mut hal = Person::log_in(&node, "hal");
    assert_eq!(["from kept", "from gone"].map(|words| has(&mut hal, &group, words)), [true, false]);
}

#[test]
fn a_restore_that_cannot_read_the_ledger_waits_for_a_confirmation() {
    let site = Site::new();
    let node = site.start("lost");
    let mut bob = Person::log_in(&node, "bob");
    site.back_up(&node);
    leave(&mut bob);
    lose(node);
    let moved = site.at("moved");
    fs::rename(site.ledger(), &moved).expect("moved");
    assert_refused(&site.restore("new", &[]), 1, &["nothing was restored", "--without-ledger"]);
    assert!(!site.at("new").exists());
    assert_done(&site.restore("new", &["--without-ledger"]), &["erased after the backup return"]);
    assert_done(&site.restore("named", &["--ledger", path(&moved)]), &["repeating 1 erasures"]);
}

#[test]
fn a_changed_forged_or_foreign_entry_stops_a_restore_before_it_begins() {
    let sites @ [site, other] = &[Site::new(), Site::new()];
    for site in sites {
        let node = site.start("lost");
        let group = Person::log_in(&node, "alice").open_group();
        site.back_up(&node);
        hold(&node, &group, "on");
        lose(node);
    }
    let ledger = site.ledger();
    let real = entry(&ledger, "-held-");
    let signature = fs::read(&real).expect("readable");
    let mut changed = signature.clone();
    changed[40] ^= 1;
    let release = PathBuf::from(path(&real).replace("-held-", "-released-"));
    let foreign = entry(&other.ledger(), "-held-");
    let copied = ledger.join(foreign.file_name().expect("a name"));
    for (file, content) in [
        (&release, Vec::new()),
        (&release, signature.clone()),
        (&copied, fs::read(&foreign).expect("readable")),
        (&real, changed),
    ] {
        fs::write(file, content).expect("written");
        let name = file.file_name().expect("a name").to_string_lossy();
        assert_refused(&site.restore("new", &["--without-ledger"]), 1, &["changed or forged", &name]);
        assert!(!site.at("new").exists());
        fs::remove_file(file).expect("removed");
    }
    assert_refused(&site.restore("new", &["--ledger", path(&other.ledger())]), 1, &["changed or forged"]);
    fs::write(&real, signature).expect("written back");
    assert_done(&site.restore("new", &["--without-token-key"]), &["1 changes of legal holds"]);
}

#[test]
fn a_hold_in_the_backup_stays_although_its_entry_was_deleted() {
    let site = Site::new();
    let node = site.start("lost");
    let mut alice = Person::log_in(&node, "alice");
    let group = alice.open_group();
    let message = alice.write(&group, "evidence");
    site.back_up(&node);
    for state in ["on", "off", "on"] {
        hold(&node, &group, state);
    }
    site.back_up(&node);
    lose(node);
    fs::remove_file(entry(&site.ledger(), "-held-")).expect("removed");
    assert_done(&site.restore("new", &[]), &[]);
    assert_eq!(Person::log_in(&site.start("new"), "alice").ask("DELETE", &message, None).0, 403);
}

#[test]
fn a_restore_repeats_the_erasure_of_the_user_of_a_backend_only_in_its_tenant() {
    let site = Site::new();
    let node = site.start("lost");
    let erasure = "/v1/service/users/sub:ann/erasure";
    let device = json!({"subject": "ann", "device": "0000000000000001"});
    let backend =
        |node: &Node, tenant: &str| minted(&node.websocket(), &node.data, &["--service=shop", tenant]);
    let tenants = ["--tenant=7", "--tenant=8"].map(|tenant| {
        let token = backend(&node, tenant).must("POST", "/v1/service/tokens", device.clone());
        let mut ann = Person::connect(&node.websocket(), text(&token["access_token"]));
        let group = ann.must("POST", "/v1/channels", json!({"class": "group", "members": ["sub:ben"]}));
        let group = format!("/v1/channels/{}", text(&group["id"]));
        ann.write(&group, "of ann");
        (tenant, group)
    });
    site.back_up(&node);
    backend(&node, "--tenant=7").must("POST", erasure, Value::Null);
    lose(node);
    assert_done(&site.restore("new", &["--keep-logins"]), &["repeating 1 erasures"]);
    let node = site.start("new");
    let kept = tenants.each_ref().map(|(tenant, group)| has(&mut backend(&node, tenant), group, "of ann"));
    assert_eq!(kept, [false, true]);
    let mut own = backend(&node, "--tenant=7");
    wait("the job has finished", || (own.get(erasure)["state"] == "erased").then_some(()));
    let mint = |(tenant, _): (&str, String)| {
        backend(&node, tenant).status("POST", "/v1/service/tokens", device.clone())
    };
    assert_eq!(tenants.map(mint), [403, 200]);
}

#[test]
fn a_second_loss_before_a_new_backup_brings_no_one_back() {
    let site = Site::new();
    let node = site.start("lost");
    let names = ["bob", "carol", "dave", "alice"];
    let [mut bob, ..] = names.map(|name| Person::log_in(&node, name));
    site.back_up(&node);
    leave(&mut bob);
    lose(node);
    assert_done(&site.restore("second", &[]), &["repeating 1 erasures"]);
    let node = site.start("second");
    let epoch = rig::status(&node.ops()).expect("it answers")["epoch"].to_string();
    leave(&mut Person::log_in(&node, "carol"));
    assert_done(&node.operate(&["confirm-restore"]), &["the restore is confirmed\n"]);
    leave(&mut Person::log_in(&node, "dave"));
    lose(node);

    assert_refused(&site.restore("third", &[]), 1, &[&format!("--successor {epoch}")]);
    assert!(!site.at("third").exists());
    assert_done(&site.restore("original", &["--drill", &epoch]), &["repeating 1 erasures"]);
    assert_done(&site.restore("third", &["--successor", &epoch]), &["repeating 3 erasures"]);
    let node = site.start("third");
    assert_eq!(names.map(|name| log_in_status(&node, name)), [401, 401, 401, 200]);
}

#[test]
fn a_ledger_that_was_away_is_reported_and_gets_what_it_has_missed() {
    let site = Site::new();
    let node = site.start("lost");
    let mut bob = Person::log_in(&node, "bob");
    site.back_up(&node);
    let [series, away] = ["series", "away"].map(|name| site.at(name));
    fs::rename(&series, &away).expect("unmounted");
    leave(&mut bob);
    node.await_headline("a restore would miss erasures");
    fs::rename(&away, &series).expect("mounted");
    await_entry(&site.ledger());
    lose(node);
    assert_done(&site.restore("new", &[]), &["repeating 1 erasures"]);
}

#[test]
fn a_node_that_does_not_see_the_backup_uses_a_store_of_files_outside_its_data_directory() {
    let site = Site::new();
    let open = |node: &Node| node.post("/ledger", &node.token(), path(&site.at("elsewhere/backup")));
    let refused = open(&site.start("alone"));
    assert!(refused.status == 409 && refused.body.contains("in the data directory"), "{}", refused.body);
    let node = Node::start(&site.at("shared"), &["--accounts-file", path(&site.at("accounts.sqlite"))]);
    let ledger = open(&node).body;
    assert!(ledger.starts_with(path(&site.at("media"))), "{ledger}");
    assert_eq!(open(&node).body, ledger);
    leave(&mut Person::log_in(&node, "bob"));
    await_entry(ledger.as_ref());
}

#[test]
fn neither_the_erasures_nor_the_tokens_of_a_drill_reach_the_live_cluster() {
    let site = Site::new();
    let live = site.start("live");
    let mut alice = Person::log_in(&live, "alice");
    let group = alice.open_group();
    site.back_up(&live);
    let ledger = rig::contents(&site.ledger());
    assert_done(&site.restore("drill", &[]), &["keys restored"]);
    let drill = site.start("drill");
    let mut copy = Person::log_in(&drill, "alice");
    let at_live = |token: &str| Person::connect(&live.websocket(), token).ask("GET", "/v1/channels", None).0;
    assert_eq!([at_live(&alice.token), at_live(&copy.token)], [200, 401]);
    hold(&drill, &group, "on");
    leave(&mut copy);
    assert_eq!(rig::contents(&site.ledger()), ledger);

    // A drill that is confirmed by mistake does not change a restore either.
    assert_done(&drill.operate(&["confirm-restore"]), &[]);
    site.back_up(&live);
    assert_done(&site.restore("new", &[]), &[]);
    assert_eq!(log_in_status(&site.start("new"), "alice"), 200);
}

#[test]
fn a_restored_cluster_deletes_nothing_by_retention_until_the_confirmation() {
    let site = Site::new();
    let node = site.start("lost");
    let [mut alice, mut bob, _] = ["alice", "bob", "carol"].map(|name| Person::log_in(&node, name));
    let group = alice.open_group();
    bob.set_membership("PUT", &group);
    bob.write(&group, "of bob");
    alice.write(&group, "keepsake");
    site.back_up(&node);
    leave(&mut bob);
    lose(node);

    let [series, secret, dir] = ["series", "secret", "cluster"].map(|name| site.at(name));
    let layout = Layout::new(&dir, 3);
    let nodes = layout.await_restore(|| {
        let said = layout.restore(&layout.ops, &[path(&series), "--secret", path(&secret)]);
        assert_done(&said, &["repeating 1 erasures", "until you run `throng confirm-restore`"]);
    });
    nodes[1].await_headline("Retention deletes nothing until the restore is confirmed");
    let mut alice = Person::log_in(&nodes[2], "alice");
    assert!(!has(&mut alice, &group, "of bob"));
    assert_done(&nodes[0].operate(&["user", "retention", "--keep=1s", "--channel", id_of(&group)]), &[]);
    assert_done(&nodes[0].operate(&["user", "erase", "carol", "--yes"]), &[]); // this job outlasts a turn of the rule
    assert!(has(&mut alice, &group, "keepsake"));
    assert_done(&nodes[0].operate(&["confirm-restore"]), &["retention applies again"]);
    wait("the rule runs", || (!has(&mut alice, &group, "keepsake")).then_some(()));
    for node in &nodes {
        wait("the page has no such note", || {
            let page: Value = throng_rig::http::poll(node.ops(), "/overview")?;
            (!page["diagnosis"].to_string().contains("confirm-restore")).then_some(())
        });
    }
}

#[test]
fn the_retention_in_the_settings_of_a_restored_node_waits_too() {
    let site = Site::new();
    let node = site.start("lost");
    let [mut alice, _] = ["alice", "bob"].map(|name| Person::log_in(&node, name));
    let group = alice.open_group();
    alice.write(&group, "keepsake");
    alice.write(&group, "newest");
    site.back_up(&node);
    lose(node);
    assert_done(&site.restore("new", &[]), &[]);
    let settings = site.at("throng.toml");
    fs::write(&settings, "[retention]\nopen_events = 1\n").expect("written");
    let node = Node::start(&site.at("new"), &["--config", path(&settings)]);
    let mut alice = Person::log_in(&node, "alice");
    assert_done(&node.operate(&["user", "erase", "bob", "--yes"]), &[]); // this job outlasts a round of retention
    assert!(has(&mut alice, &group, "keepsake"));
    assert_done(&node.operate(&["confirm-restore"]), &["the restore is confirmed"]);
    wait("retention runs", || (!has(&mut alice, &group, "keepsake")).then_some(()));
}
