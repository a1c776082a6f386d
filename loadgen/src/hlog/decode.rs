//! Decodes one histogram in any of the encodings V0, V1 and V2.
//!
//! `hdrhistogram` reads only V2, and allocates whatever a header asks for. Here, the counts are recorded in a histogram whose
//! size has a limit.

use std::io::Read;

use anyhow::{Context, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use bytes::Buf;
use flate2::read::ZlibDecoder;
use hdrhistogram::Histogram;

/// The first four bytes of each encoding. Those of its compressed form are one more. The bits of [`WORD_SIZE`] vary.
const V0: u32 = 0x1c84_9308;
const V1: u32 = 0x1c84_9301;
const V2: u32 = 0x1c84_9303;
const WORD_SIZE: u32 = 0xf0;

/// The first bytes of a `DoubleHistogram`.
const FRACTIONS: [u8; 3] = [0x0c, 0x72, 0x12];

/// Significant digits that are kept. With three, the widest range has 55,296 counters, which take 442 KB.
const DIGITS_KEPT: u32 = 3;

/// Significant digits that HdrHistogram allows.
const DIGITS_MAX: u32 = 5;

/// Size of a histogram after inflating: 8 bytes for each of five digits' counters, from a nanosecond to a day.
const BYTES_MAX: u64 = 32 << 20;

/// Decodes the last field of a line, and multiplies its values by `scale`.
pub(super) fn histogram(encoded: &str, scale: u64) -> anyhow::Result<Histogram<u64>> {
    let bytes = STANDARD_NO_PAD.decode(encoded.trim_end_matches('=')).unwrap_or_default();
    if bytes.starts_with(&FRACTIONS) {
        bail!("this is a DoubleHistogram; only histograms of whole numbers can be added");
    }
    inflate(bytes).and_then(|plain| decode(&plain, scale)).context("the histogram is damaged")
}

fn inflate(bytes: Vec<u8>) -> Option<Vec<u8>> {
    let mut rest = &bytes[..];
    let cookie = rest.try_get_u32().ok()? & !WORD_SIZE;
    if ![V0 + 1, V1 + 1, V2 + 1].contains(&cookie) {
        return Some(bytes);
    }
    let length = rest.try_get_u32().ok()? as usize;
    let mut plain = Vec::new();
    let size = ZlibDecoder::new(rest.get(..length)?).take(BYTES_MAX).read_to_end(&mut plain).ok()?;
    ((size as u64) < BYTES_MAX).then_some(plain)
}

fn decode(mut bytes: &[u8], scale: u64) -> Option<Histogram<u64>> {
    let cookie = bytes.try_get_u32().ok()?;
    let version = cookie & !WORD_SIZE;
    let length = match version {
        V0 => None,
        // The low half is an offset into the writer's own array.
        V1 | V2 => Some((bytes.try_get_u64().ok()? >> 32) as usize),
        _ => return None,
    };
    let digits = bytes.try_get_u32().ok().filter(|digits| *digits <= DIGITS_MAX)?;
    let lowest = bytes.try_get_u64().ok()?.max(1);
    // The highest trackable value follows, and then the total count or a factor for fractions.
    let counts = bytes.get(16..)?;
    let mut counts = counts.get(..length.unwrap_or(counts.len()))?;
    let layout = Layout {
        unit_bits: lowest.ilog2(),
        half_bits: (2 * 10_u32.pow(digits)).next_power_of_two().ilog2() - 1,
    };
    let lowest = lowest.checked_mul(scale).filter(|lowest| *lowest < 1 << 48)?;
    let mut histogram = Histogram::new_with_bounds(lowest, 2 * lowest, digits.min(DIGITS_KEPT) as u8).ok()?;
    histogram.auto(true);
    let mut index = 0_u64;
    while !counts.is_empty() {
        let count = match (version, cookie & WORD_SIZE) {
            (V2, _) => zigzag(&mut counts)?,
            (_, 0x20) => counts.try_get_u16().ok()?.into(),
            (_, 0x40) => counts.try_get_u32().ok()?.into(),
            (_, 0x80) => counts.try_get_i64().ok().filter(|count| *count >= 0)?,
            _ => return None,
        };
        if count > 0 {
            let value =
                layout.value(index)?.checked_mul(scale).filter(|value| i64::try_from(*value).is_ok())?;
            histogram.record_n(value, count.unsigned_abs()).ok()?;
        }
        // A negative count stands for that many empty counters.
        index = index.checked_add(count.min(-1).unsigned_abs())?;
    }
    Some(histogram)
}

/// The counters of a histogram. The first `2 << half_bits` are one unit wide, and the width doubles after each further
/// `1 << half_bits`.
struct Layout {
    unit_bits: u32,
    half_bits: u32,
}

impl Layout {
    /// The lowest value of a counter.
    fn value(&self, index: u64) -> Option<u64> {
        let doublings = (index >> self.half_bits).saturating_sub(1);
        let units = index - (doublings << self.half_bits);
        let width = 1_u64.checked_shl(u32::try_from(doublings).ok()?.checked_add(self.unit_bits)?)?;
        units.checked_mul(width)
    }
}

/// Reads a number in ZigZag LEB128, of which a ninth byte contributes all eight bits.
fn zigzag(bytes: &mut &[u8]) -> Option<i64> {
    let mut number = 0_u64;
    for shift in (0..=56).step_by(7) {
        let byte = bytes.try_get_u8().ok()?;
        number |= u64::from(if shift < 56 { byte & 0x7f } else { byte }) << shift;
        if byte < 0x80 {
            break;
        }
    }
    Some((number >> 1).cast_signed() ^ -(number & 1).cast_signed())
}

#[cfg(test)]
mod tests {
    use hdrhistogram::serialization::{Serializer, V2Serializer};

    use super::*;

    fn encoded(values: &Histogram<u64>) -> Vec<u8> {
        let mut bytes = Vec::new();
        V2Serializer::new().serialize(values, &mut bytes).expect("written");
        bytes
    }

    fn filled(lowest: u64, digits: u8) -> Histogram<u64> {
        let mut values = Histogram::new_with_bounds(lowest, 1 << 32, digits).expect("valid");
        for (value, count) in [(0, 1), (1, 200), (2_047, 1 << 60), (123_456_789, 3)] {
            values.record_n(value, count).expect("in range");
        }
        values
    }

    #[test]
    fn up_to_three_digits_are_kept_exactly() {
        let counts = |values: &Histogram<u64>| {
            Vec::from_iter(values.iter_recorded().map(|it| (it.value_iterated_to(), it.count_at_value())))
        };
        for digits in 0..=5 {
            for lowest in [1, 20_000] {
                let decoded = decode(&encoded(&filled(lowest, digits)), 1).expect("intact");
                assert_eq!(
                    counts(&decoded),
                    counts(&filled(lowest, digits.min(3))),
                    "{digits} digits from {lowest}"
                );
            }
        }
    }

    #[test]
    fn no_damaged_byte_causes_a_panic_or_a_large_histogram() {
        let intact = encoded(&filled(1, 3));
        for at in 0..intact.len() {
            assert!(decode(&intact[..at], 1).is_none(), "cut at {at}");
            for byte in [0, 0x7f, 0xff] {
                let mut damaged = intact.clone();
                damaged[at] = byte;
                assert!(decode(&damaged, 1_000).is_none_or(|values| values.distinct_values() <= 55_296));
            }
        }
    }
}
