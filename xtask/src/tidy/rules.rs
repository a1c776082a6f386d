//! Rules about the text of the files.

use std::path::{Component, Path, PathBuf};

use super::Breaches;
use super::sources::Source;

/// Crates without clocks, randomness, sockets, files, threads or global state. Times and seeds are passed as
/// arguments.
const PURE: &[&str] = &[
    "base/src/",
    "wire/src/",
    "wire/json/src/",
    "wire/ws/src/",
    "storage/core/src/",
    "router/core/src/",
    "gateway/core/src/",
    "clients/rust/core/src/",
    "services/api/core/src/",
    "services/push/core/src/",
    "services/search/core/src/",
];

/// Names that a pure crate must not use, and what to use instead.
const IMPURE: &[(&str, &str)] = &[
    ("SystemTime", "take wall time as an argument"),
    ("std::time::Instant", "take throng_base::Instant as an argument"),
    ("Instant::now(", "take `now` as an argument"),
    ("thread_rng", "seed a throng_base random source"),
    ("std::fs", "emit an output that the driver carries out"),
    ("std::env", "take configuration as an argument"),
    ("std::thread", "emit an output that the driver carries out"),
    ("TcpStream", "emit an output that the driver carries out"),
    ("UdpSocket", "emit an output that the driver carries out"),
    ("println!", "return an output; the driver prints"),
];

/// The only crate that may contain `unsafe`.
const UNSAFE_HOME: &str = "base/runtime/";

/// Tests that may also contain `unsafe`. One implements an allocator to count allocations; the other needs an ioctl
/// to mark a recorded disk, which no other code uses.
const UNSAFE_TESTS: &[&str] = &["gateway/core/tests/heap.rs", "tests/power/src/kernel.rs"];

/// Checks that `unsafe` is only used in one crate, where each block has a safety comment.
pub(crate) fn unsafe_code(sources: &[Source]) -> Breaches {
    let marks = ["unsafe {", "unsafe fn", "unsafe impl", "unsafe extern", "unsafe(", "allow(unsafe_code)"];
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.is_rust() && !is_here(source)) {
        if source.path.starts_with(UNSAFE_HOME) || UNSAFE_TESTS.contains(&source.path.as_str()) {
            continue;
        }
        for (number, line) in source.code_lines() {
            if marks.iter().any(|mark| line.contains(mark)) {
                breaches
                    .push(format!("{}:{number}: unsafe outside {UNSAFE_HOME}; wrap it there", source.path));
            }
        }
    }
    breaches
}

/// Checks that cores are deterministic.
pub(crate) fn purity(sources: &[Source]) -> Breaches {
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.is_rust()) {
        if !PURE.iter().any(|prefix| source.path.starts_with(prefix)) {
            continue;
        }
        for (number, line) in source.production_lines() {
            for (word, instead) in IMPURE.iter().filter(|(word, _)| line.contains(word)) {
                breaches.push(format!("{}:{number}: {word} in a pure crate; {instead}", source.path));
            }
        }
    }
    breaches
}

/// Checks that the parser of protobuf 2 is never used. It has a known stack overflow (`deny.toml`,
/// RUSTSEC-2024-0437).
pub(crate) fn protobuf_parser(sources: &[Source]) -> Breaches {
    let marks = ["parse_from_bytes", "parse_from_reader", "merge_from_bytes", "CodedInputStream"];
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.is_rust() && !is_here(source)) {
        for (number, line) in source.code_lines() {
            if marks.iter().any(|mark| line.contains(mark)) {
                breaches.push(format!(
                    "{}:{number}: protobuf 2 parses; decode a prost type instead",
                    source.path
                ));
            }
        }
    }
    breaches
}

/// Checks that public items are documented. The lint `missing_docs` would also demand a comment on every field and
/// variant, where it often only repeats the name.
pub(crate) fn docs(sources: &[Source]) -> Breaches {
    let items = ["fn ", "async fn ", "const ", "static ", "struct ", "enum ", "trait ", "type "];
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.is_rust() && source.path.contains("/src/")) {
        let lines: Vec<_> = source.text.lines().map(str::trim).collect();
        for (number, line) in source.production_lines() {
            let item = line.trim().strip_prefix("pub ").filter(|rest| !rest.contains('$'));
            let above = lines[..number - 1].iter().rev();
            let mut head = above.take_while(|line| {
                !line.is_empty() && !line.ends_with(['{', '}', ';']) || line.starts_with("///")
            });
            if item.is_some_and(|rest| items.iter().any(|item| rest.starts_with(item)))
                && !head.any(|line| line.starts_with("///") || *line == "#[doc(hidden)]")
            {
                breaches.push(format!("{}:{number}: a public item without a doc comment", source.path));
            }
        }
    }
    breaches
}

