//! Finding people and groups by any part of a name. An index has the ends of each name, so a part is a prefix of a key.

use std::cmp::Reverse;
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

/// Pieces of a query that are looked up in the index. The others are checked against the names themselves.
const PIECES_MAX: usize = 4;

/// The place of a name among the hits. The lowest is the best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rank {
    /// See [`NameQuery::rank`].
    class: u8,
    /// It puts Ann Smith in front of Anna Smith for `smith ann`.
    has_partial_word: bool,
}

/// The keys that begin with one piece of a query.
#[derive(Clone, Debug)]
pub struct KeyRange {
    pub keys: Range<String>,
    /// Whether every name with this piece has such a key. No key begins with the last letter of a Latin name.
    pub is_exhaustive: bool,
}

/// A text to look for.
#[derive(Clone, Debug)]
pub struct Query(NameQuery);

impl Query {
    /// Returns `None` for a text that is too short to select anything.
    pub fn new(text: &str) -> Option<Self> {
        NameQuery::new(text).filter(|query| query.whole().len() >= PART_BYTES_MIN).map(Self)
    }

    /// Returns ranges in each of which a matching name has a key, the narrowest first.
    pub fn ranges(&self) -> Vec<KeyRange> {
        let mut pieces =
            Vec::from_iter(BTreeSet::from_iter(self.0.parts().iter().flat_map(|part| pieces(part))));
        pieces.sort_by_key(|piece| Reverse(piece.len()));
        pieces.truncate(PIECES_MAX);
        let range = |piece: &str| KeyRange {
            keys: beginning_with(key(piece)),
            is_exhaustive: piece.len() >= PART_BYTES_MIN,
        };
        pieces.into_iter().map(range).collect()
    }

    /// Returns the ranges with the best hits, which similar names must not crowd out: exactly this name, also with the surname
    /// at its other end, and then the names that contain the text as it was typed.
    pub fn best_ranges(&self) -> Vec<Range<String>> {
        let parts = self.0.parts();
        let turned = |first: usize| exact_key(&[parts[first..].concat(), parts[..first].concat()].concat());
        let firsts = BTreeSet::from([0, 1 % parts.len(), parts.len() - 1]);
        firsts.into_iter().map(turned).chain([key(self.0.whole())]).map(beginning_with).collect()
    }

    /// Returns `None` for a name that does not match.
    pub fn rank(&self, name: &str) -> Option<Rank> {
        Some(Rank { class: self.0.rank(name)?, has_partial_word: !self.0.has_whole_words(name) })
    }
}

/// Cuts a part into texts that fill a key. The last one overlaps the one before, because a short rest would select little.
fn pieces(part: &str) -> impl Iterator<Item = &str> {
    let last = part.len().saturating_sub(KEY_BYTES);
    let starts = (0..last).step_by(KEY_BYTES).chain([last]).map(|start| part.ceil_char_boundary(start));
    starts.map(|start| &part[start..part.ceil_char_boundary(start + KEY_BYTES)])
}

fn beginning_with(key: String) -> Range<String> {
    let end = format!("{key}g");
    key..end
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

/// It begins with a letter that no other key has.
fn exact_key(name: &str) -> String {
    format!("x{}", key(digest(&SHA256, name.as_bytes())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_keys_of_a_name_are_in_all_ranges_of_a_query_that_matches_it() {
        let cases = [
            ("Carol Müller", "MULL"),
            ("Carol Müller", "muller carol"),
            ("Große Straße", "rosse"),
            ("山田 太郎", "太"),
            ("Pat Smith", "smith p"),
            ("Константин Константинопольский", "константинопольский конст"),
            ("Bartholomew the Longest", "bartholomew the long"),
        ];
        for (name, text) in cases {
            let query = Query::new(text).expect("long enough");
            let has_key = |range: KeyRange| keys(&[name]).range(range.keys).next().is_some();
            let is_candidate = query.ranges().into_iter().all(has_key);
            assert!(is_candidate && query.rank(name).is_some(), "{text}");
        }
        assert!(Query::new(" @a ").is_none());
    }
}
