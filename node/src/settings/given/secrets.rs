//! Recognises secrets by the name of their setting, so that a new setting is hidden without a change here.

use toml::Value;

pub(super) const HIDDEN: &str = "(hidden)";

/// Endings of the names of secret settings. The path of a webhook often serves as its password.
const ENDINGS: [&str; 9] =
    ["secret", "password", "token", "key", "credentials", "account", "headers", "webhook", "private_urls"];

/// Settings with such a name that are not secret.
const EXCEPTIONS: [&str; 3] = ["tls_key", "peer_key", "integrations.bots_per_account"];

pub(super) fn is_secret(path: &str) -> bool {
    !EXCEPTIONS.contains(&path)
        && path.split('.').any(|key| ENDINGS.iter().any(|ending| key.ends_with(ending)))
}

/// Hides the user, password and query of URLs.
pub(super) fn redact(value: &Value) -> Value {
    match value {
        Value::Array(items) => Value::Array(items.iter().map(redact).collect()),
        Value::String(text) => redact_url(text).as_deref().unwrap_or(text).into(),
        _ => value.clone(),
    }
}

fn redact_url(text: &str) -> Option<String> {
    let (scheme, rest) = text.split_once("://")?;
    let start = rest.rfind('@').unwrap_or(0);
    let end = rest.find('?').map_or(rest.len(), |at| at + 1);
    let mark = |is_cut| if is_cut { HIDDEN } else { "" };
    Some(match rest.get(start..end).filter(|place| !place.is_empty()) {
        Some(place) => format!("{scheme}://{}{place}{}", mark(start > 0), mark(end < rest.len())),
        None => format!("{scheme}://{HIDDEN}"), // a password contains one of the two characters
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_part_of_a_password_in_a_url_is_shown() {
        for (url, shown) in [
            ("postgres://a,b/d", "postgres://a,b/d"),
            ("postgres://u:p@ss@a/d", "postgres://(hidden)@a/d"),
            ("postgres://a/d?password=p", "postgres://a/d?(hidden)"),
            ("postgres://a/d?password=p@ss", "postgres://(hidden)"),
            ("postgres://u:p?ss@a/d", "postgres://(hidden)"),
        ] {
            assert_eq!(redact(&url.into()), Value::from(shown));
        }
    }
}
