//! Checks that `throng-features` asks for every feature that the workspace and its tests use.

use std::collections::BTreeSet;

use anyhow::Result;
use throng_rig::process::{cargo, output_of};
use throng_rig::programs::FEATURES;

use super::Breaches;
use super::metadata::Metadata;

/// Compares the packages and features that cargo resolves for both selections.
pub(crate) fn check(metadata: &Metadata) -> Result<Breaches> {
    let tree = |selection: &[&str]| {
        output_of(
            cargo()
                .args(["tree", "--locked", "--quiet", "--prefix=none", "--format={p} [{f}]"])
                .args(selection),
        )
    };
    let is_member =
        |name: &str| metadata.packages.iter().any(|package| package.member && package.name == name);
    Ok(compare(&tree(&["--workspace"])?, &tree(&["--package", FEATURES])?, is_member))
}

fn compare(workspace: &str, features: &str, is_member: impl Fn(&str) -> bool) -> Breaches {
    let lines = |tree| BTreeSet::from_iter(str::lines(tree).map(|line| line.trim_end_matches(" (*)")));
    // A member without features is always the same, and programs cannot be dependencies.
    let matters = |line: &&&str| match line.split_once(' ') {
        Some((name, rest)) => !(is_member(name) && rest.ends_with("[]")),
        None => false,
    };
    let breach = |line| {
        format!("xtask/features/Cargo.toml does not lead to {line}; add it, or the crate that uses it")
    };
    lines(workspace).difference(&lines(features)).filter(matters).map(breach).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_package_or_feature_is_a_breach() {
        let workspace = "program v1 []\nserde v1 [rc,std]\n\nlibc v1 []\nserde v1 [rc,std] (*)\n";
        let breaches = |features| compare(workspace, features, |name| name == "program").len();
        assert_eq!(breaches("libc v1 []\nserde v1 [rc,std]\n"), 0);
        assert_eq!(breaches("libc v1 []\nserde v1 [std]\n"), 1);
        assert_eq!(breaches("serde v1 [rc,std]\n"), 1);
    }
}
