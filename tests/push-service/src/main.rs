//! `throng-push-service`: runs the local push service and prints the notifications that it gets.

use std::io::{self, Write};
use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use clap::Parser;
use throng_push_service::PushService;

/// A local push service for tests.
#[derive(Parser)]
#[command(version)]
struct Args {
    /// Port on the loopback address
    #[arg(long, default_value_t = 4480)]
    port: u16,
    /// Fail one in this many requests; 0 = none
    #[arg(long, default_value_t = 0)]
    fail_every: u64,
    /// Number of subscriptions to create
    #[arg(long, default_value_t = 1)]
    subscriptions: u32,
}

fn main() -> io::Result<()> {
    let args = Args::parse();
    let service = PushService::start(SocketAddr::from((Ipv4Addr::LOCALHOST, args.port)), args.fail_every)?;
    let mut out = io::stdout();
    for _ in 0..args.subscriptions {
        writeln!(out, "{}", service.subscribe()?.to_json())?;
    }
    let mut messages = 0;
    let mut faults = 0;
    loop {
        for message in service.messages().iter().skip(messages) {
            writeln!(out, "subscription {}: {}", message.subscription, message.payload)?;
            messages += 1;
        }
        for fault in service.faults().iter().skip(faults) {
            writeln!(out, "refused a request: {fault}")?;
            faults += 1;
        }
        std::thread::sleep(Duration::from_millis(200));
    }
}
