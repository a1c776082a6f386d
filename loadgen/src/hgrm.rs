//! Percentile distributions in the text format that HdrHistogram's plotters read.

use std::fmt::Write;

use hdrhistogram::Histogram;

use crate::latency::ms;

/// Number of lines for each halving of the distance to 100 %, as in HdrHistogram's own output.
const TICKS_PER_HALF: u32 = 5;

/// Formats a histogram of nanoseconds with values in milliseconds.
pub(crate) fn render(histogram: &Histogram<u64>) -> String {
    let mut text =
        format!("{:>12} {:>14} {:>10} {:>14}\n\n", "Value", "Percentile", "TotalCount", "1/(1-Percentile)");
    let mut count = 0u64;
    for step in histogram.iter_quantiles(TICKS_PER_HALF) {
        count = count.saturating_add(step.count_since_last_iteration());
        let quantile = step.quantile_iterated_to();
        let _ = write!(text, "{:12.3} {quantile:2.12} {count:10}", ms(step.value_iterated_to()));
        if quantile < 1.0 {
            let _ = write!(text, " {:14.2}", 1.0 / (1.0 - quantile));
        }
        text.push('\n');
    }
    let mean = histogram.mean() / 1e6;
    let deviation = histogram.stdev() / 1e6;
    let _ = writeln!(text, "#[Mean    = {mean:12.3}, StdDeviation   = {deviation:12.3}]");
    let _ =
        writeln!(text, "#[Max     = {:12.3}, Total count    = {:12}]", ms(histogram.max()), histogram.len());
    text
}
