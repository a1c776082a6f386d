//! Requests that wait: long polls, server-sent events, and the poll transport of SPEC §18
//! ([decision 0087](../../../../docs/decisions/0087-transports-race.md)).

pub(crate) mod events;
pub(crate) mod transport;
pub(crate) mod visit;

use std::time::Duration;

use throng_api_core::polls::Ended;
use throng_wire::Code;

use crate::limits::WAIT_MAX;
use crate::problem::Problem;

/// Checks the parameter `wait`, which is in seconds.
///
/// # Errors
/// LIMIT if it is above [`WAIT_MAX`].
pub(crate) fn wait(seconds: u64) -> Result<Duration, Problem> {
    let refused = || Problem::new(Code::LIMIT, format!("`wait` is at most {} seconds.", WAIT_MAX.as_secs()));
    Some(Duration::from_secs(seconds)).filter(|wait| *wait <= WAIT_MAX).ok_or_else(refused)
}

impl From<Ended> for Problem {
    fn from(Ended { code, retry_after_ms, reason }: Ended) -> Self {
        let meaning = code.info().map_or("The session has ended.", |info| info.meaning);
        let problem = Self::new(code, if reason.is_empty() { meaning.to_owned() } else { reason });
        match retry_after_ms {
            0 => problem,
            wait_ms => problem.with_retry_after(Duration::from_millis(wait_ms.into())),
        }
    }
}