/// Checks that errors have types, so that callers can tell them apart and causes are kept.
pub(crate) fn string_errors(sources: &[Source]) -> Breaches {
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.is_rust() && !is_here(source)) {
        for (number, _) in source.production_lines().filter(|(_, line)| has_string_error(line)) {
            let path = &source.path;
            breaches
                .push(format!("{path}:{number}: String as an error; use thiserror, or anyhow in a program"));
        }
    }
    breaches
}

/// Whether the last argument of a `Result<…>` in the line is `String`.
fn has_string_error(line: &str) -> bool {
    line.split("Result<").skip(1).any(|rest| {
        let mut depth = 0;
        let end = rest.find(|c| {
            depth += i32::from(c == '<') - i32::from(c == '>');
            depth < 0
        });
        end.is_some_and(|end| rest[..end].ends_with(", String"))
    })
}

/// The parts of names by which `./x ci`, `./x http` and `./x night` select ignored tests.
const SELECTED: [&str; 3] = ["in_ci", "on_postgresql", "at_night"];

/// Whether a command runs an ignored test. Measurements and the child processes of other tests need none.
fn is_selected(attribute: &str, signature: &str) -> bool {
    let Some((_, reason)) = attribute.split_once("= \"") else { return false };
    let needs_no_command = ["a measurement: ", "started by "].iter().any(|start| reason.starts_with(start));
    needs_no_command || SELECTED.iter().any(|part| signature.contains(part))
}

/// Checks that there are no unfinished stubs, and no ignored tests that nothing runs.
pub(crate) fn left_overs(sources: &[Source]) -> Breaches {
    let marks = ["todo!(", "unimplemented!(", "dbg!(", "FIXME", "XXX"];
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.is_rust() && !is_here(source)) {
        for (index, line) in source.text.lines().enumerate() {
            let number = index + 1;
            for mark in marks.iter().filter(|mark| line.contains(**mark)) {
                breaches.push(format!("{}:{number}: unfinished: {mark}", source.path));
            }
            let signature = || source.text.lines().nth(number).unwrap_or_default();
            if line.contains("#[ignore") && !is_selected(line, signature()) {
                breaches.push(format!(
                    "{}:{number}: no command runs this ignored test; give it a reason, and one of {SELECTED:?} in its name",
                    source.path
                ));
            }
        }
    }
    breaches
}

/// Checks that there are no paths that only exist on a developer's machine.
pub(crate) fn machine_paths(sources: &[Source]) -> Breaches {
    const TOPS: &[&str] = &["home", "root", "work", "Users", "mnt", "srv"];
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| !is_here(source)) {
        for (index, line) in source.text.lines().enumerate() {
            for top in TOPS.iter().filter(|top| names_path(line, top)) {
                let number = index + 1;
                breaches.push(format!("{}:{number}: a path below /{top}; make it relative", source.path));
            }
        }
    }
    breaches
}

/// Whether `line` contains an absolute path that starts with `/top/`.
fn names_path(line: &str, top: &str) -> bool {
    let needle = format!("/{top}/");
    line.match_indices(&needle).any(|(at, _)| {
        let before = line[..at].chars().next_back();
        !before.is_some_and(|c| c.is_alphanumeric() || "._-/~}*".contains(c))
    })
}

/// Checks the imports of the program `throng`. Its client commands and its server only communicate through the
/// operations port, so files may only import each other in one direction.
pub(crate) fn node_sides(sources: &[Source]) -> Breaches {
    const COMMANDS: &[&str] = &["backup", "chat", "local", "operate"];
    const SERVER: &[&str] = &["serve"];
    // A directory, and the modules that its files must not import.
    let shared = ["archive", "keys", "settings", "staging"]
        .into_iter()
        .flat_map(|folder| [(folder, COMMANDS), (folder, SERVER)]);
    let commands = COMMANDS.iter().map(|folder| (*folder, SERVER));
    let mut breaches = Breaches::new();
    for (folder, modules) in shared.chain(commands).chain([("serve", COMMANDS)]) {
        let prefix = format!("node/src/{folder}/");
        for source in sources.iter().filter(|source| source.path.starts_with(&prefix)) {
            for (number, line) in source.code_lines() {
                for module in modules.iter().filter(|module| line.contains(&format!("crate::{module}"))) {
                    let path = &source.path;
                    breaches.push(format!(
                        "{path}:{number}: {folder} imports {module}; move what both need to node/ops/src"
                    ));
                }
            }
        }
    }
    breaches
}

