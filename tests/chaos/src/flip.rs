//! Flips bits in, or truncates, every kind of file of one node out of three (a minority). The file is damaged while
//! the node is stopped. When it starts again, the node may refuse, or exit when it finds the damage. If it serves
//! clients, everything must be correct: all histories are read from its own replica (freshness `stale`) and compared
//! with the leaders' earlier answers.
//!
//! After each case, the data directory is restored from a copy. A copy of the log is only valid if nothing is
//! appended while the damaged node runs. So there is no load, the copy is made when the node is up to date, and the
//! node never runs for longer than [`LIFE`], because leadership only moves to a node that has been stable for two
//! seconds. If a verdict takes longer, the case is repeated. At the end, the node runs from the copy, another one is
//! killed, and everything must still be readable.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, ensure};
use serde_json::json;
use throng_rig::tally::Tally;
use throng_rig::wait::wait;
use throng_rig::{file, process, results};

use super::cluster::{Cluster, HEALTHY_MAX, NODES, SHARDS};
use super::load::write_history;
use super::{Extent, Programs, Rng};

const VICTIM: usize = NODES - 1;
const PAIRS: &str = "40";
const RUN_ID: &str = "flip";

/// A damaged node is killed after this time, even without a verdict.
const LIFE: Duration = Duration::from_millis(1_800);

/// Number of attempts to get a verdict.
const TRIES: usize = 8;

/// Time limit for a healthy replica to catch up.
const CAUGHT_UP_MAX: Duration = Duration::from_secs(20);

/// The result of a damaged file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fate {
    /// The node did not start.
    Refused,
    /// The node started, but exited or refused to answer when it found the damage.
    Left,
    /// The node serves the correct data.
    Harmless,
    /// The node serves wrong data.
    Wrong,
}

/// A damaged file.
struct Damage {
    kind: &'static str,
    /// Path relative to the data directory.
    file: PathBuf,
    at: u64,
    /// The bit to flip, or `None` to truncate the file.
    bit: Option<u64>,
    used: u64,
}

impl Damage {
    fn op(&self) -> &'static str {
        if self.bit.is_some() { "bit flip" } else { "truncation" }
    }
}

struct Bench {
    cluster: Cluster,
    loadgen: PathBuf,
    golden: PathBuf,
    /// The summary that every healthy replica must produce.
    truth: String,
}

/// `./x chaos flip`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    let programs = Programs::build()?;
    println!("chaos: {} damages, seed {}", options.count, options.seed);
    let mut bench = Bench::prepare(&programs.throng, &programs.loadgen)?;
    let mut rng = Rng(options.seed);
    let begin = Instant::now();
    let mut fates: BTreeMap<(&'static str, &'static str), [usize; 4]> = BTreeMap::new();
    let mut wrong = Vec::new();
    let mut deleted = Vec::new();
    for number in 1..=options.count {
        let damage = bench.draw(&mut rng)?;
        let (fate, words) = bench.verdict(&damage)?;
        let file = damage.file.display();
        let op = damage.op();
        let told = format!("{file}, {op} at {} of {}: {fate:?}: {words}", damage.at, damage.used);
        println!("chaos: damage {number:>4}: {told}");
        fates.entry((damage.kind, op)).or_default()[fate as usize] += 1;
        if fate == Fate::Wrong {
            wrong.push(told.clone());
        }
        if fate == Fate::Refused {
            deleted.extend(bench.missing()?.into_iter().map(|file| format!("{told}: {file} is gone")));
        }
    }
    let survival = bench.survives();
    let rows: Vec<_> = fates
        .iter()
        .map(|((kind, op), [refused, left, harmless, wrong])| {
            println!("chaos: {kind:<10} {op:<10} {refused:>4} refused {left:>4} left {harmless:>4} harmless {wrong:>4} WRONG");
            json!({ "file": kind, "damage": op, "refused": refused, "left": left, "harmless": harmless, "wrong": wrong })
        })
        .collect();
    deleted.iter().for_each(|gone| println!("chaos: {gone}"));
    if let Err(reason) = &survival {
        println!("chaos: {reason:#}");
    }
    if options.keeps {
        results::write(
            "flip",
            json!({
                "seed": options.seed, "built_from": programs.commit, "damages": options.count, "seconds": begin.elapsed().as_secs(), "fates": rows,
                "wrong": wrong, "deleted": deleted,
                "cluster": survival.as_ref().err().map(|reason| format!("{reason:#}")),
            }),
        )?;
    }
    let mut tally = Tally::one(wrong.is_empty());
    tally += Tally::one(deleted.is_empty());
    tally += Tally::one(survival.is_ok());
    Ok(tally)
}

