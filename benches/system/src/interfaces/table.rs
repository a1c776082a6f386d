//! The figures, and the limits that they must meet.

use std::fmt;

use serde_json::{Value, json};
use throng_rig::table::{markdown, median};
use throng_rig::tally::Tally;

use super::cases::{Case, Job};
use super::cost::Cost;

/// How much more the same job may cost in the large store. Its trees are deeper, and CPU times vary by a quarter.
const SAME_RATIO_MAX: f64 = 2.0;

/// How much more ten times the job may cost.
const TENFOLD_RATIO_MAX: f64 = 12.0;

/// CPU time for each chat in an export of all channels.
const CHAT_CPU_MS_MAX: f64 = 1.0;

pub(super) struct Row {
    pub(super) case: &'static Case,
    /// The rounds of the small store, and those of the large one.
    pub(super) costs: [Vec<Cost>; 2],
}

impl Row {
    fn rounds(&self, figure: fn(&Cost) -> f64) -> [Vec<f64>; 2] {
        self.costs.each_ref().map(|costs| costs.iter().map(figure).collect())
    }

    fn cpu_ms(&self) -> [f64; 2] {
        self.rounds(|cost| cost.cpu_ms).map(median)
    }

    fn ratio(&self) -> f64 {
        let [small, large] = self.cpu_ms();
        large / small
    }

    fn ratio_max(&self) -> f64 {
        match self.case.job {
            Job::Same => SAME_RATIO_MAX,
            Job::Tenfold => TENFOLD_RATIO_MAX,
        }
    }

    /// Whether the cost grows no faster than the job. A cost that is too small to measure does not pass.
    pub(super) fn keeps_pace(&self) -> bool {
        self.ratio() > 0.0 && self.ratio() <= self.ratio_max()
    }

    pub(super) fn cells(&self) -> Vec<String> {
        let [small, large] = self.cpu_ms().map(|ms| format!("{ms:.2}"));
        let verdict = if self.keeps_pace() { "ok" } else { "FAILED" };
        let ratio = format!("{:.1}", self.ratio());
        vec![self.case.name.to_owned(), small, large, ratio, self.ratio_max().to_string(), verdict.to_owned()]
    }

    pub(super) fn to_json(&self) -> Value {
        json!({
            "cpu_ms": self.rounds(|cost| cost.cpu_ms), "elapsed_ms": self.rounds(|cost| cost.elapsed_ms),
            "ratio": self.ratio(), "ratio_max": self.ratio_max(),
        })
    }
}

pub(super) fn format(rows: &[Row]) -> String {
    let head = ["interface", "small, ms of CPU", "large, ms of CPU", "ratio", "at most", "result"];
    markdown(&head, &Vec::from_iter(rows.iter().map(Row::cells)))
}

/// The further figures of the export of all channels, for both stores.
pub(super) struct Export {
    seconds: [f64; 2],
    chat_cpu_ms: [f64; 2],
}

impl Export {
    pub(super) fn of(row: &Row, chats: [u32; 2]) -> Self {
        let cpu_ms = row.cpu_ms();
        Self {
            seconds: row.rounds(|cost| cost.elapsed_ms / 1e3).map(median),
            chat_cpu_ms: [0, 1].map(|store| cpu_ms[store] / f64::from(chats[store])),
        }
    }

    pub(super) fn tally(&self) -> Tally {
        let [small, large] = self.seconds;
        let mut tally = Tally::one(large <= TENFOLD_RATIO_MAX * small);
        tally += Tally::one(self.chat_cpu_ms.iter().all(|ms| *ms <= CHAT_CPU_MS_MAX));
        tally
    }

    pub(super) fn to_json(&self) -> Value {
        json!({ "seconds": self.seconds, "chat_cpu_ms": self.chat_cpu_ms })
    }
}

impl fmt::Display for Export {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [small, large] = self.seconds;
        let ratio = large / small;
        writeln!(
            f,
            "the export takes {small:.1} and {large:.1} s: {ratio:.1} times as long, at most {TENFOLD_RATIO_MAX}"
        )?;
        let [small, large] = self.chat_cpu_ms;
        write!(f, "a chat takes {small:.2} and {large:.2} ms of CPU time, at most {CHAT_CPU_MS_MAX}")
    }
}

#[cfg(test)]
mod tests {
    use super::super::cases::EXPORT_ALL;
    use super::super::select;
    use super::*;

    fn row(name: &str, cpu_ms: [f64; 2]) -> Row {
        let costs = cpu_ms.map(|ms| vec![Cost { cpu_ms: ms, elapsed_ms: ms }]);
        Row { case: select(name).expect("a case")[0], costs }
    }

    #[test]
    fn a_cost_may_grow_only_with_its_job_and_must_be_measured() {
        assert!(row("edit", [1.0, 1.5]).keeps_pace());
        assert!(row("verify", [1.0, 11.0]).keeps_pace());
        for (name, cpu_ms) in
            [("edit", [1.0, 3.0]), ("verify", [1.0, 13.0]), ("edit", [0.0; 2]), ("edit", [1.0, 0.0])]
        {
            assert!(!row(name, cpu_ms).keeps_pace(), "{name} {cpu_ms:?}");
        }
    }

    #[test]
    fn an_export_has_a_limit_for_its_time_and_one_for_each_chat() {
        let failed = |cpu_ms| Export::of(&row(EXPORT_ALL, cpu_ms), [100, 1_000]).tally().failed;
        assert_eq!([[90.0, 900.0], [50.0, 900.0], [110.0, 900.0], [90.0, 1_100.0]].map(failed), [0, 1, 1, 2]);
    }
}
