//! Finds import circles that a folder is part of, and those among the files at the root of a crate.
//!
//! In each directory of a crate, the files and folders are the nodes of a graph, and `crate::` and `super::` paths are its
//! edges. The files of one folder may use each other, as the parts of one type do. A folder is a subject, and so is a file at
//! the root; a subject must be readable without those that use it.

use std::collections::{BTreeMap, BTreeSet};

use super::Breaches;
use super::sources::Source;

/// The `src` folder of a crate, followed by the names of modules.
type Module = Vec<String>;

/// For each module, the siblings that it uses, with one file that does so.
type Graph<'a> = BTreeMap<Module, BTreeMap<Module, &'a str>>;

/// Reports one shortest circle for each subject that is part of any.
pub(crate) fn check(sources: &[Source]) -> Breaches {
    let files: Vec<_> = sources.iter().filter_map(|source| Some((module_of(source)?, source))).collect();
    let graph = graph(&files);
    let is_folder = |module: &&Module| {
        let mut below =
            files.iter().filter(|(other, _)| other.len() > module.len() && other.starts_with(module));
        below.any(|(_, source)| source.production_lines().next().is_some())
    };
    let is_at_root = |module: &Module| module.len() == 2;
    let subjects = graph.keys().filter(|module| is_at_root(module) || is_folder(module));
    let circles = subjects.filter_map(|subject| Some((subject, circle(&graph, subject)?)));
    let breach = |(subject, steps): (&Module, Vec<String>)| {
        format!(
            "{}: import circle ({}); move what both sides need below them, or give the parts of one subject a folder",
            subject.join("/"),
            steps.join(", ")
        )
    };
    circles.map(breach).collect()
}

fn module_of(source: &Source) -> Option<Module> {
    let (package, path) = source.path.strip_suffix(".rs")?.split_once("/src/")?;
    let names = path.split('/').filter(|name| !["lib", "main", "mod"].contains(name)).map(str::to_owned);
    Some([format!("{package}/src")].into_iter().chain(names).collect())
}

fn graph<'a>(files: &[(Module, &'a Source)]) -> Graph<'a> {
    let code =
        |source: &Source| source.production_lines().map(|(_, line)| line).collect::<Vec<_>>().join("\n");
    // A name that a module imports from a child, and thereby offers to the others, stands for that child.
    let mut owners: BTreeMap<Module, Module> =
        files.iter().map(|(module, _)| (module.clone(), module.clone())).collect();
    for (module, source) in files {
        let within = |name: &str| [&module[..], &[name.to_owned()]].concat();
        for path in paths(&code(source), "use ") {
            let names: Vec<_> = path.iter().filter(|name| !["self", "crate"].contains(name)).collect();
            if let [child, .., name] = names[..]
                && files.iter().any(|(other, _)| *other == within(child))
            {
                owners.entry(within(name)).or_insert(within(child));
            }
        }
    }
    let mut graph = Graph::new();
    for (module, source) in files {
        let code = code(source);
        let in_crate = paths(&code, "crate::").into_iter().map(|path| (1, path));
        let relative = paths(&code, "super::").into_iter().map(|path| {
            let more = path.iter().take_while(|name| **name == "super").count();
            (module.len().saturating_sub(1 + more), path[more..].to_vec())
        });
        for (kept, path) in in_crate.chain(relative) {
            let target: Module =
                module[..kept].iter().cloned().chain(path.into_iter().map(str::to_owned)).collect();
            let common = module.iter().zip(&target).take_while(|(ours, theirs)| ours == theirs).count();
            if let (Some(from), Some(to)) =
                (module.get(..=common), target.get(..=common).and_then(|to| owners.get(to)))
                && from != to
            {
                graph.entry(from.to_vec()).or_default().entry(to.clone()).or_insert(&source.path);
            }
        }
    }
    graph
}

/// The paths that follow each `start` in the code. Braces are expanded.
fn paths<'a>(code: &'a str, start: &str) -> Vec<Vec<&'a str>> {
    let is_name = |c: char| c.is_alphanumeric() || c == '_';
    let mut found = Vec::new();
    for (at, _) in
        code.match_indices(start).filter(|(at, _)| !code[..*at].ends_with(|c| is_name(c) || c == ':'))
    {
        let mut rest = &code[at + start.len()..];
        let mut path = Vec::new();
        let mut open = Vec::new();
        loop {
            rest = rest.trim_start();
            if let Some(inner) = rest.strip_prefix('{') {
                open.push(path.len());
                rest = inner;
                continue;
            }
            let (name, after) = rest.split_at(rest.find(|c| !is_name(c)).unwrap_or(rest.len()));
            path.push(name);
            if let Some(after) = after.strip_prefix("::") {
                rest = after;
                continue;
            }
            found.push(path.clone());
            let end = after.find([',', ';']).unwrap_or(after.len());
            open.truncate(open.len().saturating_sub(after[..end].matches('}').count()));
            let (Some(&depth), Some(next)) = (open.last(), after.get(end + 1..)) else { break };
            path.truncate(depth);
            rest = next;
        }
    }
    found
}

/// The steps of a shortest way from a module back to itself.
fn circle(graph: &Graph<'_>, start: &Module) -> Option<Vec<String>> {
    let mut ways = vec![(start, Vec::new())];
    let mut seen = BTreeSet::new();
    while !ways.is_empty() {
        for (module, steps) in std::mem::take(&mut ways) {
            for (next, file) in graph.get(module).into_iter().flatten().filter(|(next, _)| seen.insert(*next))
            {
                let steps = [&steps[..], &[format!("{file} uses {}", next.last()?)]].concat();
                if next == start {
                    return Some(steps);
                }
                ways.push((next, steps));
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn circles(files: &[(&str, &str)]) -> usize {
        let source =
            |(path, text): &(&str, &str)| Source { path: format!("a/src/{path}"), text: (*text).into() };
        check(&files.iter().map(source).collect::<Vec<_>>()).len()
    }

    #[test]
    fn a_folder_may_not_use_what_uses_it() {
        let with = |text| {
            let root = ("lib.rs", "pub use app::App;");
            circles(&[
                root,
                ("app.rs", "use crate::store::Row;"),
                ("store/mod.rs", ""),
                ("store/row.rs", text),
            ])
        };
        for text in
            ["use crate::app::App;", "use crate::{x::{A, B}, App};", "fn f() { super::super::app::g() }"]
        {
            assert_eq!(with(text), 2, "{text}");
        }
        for text in [
            "use super::Store;",
            "// crate::app\nuse crate::Other;",
            "mod a;\n#[cfg(test)]\nmod tests { use crate::App; }",
        ] {
            assert_eq!(with(text), 0, "{text}");
        }
    }

    #[test]
    fn the_files_of_a_folder_may_use_each_other() {
        assert_eq!(circles(&[("b/one.rs", "use crate::b::two::B;"), ("b/two.rs", "use super::one::A;")]), 0);
    }

    #[test]
    fn the_files_at_the_root_may_not_use_each_other() {
        let with = |text| circles(&[("one.rs", "use crate::two::B;"), ("two.rs", text)]);
        assert_eq!(with("use crate::one::A;"), 2);
        assert_eq!(with(""), 0);
    }
}
