//! Lines and times for a terminal.

use throng_observability::calendar::timestamp;

use crate::chat::talk::format::escaped;

/// One less than a terminal's 80 columns, because erasing after a full line would remove its last character.
pub(super) const WIDTH: usize = 79;

/// Escapes a text and breaks it into at most `most` lines after a label. An ellipsis shows that there is more.
pub(super) fn wrap(text: &str, label: &str, most: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = label.to_owned();
    for word in escaped(text).split(' ') {
        if line.chars().count() + word.chars().count() >= WIDTH && line.len() > label.len() {
            if lines.len() + 1 == most {
                line.push('…');
                break;
            }
            lines.push(std::mem::replace(&mut line, " ".repeat(label.len())));
        }
        line.extend(word.chars().chain([' ']));
    }
    lines.push(line);
    lines.iter().map(|line| line.trim_end().chars().take(WIDTH).collect()).collect()
}

/// Returns `2026-03-01 14:05:07 UTC`, which `--at` accepts.
pub(super) fn utc(unix_ms: u64) -> String {
    let time = timestamp(unix_ms).replace('T', " ");
    format!("{} UTC", time.split('.').next().unwrap_or_default())
}
