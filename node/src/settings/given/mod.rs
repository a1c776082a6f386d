//! The settings that the operator has given, each with its origin. Flags override the environment, which overrides the
//! file.
//!
//! A new setting needs only a field in its section and a line in `defaults.toml`. The name of a secret must end as
//! `secrets.rs` expects.

pub(crate) mod environment;
mod flags;
mod secrets;
mod tree;

use std::collections::BTreeSet;
use std::path::Path;

use serde::de::DeserializeOwned;
use throng_runtime::text;
use toml::de::{DeTable, DeValue};
use toml::{Table, Value};

use self::environment::Variable;
use self::secrets::HIDDEN;
pub(crate) use self::tree::{DEFAULT_FILE, is_within};
use crate::cli::ServeArgs;
use crate::error::Failure;

/// The origin of a setting from the command line.
const FLAG: &str = "flag";

/// Where a setting comes from.
#[derive(Clone)]
enum Origin {
    /// The file and the line, "flag" or "default".
    Named(String),
    Variable {
        name: String,
        is_from_file: bool,
    },
}

impl Origin {
    fn name(&self) -> &str {
        let (Self::Named(name) | Self::Variable { name, .. }) = self;
        name
    }
}

/// The given settings. There is no `Debug`, because they contain secrets.
#[derive(Clone)]
pub(crate) struct Given {
    tree: Value,
    /// Paths with their origins. A later entry overrides earlier ones.
    origins: Vec<(String, Origin)>,
}

impl Given {
    /// Reads the file, the environment and the flags. `T` has the types of the settings.
    ///
    /// # Errors
    /// [`Failure::Config`] with the line or the variable of a setting that is unknown or has the wrong type.
    pub(crate) fn load<T: DeserializeOwned>(args: &ServeArgs) -> Result<(Self, T), Failure> {
        let mut given = Self { tree: Table::new().into(), origins: Vec::new() };
        if let Some(file) = &args.config {
            given.read(file)?;
        }
        let typed = given.apply(environment::read(std::env::vars_os())?)?;
        for (path, value) in flags::of(args) {
            given.set(path, value, Origin::Named(FLAG.into()));
        }
        // An error about a file quotes its path.
        let is_key = |value: &Value| value.as_str().is_some_and(|text| text.contains("PRIVATE KEY"));
        if let Some((path, _)) = tree::leaves(&given.tree).into_iter().find(|(_, value)| is_key(value)) {
            return Err(Failure::Config(format!(
                "{path} contains a private key; give the path of its file instead"
            )));
        }
        Ok((given, typed))
    }

    fn read(&mut self, file: &Path) -> Result<(), Failure> {
        let text = text::read(file)
            .map_err(|error| Failure::Config(format!("cannot read {}: {error}", file.display())))?;
        let ends: Vec<_> = text.match_indices('\n').map(|(at, _)| at).collect();
        let place =
            |at: usize| format!("{}, line {}", file.display(), ends.partition_point(|end| *end < at) + 1);
        let malformed = |error: toml::de::Error| {
            let at = error.span().map_or(0, |span| span.start);
            let (_, line) = text::line_at(&text, at);
            let key = known_key(line).map(|key| format!(" in {key}")).unwrap_or_default();
            Failure::Config(format!(
                "{}: {}{key}{}",
                place(at),
                one_line(&error),
                text::hint_at_lookalike(line)
            ))
        };
        self.tree = Value::Table(text.parse().map_err(malformed)?);
        self.note_lines("", &DeValue::Table(DeTable::parse(&text).map_err(malformed)?.into_inner()), &place);
        Ok(())
    }

    fn note_lines(&mut self, prefix: &str, value: &DeValue<'_>, place: &dyn Fn(usize) -> String) {
        let keys = value
            .as_table()
            .into_iter()
            .flatten()
            .map(|(key, child)| (key.get_ref().to_string(), key.span(), child));
        let items = value
            .as_array()
            .into_iter()
            .flatten()
            .enumerate()
            .map(|(index, item)| (index.to_string(), item.span(), item));
        for (key, span, child) in keys.chain(items) {
            self.origins.push((format!("{prefix}{key}"), Origin::Named(place(span.start))));
            self.note_lines(&format!("{prefix}{key}."), child.get_ref(), place);
        }
    }

