//! The grammar of an objective.
//!
//! ```text
//! objective = KIND STATISTIC OPERATOR NUMBER UNIT | COUNTER OPERATOR INTEGER | "rate" OPERATOR NUMBER ["/s"]
//! ```

use std::str::FromStr;

use anyhow::{Context, anyhow};

use super::{Counter, Objective, Operator, Quantity, Statistic};

const KINDS: [&str; 4] = ["ack", "deliver", "read", "connect"];

const COUNTERS: [(&str, Counter); 6] = [
    ("lost", Counter::Lost),
    ("duplicated", Counter::Duplicated),
    ("reordered", Counter::Reordered),
    ("gaps", Counter::Gaps),
    ("refused", Counter::Refused),
    ("disconnects", Counter::Disconnects),
];

/// An operator comes before those that are a prefix of it.
const OPERATORS: [(&str, Operator); 5] = [
    ("<=", Operator::AtMost),
    (">=", Operator::AtLeast),
    ("<", Operator::Below),
    (">", Operator::Above),
    ("=", Operator::Equal),
];

/// Units of time in nanoseconds. A unit comes before those that are a suffix of it.
const UNITS: [(&str, f64); 4] = [("us", 1e3), ("µs", 1e3), ("ms", 1e6), ("s", 1e9)];

impl FromStr for Objective {
    type Err = anyhow::Error;

    fn from_str(text: &str) -> anyhow::Result<Self> {
        let (name, operator, limit) =
            split(text).context("expected a comparison such as 'ack p99 < 50ms' or 'lost = 0'")?;
        let quantity = quantity(name)?;
        let limit = match quantity {
            Quantity::Latency(..) => milliseconds(limit)?,
            Quantity::Rate => number(limit.strip_suffix("/s").unwrap_or(limit))?,
            Quantity::Counter(_) => {
                let count: Option<u64> = limit.parse().ok();
                count.with_context(|| format!("expected a whole number, not '{limit}'"))? as f64
            }
        };
        Ok(Self { text: text.split_whitespace().collect::<Vec<_>>().join(" "), quantity, operator, limit })
    }
}

fn split(text: &str) -> Option<(&str, Operator, &str)> {
    let (name, rest) = text.split_at(text.find(['<', '>', '='])?);
    OPERATORS.into_iter().find_map(|(sign, operator)| Some((name, operator, rest.strip_prefix(sign)?.trim())))
}

fn quantity(name: &str) -> anyhow::Result<Quantity> {
    let words: Vec<&str> = name.split_whitespace().collect();
    let first = words.first().copied().unwrap_or_default();
    let kind = KINDS.into_iter().find(|kind| *kind == first);
    let counter = COUNTERS.into_iter().find(|(name, _)| *name == first);
    match (kind, counter, words.as_slice()) {
        (Some(kind), _, [_, word]) => Ok(Quantity::Latency(kind, statistic(word)?)),
        (Some(kind), ..) => Err(anyhow!("{kind} needs one statistic, such as '{kind} p99'")),
        (_, Some((_, counter)), [_]) => Ok(Quantity::Counter(counter)),
        (.., ["rate"]) => Ok(Quantity::Rate),
        _ => {
            let kinds = KINDS.join(", ");
            let counters = COUNTERS.map(|(name, _)| name).join(", ");
            Err(anyhow!("'{}' is not one of {kinds}, {counters}, rate", name.trim()))
        }
    }
}

fn statistic(word: &str) -> anyhow::Result<Statistic> {
    match (word, word.strip_prefix('p').and_then(|digits| number(digits).ok())) {
        ("mean", _) => Ok(Statistic::Mean),
        ("max", _) => Ok(Statistic::Percentile(100.0)),
        (_, Some(percentile)) if percentile > 0.0 && percentile <= 100.0 => {
            Ok(Statistic::Percentile(percentile))
        }
        _ => Err(anyhow!("expected mean, max or a percentile such as p50 or p99.9, not '{word}'")),
    }
}

fn milliseconds(text: &str) -> anyhow::Result<f64> {
    let found =
        UNITS.into_iter().find_map(|(unit, nanos)| Some(number(text.strip_suffix(unit)?).ok()? * nanos));
    found.map(|nanos| nanos / 1e6).with_context(|| format!("expected a time in us, ms or s, not '{text}'"))
}

/// Parses a decimal number without a sign or an exponent.
fn number(text: &str) -> anyhow::Result<f64> {
    let text = text.trim();
    let is_plain = text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    text.parse().ok().filter(|_| is_plain).with_context(|| format!("expected a number, not '{text}'"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_of_objective_is_understood() {
        let latency = |kind, percentile| Quantity::Latency(kind, Statistic::Percentile(percentile));
        for (text, quantity, operator, limit) in [
            ("ack p99 < 50ms", latency("ack", 99.0), Operator::Below, 50.0),
            (" deliver  p99.999<=1.5 s ", latency("deliver", 99.999), Operator::AtMost, 1500.0),
            ("read max < 250us", latency("read", 100.0), Operator::Below, 0.25),
            ("connect mean > 500µs", Quantity::Latency("connect", Statistic::Mean), Operator::Above, 0.5),
            ("lost=0", Quantity::Counter(Counter::Lost), Operator::Equal, 0.0),
            ("disconnects <= 3", Quantity::Counter(Counter::Disconnects), Operator::AtMost, 3.0),
            ("rate >= 1000/s", Quantity::Rate, Operator::AtLeast, 1000.0),
            ("rate > 0.5", Quantity::Rate, Operator::Above, 0.5),
        ] {
            let parsed: Objective = text.parse().expect(text);
            assert_eq!(
                (parsed.quantity, parsed.operator, parsed.limit),
                (quantity, operator, limit),
                "{text}"
            );
        }
    }

    #[test]
    fn an_invalid_objective_is_refused_with_what_was_expected() {
        for (text, expected) in [
            ("", "a comparison"),
            ("ack p99 50ms", "a comparison"),
            ("< 5", "is not one of ack,"),
            ("akc p99 < 5ms", "'akc p99' is not one of"),
            ("lost p99 = 0", "is not one of"),
            ("ack < 5ms", "needs one statistic"),
            ("ack p999 < 5ms", "p99.9, not 'p999'"),
            ("ack p0 < 5ms", "not 'p0'"),
            ("ack p99 < 50", "us, ms or s, not '50'"),
            ("ack p99 < -1ms", "us, ms or s"),
            ("ack p99 < infs", "us, ms or s"),
            ("ack p99 < 5ms lost = 0", "us, ms or s"),
            ("lost = 0.5", "a whole number"),
            ("lost <> 0", "a whole number"),
            ("rate > NaN", "a number"),
        ] {
            let error = text.parse::<Objective>().expect_err(text).to_string();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}
