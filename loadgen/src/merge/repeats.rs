//! Finds what several logs have in common, so that no interval counts twice.
//!
//! Equal times prove nothing, because the nodes of a cluster may start together. Two logs are of one process if they name the
//! same source. If they name none, their contents decide.

use std::collections::{BTreeMap, HashMap};

use anyhow::{Context, bail};

use super::input::Input;
use crate::hlog::{Line, Totals};

/// A node computes its start from its uptime for each download, so the result varies a little.
const START_DIFFERENCE_MAX_MS: u64 = 2_000;

/// A line that counts.
pub(super) struct Part<'a> {
    pub(super) input: &'a Input<'a>,
    pub(super) line: Line<'a>,
    /// The same tag in the previous download from that node. Its values are subtracted.
    pub(super) earlier: Option<Line<'a>>,
}

/// Returns the parts of all logs in the order of their times, and adds what the user should know to `notes`.
pub(super) fn distinct<'a>(
    inputs: &'a [Input<'a>],
    notes: &mut Vec<String>,
) -> anyhow::Result<Vec<Part<'a>>> {
    let (downloads, others): (Vec<_>, Vec<_>) = inputs.iter().partition(|input| input.log.header.is_download);
    check_overlaps(&downloads, &others, notes)?;
    let mut parts = without_copies(&others, notes);
    parts.extend(differences(downloads, notes)?);
    parts.sort_by_key(|part| (part.line.from_ms, part.line.length_ms, part.line.tag));
    Ok(parts)
}

/// `None` unless both logs name their source.
fn have_same_source(one: &Input<'_>, other: &Input<'_>) -> Option<bool> {
    Some(one.log.header.source? == other.log.header.source?)
}

/// A download has the values of the node's interval logs too, and ends in the middle of one of their intervals.
fn check_overlaps(
    downloads: &[&Input<'_>],
    others: &[&Input<'_>],
    notes: &mut Vec<String>,
) -> anyhow::Result<()> {
    for download in downloads {
        let all = download.log.lines[0];
        let overlaps = |line: &Line<'_>| {
            line.from_ms < all.to_ms()
                && line.to_ms() > all.from_ms
                && download.log.lines.iter().any(|other| other.tag == line.tag)
        };
        let overlapping = Vec::from_iter(others.iter().filter(|other| other.log.lines.iter().any(overlaps)));
        let name = download.name;
        if let Some(other) = overlapping.iter().find(|other| have_same_source(download, other) == Some(true))
        {
            bail!(
                "{name} has everything since the start of its node, including intervals of {}; leave one out",
                other.name
            );
        }
        if let Some(other) = overlapping.iter().find(|other| have_same_source(download, other).is_none()) {
            notes.push(format!(
                "{name} and {} cover the same time; if they are of one node, leave one out",
                other.name
            ));
        }
    }
    Ok(())
}

/// Leaves out the lines that an earlier log of the same process has. Without a source, that is a log which agrees with this
/// one in all intervals that both have.
fn without_copies<'a>(inputs: &[&'a Input<'a>], notes: &mut Vec<String>) -> Vec<Part<'a>> {
    let key = |line: &Line<'a>| (line.from_ms, line.length_ms, line.tag);
    let mut seen = HashMap::<_, Vec<(usize, &str)>>::new();
    let mut parts = Vec::new();
    for (index, &input) in inputs.iter().enumerate() {
        let mut agrees = BTreeMap::from([(index, true)]);
        for line in &input.log.lines {
            for of_one in seen.get(&key(line)).into_iter().flat_map(|all| all.chunk_by(|a, b| a.0 == b.0)) {
                *agrees.entry(of_one[0].0).or_insert(true) &=
                    of_one.iter().any(|(_, it)| *it == line.encoded);
            }
        }
        let is_same = |other: usize| have_same_source(input, inputs[other]).unwrap_or(agrees[&other]);
        let mut copies = BTreeMap::<usize, usize>::new();
        for &line in &input.log.lines {
            let earlier = seen.entry(key(&line)).or_default();
            match earlier.iter().find(|(other, encoded)| *encoded == line.encoded && is_same(*other)) {
                Some((other, _)) => *copies.entry(*other).or_default() += 1,
                None => parts.push(Part { input, line, earlier: None }),
            }
            earlier.push((index, line.encoded));
        }
        notes.extend(copies.into_iter().map(|(other, count)| {
            format!(
                "{}: {count} of its lines repeat those of {}, and count once",
                input.name, inputs[other].name
            )
        }));
    }
    parts
}

/// The latest download from one node so far.
struct Download<'a> {
    input: &'a Input<'a>,
    totals: Totals,
}

impl Download<'_> {
    fn all(&self) -> Line<'_> {
        self.input.log.lines[0]
    }

    /// Without a source, each counter of each tag must be at least as high as in the earlier download.
    fn continues(&self, earlier: &Self) -> bool {
        have_same_source(self.input, earlier.input).unwrap_or_else(|| {
            let is_later = self.all().length_ms > earlier.all().length_ms;
            self.all().from_ms.abs_diff(earlier.all().from_ms) <= START_DIFFERENCE_MAX_MS
                && self.totals.since(&earlier.totals).is_some()
                && (is_later || earlier.totals.since(&self.totals).is_some())
        })
    }
}

/// Turns each further download from a node into the interval since the one before.
fn differences<'a>(mut inputs: Vec<&'a Input<'a>>, notes: &mut Vec<String>) -> anyhow::Result<Vec<Part<'a>>> {
    inputs.sort_by_key(|input| input.log.lines[0].length_ms);
    let mut nodes = Vec::<Download<'a>>::new();
    let mut parts = Vec::new();
    for input in inputs {
        let mut totals = Totals::default();
        for line in &input.log.lines {
            totals.add_line(line).with_context(|| input.name.to_owned())?;
        }
        let download = Download { input, totals };
        let continued = (0..nodes.len()).filter(|node| download.continues(&nodes[*node]));
        let node = continued.min_by_key(|node| nodes[*node].all().from_ms.abs_diff(download.all().from_ms));
        let before = node.map(|node| nodes.swap_remove(node).input);
        let lines = before.map_or(&[][..], |before| &before.log.lines);
        let skipped_ms = lines.first().map_or(0, |line| line.length_ms);
        parts.extend(input.log.lines.iter().map(|line| Part {
            input,
            line: Line {
                from_ms: line.from_ms + skipped_ms,
                length_ms: line.length_ms - skipped_ms,
                ..*line
            },
            earlier: lines.iter().find(|earlier| earlier.tag == line.tag).copied(),
        }));
        notes.extend(before.map(|before| {
            format!("{}: only what its node has measured since {} is added", input.name, before.name)
        }));
        nodes.push(download);
    }
    Ok(parts)
}