impl Bench {
    /// Starts a cluster and creates a history with all kinds of files. Then stops the victim abruptly and copies its
    /// directory.
    fn prepare(throng: &Path, loadgen: &Path) -> Result<Self> {
        let cluster = Cluster::start(throng)?;
        let words = ["--messages", "12000", "--rate", "3000", "--body", "1024", "--dup", "2"];
        write_history(loadgen, &cluster, PAIRS, RUN_ID, &words)?;
        let golden = cluster.folder.join("golden");
        let mut bench = Self { cluster, loadgen: loadgen.to_owned(), golden, truth: String::new() };
        bench.truth = bench.read(0, false).context("the histories cannot be read")?;
        println!("chaos: {}", bench.truth);
        for _ in 0..TRIES {
            // A clean stop flushes the state and hands over leadership. The node then fetches the entries that this
            // appended.
            bench.cluster.stop(VICTIM)?;
            wait("leaders of all shards", HEALTHY_MAX, || {
                bench.cluster.serving().iter().sum::<usize>() == SHARDS
            })?;
            let born = Instant::now();
            bench.cluster.spawn(VICTIM)?;
            let caught_up = wait("the node has everything", LIFE, || bench.has_everything()).is_ok();
            if caught_up && born.elapsed() < LIFE {
                bench.cluster.kill(&[VICTIM])?;
                copy(&bench.cluster.nodes[VICTIM].data, &bench.golden)?;
                return Ok(bench);
            }
        }
        Err(anyhow!("the machine is too slow: a node cannot catch up between two leadership transfers"))
    }

    /// Whether the victim has applied the same entries as the others.
    fn has_everything(&self) -> bool {
        let applied = |node| Some(self.cluster.router(node)?.shard_leader_term_applied);
        let (Some(own), Some(a), Some(b)) = (applied(VICTIM), applied(0), applied(1)) else { return false };
        own.len() == SHARDS && (0..SHARDS).all(|shard| own[shard].2 >= a[shard].2.max(b[shard].2))
    }

    /// Reads all histories from a node and returns the summary line, or `None` if some of them could not be read.
    fn read(&self, node: usize, stale: bool) -> Option<String> {
        let mut command = Command::new(&self.loadgen);
        command.args(["run", "readback", "--quiet", "--pairs", PAIRS, "--run-id", RUN_ID, "--within", "1s"]);
        command.args(["--connect-timeout", "1s"]);
        command.args(self.cluster.target(node));
        if stale {
            command.arg("--stale");
        }
        let output = command.output().ok()?;
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        text.lines().find(|line| line.starts_with("readback: ")).map(str::to_owned)
    }