    fn set(&mut self, path: &str, value: Value, origin: Origin) -> Option<()> {
        self.origins.push((path.to_owned(), origin));
        tree::set(&mut self.tree, path, value)
    }

    /// A variable is text unless its setting has another type, so a password of digits needs no quotes.
    fn apply<T: DeserializeOwned>(&mut self, mut variables: Vec<Variable>) -> Result<T, Failure> {
        for Variable { name, path, text, is_from_file } in &variables {
            let origin = Origin::Variable { name: name.clone(), is_from_file: *is_from_file };
            self.set(path, text.as_str().into(), origin).ok_or_else(|| {
                Failure::Config(format!(
                    "{name}: it is part of a setting that is given as a whole, or skips an item of a list"
                ))
            })?;
        }
        loop {
            let (path, message) = match self.deserialize() {
                Ok(typed) => return Ok(typed),
                Err(error) => error,
            };
            let found =
                variables.iter().position(|it| it.path == path && message.starts_with("invalid type"));
            let value = found.map(|index| variables.swap_remove(index).text).and_then(|text| {
                let list = || text.split(',').map(str::trim).collect::<Vec<_>>().into();
                let value = text.parse::<Value>().ok();
                match message.ends_with("a sequence") {
                    true => Some(value.filter(Value::is_array).unwrap_or_else(list)),
                    false => value,
                }
            });
            if value.and_then(|value| tree::set(&mut self.tree, &path, value)).is_none() {
                return Err(self.explain(&path, &message));
            }
        }
    }

    /// The error has the path of the wrong setting, and the reason.
    fn deserialize<T: DeserializeOwned>(&self) -> Result<T, (String, String)> {
        serde_path_to_error::deserialize(self.tree.clone()).map_err(|error| {
            (error.path().to_string().replace('[', ".").replace(']', ""), one_line(error.inner()))
        })
    }

    /// Returns the settings with their types.
    pub(crate) fn typed<T: DeserializeOwned>(&self) -> Result<T, Failure> {
        self.deserialize().map_err(|(path, message)| self.explain(&path, &message))
    }

    fn origin(&self, path: &str) -> Option<&Origin> {
        let mut latest_first = self.origins.iter().rev();
        let exact = latest_first.clone().find(|(given, _)| is_within(path, given));
        exact.or_else(|| latest_first.find(|(given, _)| is_within(given, path))).map(|(_, origin)| origin)
    }

    fn is_secret(&self, path: &str) -> bool {
        let is_in_file = |(given, origin): &(String, Origin)| {
            matches!(origin, Origin::Variable { is_from_file: true, .. })
                && (is_within(path, given) || is_within(given, path))
        };
        secrets::is_secret(path) || self.origins.iter().any(is_in_file)
    }

    fn explain(&self, path: &str, message: &str) -> Failure {
        let origin = self.origin(path);
        let sentence = match message.rsplit_once(", expected ") {
            Some((found, expected)) if found.starts_with("unknown field") => {
                match (origin, nearest(path, expected)) {
                    (Some(Origin::Variable { .. }), nearest) => {
                        format!(
                            "unknown setting; the nearest known one is {}",
                            environment::name_of(&nearest)
                        )
                    }
                    (_, nearest) => format!(
                        "unknown setting `{}`; the nearest known one is `{nearest}`",
                        path.escape_debug()
                    ),
                }
            }
            // The first part quotes the value, which may be a secret in the wrong place.
            Some((found, expected)) => {
                let kind = if found.starts_with("invalid type") { "type" } else { "value" };
                format!("invalid {kind} for {path}, expected {expected}")
            }
            None => format!("{message} in {path}"),
        };
        Failure::Config(format!("{}: {sentence}", origin.map_or("settings", Origin::name)))
    }

