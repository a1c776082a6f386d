//! The task that gets new tokens from the application.

use std::time::Duration;

use throng_client_core::ClientEvent;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, mpsc, oneshot};

use crate::client::driver::Command;

/// The first and the longest pause before a refused token is replaced. A source of bad tokens must not flood the server.
const PAUSE: (Duration, Duration) = (Duration::from_millis(250), Duration::from_secs(60));

/// Asks `source` whenever the client needs a token. It does not keep the client alive.
pub(crate) async fn supply<F: Future<Output = Option<String>>>(
    mut notices: broadcast::Receiver<ClientEvent>,
    commands: mpsc::WeakSender<Command>,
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
            let token = source().await;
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
