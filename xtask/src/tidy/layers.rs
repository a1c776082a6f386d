//! Which crate may depend on which. The tables define the architecture, and `docs/ARCHITECTURE.md` explains them.

use std::collections::{BTreeMap, BTreeSet};

use throng_rig::programs::FEATURES;

use super::Breaches;
use super::metadata::{Metadata, Package};

/// The crates of the workspace, and the workspace crates that each may depend on. Dev-dependencies are not
/// restricted.
const LAYERS: &[(&str, &[&str])] = &[
    // The base crate, and the pure cores in their order.
    ("throng-base", &[]),
    ("throng-wire", &["throng-base"]),
    ("throng-wire-json", &["throng-wire"]),
    ("throng-ws", &["throng-base"]),
    ("throng-storage-core", &["throng-base", "throng-wire", "throng-ws"]),
    ("throng-router-core", &["throng-base", "throng-wire", "throng-ws", "throng-storage-core"]),
    ("throng-gateway-core", &["throng-base", "throng-wire", "throng-wire-json", "throng-ws"]),
    ("throng-client-core", &["throng-base", "throng-wire", "throng-ws"]),
    ("throng-mls", &["throng-wire", "throng-search-core"]),
    ("throng-api-core", &["throng-base", "throng-wire", "throng-search-core"]),
    ("throng-push-core", &["throng-base", "throng-wire"]),
    ("throng-search-core", &["throng-wire"]),
    ("throng-video", &[]),
    // Drivers may use their own core and the base crate.
    ("throng-quinn-proto", &[]),
    ("throng-runtime", &["throng-base", "throng-wire", "throng-quinn-proto"]),
    ("throng-storage", &["throng-base", "throng-wire", "throng-ws", "throng-runtime", "throng-storage-core"]),
    (
        "throng-router",
        &[
            "throng-base",
            "throng-wire",
            "throng-ws",
            "throng-runtime",
            "throng-storage-core",
            "throng-storage",
            "throng-router-core",
        ],
    ),
    ("throng-gateway", &["throng-base", "throng-wire", "throng-ws", "throng-runtime", "throng-gateway-core"]),
    (
        "throng-client",
        &[
            "throng-base",
            "throng-wire",
            "throng-ws",
            "throng-runtime",
            "throng-client-core",
            "throng-mls",
            "throng-video",
        ],
    ),
    ("throng-wasm", &["throng-wire", "throng-search-core", "throng-mls"]),
    ("throng-media", &["throng-wire", "throng-runtime", "throng-video"]),
    ("throng-photo", &[]),
    ("throng-mail", &[]),
    ("throng-outbound", &[]),
    ("throng-database", &["throng-wire", "throng-runtime", "throng-api-core"]),
    (
        "throng-api",
        &[
            "throng-base",
            "throng-wire",
            "throng-wire-json",
            "throng-runtime",
            "throng-api-core",
            "throng-database",
            "throng-mail",
            "throng-media",
            "throng-outbound",
            "throng-push",
            "throng-search-core",
        ],
    ),
    ("throng-push", &["throng-base", "throng-wire", "throng-runtime", "throng-push-core", "throng-outbound"]),
    // The parts of a node that are not on the path of a message.
    ("throng-ops", &[]),
    ("throng-embed", &[]),
    ("throng-acme", &["throng-runtime", "throng-gateway"]),
    (
        "throng-search",
        &[
            "throng-wire",
            "throng-runtime",
            "throng-storage-core",
            "throng-storage",
            "throng-router-core",
            "throng-search-core",
            "throng-ops",
        ],
    ),
    ("throng-tokens", &["throng-wire", "throng-runtime", "throng-gateway-core", "throng-client"]),
    (
        "throng-observability",
        &[
            "throng-base",
            "throng-wire",
            "throng-runtime",
            "throng-storage-core",
            "throng-storage",
            "throng-router-core",
            "throng-router",
            "throng-gateway-core",
            "throng-gateway",
            "throng-client",
            "throng-database",
            "throng-outbound",
            "throng-push",
            "throng-ops",
            "throng-acme",
            "throng-tokens",
        ],
    ),
    // Programs.
    ("throng-push-service", &[]),
    (
        "throng-node",
        &[
            "throng-base",
            "throng-wire",
            "throng-ws",
            "throng-runtime",
            "throng-storage-core",
            "throng-storage",
            "throng-router-core",
            "throng-router",
            "throng-gateway-core",
            "throng-gateway",
            "throng-client-core",
            "throng-client",
            "throng-api-core",
            "throng-api",
            "throng-database",
            "throng-mail",
            "throng-media",
            "throng-photo",
            "throng-push-core",
            "throng-outbound",
            "throng-push",
            "throng-search",
            "throng-ops",
            "throng-embed",
            "throng-acme",
            "throng-tokens",
            "throng-observability",
        ],
    ),
    (
        "throng-loadgen",
        &[
            "throng-base",
            "throng-wire",
            "throng-ws",
            "throng-runtime",
            "throng-client-core",
            "throng-client",
            "throng-ops",
        ],
    ),
    // The simulator combines cores and never uses a driver.
    (
        "throng-sim",
        &[
            "throng-base",
            "throng-wire",
            "throng-ws",
            "throng-storage-core",
            "throng-router-core",
            "throng-gateway-core",
            "throng-client-core",
            "throng-mls",
        ],
    ),
    (
        "throng-benches",
        &[
            "throng-base",
            "throng-wire",
            "throng-ws",
            "throng-runtime",
            "throng-storage-core",
            "throng-router-core",
            "throng-gateway-core",
            "throng-client-core",
        ],
    ),
    // Writes a data directory with the real machines, and reads it through a node.
    (
        "throng-reads",
        &[
            "throng-base",
            "throng-wire",
            "throng-runtime",
            "throng-storage-core",
            "throng-storage",
            "throng-router-core",
            "throng-client",
        ],
    ),
    // A node without sockets, for the recorded disk.
    (
        "throng-power",
        &[
            "throng-base",
            "throng-wire",
            "throng-runtime",
            "throng-storage-core",
            "throng-storage",
            "throng-router-core",
        ],
    ),
    // `./x` builds these before each command, so they use no crate of the server except its messages.
    ("throng-rig", &["throng-ops"]),
    ("throng-chaos", &["throng-ops", "throng-rig"]),
    ("throng-conformance", &["throng-rig"]),
    ("throng-power-guest", &["throng-rig"]),
    ("throng-system-benches", &["throng-rig"]),
    (
        "xtask",
        &["throng-rig", "throng-chaos", "throng-conformance", "throng-power-guest", "throng-system-benches"],
    ),
];

