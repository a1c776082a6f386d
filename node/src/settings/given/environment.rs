//! Settings from `THRONG_<SECTION>__<KEY>`, and from the file that the same name with `__FILE` points to.

use std::ffi::OsString;
use std::path::Path;

use throng_runtime::text;
use toml::Value;

use super::tree::{documented, get, leaves};
use crate::error::Failure;

const PREFIX: &str = "THRONG_";

/// A variable that names a setting.
pub(super) struct Variable {
    pub(super) name: String,
    pub(super) path: String,
    pub(super) text: String,
    pub(super) is_from_file: bool,
}

/// Returns the variable for a setting.
pub(super) fn name_of(path: &str) -> String {
    format!("{PREFIX}{}", path.replace('.', "__").to_uppercase())
}

/// Returns the variables of all settings.
pub(crate) fn names() -> Vec<String> {
    leaves(&documented()).iter().map(|(path, _)| name_of(path)).collect()
}

/// Returns the variables that name settings, a table before its parts and the items of a list in their order.
pub(super) fn read(all: impl Iterator<Item = (OsString, OsString)>) -> Result<Vec<Variable>, Failure> {
    let known = documented();
    let mut variables = Vec::new();
    // Compose passes variables without a value as empty ones.
    for (name, value) in all.filter(|(_, value)| !value.is_empty()) {
        let name = name.to_string_lossy().into_owned();
        let Some((path, is_from_file)) = path_of(&name, &known) else { continue };
        let text = match is_from_file {
            // The error omits the path, because the variable may hold the secret itself by mistake.
            true => text::read_value(Path::new(&value))
                .map_err(|e| format!("cannot read the file that {name} names: {e}")),
            false => value.into_string().map_err(|_| format!("{name} is not UTF-8")),
        };
        variables.push(Variable { name, path, text: text.map_err(Failure::Config)?, is_from_file });
    }
    variables.sort_by_cached_key(|it| {
        it.path.split('.').map(|key| (key.len(), key.to_owned())).collect::<Vec<_>>()
    });
    match variables.windows(2).find(|pair| pair[0].path == pair[1].path) {
        Some([one, other]) => {
            Err(Failure::Config(format!("{} and {} exclude each other", one.name, other.name)))
        }
        _ => Ok(variables),
    }
}

/// Returns the setting of a variable, and whether its value is in a file.
fn path_of(name: &str, known: &Value) -> Option<(String, bool)> {
    let path = name.strip_prefix(PREFIX)?.to_lowercase().replace("__", ".");
    if path == "log" {
        return Some(("log.level".into(), false));
    }
    let is_setting = get(known, &path).is_some_and(|value| !value.is_table());
    match path.strip_suffix(".file") {
        Some(setting) if !is_setting => Some((setting.to_owned(), true)),
        // Other names have other uses. Kubernetes, for example, sets THRONG_PORT for a service named "throng".
        _ => (is_setting || path.contains('.')).then_some((path, false)),
    }
}

/// Returns a sentence for each ignored variable that differs from that of a setting in one character.
pub(crate) fn near_misses() -> Vec<String> {
    let known = documented();
    let names = names();
    let all = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok());
    // One wrong character leaves one end of the prefix intact. Comparing the other variables with every setting would
    // take longer than the rest of a node's start.
    let ours = all.filter(|name| name.contains("THR") || name.contains("NG_"));
    let ignored = ours.filter(|name| path_of(name, &known).is_none() && name != "THRONG_LOG_FORMAT");
    let sentence = |name: String| {
        let length = name.chars().count();
        let mut similar = names.iter().filter(|other| other.len().abs_diff(length) <= 1);
        let meant = similar.find(|other| strsim::osa_distance(&name, other) == 1)?;
        Some(format!("{name} is not a setting and is ignored; did you mean {meant}?"))
    };
    ignored.filter_map(sentence).collect()
}
