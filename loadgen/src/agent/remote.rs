//! The coordinator's view of one agent or thread.

use std::io;
use std::net::{TcpStream, ToSocketAddrs};
use std::sync::mpsc;
use std::time::Duration;

use serde::Serialize;
use serde_json::Value;

use super::limits::UPDATE_BYTES_MAX;
use super::protocol::{self, Receiver, Role, Secret, Sender};
use super::{Order, Update};
use crate::exit::Failure;

/// Time limit for a TCP connection to an agent.
const CONNECT_MAX: Duration = Duration::from_secs(5);

/// Where the orders go.
enum Orders {
    Agent(Sender),
    Thread(mpsc::Sender<io::Result<Order>>),
}

/// Where the updates come from.
pub(super) enum Updates {
    Agent(Receiver),
    Thread(mpsc::Receiver<Update>),
}

impl Updates {
    pub(super) fn receive(&mut self) -> io::Result<Update> {
        match self {
            Self::Agent(receiver) => receiver.receive(UPDATE_BYTES_MAX),
            Self::Thread(receiver) => receiver.recv().map_err(io::Error::other),
        }
    }
}

/// An agent or a thread, and its result. The fields are part of the JSON report.
#[derive(Serialize)]
pub(super) struct Remote {
    /// Such as `agent 10.0.0.11:4410` or `thread 2`.
    pub(super) name: String,
    address: Option<String>,
    /// The agent's own report.
    pub(super) report: Option<Value>,
    /// Why there is no report.
    pub(super) error: Option<String>,
    /// Start of the first interval and end of the last one, since the start of the job.
    #[serde(skip)]
    pub(super) measured: Option<(Duration, Duration)>,
    /// Whether it waits for the others.
    #[serde(skip)]
    pub(super) is_waiting: bool,
    #[serde(skip)]
    orders: Orders,
}

impl Remote {
    fn new(name: String, address: Option<String>, orders: Orders) -> Self {
        Self { name, address, report: None, error: None, measured: None, is_waiting: false, orders }
    }

    pub(super) fn thread(number: usize, orders: mpsc::Sender<io::Result<Order>>) -> Self {
        Self::new(format!("thread {number}"), None, Orders::Thread(orders))
    }

    /// Connects to an agent and reserves it.
    pub(super) fn reserve(address: &str, secret: &Secret) -> Result<(Self, Updates), Failure> {
        let failure = |why: String| Failure::preflight(format!("cannot use agent {address}: {why}"));
        let opened = connect(address).and_then(|stream| protocol::open(stream, secret, Role::Coordinator));
        let (mut sender, mut receiver) = opened.map_err(|error| failure(error.to_string()))?;
        match sender.send(&Order::Hello).and_then(|()| receiver.receive(UPDATE_BYTES_MAX)) {
            Ok(Update::Ready) => {
                let agent =
                    Self::new(format!("agent {address}"), Some(address.into()), Orders::Agent(sender));
                Ok((agent, Updates::Agent(receiver)))
            }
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
        if !self.is_running() {
            return;
        }
        let is_sent = match &mut self.orders {
            Orders::Agent(sender) => sender.send(order).is_ok(),
            Orders::Thread(sender) => sender.send(Ok(order.clone())).is_ok(),
        };
        if !is_sent {
            self.close();
        }
    }

    /// Records the end of the job and releases the agent.
    pub(super) fn end(&mut self, result: anyhow::Result<Value>) {
        match result {
            Ok(report) => self.report = Some(report),
            Err(why) => self.error = Some(format!("{} failed: {why:#}", self.name)),
        }
        self.close();
    }

    fn close(&self) {
        match &self.orders {
            Orders::Agent(sender) => sender.close(),
            // This only fails if the thread has already ended.
            Orders::Thread(sender) => drop(sender.send(Err(io::ErrorKind::BrokenPipe.into()))),
        }
    }
}

fn connect(address: &str) -> io::Result<TcpStream> {
    let mut result = Err(io::Error::other("the host has no address"));
    for address in address.to_socket_addrs()? {
        result = result.or_else(|_| TcpStream::connect_timeout(&address, CONNECT_MAX));
    }
    result
}
