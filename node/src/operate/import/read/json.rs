//! Reads the records of JSON files one at a time, each with its place.

use std::io::{BufRead, BufReader, Read};

use anyhow::{Context, Result, anyhow, ensure};
use serde_json::Value;
use serde_json::value::RawValue;
use throng_runtime::text;

use crate::operate::import::archive::Archive;
use crate::operate::import::limits::{DOCUMENT_BYTES_MAX, RECORD_BYTES_MAX};
use crate::operate::import::report::Place;
use crate::operate::import::source::Source;
use crate::status_line::StatusLine;

pub(super) struct Files<'a> {
    pub(super) archive: &'a Archive,
    pub(super) source: &'a mut Source,
    pub(super) status: &'a StatusLine,
}

impl Files<'_> {
    /// Passes each object of a file that has one list. Programs in Go write an empty one as `null`.
    pub(super) fn list(
        &mut self,
        name: &str,
        mut take: impl FnMut(&mut Source, Value, Place) -> Result<()>,
    ) -> Result<()> {
        let too_large = format!("{name:?} has more than {} MiB", DOCUMENT_BYTES_MAX >> 20);
        ensure!(self.archive.size(name).is_none_or(|size| size <= DOCUMENT_BYTES_MAX), too_large);
        let quoted = || format!("{name:?}");
        let bytes = self
            .archive
            .read(name, |file| text::read_bytes(file, DOCUMENT_BYTES_MAX).with_context(quoted))?;
        let text = text::decode(&bytes).with_context(quoted)?;
        let records: Option<Vec<&RawValue>> = serde_json::from_str(&text).with_context(quoted)?;
        let mut place = Place { file: self.source.report.file(name), line: 1 };
        let mut counted = 0;
        for record in records.into_iter().flatten() {
            let offset = record.get().as_ptr().addr() - text.as_ptr().addr();
            place.line += text[counted..offset].matches('\n').count() as u32;
            counted = offset;
            self.record((name, place), record.get().as_bytes(), &mut take)?;
        }
        Ok(())
    }

    /// Passes each object of a file of JSON Lines.
    pub(super) fn lines(
        &mut self,
        name: &str,
        mut take: impl FnMut(&mut Source, Value, Place) -> Result<()>,
    ) -> Result<()> {
        let mut place = Place { file: self.source.report.file(name), line: 0 };
        self.archive.read(name, |file| {
            let mut file = BufReader::new(file);
            let mut line = Vec::new();
            loop {
                line.clear();
                place.line += 1;
                let read = file.by_ref().take(RECORD_BYTES_MAX as u64 + 1).read_until(b'\n', &mut line);
                if read.with_context(|| self.source.report.describe(place))? == 0 {
                    return Ok(());
                }
                let is_utf16 = matches!(line[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]);
                ensure!(!is_utf16, "{name:?} is in UTF-16; save it as UTF-8");
                if !line.trim_ascii().is_empty() {
                    self.record(
                        (name, place),
                        line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&line),
                        &mut take,
                    )?;
                }
            }
        })
    }

    fn record(
        &mut self,
        (name, place): (&str, Place),
        json: &[u8],
        take: &mut impl FnMut(&mut Source, Value, Place) -> Result<()>,
    ) -> Result<()> {
        self.status.show(|| format!("reading {name:?}, line {}", place.line));
        let taken = parse(json).and_then(|value| take(self.source, value, place));
        taken.with_context(|| self.source.report.describe(place))
    }
}

fn parse(json: &[u8]) -> Result<Value> {
    ensure!(json.len() <= RECORD_BYTES_MAX, "a record has more than {} MiB", RECORD_BYTES_MAX >> 20);
    let parsed =
        serde_json::from_slice(json).or_else(|_| serde_json::from_slice(&without_lone_surrogates(json)));
    let value: Value = parsed.map_err(|error| match error.is_eof() {
        true => anyhow!("the record is cut off"),
        false => anyhow!("this is not JSON in UTF-8 ({error} of the record)"),
    })?;
    ensure!(value.is_object(), "a record must be an object");
    Ok(value)
}

/// A program that counts in UTF-16 may cut a text within an emoji. JSON allows the half (RFC 8259 §8.2), but UTF-8 does not.
fn without_lone_surrogates(json: &[u8]) -> Vec<u8> {
    let unit = |at: usize| {
        let digits = json.get(at..at + 6)?.strip_prefix(br"\u")?;
        u16::from_str_radix(str::from_utf8(digits).ok()?, 16).ok()
    };
    let mut mended = json.to_vec();
    let mut at = 0;
    while at < json.len() {
        at += match (unit(at), unit(at + 6)) {
            (Some(0xd800..0xdc00), Some(0xdc00..0xe000)) => 12,
            (Some(0xd800..0xe000), _) => {
                mended[at + 2..at + 6].copy_from_slice(b"fffd");
                6
            }
            _ if json[at] == b'\\' => 2,
            _ => 1,
        };
    }
    mended
}

/// A text, or the empty one for anything else.
pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// A text that must be there.
pub(super) fn required<'a>(record: &'a Value, field: &str) -> Result<&'a str> {
    record[field]
        .as_str()
        .filter(|text| !text.is_empty())
        .with_context(|| format!("the record lacks \"{field}\""))
}

/// The first text that is not empty.
pub(super) fn first<'a>(values: impl IntoIterator<Item = &'a Value>) -> &'a str {
    values.into_iter().map(text).find(|text| !text.trim().is_empty()).unwrap_or_default()
}

/// The items of a list. `null` has none.
pub(super) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Puts what a channel says about itself into one topic.
pub(super) fn topic(parts: [&Value; 2]) -> Box<str> {
    let mut parts = Vec::from_iter(parts.into_iter().map(text).filter(|part| !part.is_empty()));
    parts.dedup();
    parts.join("\n").into()
}
