//! Result files of long runs, `benches/results/NAME.json`: the measurements, the date, the machine, the command and the
//! commit. They are committed, so that figures in the documentation can be traced to the run that produced them.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use serde_json::{Value, json};

use crate::file;
use crate::process::output_of;
use crate::usage::machine;
use crate::wait::unix_ms;

/// Directory of the result files, relative to the root of the repository.
const FOLDER: &str = "benches/results";

/// Directory of the capacity claims, which are results too.
pub const CAPACITY_FOLDER: &str = "benches/capacity";

/// Writes `benches/results/NAME.json` with `results` and the circumstances of this run. This replaces the previous file;
/// older ones are in the history of the repository.
///
/// # Errors
/// Returns an error if the file cannot be written or the commit cannot be determined.
pub fn write(name: &str, results: Value) -> Result<PathBuf> {
    let run = json!({
        "name": name,
        "date": date_utc(),
        "command": command_line(),
        "commit": commit()?,
        "machine": machine(),
        "results": results,
    });
    let path = PathBuf::from(FOLDER).join(format!("{name}.json"));
    file::create_dir(FOLDER)?;
    file::write(&path, serde_json::to_string_pretty(&run)? + "\n")?;
    println!("wrote {}", path.display());
    Ok(path)
}

/// The committed result of an earlier run, even if later runs have changed the file. Null if there is none.
pub fn committed(name: &str) -> Value {
    let text = output_of(Command::new("git").args(["show", &format!("HEAD:{FOLDER}/{name}.json")]));
    text.ok().and_then(|text| serde_json::from_str(&text).ok()).unwrap_or(Value::Null)
}

/// The commit of this build, with the suffix `-dirty` if any file was changed. Changed result files do not count.
///
/// # Errors
/// Returns an error outside a git clone.
pub fn commit() -> Result<String> {
    let git = |args: &[&str]| output_of(Command::new("git").args(args));
    let head = git(&["rev-parse", "--short=12", "HEAD"])?;
    let [results, claims] = [FOLDER, CAPACITY_FOLDER].map(|folder| format!(":!{folder}"));
    let changed = git(&["status", "--porcelain", "--", ".", &results, &claims])?;
    Ok(format!("{}{}", head.trim(), if changed.trim().is_empty() { "" } else { "-dirty" }))
}

/// The command as it was typed.
fn command_line() -> String {
    std::iter::once("./x".to_owned()).chain(env::args().skip(1)).collect::<Vec<_>>().join(" ")
}

/// The current time, formatted like `2026-01-31T12:34:56Z`.
fn date_utc() -> String {
    let seconds = unix_ms() / 1_000;
    let day = seconds / 86_400;
    let second = seconds % 86_400;
    let (year, month, day) = civil(day);
    format!("{year}-{month:02}-{day:02}T{:02}:{:02}:{:02}Z", second / 3600, second / 60 % 60, second % 60)
}

/// Converts a number of days since 1970-01-01 to year, month and day of the Gregorian calendar.
fn civil(mut day: u64) -> (u64, u64, u64) {
    let leap = |year: u64| year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    let mut year = 1970;
    while day >= 365 + u64::from(leap(year)) {
        day -= 365 + u64::from(leap(year));
        year += 1;
    }
    let february = 28 + u64::from(leap(year));
    let mut month = 1;
    for length in [31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31] {
        if day < length {
            break;
        }
        day -= length;
        month += 1;
    }
    (year, month, day + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_are_dates() {
        for (day, date) in [
            (0, (1970, 1, 1)),
            (58, (1970, 2, 28)),
            (59, (1970, 3, 1)),
            (11_016, (2000, 2, 29)),
            (20_783, (2026, 11, 26)),
            (47_540, (2100, 2, 28)),
            (47_541, (2100, 3, 1)),
        ] {
            assert_eq!(civil(day), date, "day {day}");
        }
    }
}
