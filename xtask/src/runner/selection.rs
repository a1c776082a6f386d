//! The arguments of `./x test`, which are a subset of those of `cargo test`.

use anyhow::{Context, Result, bail};

/// Which tests to build and run.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Selection {
    /// Empty for the whole workspace.
    pub(super) packages: Vec<String>,
    /// Options of cargo such as `--lib`. Empty for all test programs.
    pub(super) targets: Vec<String>,
    /// Parts of names, and options of the test programs such as `--skip NAME`.
    pub(super) filters: Vec<String>,
    /// Whether to run the ignored tests instead of the others.
    pub(super) runs_ignored: bool,
    /// Whether to print the output of tests that pass.
    pub(super) shows_output: bool,
}

impl Selection {
    /// Parses the arguments. Unlike cargo, it does not need a `--` before the options of the test programs.
    pub(crate) fn parse(args: &[impl AsRef<str>]) -> Result<Self> {
        let mut selection = Self::default();
        let mut args = args.iter().map(|arg| arg.as_ref().to_owned());
        while let Some(arg) = args.next() {
            let mut value = || args.next().with_context(|| format!("{arg} needs a value"));
            match arg.as_str() {
                "--" | "--workspace" => {}
                "-p" | "--package" => selection.packages.push(value()?),
                "--test" | "--bin" => selection.targets.extend([arg.clone(), value()?]),
                "--lib" => selection.targets.push(arg),
                "--skip" => selection.filters.extend([arg.clone(), value()?]),
                "--exact" => selection.filters.push(arg),
                "--ignored" => selection.runs_ignored = true,
                "--nocapture" => selection.shows_output = true,
                _ if arg.starts_with('-') => bail!(
                    "./x test does not know {arg}; it takes -p NAME, --lib, --test NAME, --bin NAME, --ignored, --exact, \
                     --skip TEXT, --nocapture and parts of the names of tests"
                ),
                _ => selection.filters.push(arg),
            }
        }
        Ok(selection)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorts_the_arguments_of_cargo_test() {
        let selection = Selection::parse(&["-p", "a", "--test", "b", "c", "--", "--ignored", "--skip", "d"]);
        let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
        let expected = Selection {
            packages: owned(&["a"]),
            targets: owned(&["--test", "b"]),
            filters: owned(&["c", "--skip", "d"]),
            runs_ignored: true,
            shows_output: false,
        };
        assert_eq!(selection.ok(), Some(expected));
    }

    #[test]
    fn refuses_what_it_would_ignore() {
        assert!(Selection::parse(&["--features", "a"]).is_err());
        assert!(Selection::parse(&["-p"]).is_err());
    }
}
