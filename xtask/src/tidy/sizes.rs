//! Finds files and functions that are too long to read at once.

use super::Breaches;
use super::sources::Source;

const FILE_LINES: usize = 800;
const FUNCTION_LINES: usize = 90;

/// Checks all Rust files, tests included.
pub(crate) fn check(sources: &[Source]) -> Breaches {
    let mut breaches = Breaches::new();
    for Source { path, text } in sources.iter().filter(|source| source.is_rust()) {
        let lines = text.lines().count();
        if lines > FILE_LINES {
            breaches.push(format!("{path}: {lines} lines; split it into files of at most {FILE_LINES}"));
        }
        for (name, at, lines) in functions(text).into_iter().filter(|function| function.2 > FUNCTION_LINES) {
            breaches.push(format!(
                "{path}:{at}: fn {name} has {lines} lines; split it to at most {FUNCTION_LINES}"
            ));
        }
    }
    breaches
}

/// Name, first line and length of every function. With rustfmt, a function ends at the indentation of its first line.
pub(crate) fn functions(text: &str) -> Vec<(&str, usize, usize)> {
    let mut open: Vec<(&str, usize, usize)> = Vec::new();
    let mut found = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let indent = line.len() - line.trim_start().len();
        if let Some(name) = name_of(line.trim_start()) {
            if !line.ends_with(';') && !line.ends_with('}') {
                open.push((name, indent, index));
            }
        } else if line.trim() == "}"
            && let Some((name, _, start)) = open.pop_if(|(_, depth, _)| *depth == indent)
        {
            found.push((name, start + 1, index - start + 1));
        }
    }
    found
}

fn name_of(line: &str) -> Option<&str> {
    let qualifiers = ["pub ", "pub(crate) ", "pub(super) ", "const ", "async ", "unsafe ", "extern \"C\" "];
    let mut rest = line;
    while let Some(shorter) = qualifiers.iter().find_map(|word| rest.strip_prefix(word)) {
        rest = shorter;
    }
    rest.strip_prefix("fn ")?.split(['(', '<']).next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_from_signature_to_closing_brace() {
        let text = "impl A {\n    pub fn one(&self) {\n        if x {\n        }\n    }\n\n    fn two() -> u8 { 2 }\n}\n";
        assert_eq!(functions(text), vec![("one", 2, 4)]);
    }
}