/// External crates that a pure crate may use: codecs and hashes, but nothing that uses clocks, sockets or threads.
/// All may use `thiserror`.
const PURE: &[(&str, &[&str])] = &[
    ("throng-base", &[]),
    ("throng-ws", &["bytes", "ring", "sha1"]),
    ("throng-wire", &["bytes", "prost", "sha2"]),
    ("throng-wire-json", &["base64", "bytes", "serde_json"]),
    ("throng-storage-core", &["bytes", "prost", "raft", "protobuf", "slog", "crc32c"]),
    ("throng-router-core", &["bytes", "crc32c", "ring", "zstd"]),
    ("throng-gateway-core", &["bytes"]),
    ("throng-client-core", &["bytes"]),
    ("throng-push-core", &["base64", "ring", "serde_json"]),
    (
        "throng-api-core",
        &[
            "base64",
            "encoding_rs",
            "html5gum",
            "linkify",
            "mime",
            "percent-encoding",
            "ring",
            "serde_json",
            "unicode-normalization",
            "url",
        ],
    ),
    ("throng-search-core", &["unicode-normalization"]),
    ("throng-video", &["bytes"]),
];

/// Programs that must not depend on RocksDB, because its threads are not deterministic and it takes minutes to build.
const WITHOUT_ROCKSDB: &[&str] = &["throng-sim", "throng-benches", "throng-loadgen", "xtask"];
const ROCKSDB: &str = "librocksdb-sys";

/// Checks the tables above against cargo's metadata of the workspace.
pub(crate) fn check(metadata: &Metadata) -> Breaches {
    let members = metadata.packages.iter().filter(|package| package.member);
    let workspace = members.map(|package| (package.name.clone(), names_used(package))).collect();
    let mut breaches = breaches_of(&workspace);
    for name in WITHOUT_ROCKSDB.iter().filter(|name| metadata.reaches(name, ROCKSDB)) {
        breaches.push(format!("{name} links {ROCKSDB}; depend on cores, not on the storage driver"));
    }
    if metadata.reaches("xtask", "tokio") {
        breaches.push("xtask links tokio; every `./x` builds it first, so keep it light".into());
    }
    breaches
}

/// Names of the packages in use. Dev-dependencies are not restricted, so tests may use any crate.
fn names_used(package: &Package) -> BTreeSet<String> {
    let used = package.dependencies.iter().filter(|dependency| !dependency.for_tests);
    used.map(|dependency| dependency.name.clone()).collect()
}

fn breaches_of(workspace: &BTreeMap<String, BTreeSet<String>>) -> Breaches {
    let mut breaches = Breaches::new();
    for (name, used) in workspace.iter().filter(|(name, _)| *name != FEATURES) {
        let Some((_, allowed)) = LAYERS.iter().find(|(member, _)| member == name) else {
            breaches.push(format!("{name} has no row in xtask/src/tidy/layers.rs; add one"));
            continue;
        };
        let inside = used.iter().filter(|other| workspace.contains_key(*other));
        for other in inside.filter(|other| !allowed.contains(&other.as_str())) {
            breaches.push(format!("{name} may not depend on {other}; move what it needs to a lower layer"));
        }
        let Some((_, allowed)) = PURE.iter().find(|(member, _)| member == name) else { continue };
        let outside = used.iter().filter(|other| !workspace.contains_key(*other) && *other != "thiserror");
        for other in outside.filter(|other| !allowed.contains(&other.as_str())) {
            breaches.push(format!("{name} is pure and may not use {other}; leave that to its driver"));
        }
    }
    breaches
}

#[cfg(test)]
mod tests {
    use super::*;

    fn workspace(rows: &[(&str, &[&str])]) -> BTreeMap<String, BTreeSet<String>> {
        let owned = |used: &&[&str]| used.iter().map(|name| (*name).to_owned()).collect();
        rows.iter().map(|(name, used)| ((*name).to_owned(), owned(used))).collect()
    }

    #[test]
    fn every_row_names_crates_that_have_a_row() {
        for (name, allowed) in LAYERS {
            for other in *allowed {
                assert!(LAYERS.iter().any(|(member, _)| member == other), "{name} allows unknown {other}");
                assert_ne!(name, other);
            }
        }
    }

    #[test]
    fn a_core_may_not_import_a_driver_or_a_clock() {
        let found = breaches_of(&workspace(&[
            ("throng-router-core", &["throng-runtime", "throng-wire", "tokio", "bytes"]),
            ("throng-runtime", &[]),
            ("throng-wire", &[]),
        ]));
        assert_eq!(found.len(), 2, "{found:?}");
        assert!(found[0].contains("throng-runtime"));
        assert!(found[1].contains("tokio"));
    }

    #[test]
    fn a_crate_without_a_row_is_a_breach() {
        assert_eq!(breaches_of(&workspace(&[("throng-new", &[])])).len(), 1);
    }
}
