//! Selects the ids whose names may match a query, by intersecting the ranges of its pieces in the index.
//!
//! The intersection is not left to the database. Its planner cannot estimate these ranges, and a wrong plan compares each
//! Smith with each John. Reading a range as one text costs a fraction of a microsecond for each entry.

use std::collections::HashSet;
use std::ops::Range;

use sqlx::Row;
use throng_api_core::finding::{KeyRange, Query};

use super::parameters::sql;
use crate::Store;
use crate::limits::{CANDIDATES_MAX, NAME_KEYS_PER_ROUND};

/// The id of a user or of a channel has this many hexadecimal digits.
const ID_DIGITS: usize = 32;

/// Distinct ids, the most promising first.
pub(super) struct Candidates {
    pub(super) ids: Vec<String>,
    /// Whether every matching name is among them.
    pub(super) is_complete: bool,
}

/// The first entries of a range.
struct Entries {
    range: KeyRange,
    /// Their ids, without separators.
    ids: String,
    has_ended: bool,
}

impl Entries {
    fn has_all_matches(&self) -> bool {
        self.has_ended && self.range.is_exhaustive
    }
}

impl Store {
    /// Reads more of the ranges in each round, until they leave few candidates, or have `enough` ids in common.
    pub(super) async fn candidates(
        &self,
        scope: &str,
        query: &Query,
        enough: usize,
    ) -> Result<Candidates, sqlx::Error> {
        let unread = |range| Entries { range, ids: String::new(), has_ended: false };
        let mut lists = Vec::from_iter(query.ranges().into_iter().map(unread));
        let mut likely = Vec::new();
        // Every match is among these, once a range has been read to its end.
        let mut possible = None;
        for limit in NAME_KEYS_PER_ROUND {
            for list in lists.iter_mut().filter(|list| !list.has_ended) {
                list.ids = self.ids_in(scope, &list.range.keys, limit).await?;
                list.has_ended = list.ids.len() < limit * ID_DIGITS;
            }
            possible = common(lists.iter().filter(|list| list.has_all_matches()));
            if let Some(ids) = possible.take_if(|ids| ids.len() <= enough) {
                return Ok(Candidates { ids, is_complete: true });
            }
            likely = common(lists.iter()).unwrap_or_default();
            if likely.len() >= enough || lists.iter().all(|list| list.has_ended) {
                break;
            }
        }
        let mut ids = Vec::new();
        for range in query.best_ranges() {
            ids.extend(split(&self.ids_in(scope, &range, enough).await?).map(str::to_owned));
        }
        ids.extend(likely);
        let is_complete = possible.is_some();
        ids.extend(possible.into_iter().flatten());
        let mut seen = HashSet::new();
        ids.retain(|id| seen.insert(id.clone()));
        Ok(Candidates { ids, is_complete })
    }

    async fn ids_in(&self, scope: &str, keys: &Range<String>, limit: usize) -> Result<String, sqlx::Error> {
        let select = "SELECT COALESCE(string_agg(id, ''), '') FROM (SELECT id FROM name_parts \
                      WHERE scope = $1 AND part >= $2 AND part < $3 ORDER BY part, id LIMIT $4) AS entries";
        sql!(select, scope, keys.start, keys.end, limit as u64).fetch_one(&self.0).await?.try_get(0)
    }
}

fn split(ids: &str) -> impl Iterator<Item = &str> {
    (0..).step_by(ID_DIGITS).map_while(|at| ids.get(at..at + ID_DIGITS))
}

/// Returns the ids that all lists have, but only one more than a search reads; `None` without a list.
fn common<'a>(lists: impl Iterator<Item = &'a Entries>) -> Option<Vec<String>> {
    let mut lists = Vec::from_iter(lists.map(|list| list.ids.as_str()));
    lists.sort_by_key(|ids| ids.len());
    let (shortest, others) = lists.split_first()?;
    let mut shared: HashSet<&str> = split(shortest).collect();
    for ids in others {
        shared = split(ids).filter(|id| shared.contains(id)).collect();
    }
    Some(split(shortest).filter(|id| shared.remove(id)).take(CANDIDATES_MAX + 1).map(str::to_owned).collect())
}
