//! Names sets of shards for an operator.

use std::collections::BTreeSet;

/// How many ranges of shards a clause names.
const RANGES_MAX: usize = 8;

/// Adds the groups concerned to a reason. In a cluster with `shards` shards, that number stands for the metadata.
pub fn clause(reason: &str, concerned: &BTreeSet<u32>, shards: u32) -> String {
    let numbers: Vec<u32> = concerned.range(..shards).copied().collect();
    let runs: Vec<&[u32]> = numbers.chunk_by(|before, next| before + 1 == *next).collect();
    let range = |run: &[u32]| match run {
        [first, .., last] => format!("{first}-{last}"),
        single => single[0].to_string(),
    };
    let mut ranges: Vec<String> = runs.iter().copied().take(RANGES_MAX).map(range).collect();
    ranges.extend((runs.len() > RANGES_MAX).then(|| "…".to_owned()));
    let mut groups = match numbers.len() {
        0 => Vec::new(),
        1 => vec![format!("shard {}", numbers[0])],
        _ => vec![format!("shards {}", ranges.join(", "))],
    };
    groups.extend(concerned.contains(&shards).then(|| "the metadata".to_owned()));
    if groups.is_empty() { reason.to_owned() } else { format!("{reason} ({})", groups.join(" and ")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_are_named_in_ranges() {
        let said = |numbers: &[u32]| clause("late", &numbers.iter().copied().collect(), 32);
        assert_eq!(said(&[]), "late");
        assert_eq!(said(&[7]), "late (shard 7)");
        assert_eq!(said(&[32]), "late (the metadata)");
        assert_eq!(said(&[0, 1, 2, 5, 30, 31, 32]), "late (shards 0-2, 5, 30-31 and the metadata)");
        let scattered = said(&[0, 2, 4, 6, 8, 10, 12, 14, 16]);
        assert_eq!(scattered, "late (shards 0, 2, 4, 6, 8, 10, 12, 14, …)");
    }
}
