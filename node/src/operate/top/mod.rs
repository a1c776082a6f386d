//! `throng top`: the answers of the operations page in a terminal.

mod past;
mod screen;
mod tables;
mod text;

use std::io::{IsTerminal, Write, stdout};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use throng_ops::client::{self, get};
use throng_ops::moment::Moment;
use throng_ops::overview::Overview;
use throng_runtime::{out, outln};

use self::past::Past;
use self::screen::{Fit, screen};
use crate::cli::TopArgs;
use crate::error::Failure;

const REFRESH_EVERY: Duration = Duration::from_secs(2);

const PATH: &str = "/overview?minutes=5";

/// Shows the overview of a cluster, once or until the process is interrupted.
///
/// # Errors
/// [`Failure::Runtime`] if the node does not answer the first request, and [`Failure::Config`] for a time without records.
pub(crate) fn run(args: &TopArgs) -> Result<(), Failure> {
    if let Some(moment) = args.at {
        return show_past(args, moment);
    }
    let body = get(args.ops, PATH)?;
    let overview = parse(args.ops, &body)?;
    if args.json {
        outln!("{body}");
    } else if args.once || !stdout().is_terminal() {
        outln!("{}", screen(&overview, Fit::Everything).join("\n"));
    } else {
        refresh(args.ops, overview);
    }
    Ok(())
}

fn show_past(args: &TopArgs, moment: Moment) -> Result<(), Failure> {
    let body = get(args.ops, "/incidents").map_err(|error| match error {
        throng_ops::Error::Refused { ops, status, .. } if status == 404 => {
            Failure::Runtime(format!("{ops} keeps no incidents; ask a node with a newer version"))
        }
        other => other.into(),
    })?;
    let past = Past::find(client::parse(args.ops, &body, "a list of incidents")?, moment)?;
    match args.json {
        true => outln!("{}", serde_json::json!(past)),
        false => outln!("{}", past.lines().join("\n")),
    }
    Ok(())
}

fn parse(ops: SocketAddr, body: &str) -> Result<Overview, throng_ops::Error> {
    client::parse(ops, body, "a valid overview")
}

/// Redraws in place. It changes no mode of the terminal, so a signal can end the process at any time.
fn refresh(ops: SocketAddr, mut overview: Overview) -> ! {
    let mut answered = Instant::now();
    let mut is_stale = false;
    out!("\x1b[2J");
    loop {
        let mut lines = screen(&overview, Fit::Terminal);
        if is_stale {
            lines[0] = format!(
                "STALE: {ops} has not answered for {} s. Its last figures:",
                answered.elapsed().as_secs()
            );
        }
        // Home, the first line in bold, and erase what is left of the screen before.
        out!("\x1b[H\x1b[1m{}\x1b[K\n\x1b[J", lines.join("\x1b[m\x1b[K\n"));
        let _ = stdout().flush(); // the next write reports a closed terminal
        std::thread::sleep(REFRESH_EVERY);
        let answer = get(ops, PATH).and_then(|body| parse(ops, &body));
        is_stale = answer.is_err();
        if let Ok(new) = answer {
            overview = new;
            answered = Instant::now();
        }
    }
}
