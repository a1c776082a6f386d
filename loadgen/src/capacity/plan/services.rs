//! The parts of a plan that a search does not measure: gateway processes, PostgreSQL and the store for files.

use super::sizing::{Inputs, Plan, cores, rate};
use super::work::GATEWAY_CPU_SHARE;
use crate::capacity::units::{bytes, number, prefixed};

/// Sessions of one gateway process (benches/results/million-wss.json).
const GATEWAY_SESSIONS: f64 = 1e6;

/// The most sessions that one core accepts per second: the strict default of `limits.connects_per_second`.
const CONNECTS_PER_CORE: f64 = 3_000.0;

/// Bytes in PostgreSQL for an account and for each of its logins, with indexes. These are assumptions.
const ACCOUNT_BYTES: f64 = 2_000.0;
const LOGIN_BYTES: f64 = 500.0;

/// Requests to S3 for the upload of a file up to this size, and for a larger one (docs/operate/files.md).
const SMALL_FILE_BYTES: f64 = (1 << 20) as f64;
const UPLOAD_REQUESTS: [f64; 2] = [4.0, 16.0];

/// Each other member loads the thumbnail and the file once. This is an assumption.
const DOWNLOAD_REQUESTS: f64 = 2.0;

impl Plan {
    pub(super) fn services(&mut self, inputs: &Inputs) {
        let sessions = self.sessions;
        let peak = self.peak_rate;
        let habits = inputs.habits;
        let zones_left = (inputs.zones - 1.0).max(1.0);
        let for_messages = self.cores - self.connection_cores;
        let busy = for_messages * GATEWAY_CPU_SHARE + self.connection_cores;
        let numbers = [for_messages, GATEWAY_CPU_SHARE, self.connection_cores].map(number);
        self.note("CPU of gateways", cores(busy), "{} for messages × {} + {} for connections", &numbers);
        let needed = (sessions / GATEWAY_SESSIONS).max(busy / inputs.cores);
        let numbers = [sessions, GATEWAY_SESSIONS, busy, inputs.cores].map(number);
        self.note("full gateways", number(needed), "max({} sessions / {}, {} cores / {} each)", &numbers);
        self.gateways = inputs.zones * (needed / zones_left / (1.0 - inputs.headroom)).ceil();
        let numbers = [inputs.zones, needed, zones_left, inputs.headroom].map(number);
        let formula = "{} zones × ⌈{} / {} zones left / (1 − {} headroom)⌉, if they are separate machines";
        self.note("gateways", number(self.gateways), formula, &numbers);

        let spare = self.gateways * zones_left / inputs.zones * inputs.cores - busy;
        let per_core = CONNECTS_PER_CORE.min(1e6 / (inputs.session.connect_us * inputs.slowness));
        let seconds = sessions / inputs.zones / (spare * per_core);
        let numbers = [sessions / inputs.zones, spare, per_core].map(number);
        let formula = "{} sessions of a zone / ({} spare cores of gateways × {} connects/s)";
        self.note("reconnecting", format!("{} s", number(seconds)), formula, &numbers);

        let users = sessions / habits.online_share / habits.devices_per_user;
        let size = users * (ACCOUNT_BYTES + habits.devices_per_user * LOGIN_BYTES);
        let numbers = [users, ACCOUNT_BYTES, habits.devices_per_user, LOGIN_BYTES].map(number);
        self.note("PostgreSQL", bytes(size), "{} users × ({} B + {} devices × {} B)", &numbers);
        let formula = "{}/s × {} renewed tokens per message, each a write on one primary";
        self.note("its writes", rate(peak * habits.renewals), formula, &[peak, habits.renewals].map(number));

        let daily = self.messages_per_day;
        let days = inputs.retention_days;
        let each = inputs.file_share * inputs.file_bytes;
        let formula = "{} a day × {} days × {} B per message, before the store's own replicas";
        self.note("files", bytes(daily * days * each), formula, &[daily, days, each].map(number));
        self.note(
            "uploads",
            prefixed(peak * each * 8.0, "bit/s"),
            "{}/s × {} B × 8",
            &[peak, each].map(number),
        );
        let upload = UPLOAD_REQUESTS[usize::from(inputs.file_bytes > SMALL_FILE_BYTES)];
        let readers = (inputs.work.members - 1.0).max(0.0);
        let requests = peak * inputs.file_share * (upload + readers * DOWNLOAD_REQUESTS);
        let numbers = [peak, inputs.file_share, upload, readers, DOWNLOAD_REQUESTS].map(number);
        self.note(
            "requests to S3",
            rate(requests),
            "{}/s × {} files × ({} to upload + {} readers × {})",
            &numbers,
        );
    }
}
