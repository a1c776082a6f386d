//! `./x chaos`: injects faults into real clusters of real processes under load.
//!
//! ```text
//!   cluster: processes, their ports and folders     load: throng-loadgen, the judge of lost, doubled, skipped
//!        ▲ kill, pause, stop, start                      │ a line per first ack
//!        └──────────── campaign ◄── timeline: since when does every shard take writes again? ◄┘
//! ```
//!
//! A campaign derives all its choices from `--seed` and injects `--count` faults. The default seed is that of
//! [`seed`]. Campaigns have a time limit and clean up after themselves.

mod cluster;
mod disk;
mod disks;
mod dup;
mod empty;
mod end;
mod flip;
mod fsync;
mod grow;
mod kill;
pub mod learner;
mod load;
mod partition;
pub mod prometheus;
mod proxy;
mod recovery;
mod roll;
mod slow;
mod split;
mod timeline;
mod upgrade;

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result};
use throng_rig::file::Folder;
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, THRONG};
use throng_rig::tally::Tally;
use throng_rig::{results, seed};

/// The extent of a campaign.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Extent {
    /// Number of faults to inject.
    count: usize,
    /// Seed for all random choices.
    seed: u64,
    /// Whether to write a result file at the end.
    keeps: bool,
}

/// A campaign: its name, the number of faults in CI and at night, and the function that runs it.
struct Campaign {
    name: &'static str,
    short: usize,
    long: usize,
    run: fn(&Extent) -> Result<Tally>,
}

const CAMPAIGNS: &[Campaign] = &[
    Campaign { name: "kill", short: 12, long: 1_000, run: kill::run },
    Campaign { name: "dup", short: 4, long: 500, run: dup::run },
    Campaign { name: "grow", short: 1, long: 40, run: grow::run },
    Campaign { name: "split", short: 2, long: 40, run: split::run },
    Campaign { name: "empty", short: 3, long: 30, run: empty::run },
    Campaign { name: "roll", short: 1, long: 20, run: roll::run },
    Campaign { name: "partition", short: 4, long: 64, run: partition::run },
    Campaign { name: "flip", short: 12, long: 1_000, run: flip::run },
    Campaign { name: "disk", short: 1, long: 50, run: disk::run },
    Campaign { name: "fsync", short: 2, long: 200, run: fsync::run },
    Campaign { name: "proxy", short: 1_000, long: 10_000, run: proxy::run },
];

/// Campaigns that only run when they are named, because they need minutes of an otherwise idle machine, or a second build.
const BY_NAME: &[Campaign] = &[
    Campaign { name: "slow", short: 3, long: 3, run: slow::run },
    Campaign { name: "upgrade", short: 1, long: 1, run: upgrade::run },
];

/// `./x chaos NAME [--count N] [--seed N]`. Without a name, runs the short forms of all campaigns.
pub fn run(args: &[String]) -> Result<Tally> {
    let Some(name) = args.first().filter(|name| !name.starts_with("--")) else {
        let mut sum = Tally::default();
        for campaign in CAMPAIGNS {
            println!("--- chaos {}", campaign.name);
            sum += (campaign.run)(&options(campaign.short, false, args)?)?;
        }
        return Ok(sum);
    };
    let campaign = find(name)?;
    (campaign.run)(&options(campaign.short, false, &args[1..])?)
}

/// Runs the short forms of a fifth of the campaigns. The seed chooses them.
pub fn some() -> Result<Tally> {
    let seed = seed::get()?;
    let mut sum = Tally::default();
    for campaign in chosen(seed) {
        println!("--- chaos {}", campaign.name);
        sum += (campaign.run)(&options(campaign.short, false, &[])?)?;
    }
    Ok(sum)
}

/// The first campaign is drawn, and every fifth one after it follows.
fn chosen(seed: u64) -> impl Iterator<Item = &'static Campaign> {
    let first = Rng(seed).below(CAMPAIGNS.len() as u64) as usize;
    (0..CAMPAIGNS.len().div_ceil(5)).map(move |number| &CAMPAIGNS[(first + 5 * number) % CAMPAIGNS.len()])
}

/// `./x night NAME [--count N] [--seed N]`: runs the long form and writes a result file.
pub fn night(name: &str, args: &[String]) -> Result<Tally> {
    let campaign = find(name)?;
    (campaign.run)(&options(campaign.long, true, args)?)
}

fn find(name: &str) -> Result<&'static Campaign> {
    let names: Vec<_> = CAMPAIGNS.iter().chain(BY_NAME).map(|campaign| campaign.name).collect();
    let known = CAMPAIGNS.iter().chain(BY_NAME).find(|campaign| campaign.name == name);
    known.with_context(|| format!("no campaign '{name}'; known are {}", names.join(", ")))
}

fn options(count: usize, keeps: bool, args: &[String]) -> Result<Extent> {
    let given = Options::read(args, &["--count", "--seed"])?;
    let count = given.get("--count", count)?.max(1);
    Ok(Extent { count, seed: given.get("--seed", seed::get()?)?, keeps })
}

/// Copies of the programs of a campaign, so that a new build does not change what the campaign restarts.
struct Programs {
    _folder: Folder,
    throng: PathBuf,
    loadgen: PathBuf,
    /// The commit that they were built from.
    commit: String,
}

impl Programs {
    fn build() -> Result<Self> {
        let commit = results::commit()?;
        let built = [THRONG.build()?, LOADGEN.build()?];
        let folder = Folder::new()?;
        let [throng, loadgen] = ["throng", "throng-loadgen"].map(|name| folder.join(name));
        for (from, to) in built.iter().zip([&throng, &loadgen]) {
            fs::copy(from, to).with_context(|| to.display().to_string())?;
        }
        Ok(Self { _folder: folder, throng, loadgen, commit })
    }
}

/// SplitMix64. It is good enough for these choices, and produces the same numbers on every machine.
struct Rng(u64);

impl Rng {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A random number below `n`, which must not be 0.
    fn below(&mut self, n: u64) -> u64 {
        self.next() % n
    }

    /// A random duration between two limits, in whole milliseconds.
    fn pause(&mut self, least_ms: u64, most_ms: u64) -> Duration {
        Duration::from_millis(least_ms + self.below(most_ms - least_ms + 1))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn options_are_read_and_wrong_ones_refused() {
        let words = |text: &str| text.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
        let read = options(5, false, &words("--seed 9 --count 3")).expect("sound");
        assert_eq!((read.count, read.seed), (3, 9));
        assert!(
            options(5, false, &words("--seed")).is_err() && options(5, false, &words("--sed 1")).is_err()
        );
        assert!(find("kill").is_ok() && find("kil").is_err() && find("dup").is_ok());
    }

    #[test]
    fn each_commit_runs_a_fifth_of_the_campaigns_and_all_have_their_turn() {
        let names = |seed| chosen(seed).map(|campaign| campaign.name).collect::<BTreeSet<_>>();
        assert!((0..100).all(|seed| names(seed).len() == CAMPAIGNS.len().div_ceil(5)));
        assert_eq!((0..100).flat_map(names).collect::<BTreeSet<_>>().len(), CAMPAIGNS.len());
    }

    #[test]
    fn the_same_seed_chooses_the_same() {
        let draw = |seed| (0..5).map(|_| Rng(seed).below(1000)).collect::<Vec<_>>();
        assert_eq!(draw(7), draw(7));
        assert_ne!(Rng(7).next(), Rng(8).next());
        assert!((0..99).all(|n| (2..=4).contains(&Rng(n).pause(2, 4).as_millis())));
    }
}
