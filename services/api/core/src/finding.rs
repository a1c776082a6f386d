//! Finding people and groups by any part of a name. An index has the ends of each name, so a part is a prefix of a key.

use std::collections::BTreeSet;

use ring::digest::{SHA256, digest};
use unicode_normalization::UnicodeNormalization;

/// Bytes of a name in one key. Longer queries are checked against the names themselves.
const KEY_BYTES: usize = 12;

/// Characters of a folded name that can be found. A few characters decompose into many.
const NAME_CHARS_MAX: usize = 128;

/// A text to look for, without case and Latin accents.
#[derive(Clone, Debug)]
pub struct Query(String);

impl Query {
    /// Returns `None` for a text that is too short to select anything: one Latin letter, but not one Chinese character.
    pub fn new(text: &str) -> Option<Self> {
        Some(fold(text.trim().trim_start_matches('@'))).filter(|folded| folded.len() >= 2).map(Self)
    }

    /// Returns the lowest key that may match, and one above all that may.
    pub fn range(&self) -> (String, String) {
        let key = key(&self.0);
        let end = format!("{key}g");
        (key, end)
    }

    /// Returns the key of exactly this name. Similar names cannot crowd it out.
    pub fn exact(&self) -> String {
        exact_key(&self.0)
    }

    /// Returns 0 if a name is the query, 1 if it begins with it, 2 if a word does, and 3 if it only contains it.
    pub fn rank(&self, name: &str) -> Option<u8> {
        let name = fold(name);
        let rank = |(at, _)| match at {
            0 => u8::from(name.len() > self.0.len()),
            _ if name[..at].ends_with(char::is_alphanumeric) => 3,
            _ => 2,
        };
        name.match_indices(&self.0).map(rank).min()
    }
}

/// Returns the keys under which these names are found. They are hexadecimal, which every collation sorts alike.
pub fn keys(names: &[&str]) -> BTreeSet<String> {
    let ends = |name: &&str| {
        let name = fold(name);
        let starts = name.char_indices().filter(|(at, letter)| *letter != ' ' && name.len() - at >= 2);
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

fn fold(text: &str) -> String {
    let letters = text.nfkd().filter(|letter| !('\u{300}'..='\u{36f}').contains(letter));
    let letters = letters.flat_map(char::to_uppercase).flat_map(char::to_lowercase);
    letters.take(NAME_CHARS_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_part_finds_a_name_whatever_its_case_and_accents() {
        let cases = [
            ("Carol Müller", "MULL", 2),
            ("Carol Müller", "carol muller", 0),
            ("Große Straße", "rosse", 3),
            ("山田 太郎", "太", 2),
            ("Bartholomew the Longest", "bartholomew the long", 1),
        ];
        for (name, text, rank) in cases {
            let query = Query::new(text).expect("long enough");
            let (from, to) = query.range();
            assert_eq!((keys(&[name]).range(from..to).count(), query.rank(name)), (1, Some(rank)), "{text}");
        }
        assert!(Query::new(" @a ").is_none());
    }
}
