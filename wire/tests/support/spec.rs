//! SPEC.md as data: requirements, generated blocks, examples and citations.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The crate's folder.
pub(crate) fn wire() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// The text of a file of this crate.
pub(crate) fn read(name: &str) -> String {
    let path = wire().join(name);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// A requirement: its id and its text.
pub(crate) struct Requirement {
    pub(crate) id: String,
    pub(crate) text: String,
}

/// Requirements are list items that begin with a bold id.
pub(crate) fn requirements(spec: &str) -> Vec<Requirement> {
    let mut found: Vec<Requirement> = Vec::new();
    let mut is_open = false;
    for line in spec.lines() {
        if let Some(rest) = line.strip_prefix("- **W-") {
            let (id, text) = rest.split_once("** ").unwrap_or_else(|| panic!("no id: {line}"));
            found.push(Requirement { id: format!("W-{id}"), text: text.to_owned() });
            is_open = true;
        } else if is_open && line.starts_with("  ") {
            let last = found.last_mut().expect("an item is open");
            last.text.push(' ');
            last.text.push_str(line.trim());
        } else {
            is_open = false;
        }
    }
    found
}

/// The lines outside requirements.
pub(crate) fn prose(spec: &str) -> Vec<&str> {
    let mut is_open = false;
    let is_prose = |line: &&str| {
        is_open = line.starts_with("- **W-") || (is_open && line.starts_with("  "));
        !is_open
    };
    spec.lines().filter(is_prose).collect()
}

/// Replaces the text between the markers of `name`.
pub(crate) fn with_block(text: &str, name: &str, content: &str) -> String {
    let begin = text.find(&format!("<!-- {name}:begin")).unwrap_or_else(|| panic!("no block {name}"));
    let start = begin + text[begin..].find("-->\n").expect("the marker ends") + 4;
    let end = text.find(&format!("<!-- {name}:end -->")).unwrap_or_else(|| panic!("{name} does not end"));
    format!("{}{content}{}", &text[..start], &text[end..])
}

/// Ids in a text: `W-`, capitals, `-`, digits, not within a longer word.
pub(crate) fn ids(text: &str) -> BTreeSet<String> {
    let is_word = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
    let mut found = BTreeSet::new();
    for (at, _) in text.match_indices("W-") {
        if at > 0 && is_word(text.as_bytes()[at - 1]) {
            continue;
        }
        let rest = &text[at + 2..];
        let letters = rest.bytes().take_while(u8::is_ascii_uppercase).count();
        let Some(number) = rest[letters..].strip_prefix('-') else { continue };
        let digits = number.bytes().take_while(u8::is_ascii_digit).count();
        if letters > 0 && digits > 0 {
            found.insert(text[at..at + 2 + letters + 1 + digits].to_owned());
        }
    }
    found
}

/// Ids cited anywhere in the workspace, and those cited in its tests.
pub(crate) struct Citations {
    pub(crate) anywhere: BTreeMap<String, PathBuf>,
    pub(crate) tests: BTreeSet<String>,
}

/// Reads the workspace's Rust, Python and vector files.
pub(crate) fn citations() -> Citations {
    let mut citations = Citations { anywhere: BTreeMap::new(), tests: BTreeSet::new() };
    let root = wire().parent().expect("the workspace");
    let mut folders = vec![root.to_owned()];
    while let Some(folder) = folders.pop() {
        // Ignore folders and files that disappear during the scan, such as those of builds.
        let Ok(entries) = std::fs::read_dir(&folder) else { continue };
        for entry in entries {
            let path = entry.expect("readable").path();
            let name = path.file_name().expect("an entry has a name").to_string_lossy().into_owned();
            if path.is_dir() {
                // The tests of xtask contain invented ids.
                if !name.starts_with('.') && !["target", "xtask", "node_modules"].contains(&name.as_str()) {
                    folders.push(path);
                }
            } else if [".rs", ".py", ".json"].iter().any(|ending| name.ends_with(ending)) {
                let Ok(text) = std::fs::read_to_string(&path) else { continue };
                let local = path.strip_prefix(root).expect("below the root").to_owned();
                let cited = ids(test_part(&local, &text));
                let is_vector = local.starts_with("wire/tests/vectors");
                citations.tests.extend(cited.into_iter().filter(|id| !is_vector || is_about_bytes(id)));
                for id in ids(&text) {
                    citations.anywhere.entry(id).or_insert_with(|| local.clone());
                }
            }
        }
    }
    citations
}

/// Whether a vector suffices as the test of this id. Requirements on behaviour need a test of the server.
fn is_about_bytes(id: &str) -> bool {
    let group = id.trim_start_matches("W-").split('-').next();
    ["VAR", "FRAME", "FIELD", "TYPE", "EV", "ID"].iter().any(|about| group == Some(*about))
}

/// The part of a file that contains tests: all of it below a `tests` folder and in Python, and
/// everything after `#[cfg(test)]` in other Rust sources.
fn test_part<'a>(local: &Path, text: &'a str) -> &'a str {
    let below = |name: &str| local.components().any(|part| part.as_os_str() == name);
    let is_test = local.ends_with("tests.rs") || local.extension().is_some_and(|ending| ending == "py");
    if is_test || below("tests") {
        return text;
    }
    text.find("#[cfg(test)]").map_or("", |at| &text[at..])
}

/// The exceptions: id and reason.
pub(crate) fn exceptions() -> BTreeMap<String, String> {
    let text = read("tests/spec_exceptions.txt");
    let lines = text.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#'));
    let pair = |line: &str| {
        let (id, reason) =
            line.split_once(char::is_whitespace).unwrap_or_else(|| panic!("no reason: {line}"));
        (id.to_owned(), reason.trim().to_owned())
    };
    lines.map(pair).collect()
}