/// Checks that relative links in Markdown lead to existing files of this repository.
pub(crate) fn relative_links(root: &Path, sources: &[Source]) -> Breaches {
    let mut breaches = Breaches::new();
    for source in sources.iter().filter(|source| source.path.ends_with(".md")) {
        let folder = Path::new(&source.path).parent().unwrap_or(Path::new(""));
        for (index, line) in source.text.lines().enumerate() {
            for target in link_targets(line) {
                let inside = normalise(&folder.join(target));
                if inside.is_none_or(|path| !root.join(path).exists()) {
                    breaches.push(format!("{}:{}: dead link {target}", source.path, index + 1));
                }
            }
        }
    }
    breaches
}

/// Targets of `[text](target)` that are files, without their anchors.
pub(crate) fn link_targets(line: &str) -> Vec<&str> {
    let targets = line.split("](").skip(1).filter_map(|rest| rest.split_once(')')).map(|(target, _)| target);
    targets
        .filter(|target| {
            !target.contains("://") && !target.starts_with('#') && !target.starts_with("mailto:")
        })
        .filter_map(|target| target.split('#').next())
        .collect()
}

/// Resolves `..` in a path. Returns `None` if it leaves the repository.
pub(crate) fn normalise(path: &Path) -> Option<PathBuf> {
    let mut clean = PathBuf::new();
    for component in path.components() {
        match component {
            Component::ParentDir if !clean.pop() => return None,
            Component::ParentDir | Component::CurDir => {}
            other => clean.push(other),
        }
    }
    Some(clean)
}

/// Whether this is a file of the rules themselves, which contain what they forbid.
fn is_here(source: &Source) -> bool {
    source.path.starts_with("xtask/src/tidy/")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn source(path: &str, text: &str) -> Vec<Source> {
        vec![Source { path: path.into(), text: text.into() }]
    }

    #[test]
    fn unsafe_is_allowed_only_in_runtime() {
        let block = "fn f() {\n    unsafe { g() }\n}\n";
        assert_eq!(unsafe_code(&source("wire/ws/src/mask.rs", block)).len(), 1);
        assert!(unsafe_code(&source("base/runtime/src/fd.rs", block)).is_empty());
        assert!(unsafe_code(&source("wire/ws/src/mask.rs", "// no unsafe { here\n")).is_empty());
    }

    #[test]
    fn cores_read_no_clock_but_their_tests_may() {
        let text = "fn f() { Instant::now() }\n#[cfg(test)]\nmod tests { fn g() { Instant::now() } }\n";
        assert_eq!(purity(&source("router/core/src/a.rs", text)).len(), 1);
        assert!(purity(&source("router/src/a.rs", text)).is_empty());
    }

    #[test]
    fn paths_of_a_machine_are_found_and_others_are_not() {
        let found = |text: &str| machine_paths(&source("docs/a.md", text)).len();
        assert_eq!(found(concat!("see /ho", "me/me/notes and `/ro", "ot/x`")), 2);
        assert_eq!(found(concat!("GET /v1/ho", "me/x and ~/ro", "ot/y and a/wo", "rk/b")), 0);
    }

    #[test]
    fn links_may_not_leave_the_repository() {
        let here = Path::new(".");
        let dead = |text: &str| relative_links(here, &source("docs/a.md", text)).len();
        assert_eq!(dead("[a](../../elsewhere.md) [b](no-such-file.md)"), 2);
        assert_eq!(dead("[a](https://example.org/x.md) [b](#part)"), 0);
    }

    #[test]
    fn the_parser_of_protobuf_2_is_never_called() {
        let text = "let entry = ConfChange::parse_from_bytes(&data)?;\n";
        assert_eq!(protobuf_parser(&source("storage/core/src/a.rs", text)).len(), 1);
    }

    #[test]
    fn public_items_need_a_comment_and_fields_do_not() {
        let text = "/// A.\n#[derive(Debug)]\npub struct A {\n    pub b: u8,\n}\npub fn c() {}\nfn d() {}\n";
        assert_eq!(docs(&source("a/src/b.rs", text)), ["a/src/b.rs:6: a public item without a doc comment"]);
    }

    #[test]
    fn a_string_may_be_a_result_but_not_an_error() {
        assert!(has_string_error("fn f() -> Result<Vec<u8>, String> {"));
        assert!(!has_string_error("fn f() -> Result<BTreeMap<u8, String>> {"));
    }

    #[test]
    fn an_ignored_test_needs_a_reason_and_a_command() {
        let breaches = |text: &str| left_overs(&source("a/b.rs", text)).len();
        assert_eq!(breaches("#[ignore = \"slow\"]\nfn works_at_night() {}"), 0);
        assert_eq!(breaches("#[ignore = \"started by another test\"]\nfn child() {}"), 0);
        assert_eq!(breaches("#[ignore]\nfn works_at_night() {}"), 1);
        assert_eq!(breaches("#[ignore = \"slow\"]\nfn works() {}"), 1);
    }
}
