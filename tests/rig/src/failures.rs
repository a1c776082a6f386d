//! Remembers how failed runners ended, so that `./x ci` can repeat it after the output of all other steps.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

/// Lines that are kept of each runner. Test runners list what has failed, with the reasons, at the end.
const LINES_MAX: usize = 200;

static FAILURES: Mutex<Vec<String>> = Mutex::new(Vec::new());

/// The last lines that a runner has printed, or those that explain its first failure.
#[derive(Default)]
pub struct Tail(VecDeque<String>);

impl Tail {
    /// Adds a line.
    pub fn push(&mut self, line: &str) {
        // Cargo continues with the other test programs, whose output would displace the reason.
        if self.0.back().is_some_and(|last| last.starts_with("test result: FAILED")) {
            return;
        }
        if self.0.len() == LINES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(line.to_owned());
    }

    /// Keeps the lines until the end of the run.
    pub fn remember(self, command: &str) {
        let text = format!("--- {command}\n{}", Vec::from(self.0).concat());
        FAILURES.lock().unwrap_or_else(PoisonError::into_inner).push(text);
    }
}

/// Returns what has been remembered, and forgets it.
pub fn take() -> Vec<String> {
    std::mem::take(&mut FAILURES.lock().unwrap_or_else(PoisonError::into_inner))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_the_reason_of_a_failed_cargo_test() {
        let mut tail = Tail::default();
        let failure = ["assertion failed\n", "test result: FAILED. 0 passed; 1 failed\n"];
        failure.into_iter().chain(["running 0 tests\n"; LINES_MAX]).for_each(|line| tail.push(line));
        assert_eq!(tail.0, failure);
    }

    #[test]
    fn keeps_the_end() {
        let mut tail = Tail::default();
        for number in 0..LINES_MAX + 5 {
            tail.push(&format!("line {number}\n"));
        }
        tail.remember("a test");
        let texts = take();
        let text =
            texts.iter().find(|text| text.starts_with("--- a test\n")).expect("the text was remembered");
        assert!(text.ends_with(&format!("line {}\n", LINES_MAX + 4)));
        assert!(!text.contains("line 4\n") && text.contains("line 5\n"));
    }
}