    /// Chooses a file and how to damage it.
    fn draw(&self, rng: &mut Rng) -> Result<Damage> {
        let files = files(&self.golden)?;
        let mut kinds: Vec<&'static str> = files.iter().map(|(kind, _)| *kind).collect();
        kinds.sort_unstable();
        kinds.dedup();
        // Prefer the log and the tables, because their contents must not be lost. The small files are still damaged
        // often enough.
        let kind = match rng.below(10) {
            0..3 => "log",
            3..6 => "table",
            _ => kinds[rng.below(kinds.len() as u64) as usize],
        };
        let of_kind: Vec<&PathBuf> =
            files.iter().filter(|(known, _)| *known == kind).map(|(_, file)| file).collect();
        let file = of_kind[rng.below(of_kind.len() as u64) as usize].clone();
        let used = used_bytes(&file)?.max(1);
        let at = rng.below(used);
        let bit = rng.below(8);
        let bit = (rng.below(4) != 0).then_some(bit);
        let file = file.strip_prefix(&self.golden)?.to_owned();
        Ok(Damage { kind, file, at, bit, used })
    }

    /// Restores the victim's directory and applies the damage.
    fn apply(&self, damage: &Damage) -> Result<()> {
        let data = &self.cluster.nodes[VICTIM].data;
        copy(&self.golden, data)?;
        file::at(data.join(&damage.file), |target| {
            let open = File::options().read(true).write(true).open(target)?;
            let Some(bit) = damage.bit else { return open.set_len(damage.at) };
            let mut byte = [0u8];
            open.read_exact_at(&mut byte, damage.at)?;
            open.write_all_at(&[byte[0] ^ (1 << bit)], damage.at)
        })
    }

    fn verdict(&mut self, damage: &Damage) -> Result<(Fate, String)> {
        for _ in 0..TRIES {
            self.apply(damage)?;
            if let Some(verdict) = self.judge()? {
                return Ok(verdict);
            }
        }
        Err(anyhow!("no verdict within {LIFE:?} in {TRIES} tries: {}", damage.file.display()))
    }

    /// Starts the damaged node and returns the result, or `None` if it took too long. The node is stopped afterwards.
    fn judge(&mut self) -> Result<Option<(Fate, String)>> {
        // Only the log of this start counts. This fails if there is no log yet.
        let _ = fs::remove_file(self.cluster.log_path(VICTIM));
        let born = Instant::now();
        self.cluster.spawn(VICTIM)?;
        let mut verdict = None;
        while verdict.is_none() && born.elapsed() < LIFE {
            let is_up = self.cluster.status(VICTIM).is_some();
            // A replica that lost the end of its log is behind until the leaders have sent it again.
            let read = if is_up { self.read(VICTIM, true) } else { None };
            if let Some(status) = self.cluster.ended(VICTIM) {
                let words = self.cluster.last_log_line(VICTIM);
                // The node had opened its state store, and found the damage when it read the block. Before that, the
                // store may have merged intact tables and deleted the old ones.
                let was_open = is_up || words.starts_with("throng: state store: ");
                let fate = if was_open { Fate::Left } else { Fate::Refused };
                return Ok(Some((fate, format!("{status}: {words}"))));
            }
            verdict = match read {
                Some(line) if line == self.truth => Some((Fate::Harmless, "serves the same".to_owned())),
                // Everything was read, but the events are different (and not just fewer).
                Some(line) if events(&line) >= events(&self.truth) => Some((Fate::Wrong, line)),
                _ => None,
            };
            thread::sleep(Duration::from_millis(10));
        }
        self.cluster.kill(&[VICTIM])?;
        Ok(verdict)
    }

    /// The victim's files that have disappeared. Damage must never lead to deleted files.
    fn missing(&self) -> Result<Vec<String>> {
        let data = &self.cluster.nodes[VICTIM].data;
        let kept = |kind: &str| matches!(kind, "log" | "table" | "format");
        let gone = files(&self.golden)?.into_iter().filter(|(kind, _)| kept(kind)).filter_map(|(_, file)| {
            let relative = file.strip_prefix(&self.golden).ok()?.to_owned();
            (!data.join(&relative).exists()).then(|| relative.display().to_string())
        });
        Ok(gone.collect())
    }

