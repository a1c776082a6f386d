//! The servers of a row: a node for routing and storage, and separate gateways in front of it.

use std::path::Path;

use anyhow::Result;
use serde_json::Value;
use throng_rig::file::Folder;
use throng_rig::generator;
use throng_rig::server::Server;

/// The mean time between the heartbeats of a session, where there are very many.
const CALM_HEARTBEAT_S: u32 = 25;

/// Switches presence off.
const NO_PRESENCE: &str = "[limits]\npresence_grace_ms = 0\n";

/// Allows a minute for the handshake of slow clients.
const PATIENT: &str = "[limits]\nhandshake_ms = 60000\n";

pub(super) struct Servers {
    // Dropped in this order: gateways first.
    gateways: Vec<Server>,
    router: Server,
}

impl Servers {
    /// Starts a router and `gateways` gateways.
    pub(super) fn start(throng: &Path, gateways: usize) -> Result<Self> {
        Self::start_with(throng, throng, gateways, &[])
    }

    /// Like [`Servers::start`], but for a very large number of sessions, which send a heartbeat only every 25 s. The
    /// gateways run `program`.
    pub(super) fn start_calm(throng: &Path, program: &Path, gateways: usize) -> Result<Self> {
        Self::start_as(throng, program, gateways, &heartbeats_every(CALM_HEARTBEAT_S))
    }

    /// Like [`Servers::start`], but for a very large number of clients that never complete their handshake.
    pub(super) fn start_patient(throng: &Path, gateways: usize) -> Result<Self> {
        Self::start_as(throng, throng, gateways, PATIENT)
    }

    /// Starts a router without presence, and a gateway.
    pub(super) fn start_without_presence(throng: &Path) -> Result<Self> {
        with_config(NO_PRESENCE, |flags| {
            let router = Server::start(throng, &[&["--role", "router,storage"], flags].concat())?;
            Self::join(router, throng, 1, &[])
        })
    }

    /// Gives the gateways the settings in `text`.
    pub(super) fn start_as(throng: &Path, program: &Path, gateways: usize, text: &str) -> Result<Self> {
        with_config(text, |flags| Self::start_with(throng, program, gateways, flags))
    }

    fn start_with(throng: &Path, program: &Path, gateways: usize, more: &[&str]) -> Result<Self> {
        let router = Server::start(throng, &["--role", "router,storage"])?;
        Self::join(router, program, gateways, more)
    }

    fn join(router: Server, program: &Path, gateways: usize, more: &[&str]) -> Result<Self> {
        let peer = router.peer();
        let keys = router.keys().display().to_string();
        let flags = [&["--role", "gateway", "--join", &peer, "--keys", &keys], more].concat();
        let gateways = (0..gateways).map(|_| Server::start(program, &flags)).collect::<Result<Vec<_>>>()?;
        Ok(Self { gateways, router })
    }

    /// The address of a gateway for clients.
    pub(super) fn target(&self, gateway: usize, scheme: &str) -> String {
        let gateway = &self.gateways[gateway];
        format!("{scheme}://{}", if scheme == "quic" { gateway.quic() } else { gateway.websocket() })
    }

    /// The operations address of a gateway.
    pub(super) fn operations(&self, gateway: usize) -> String {
        self.gateways[gateway].ops()
    }

    /// The directory that contains the shared operator token.
    pub(super) fn data_dir(&self) -> String {
        self.router.data.display().to_string()
    }

    /// The operations address of the router.
    pub(super) fn router_operations(&self) -> String {
        self.router.ops()
    }

    pub(super) fn gateway_pid(&self) -> String {
        self.gateways[0].pid().to_string()
    }

    pub(super) fn router_pid(&self) -> String {
        self.router.pid().to_string()
    }

    /// Runs a scenario against the first gateway and returns its report.
    pub(super) fn load(&self, loadgen: &Path, scheme: &str, args: &[&str]) -> Result<Value> {
        let args = [args, &["--quiet"]].concat();
        generator::report(loadgen, &self.words(&args), &[self.target(0, scheme)])
    }

    /// Like [`Servers::load`], but also accepts a saturated generator, because speed does not matter here.
    pub(super) fn load_untimed(&self, loadgen: &Path, scheme: &str, args: &[&str]) -> Result<Value> {
        let args = [args, &["--quiet"]].concat();
        generator::report_untimed(loadgen, &self.words(&args), &[self.target(0, scheme)])
    }

    /// Like [`Servers::load`], but for long runs: it prints the generator's progress, and accepts any outcome.
    pub(super) fn load_aloud(&self, loadgen: &Path, scheme: &str, args: &[&str]) -> Result<Value> {
        generator::report_any_aloud(loadgen, &self.words(args), &[self.target(0, scheme)])
    }

    /// Adds the paths of key and certificate to the arguments.
    fn words(&self, args: &[&str]) -> Vec<String> {
        let file = |name: &str| self.router.keys().join(name).display().to_string();
        let key = file("token.pk8");
        let certificate = file("dev-cert.pem");
        let words = [args, &["--key", &key, "--ca", &certificate]].concat();
        words.into_iter().map(str::to_owned).collect()
    }
}

/// Returns the setting for this mean time. Clients send a heartbeat after 70 to 90 % of the interval.
pub(super) fn heartbeats_every(seconds: u32) -> String {
    format!("[limits]\nheartbeat_ms = {}\n", u64::from(seconds) * 1_250)
}

/// Calls `start` with the flags for a configuration file that contains `text`. The servers must read it in the call.
fn with_config(text: &str, start: impl FnOnce(&[&str]) -> Result<Servers>) -> Result<Servers> {
    let folder = Folder::new()?;
    start(&["--config", &folder.write("throng.toml", text)?])
}
