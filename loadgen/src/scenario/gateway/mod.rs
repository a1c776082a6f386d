//! The scenarios behind `./x bench`. They test one behaviour of a gateway each, or run the same load against another
//! server for comparison. People who size a cluster do not need them.

mod crowd;
mod drain;
mod fanout;
mod handshakes;
#[cfg(feature = "nats")]
mod nats;
mod plain;
mod rebind;
mod slow;
mod slowloris;
mod waves;

use super::cli::GatewayScenario;
use crate::exit::{Exit, Failure};

pub(super) fn run(scenario: GatewayScenario) -> Result<Exit, Failure> {
    match scenario {
        GatewayScenario::Fanout(args) => fanout::run(&args),
        GatewayScenario::Slow(args) => slow::run(&args),
        GatewayScenario::Handshakes(args) => handshakes::run(&args),
        GatewayScenario::Crowd(args) => crowd::run(&args),
        GatewayScenario::Drain(args) => drain::run(&args),
        GatewayScenario::Rebind(args) => rebind::run(&args),
        GatewayScenario::Plain(args) => plain::run(&args),
        #[cfg(feature = "nats")]
        GatewayScenario::Nats(args) => nats::run(&args),
    }
}