    /// Starts the undamaged victim, kills another node, and checks that everything is readable.
    fn survives(&mut self) -> Result<()> {
        copy(&self.golden, &self.cluster.nodes[VICTIM].data)?;
        self.cluster.spawn(VICTIM)?;
        self.cluster.wait_healthy()?;
        thread::sleep(Duration::from_secs(1));
        self.cluster.kill(&[0])?;
        for reader in [1, VICTIM] {
            let begin = Instant::now();
            while self.read(reader, false).as_ref() != Some(&self.truth) {
                ensure!(
                    begin.elapsed() <= CAUGHT_UP_MAX,
                    "node {} does not read what was there before",
                    reader + 1
                );
                thread::sleep(Duration::from_millis(200));
            }
        }
        Ok(())
    }
}

/// Number of events in a readback summary.
fn events(line: &str) -> u64 {
    let before = line.split(" events").next().and_then(|text| text.rsplit(' ').next());
    before.and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// Replaces a directory with a copy of another one. Sparse files stay sparse.
fn copy(from: &Path, to: &Path) -> Result<()> {
    if to.exists() {
        fs::remove_dir_all(to).with_context(|| to.display().to_string())?;
    }
    process::run(Command::new("cp").args(["-a", "--sparse=always"]).arg(from).arg(to))
}

/// All files with content, and their kinds. The reserve is skipped, because it only takes up space.
fn files(root: &Path) -> Result<Vec<(&'static str, PathBuf)>> {
    let has_content = |path: &PathBuf| path.metadata().is_ok_and(|data| !data.is_dir() && data.len() > 0);
    let paths = file::tree(root)?.into_iter().filter(|path| !path.ends_with("RESERVE") && has_content(path));
    let mut found: Vec<_> = paths.map(|path| (kind(&path, root), path)).collect();
    found.sort();
    Ok(found)
}

fn kind(path: &Path, root: &Path) -> &'static str {
    let name = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
    let is_state = path.strip_prefix(root).is_ok_and(|path| path.starts_with("state"));
    match name.as_str() {
        "FORMAT" => "format",
        "CURRENT" => "current",
        "IDENTITY" => "identity",
        name if name.starts_with("audit") => "other",
        name if name.starts_with("MANIFEST") => "manifest",
        name if name.starts_with("OPTIONS") => "options",
        name if name.ends_with(".sst") => "table",
        name if name.starts_with("LOG") => "diary",
        name if name.ends_with(".log") && !is_state => "log",
        name if name.ends_with(".log") => "wal",
        _ => "other",
    }
}

/// Number of bytes up to the last one that is not zero. The preallocated space after it is unused.
fn used_bytes(file: &Path) -> Result<u64> {
    let bytes = fs::read(file).with_context(|| file.display().to_string())?;
    // Byte by byte, a debug build needs seconds for the zeros of a log segment.
    let zeros = [0; 4096];
    let unused: usize =
        bytes.rchunks_exact(zeros.len()).take_while(|block| *block == zeros).map(<[u8]>::len).sum();
    Ok(bytes[..bytes.len() - unused].iter().rposition(|byte| *byte != 0).map_or(0, |last| last as u64 + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_readback_reports_the_number_of_events() {
        assert_eq!(events("readback: 40 of 40 channels, 12080 events, digest bc440d7ba83ad3ab"), 12_080);
        assert_eq!(events("nothing"), 0);
    }

    #[test]
    fn every_file_has_its_kind() {
        let root = Path::new("/data");
        let of = |path: &str| kind(&root.join(path), root);
        assert_eq!(
            (of("log/0000000001.log"), of("state/000008.log"), of("state/LOG.old.1")),
            ("log", "wal", "diary")
        );
        assert_eq!(
            (of("state/000022.sst"), of("state/MANIFEST-000009"), of("FORMAT")),
            ("table", "manifest", "format")
        );
        assert_eq!(
            (of("state/OPTIONS-000011"), of("state/CURRENT"), of("cluster.id")),
            ("options", "current", "other")
        );
        assert_eq!(of("audit.log"), "other");
    }
}
