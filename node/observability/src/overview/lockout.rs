//! Notices settings that keep out all browsers, or all clients of a proxy or of an issuer. The probes are none of them, check no
//! certificate and keep their sessions, so they pass.

use throng_gateway_core::Denial;

const CAUSES: [Denial; 17] = [
    Denial::NoDescriptor,
    Denial::Origin,
    Denial::Plaintext,
    Denial::ProxyHeader,
    Denial::Tls,
    Denial::AddressRate,
    Denial::AddressCrowded,
    Denial::TokenAlgorithm,
    Denial::TokenKey,
    Denial::TokenKeyPending,
    Denial::TokenSignature,
    Denial::TokenIssuer,
    Denial::TokenAudience,
    Denial::TokenKind,
    Denial::TokenDevice,
    Denial::TokenNotYetValid,
    Denial::TokenLife,
];

/// Refused clients keep trying, while a scanner moves on. So refusals must go on for several windows in a row.
const WINDOW_MS: u64 = 15_000;
const WINDOWS_MIN: u32 = 3;

/// Refusals in one window. They must also be more than the sessions, if one broken client can cause them.
const REFUSALS_MIN: u64 = 5;

#[derive(Default)]
pub(super) struct Lockout {
    window: u64,
    /// For each cause: its total when the window began, and the bad windows in a row before it.
    causes: [(u64, u32); CAUSES.len()],
}

impl Lockout {
    /// Returns why most clients are refused, if they are.
    pub(super) fn check(
        &mut self,
        now_ms: u64,
        sessions: u64,
        total: impl Fn(Denial) -> u64,
    ) -> Option<Denial> {
        if std::mem::replace(&mut self.window, now_ms / WINDOW_MS) != self.window {
            for (cause, (before, windows)) in CAUSES.into_iter().zip(&mut self.causes) {
                let total = total(cause);
                let refused = total.saturating_sub(std::mem::replace(before, total));
                let is_bad = refused >= REFUSALS_MIN && (refused > sessions || cause == Denial::NoDescriptor);
                *windows = if is_bad { *windows + 1 } else { 0 };
            }
        }
        self.causes.iter().position(|(_, windows)| *windows >= WINDOWS_MIN).map(|index| CAUSES[index])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(totals: &[u64], sessions: u64) -> Option<Denial> {
        let mut lockout = Lockout::default();
        totals.iter().zip(1..).fold(None, |_, (total, window)| {
            lockout.check(window * WINDOW_MS, sessions, |cause| total * u64::from(cause == Denial::Origin))
        })
    }

    #[test]
    fn only_refusals_that_last_and_outnumber_the_sessions_count() {
        assert_eq!(after(&[5, 10, 15], 4), Some(Denial::Origin));
        assert_eq!(after(&[5, 10, 15], 5), None);
        assert_eq!(after(&[4, 8, 12], 0), None);
        assert_eq!(after(&[500, 1_000, 1_000, 1_500], 0), None);
    }
}
