//! Finding people and groups by any part of a name. An index has the ends of each name, so a part is a prefix of a key.

use std::collections::BTreeSet;
use std::ops::Range;

use ring::digest::{SHA256, digest};
use throng_search_core::{FoldedName, NameQuery};

/// Bytes of a name in one key. Longer queries are checked against the names themselves.
const KEY_BYTES: usize = 12;

/// Characters of a folded name that can be found. A few characters decompose into many.
const NAME_CHARS_MAX: usize = 128;

/// Bytes of the shortest part that selects names: two Latin letters, or one Chinese character.
const PART_BYTES_MIN: usize = 2;

/// A text to look for.
#[derive(Clone, Debug)]
pub struct Query(NameQuery);

impl Query {
    /// Returns `None` for a text that is too short to select anything.
    pub fn new(text: &str) -> Option<Self> {
        NameQuery::new(text).filter(|query| query.whole().len() >= PART_BYTES_MIN).map(Self)
    }

    /// Returns the ranges of keys that may match: for the text as it was typed, and for its parts in another order.
    pub fn ranges(&self) -> [Range<String>; 2] {
        let part = Some(self.0.longest()).filter(|part| part.len() >= PART_BYTES_MIN);
        [self.0.whole(), part.unwrap_or(self.0.whole())].map(|text| key(text)..format!("{}g", key(text)))
    }

    /// Returns the key of exactly this name. Similar names cannot crowd it out.
    pub fn exact(&self) -> String {
        exact_key(self.0.whole())
    }

    /// Returns the place of a name among the hits, from 0; see [`NameQuery::rank`].
    pub fn rank(&self, name: &str) -> Option<u8> {
        self.0.rank(name)
    }
}

/// Returns the keys under which these names are found. They are hexadecimal, which every collation sorts alike.
pub fn keys(names: &[&str]) -> BTreeSet<String> {
    let ends = |name: &&str| {
        let name = String::from_iter(FoldedName::new(name).as_str().chars().take(NAME_CHARS_MAX));
        let starts = name.char_indices().filter(|(at, _)| name.len() - at >= PART_BYTES_MIN);
        starts.map(|(at, _)| key(&name[at..])).chain([exact_key(&name)]).collect::<Vec<_>>()
    };
    names.iter().flat_map(ends).collect()
}

fn key(bytes: impl AsRef<[u8]>) -> String {
    bytes.as_ref().iter().take(KEY_BYTES).map(|byte| format!("{byte:02x}")).collect()
}

/// It begins with a letter that no range contains.
fn exact_key(name: &str) -> String {
    format!("x{}", key(digest(&SHA256, name.as_bytes())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_keys_of_a_name_are_in_a_range_of_each_query_that_matches_it() {
        let cases = [
            ("Carol Müller", "MULL"),
            ("Carol Müller", "muller carol"),
            ("Große Straße", "rosse"),
            ("山田 太郎", "太"),
            ("A B", "a b"),
            ("Bartholomew the Longest", "bartholomew the long"),
        ];
        for (name, text) in cases {
            let query = Query::new(text).expect("long enough");
            let is_candidate =
                query.ranges().into_iter().any(|range| keys(&[name]).range(range).count() == 1);
            assert!(is_candidate && query.rank(name).is_some(), "{text}");
        }
        assert!(Query::new(" @a ").is_none());
    }
}
