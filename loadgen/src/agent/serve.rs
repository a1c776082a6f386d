//! `agent`: waits for a coordinator and runs its job.

use std::io;
use std::net::TcpListener;
use std::sync::Mutex;
use std::sync::mpsc;
use std::thread;

use throng_client::mint::Minter;
use throng_runtime::noteln;

use super::cli::AgentArgs;
use super::connections::{Connection, Connections};
use super::follow::follow;
use super::limits::ORDER_BYTES_MAX;
use super::protocol::{self, Receiver, Role, Secret, Sender};
use super::{Order, Update};
use crate::exit::{Exit, Failure};
use crate::job::{Child, POLL, Stop};
use crate::options::Credentials;

struct Agent<'a> {
    secret: Secret,
    credentials: &'a Credentials,
    stop: Stop,
    /// Locked while a coordinator is connected.
    reserved: Mutex<()>,
}

/// Serves until Ctrl-C or SIGTERM.
pub(super) fn run(args: &AgentArgs) -> Result<Exit, Failure> {
    let secret = Secret::read(&args.secret)?;
    let key = &args.credentials.key;
    Minter::from_file(key).map_err(|error| Failure::usage(format!("--key {}: {error}", key.display())))?;
    let agent =
        Agent { secret, credentials: &args.credentials, stop: Stop::watch()?, reserved: Mutex::new(()) };
    let failure = |error| Failure::preflight(format!("--listen {}: {error}", args.listen));
    let listener = TcpListener::bind(args.listen).map_err(failure)?;
    listener.set_nonblocking(true).map_err(failure)?;
    noteln!("listening on {}", listener.local_addr().map_err(failure)?);
    agent.accept(&listener);
    Ok(Exit::Passed)
}

impl Agent<'_> {
    fn accept(&self, listener: &TcpListener) {
        thread::scope(|scope| {
            let mut connections = Connections::default();
            while !self.stop.is_requested() {
                connections.sweep();
                let Ok((stream, peer)) = listener.accept() else {
                    thread::sleep(POLL);
                    continue;
                };
                let Some(connection) = connections.admit(stream) else { continue };
                scope.spawn(move || match self.serve(&connection) {
                    Ok(()) => noteln!("{peer}: the job has ended"),
                    Err(error) => noteln!("{peer}: disconnected, and no job is running for it: {error}"),
                });
            }
        });
    }

    fn serve(&self, connection: &Connection) -> io::Result<()> {
        let stream = connection.stream.try_clone()?;
        let peer = connection.stream.peer_addr()?;
        let (mut sender, mut receiver) = protocol::open(stream, &self.secret, Role::Agent)?;
        let _hello: Order = receiver.receive(ORDER_BYTES_MAX)?;
        connection.trust();
        let Ok(_reserved) = self.reserved.try_lock() else {
            sender.send(&Update::Failed("it is busy with another job".into()))?;
            return Err(io::Error::other("another job is running"));
        };
        sender.send(&Update::Ready)?;
        let Order::Run(job) = receiver.receive(ORDER_BYTES_MAX)? else {
            return Err(io::Error::other("it sent no job"));
        };
        let sessions = job.profile.sessions;
        let targets = &job.route.targets;
        noteln!("{peer}: running {sessions} sessions at {} messages a second against {targets:?}", job.rate);
        match Child::start(&job, &self.credentials.options()) {
            Ok(child) => self.supervise(child, &mut sender, receiver),
            Err(failure) => sender.send(&Update::Failed(failure.text)),
        }
    }

    /// Receives orders on a second thread while the child runs.
    fn supervise(&self, child: Child, sender: &mut Sender, mut receiver: Receiver) -> io::Result<()> {
        let (forward, orders) = mpsc::sync_channel(0);
        thread::scope(|scope| {
            scope.spawn(move || while forward.send(receiver.receive(ORDER_BYTES_MAX)).is_ok() {});
            let last = follow(child, &orders, || self.stop.is_requested(), |update| sender.send(&update));
            let result = last.and_then(|last| sender.send(&last));
            // Closing with unread heartbeats would reset the connection and discard the report. So the coordinator
            // closes first.
            while result.is_ok() && !self.stop.is_requested() && matches!(orders.recv(), Ok(Ok(_))) {}
            drop(orders);
            sender.close();
            result
        })
    }
}
