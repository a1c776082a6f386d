//! The coordinator's view of one agent.

use std::io;
use std::net::{TcpStream, ToSocketAddrs};
use std::time::Duration;

use serde::Serialize;
use serde_json::Value;

use super::limits::UPDATE_BYTES_MAX;
use super::protocol::{self, Receiver, Role, Secret, Sender};
use super::{Order, Update};
use crate::exit::Failure;

/// Time limit for a TCP connection to an agent.
const CONNECT_MAX: Duration = Duration::from_secs(5);

/// An agent and its result. The fields are part of the JSON report.
#[derive(Serialize)]
pub(super) struct Remote {
    pub(super) address: String,
    /// The agent's own report.
    pub(super) report: Option<Value>,
    /// Why there is no report.
    pub(super) error: Option<String>,
    /// Start of the first interval and end of the last one, since the start of the job.
    #[serde(skip)]
    pub(super) measured: Option<(Duration, Duration)>,
    #[serde(skip)]
    sender: Sender,
}

impl Remote {
    /// Connects to an agent and reserves it.
    pub(super) fn reserve(address: &str, secret: &Secret) -> Result<(Self, Receiver), Failure> {
        let failure = |why: String| Failure::preflight(format!("cannot use agent {address}: {why}"));
        let opened = connect(address).and_then(|stream| protocol::open(stream, secret, Role::Coordinator));
        let (mut sender, mut receiver) = opened.map_err(|error| failure(error.to_string()))?;
        match sender.send(&Order::Hello).and_then(|()| receiver.receive(UPDATE_BYTES_MAX)) {
            Ok(Update::Ready) => Ok((
                Self { address: address.into(), report: None, error: None, measured: None, sender },
                receiver,
            )),
            Ok(Update::Failed(why)) => Err(failure(why)),
            Ok(_) => Err(failure("it sent an unexpected reply".into())),
            Err(error) => Err(failure(format!("{error}; does it have the same --secret?"))),
        }
    }

    pub(super) fn is_running(&self) -> bool {
        self.report.is_none() && self.error.is_none()
    }

    /// Sends an order if the job is still running. The receiver reports a broken connection.
    pub(super) fn order(&mut self, order: &Order) {
        if self.is_running() && self.sender.send(order).is_err() {
            self.sender.close();
        }
    }

    /// Records the end of the job and releases the agent.
    pub(super) fn end(&mut self, result: anyhow::Result<Value>) {
        match result {
            Ok(report) => self.report = Some(report),
            Err(why) => self.error = Some(format!("agent {} failed: {why:#}", self.address)),
        }
        self.sender.close();
    }
}

fn connect(address: &str) -> io::Result<TcpStream> {
    let mut result = Err(io::Error::other("the host has no address"));
    for address in address.to_socket_addrs()? {
        result = result.or_else(|_| TcpStream::connect_timeout(&address, CONNECT_MAX));
    }
    result
}
