//! Phrases of several words whose last one is a prefix, such as `db01.prod.exa`.
//!
//! tantivy keeps a reader for each completion of the prefix, so it needs a limit on their number. All channels of a shard share
//! the dictionary, so the words of other people would decide which hits that limit hides. Here, the completions are read one
//! after another, and only for the messages that satisfy the rest of the query.

use std::time::Instant;

use tantivy::postings::Postings;
use tantivy::schema::IndexRecordOption::WithFreqsAndPositions;
use tantivy::{DocId, DocSet, InvertedIndexReader, SegmentReader, Term};
use throng_search_core::Phrase;
use throng_wire::ShardId;

use super::schema::{phrase_terms, prefix_terms};
use crate::limits::{COMPLETIONS_PER_CHECK, PHRASE_STARTS_MAX};

/// A message, and a position in it at which the phrase may begin.
type Start = (DocId, u32);

pub(super) struct Unfinished {
    /// The words in front of the last one, with their offsets in the phrase.
    pub(super) lead: Vec<(usize, Term)>,
    /// The offset of the last word.
    offset: u32,
    completions: [Term; 2],
}

impl Unfinished {
    /// Returns `None` for any other phrase.
    pub(super) fn of(shard: ShardId, phrase: &Phrase) -> Option<Self> {
        let (last, lead) =
            phrase.words.split_last().filter(|(_, lead)| phrase.is_prefix && !lead.is_empty())?;
        Some(Self {
            lead: phrase_terms(shard, lead),
            offset: lead.len() as u32,
            completions: prefix_terms(shard, last),
        })
    }

    /// Returns those of some ascending messages that have the phrase; `None` if the time is up.
    pub(super) fn select(
        &self,
        segment: &SegmentReader,
        candidates: &[DocId],
        deadline: Instant,
    ) -> tantivy::Result<Option<Vec<DocId>>> {
        let [first, end] = &self.completions;
        let index = segment.inverted_index(first.field())?;
        let range = index.terms().range().ge(first.serialized_value_bytes()).lt(end.serialized_value_bytes());
        let mut completions = range.into_stream()?;
        let mut found = Vec::new();
        let mut starts = Vec::new();
        let mut positions = Vec::new();
        let mut count = 0_u32;
        while completions.advance() {
            count += 1;
            if count.is_multiple_of(COMPLETIONS_PER_CHECK) && Instant::now() > deadline {
                return Ok(None);
            }
            let mut postings =
                index.read_postings_from_terminfo(completions.value(), WithFreqsAndPositions)?;
            let mut rest = candidates;
            while let Some(&candidate) = rest.first() {
                let at = postings.seek(candidate.max(postings.doc()));
                rest = &rest[rest.partition_point(|other| *other < at)..];
                if rest.first() != Some(&at) {
                    continue;
                }
                rest = &rest[1..];
                postings.positions(&mut positions);
                starts.extend(positions.iter().filter_map(|it| Some((at, it.checked_sub(self.offset)?))));
                if starts.len() >= PHRASE_STARTS_MAX {
                    self.confirm(&index, &mut starts, &mut found)?;
                    if Instant::now() > deadline {
                        return Ok(None);
                    }
                }
            }
        }
        self.confirm(&index, &mut starts, &mut found)?;
        Ok(Some(found))
    }

    /// Empties `starts`, and adds the messages in which the lead begins at one of them to `found`.
    fn confirm(
        &self,
        index: &InvertedIndexReader,
        starts: &mut Vec<Start>,
        found: &mut Vec<DocId>,
    ) -> tantivy::Result<()> {
        starts.sort_unstable();
        let mut positions = Vec::new();
        for (offset, term) in &self.lead {
            let Some(mut postings) = index.read_postings(term, WithFreqsAndPositions)? else {
                starts.clear();
                break;
            };
            let mut loaded = None;
            starts.retain(|&(at, start)| {
                if loaded.replace(at) != Some(at) {
                    positions.clear();
                    if postings.seek(at.max(postings.doc())) == at {
                        postings.positions(&mut positions);
                    }
                }
                positions.binary_search(&(start + *offset as u32)).is_ok()
            });
        }
        found.extend(starts.drain(..).map(|(at, _)| at));
        found.sort_unstable();
        found.dedup();
        Ok(())
    }
}
