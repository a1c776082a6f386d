//! The task that gets new tokens from the application.

use std::time::Duration;

use throng_client_core::ClientEvent;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, mpsc, oneshot};

use crate::client::driver::Command;

/// The first and the longest pause before a refused token is replaced. A source of bad tokens must not flood the server.
const PAUSE: (Duration, Duration) = (Duration::from_millis(250), Duration::from_secs(60));

/// Asks `source` whenever the client needs a token, and waits `patience` for each answer. It does not keep the client alive.
pub(crate) async fn supply<F: Future<Output = Option<String>>>(
    mut notices: broadcast::Receiver<ClientEvent>,
    commands: mpsc::WeakSender<Command>,
    patience: Duration,
    mut source: impl FnMut() -> F,
) {
    let mut pause = PAUSE.0;
    loop {
        let is_refused = match notices.recv().await {
            Ok(ClientEvent::TokenExpiring { .. }) => false,
            // The client repeats `TokenExpiring`, but not a refusal, which may be among the lost notices.
            Ok(ClientEvent::TokenRefused { .. }) | Err(RecvError::Lagged(_)) => true,
            Ok(ClientEvent::Connected(_) | ClientEvent::TokenRenewed) => {
                pause = PAUSE.0;
                continue;
            }
            Ok(_) => continue,
            Err(RecvError::Closed) => return,
        };
        let token = loop {
            if is_refused {
                tokio::time::sleep(pause).await;
                pause = (pause * 2).min(PAUSE.1);
            }
            let token = tokio::time::timeout(patience, source()).await.ok().flatten();
            if token.is_some() || !is_refused || commands.strong_count() == 0 {
                break token;
            }
        };
        let (Some(token), Some(commands)) = (token, commands.upgrade()) else { continue };
        // This token also answers the notices that have arrived while the source was at work.
        notices = notices.resubscribe();
        let _ = commands.send(Command::SetToken { token: token.into(), reply: oneshot::channel().0 }).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_source_that_hangs_once_is_asked_again() {
        let (notify, notices) = broadcast::channel(1);
        let (commands, mut received) = mpsc::channel(1);
        let mut has_hung = false;
        tokio::spawn(supply(notices, commands.downgrade(), Duration::from_millis(10), move || {
            let hangs = !core::mem::replace(&mut has_hung, true);
            async move { if hangs { core::future::pending().await } else { Some("new".to_owned()) } }
        }));
        let code = throng_wire::Code::TOKEN_EXPIRED;
        notify.send(ClientEvent::TokenRefused { code, detail: String::new() }).expect("it listens");
        let command = tokio::time::timeout(throng_rig::wait::PATIENCE, received.recv()).await;
        assert!(matches!(command, Ok(Some(Command::SetToken { token, .. })) if token == "new"));
    }
}
