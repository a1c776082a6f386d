//! Options of measurements: `--name VALUE`. Unknown options are refused before anything is built.

use std::str::FromStr;

use anyhow::{Context, Result, bail, ensure};

/// The arguments after a measurement's name.
#[derive(Debug)]
pub struct Options {
    given: Vec<(String, String)>,
}

impl Options {
    /// Parses pairs of a known name and a value.
    pub fn read(args: &[String], known: &[&str]) -> Result<Self> {
        let mut given = Vec::new();
        for pair in args.chunks(2) {
            ensure!(known.contains(&pair[0].as_str()), "{}: known are {}", pair[0], known.join(", "));
            let [name, value] = pair else { bail!("{} needs a value", pair[0]) };
            given.push((name.clone(), value.clone()));
        }
        Ok(Self { given })
    }

    /// The text of an option (the last one if it was given several times).
    pub fn given(&self, name: &str) -> Option<&str> {
        self.given.iter().rfind(|(given, _)| given == name).map(|(_, value)| value.as_str())
    }

    /// The value of an option, or its default.
    pub fn get<T: FromStr>(&self, name: &str, default: T) -> Result<T> {
        let Some(value) = self.given(name) else { return Ok(default) };
        value.parse().ok().with_context(|| format!("{name} {value}: not a value for it"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Options> {
        let words: Vec<_> = text.split_whitespace().map(str::to_owned).collect();
        Options::read(&words, &["--rounds", "--dir"])
    }

    #[test]
    fn known_ones_are_read() {
        let options = read("--rounds 3 --dir a --rounds 5").expect("sound");
        assert_eq!(options.get("--rounds", 1).ok(), Some(5));
        assert_eq!(options.get("--dir", String::new()).ok(), Some("a".to_owned()));
        assert_eq!(read("").and_then(|options| options.get("--rounds", 7)).ok(), Some(7));
    }

    #[test]
    fn others_are_refused() {
        for wrong in ["--help", "--round 3", "3", "--rounds", "--rounds 3 --dir"] {
            assert!(read(wrong).is_err(), "{wrong}");
        }
        assert!(read("--rounds many").and_then(|options| options.get("--rounds", 1)).is_err());
    }
}
