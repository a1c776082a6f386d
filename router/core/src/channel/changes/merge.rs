//! Reading a range of rows of which some have changed in memory.

use crate::fatal::Fatal;

/// The first `limit` rows of a range, in the order of their keys. The work follows `limit`, and not the size of the range.
///
/// `recent` has the rows in memory, with `None` for those that were removed. `stored` reads at most the given number of rows
/// from the state store: the first ones of the range, or those after a key.
pub(super) fn first_rows<K: Ord + Copy, T>(
    recent: impl Iterator<Item = (K, Option<T>)>,
    mut stored: impl FnMut(Option<K>, usize) -> Result<Vec<(K, T)>, Fatal>,
    limit: usize,
) -> Result<Vec<(K, T)>, Fatal> {
    let mut recent = recent.peekable();
    let mut found = Vec::new();
    let mut after = None;
    while found.len() < limit {
        let wanted = limit - found.len();
        let rows = stored(after, wanted)?;
        after = rows.get(wanted - 1).map(|(key, _)| *key);
        let is_last_scan = after.is_none();
        let mut rows = rows.into_iter().peekable();
        while found.len() < limit {
            let is_next = |(key, _): &(K, _)| rows.peek().map_or(is_last_scan, |(other, _)| key <= other);
            if let Some((key, value)) = recent.next_if(is_next) {
                rows.next_if(|(outdated, _)| *outdated == key);
                found.extend(value.map(|value| (key, value)));
            } else if let Some(row) = rows.next() {
                found.push(row);
            } else {
                break;
            }
        }
        if is_last_scan {
            break;
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::collection::btree_map;
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn rows_in_memory_replace_stored_ones_and_none_is_read_beyond_the_limit(
            stored in btree_map(0..40u8, any::<u8>(), 0..30),
            recent in btree_map(0..40u8, any::<Option<u8>>(), 0..30),
            limit in 0..20usize,
        ) {
            let mut all: BTreeMap<u8, Option<u8>> = stored.iter().map(|(key, value)| (*key, Some(*value))).collect();
            all.extend(&recent);
            let wanted: Vec<_> = all.into_iter().filter_map(|(key, value)| Some((key, value?))).take(limit).collect();
            let scan = |after: Option<u8>, count: usize| {
                let rows = stored.range(after.map_or(0, |key| key + 1)..).take(count);
                Ok(rows.map(|(key, value)| (*key, *value)).collect())
            };
            let mut taken = 0;
            let counted = recent.iter().map(|(key, value)| (*key, *value)).inspect(|(_, value)| taken += usize::from(value.is_some()));
            prop_assert_eq!(first_rows(counted, scan, limit).expect("memory does not fail"), wanted);
            prop_assert!(taken <= limit + 1);
        }
    }
}
