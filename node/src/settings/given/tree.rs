//! Settings as a tree of TOML values, in which a path such as `tokens.issuers.0.keys` names one.

use toml::{Table, Value};

/// What `throng config` prints: every setting with its default or an example.
pub(crate) const DEFAULT_FILE: &str = include_str!("../defaults.toml");

/// Returns all settings of [`DEFAULT_FILE`].
pub(super) fn documented() -> Value {
    // A # directly before a word comments out a setting. A # and a space begin an explanation.
    let uncommented =
        |line: &'static str| line.strip_prefix('#').filter(|rest| !rest.starts_with(' ')).unwrap_or(line);
    let lines: Vec<_> = DEFAULT_FILE.lines().map(uncommented).collect();
    Value::Table(lines.join("\n").parse().expect("a test parses it"))
}

pub(super) fn get<'a>(tree: &'a Value, path: &str) -> Option<&'a Value> {
    path.split('.').try_fold(tree, |value, key| match value {
        Value::Array(items) => items.get(key.parse::<usize>().ok()?),
        _ => value.get(key),
    })
}

/// Sets a value, and creates the tables and lists above it. Returns `None` if the path leads through a plain value, or
/// would leave a gap in a list.
pub(super) fn set(tree: &mut Value, path: &str, new: Value) -> Option<()> {
    let mut value = tree;
    let mut keys = path.split('.').peekable();
    while let Some(key) = keys.next() {
        let empty = if keys.peek() == Some(&"0") { Value::Array(Vec::new()) } else { Table::new().into() };
        value = match value {
            Value::Table(table) => table.entry(key).or_insert(empty),
            Value::Array(items) => {
                let index: usize = key.parse().ok()?;
                items.extend((index == items.len()).then_some(empty));
                items.get_mut(index)?
            }
            _ => return None,
        };
    }
    *value = new;
    Some(())
}

/// Removes a section, or a setting of a section.
pub(super) fn remove(tree: &mut Value, path: &str) {
    let (table, key) = match path.split_once('.') {
        Some((section, key)) => (tree.get_mut(section), key),
        None => (Some(tree), path),
    };
    if let Some(Value::Table(table)) = table {
        table.remove(key);
    }
}

/// Returns the plain values and the lists of such values, with their paths.
pub(super) fn leaves(tree: &Value) -> Vec<(String, &Value)> {
    let children: Vec<(String, &Value)> = match tree {
        Value::Table(table) => table.iter().map(|(key, value)| (key.clone(), value)).collect(),
        Value::Array(items) if items.iter().any(Value::is_table) => {
            items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
        }
        _ => return vec![(String::new(), tree)],
    };
    let join =
        |key: &str, rest: String| if rest.is_empty() { key.to_owned() } else { format!("{key}.{rest}") };
    children
        .into_iter()
        .flat_map(|(key, child)| leaves(child).into_iter().map(move |(rest, leaf)| (join(&key, rest), leaf)))
        .collect()
}

/// Whether `path` is `outer` or a part of it.
pub(crate) fn is_within(path: &str, outer: &str) -> bool {
    path.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}
