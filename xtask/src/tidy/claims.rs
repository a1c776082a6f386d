//! Checks `tests/checklists/requirements.md`: a capability that works, even partly, names tests, and these tests exist.

use std::fs;
use std::path::Path;

use anyhow::Result;
use throng_rig::file;

use super::Breaches;

const PAGE: &str = "tests/checklists/requirements.md";

/// Checks every row of the page.
pub(crate) fn check(root: &Path) -> Result<Breaches> {
    let page = file::read(root.join(PAGE))?;
    Ok(compare(&page, |file| {
        fs::read_to_string(root.join("tests/checklists").join(file)).unwrap_or_default()
    }))
}

fn compare(page: &str, read: impl Fn(&str) -> String) -> Breaches {
    let mut breaches = Breaches::new();
    for (index, line) in page.lines().enumerate() {
        let number = index + 1;
        let tests = tests(line);
        if tests.is_empty() && ["| works |", "| partly: "].iter().any(|state| line.contains(state)) {
            breaches.push(format!("{PAGE}:{number}: no test shows this; name one, or write `missing`"));
        }
        for (name, file) in tests.into_iter().filter(|(name, file)| !has_test(&read(file), name)) {
            breaches.push(format!("{PAGE}:{number}: {file} runs no test `{name}`; name one that shows this"));
        }
    }
    breaches
}

/// Names and files of the tests in a row, which are written as ``[`name`](file)``.
fn tests(line: &str) -> Vec<(&str, &str)> {
    let links = line.split("[`").skip(1).filter_map(|link| link.split_once("`]("));
    links.filter_map(|(name, rest)| Some((name, rest.split_once(')')?.0))).collect()
}

/// Whether a file has a test with this name: a function in Rust or Python, or a text in TypeScript. Ignored tests count
/// only if a command of CI runs them, which their reason has to say.
fn has_test(text: &str, name: &str) -> bool {
    let function = format!("fn {name}(");
    let others = [format!("def {name}("), format!("\"{name}\"")];
    let mut is_test = false;
    text.lines().map(str::trim_start).any(|line| {
        let is_found = is_test && line.contains(&function) || others.iter().any(|other| line.contains(other));
        let is_run = !line.starts_with("#[ignore") || line.contains("`./x http` runs it");
        let is_attribute = line.starts_with("#[") && is_run;
        is_test = is_attribute && (is_test || line.ends_with("test]"));
        is_found
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Number of breaches of a row with this state and these tests.
    fn breaches(state: &str, tests: &str) -> usize {
        let read = |file: &str| {
            let text = match file {
                "a.rs" => {
                    "#[test]\nfn runs() {}\n#[test]\n#[ignore = \"slow\"]\nfn rests() {}\nfn helps() {}\n"
                }
                "http.rs" => "#[test]\n#[ignore = \"needs a database; `./x http` runs it\"]\nfn asks() {}\n",
                "b.py" => "    async def test_it(self):\n",
                "c.ts" => "test(\"it works (C1)\", async () => {\n",
                _ => "",
            };
            text.to_owned()
        };
        compare(&format!("| M1 | People chat. | {state} | {tests} |"), read).len()
    }

    #[test]
    fn every_named_test_exists_and_runs() {
        assert_eq!(breaches("works", "[`runs`](a.rs), [`test_it`](b.py), [`it works (C1)`](c.ts)"), 0);
        assert_eq!(breaches("works", "[`asks`](http.rs)"), 0);
        for wrong in
            ["[`rests`](a.rs)", "[`helps`](a.rs)", "[`runs`](b.py)", "[`runs`](gone.rs)", "[`run`](a.rs)"]
        {
            assert_eq!(breaches("works", &format!("[`runs`](a.rs), {wrong}")), 1, "{wrong}");
        }
    }

    #[test]
    fn only_missing_capabilities_have_no_test() {
        let states = ["works", "partly: no names", "missing"];
        assert_eq!(states.map(|state| breaches(state, "")), [1, 1, 0]);
    }
}