    /// Adds the origin of a setting to a refusal that begins with its name.
    pub(crate) fn locate(&self, failure: Failure) -> Failure {
        let Failure::Config(sentence) = &failure else { return failure };
        // A refusal begins with "section.key", "section: key", "key" or "section:".
        let joined = sentence.replacen(": ", ".", 1);
        let [full, first] = [&joined, sentence].map(|text| text.split([' ', ':']).next().unwrap_or_default());
        let latest = |is_meant: &dyn Fn(&str) -> bool| self.origins.iter().rfind(|(path, _)| is_meant(path));
        let found = latest(&|path| path == full)
            .or_else(|| latest(&|path| path == first))
            .or_else(|| latest(&|path| path.split_once('.').is_some_and(|(_, key)| key == first)));
        match found.map(|(_, origin)| origin.name()).filter(|origin| *origin != FLAG) {
            Some(origin) => Failure::Config(format!("{sentence} ({origin})")),
            None => failure,
        }
    }

    /// Returns a line for each setting, with its origin and without secrets. `defaults` are shown unless they are given.
    pub(crate) fn show(&self, defaults: impl IntoIterator<Item = (&'static str, Value)>) -> String {
        let mut all = self.clone();
        for (path, value) in defaults.into_iter().filter(|(path, _)| tree::get(&self.tree, path).is_none()) {
            all.set(path, value, Origin::Named("default".into()));
        }
        let mut leaves = tree::leaves(&all.tree);
        leaves.sort_by_key(|(path, _)| path.contains('.'));
        let line = |(path, value): (String, &Value)| {
            let value = if all.is_secret(&path) { HIDDEN.into() } else { secrets::redact(value) };
            format!("{:<55} # {}\n", format!("{path} = {value}"), all.origin(&path).map_or("", Origin::name))
        };
        leaves.into_iter().map(line).collect()
    }

    /// Returns the paths of the settings that differ.
    pub(crate) fn differences(&self, other: &Self) -> BTreeSet<String> {
        let ours = tree::leaves(&self.tree);
        let theirs = tree::leaves(&other.tree);
        let all = ours.iter().chain(&theirs);
        all.filter(|leaf| !ours.contains(leaf) || !theirs.contains(leaf))
            .map(|(path, _)| path.clone())
            .collect()
    }

    /// Returns these settings with those within `paths` taken from `newer`.
    pub(crate) fn updated(&self, newer: &Self, paths: &[&str]) -> Self {
        let mut updated = self.clone();
        for path in paths {
            tree::remove(&mut updated.tree, path);
            updated.origins.retain(|(given, _)| !is_within(given, path));
            updated.origins.extend(newer.origins.iter().filter(|(given, _)| is_within(given, path)).cloned());
            if let Some(value) = tree::get(&newer.tree, path) {
                tree::set(&mut updated.tree, path, value.clone());
            }
        }
        updated
    }
}

/// Returns the key of a line if a setting has that name. Any other text may be a secret that was pasted there.
fn known_key(line: &str) -> Option<&str> {
    let key = line.split_once('=')?.0.trim();
    let is_named = |path: &str| path == key || path.ends_with(&format!(".{key}"));
    tree::leaves(&tree::documented()).iter().any(|(path, _)| is_named(path)).then_some(key)
}

fn one_line(error: &toml::de::Error) -> String {
    error.message().lines().map(str::trim).collect::<Vec<_>>().join(", ")
}

/// Returns the setting that an unknown one most likely stands for. `expected` has the names of its section in
/// backticks. Other sections count too, because a setting is often written below the wrong heading.
fn nearest(path: &str, expected: &str) -> String {
    fn key(path: &str) -> &str {
        path.rsplit('.').next().unwrap_or(path)
    }
    let section = &path[..path.len() - key(path).len()];
    let siblings = expected.split('`').skip(1).step_by(2).map(|name| (format!("{section}{name}"), 0.0));
    let documented = tree::documented();
    let others = tree::leaves(&documented).into_iter().map(|(other, _)| (other, 0.2));
    let score = |(other, penalty): &(String, f64)| {
        let written = key(path);
        let known = key(other);
        // The first measure finds typing errors, the second one words in the wrong order.
        strsim::normalized_damerau_levenshtein(written, known).max(strsim::sorensen_dice(written, known))
            - penalty
    };
    siblings
        .chain(others)
        .max_by(|a, b| score(a).total_cmp(&score(b)))
        .map(|(path, _)| path)
        .unwrap_or_default()
}
