//! `./x tidy`: checks that the compiler does not do. The message of every rule says what to do instead.

mod circles;
mod claims;
mod features;
mod layers;
mod metadata;
mod planted;
mod rocksdb;
mod rules;
mod sizes;
mod sources;
mod supply;

use std::path::Path;

use anyhow::Result;
use throng_rig::tally::Tally;

pub(crate) use self::rules::{link_targets, normalise};
pub(crate) use self::sizes::functions;
pub(crate) use self::supply::check_licences;

/// A sentence for each violation: `path:line: problem, and what to do instead`.
type Breaches = Vec<String>;

/// Checks every rule in the current directory.
pub(crate) fn run() -> Result<Tally> {
    let root = Path::new(".");
    let sources = sources::read(root)?;
    let metadata = metadata::Metadata::read(root)?;
    let results = [
        ("layers", layers::check(&metadata)),
        ("planted", planted::check(&metadata)),
        ("circles", circles::check(&sources)),
        ("sizes", sizes::check(&sources)),
        ("errors", rules::string_errors(&sources)),
        ("docs", rules::docs(&sources)),
        ("unsafe", rules::unsafe_code(&sources)),
        ("purity", rules::purity(&sources)),
        ("left-overs", rules::left_overs(&sources)),
        ("own paths", rules::machine_paths(&sources)),
        ("links", rules::relative_links(root, &sources)),
        ("node sides", rules::node_sides(&sources)),
        ("protobuf", rules::protobuf_parser(&sources)),
        ("supply", supply::check(root, &metadata)?),
        ("features", features::check(&metadata)?),
        ("rocksdb", rocksdb::check(root)?),
        ("claims", claims::check(root)?),
        ("results", crate::results::check(root)?),
    ];
    let mut sum = Tally::default();
    for (rule, breaches) in &results {
        println!("tidy {rule:<11} {}", if breaches.is_empty() { "ok" } else { "BROKEN" });
        for breach in breaches {
            println!("    {breach}");
        }
        sum += Tally::one(breaches.is_empty());
    }
    Ok(sum)
}
