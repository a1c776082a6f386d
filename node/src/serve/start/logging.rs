//! The log on standard error, as text or as JSON lines.

use std::backtrace::{Backtrace, BacktraceStatus};
use std::panic::PanicHookInfo;
use std::sync::OnceLock;

use serde_json::{Value, json};
use throng_observability::calendar;
use throng_ops::ready::Ready;
use throng_runtime::errln;
use tracing_subscriber::prelude::*;
use tracing_subscriber::{EnvFilter, Registry, reload};

use crate::cli::LogFormat;
use crate::error::Failure;
use crate::settings::config::Config;
use crate::settings::log::LEVEL_DEFAULT;

/// The format of this process. Only `throng serve` sets it.
static FORMAT: OnceLock<LogFormat> = OnceLock::new();

/// Replaces the filter of the log.
static FILTER: OnceLock<reload::Handle<EnvFilter, Registry>> = OnceLock::new();

/// Sends logs to standard error.
pub(crate) fn init(format: LogFormat) {
    let (filter, handle) = reload::Layer::new(EnvFilter::new(LEVEL_DEFAULT));
    let _ = FILTER.set(handle);
    let filtered = Registry::default().with(filter);
    let logs = tracing_subscriber::fmt::layer().with_writer(std::io::stderr);
    // By default, the logger reports write errors to standard error, which panics if that is closed. The node must
    // survive that.
    let logs = logs.log_internal_errors(false);
    // A second call, as in tests, keeps the first subscriber.
    let _ = match FORMAT.get_or_init(|| format) {
        LogFormat::Text => filtered.with(logs).try_init(),
        LogFormat::Json => {
            std::panic::set_hook(Box::new(report_panic));
            filtered.with(logs.json().flatten_event(true)).try_init()
        }
    };
}

/// Filters the log by the setting `log.level`.
pub(crate) fn set_level(level: &str) {
    if let Some(filter) = FILTER.get() {
        let _ = filter.reload(EnvFilter::new(level)); // fails only without a subscriber
    }
}

/// Whether the log consists of JSON lines.
pub(crate) fn is_json() -> bool {
    FORMAT.get() == Some(&LogFormat::Json)
}

/// Logs the start of a node. This line replaces the banner if the log is JSON.
pub(crate) fn announce(ready: &Ready, config: &Config) {
    tracing::info!(
        version = env!("CARGO_PKG_VERSION"),
        commit = throng_runtime::build::commit(),
        is_quick_build = throng_runtime::build::IS_QUICK,
        node = ready.node,
        pid = ready.pid,
        websocket = ready.websocket.map(tracing::field::display),
        quic = ready.quic.map(tracing::field::display),
        peer = ready.peer.map(tracing::field::display),
        ops = %ready.ops,
        data_dir = %config.data_dir.display(),
        "node started"
    );
}

/// Prints the error with which the process exits. `THRONG_LOG` does not filter it.
pub(crate) fn report_failure(failure: &Failure) {
    match is_json() {
        true => print_error(json!({ "message": failure.to_string(), "exit_code": failure.exit_code() })),
        false => errln!("throng: {failure}"),
    }
}

fn report_panic(panic: &PanicHookInfo<'_>) {
    let backtrace = Backtrace::capture();
    print_error(json!({
        "message": format!("panic: {}", panic.payload_as_str().unwrap_or("no message")),
        "location": panic.location().map(ToString::to_string),
        "thread": std::thread::current().name(),
        "backtrace": (backtrace.status() == BacktraceStatus::Captured).then(|| backtrace.to_string()),
    }));
}

/// Prints an object with the fields that every line of the log has.
fn print_error(mut line: Value) {
    line["timestamp"] = calendar::timestamp(throng_runtime::unix_millis()).into();
    line["level"] = "ERROR".into();
    line["target"] = "throng".into();
    let text = line.to_string(); // standard error has no buffer
    errln!("{text}");
}
