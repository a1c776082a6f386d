//! The parameters of a URL, and the variables that libpq takes as their defaults. The driver would ignore those that it does
//! not know, although most of them are safeguards.

use std::collections::BTreeMap;
use std::path::PathBuf;

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::InvalidUrl;

/// What becomes of a parameter.
#[derive(Clone, Copy)]
enum Use {
    /// The driver reads it as libpq does.
    Driver,
    /// This crate reads it. The pool's own time limits take the place of those of libpq.
    Own,
    /// Only these values describe what the driver does. The text says what to do about another.
    Only(&'static [&'static str], &'static str),
}

const REMOVE: &str = "remove it";
const VERIFY: &str = "replace it with sslmode=verify-full";

/// The parameters of libpq, each with its variable. The variable is left empty if libpq has none, or if the driver reads it.
const KNOWN: &[(&str, &str, Use)] = &[
    ("host", "", Use::Driver),
    ("hostaddr", "PGHOSTADDR", Use::Driver),
    ("port", "", Use::Driver),
    ("dbname", "", Use::Driver),
    ("user", "", Use::Driver),
    ("password", "", Use::Driver),
    ("options", "", Use::Driver),
    ("application_name", "", Use::Driver),
    ("fallback_application_name", "", Use::Own),
    ("sslmode", "PGSSLMODE", Use::Own),
    ("sslrootcert", "PGSSLROOTCERT", Use::Own),
    ("sslcert", "PGSSLCERT", Use::Own),
    ("sslkey", "PGSSLKEY", Use::Own),
    ("connect_timeout", "", Use::Own),
    ("tcp_user_timeout", "", Use::Own),
    ("keepalives", "", Use::Own),
    ("keepalives_idle", "", Use::Own),
    ("keepalives_interval", "", Use::Own),
    ("keepalives_count", "", Use::Own),
    ("target_session_attrs", "", Use::Only(&["read-write", "primary", "any"], "the host must accept writes")),
    ("channel_binding", "PGCHANNELBINDING", Use::Only(&["disable", "prefer"], VERIFY)),
    ("require_auth", "PGREQUIREAUTH", Use::Only(&[], VERIFY)),
    ("gssencmode", "PGGSSENCMODE", Use::Only(&["disable", "prefer"], VERIFY)),
    ("ssl", "", Use::Only(&[], VERIFY)),
    ("requiressl", "PGREQUIRESSL", Use::Only(&[], VERIFY)),
    ("sslpassword", "", Use::Only(&[], "remove the passphrase with `openssl pkey`")),
    ("passfile", "", Use::Only(&[], "set PGPASSFILE or accounts.password_file instead")),
    ("service", "PGSERVICE", Use::Only(&[], "write its parameters into the URL")),
    ("requirepeer", "PGREQUIREPEER", Use::Only(&[], REMOVE)),
    ("sslcrl", "PGSSLCRL", Use::Only(&[], REMOVE)),
    ("sslcrldir", "PGSSLCRLDIR", Use::Only(&[], REMOVE)),
    ("sslcertmode", "PGSSLCERTMODE", Use::Only(&["allow"], REMOVE)),
    ("sslcompression", "", Use::Only(&["0"], REMOVE)),
    ("sslsni", "", Use::Only(&["1"], REMOVE)),
    ("sslnegotiation", "", Use::Only(&["postgres"], REMOVE)),
    (
        "ssl_min_protocol_version",
        "PGSSLMINPROTOCOLVERSION",
        Use::Only(&["TLSv1", "TLSv1.1", "TLSv1.2"], REMOVE),
    ),
    ("ssl_max_protocol_version", "", Use::Only(&["TLSv1.3"], REMOVE)),
    ("client_encoding", "", Use::Only(&["UTF8", "UTF-8", "auto"], REMOVE)),
    ("load_balance_hosts", "", Use::Only(&["disable"], REMOVE)),
];

/// The parameters that have a value. There is no `Debug`, because one is the password.
pub(super) struct Parameters {
    values: BTreeMap<&'static str, String>,
    /// The file that libpq takes for `sslrootcert` by default, if it exists.
    pub(super) default_roots: Option<PathBuf>,
}

impl Parameters {
    /// Reads the query of a URL. `variable` looks up a variable of the environment.
    pub(super) fn parse(query: &str, variable: &dyn Fn(&str) -> Option<String>) -> Result<Self, InvalidUrl> {
        let with_variable = KNOWN.iter().filter(|(_, default, _)| !default.is_empty());
        let mut values: BTreeMap<_, _> =
            with_variable.filter_map(|(name, default, _)| Some((*name, variable(default)?))).collect();
        for (index, parameter) in query.split('&').filter(|parameter| !parameter.is_empty()).enumerate() {
            // Unlike in a form, a plus sign stands for itself.
            let decoded = |text| percent_decode_str(text).decode_utf8().ok();
            let known = parameter.split_once('=').and_then(|(name, value)| {
                let name = decoded(name)?;
                Some((KNOWN.iter().find(|(known, ..)| *known == name)?.0, decoded(value)?))
            });
            let (name, value) = known.ok_or(InvalidUrl::Unknown(index + 1))?;
            values.insert(name, value.into_owned());
        }
        values.retain(|_, value| !value.is_empty());
        let default_roots = variable("HOME").map(|home| PathBuf::from(home).join(".postgresql/root.crt"));
        let parameters = Self { values, default_roots: default_roots.filter(|file| file.exists()) };
        parameters.check().map(|()| parameters)
    }

    fn check(&self) -> Result<(), InvalidUrl> {
        for &(name, variable, usage) in KNOWN {
            if let (Some(value), Use::Only(supported, step)) = (self.get(name), usage)
                && !supported.iter().any(|it| it.eq_ignore_ascii_case(value))
            {
                let name = if variable.is_empty() { name.into() } else { format!("{name} (or {variable})") };
                return Err(InvalidUrl::Unsupported { name, step });
            }
        }
        let is_list = |name| self.get(name).is_some_and(|value| value.contains(','));
        if ["host", "hostaddr", "port"].into_iter().any(is_list) { Err(InvalidUrl::List) } else { Ok(()) }
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.values.get(name).map(String::as_str)
    }

    /// Returns the query for the driver.
    pub(super) fn query(&self) -> String {
        let passed = KNOWN.iter().filter(|(.., usage)| matches!(usage, Use::Driver));
        let pairs = passed.filter_map(|(name, ..)| {
            Some(format!("{name}={}", utf8_percent_encode(self.get(name)?, NON_ALPHANUMERIC)))
        });
        pairs.collect::<Vec<_>>().join("&")
    }
}
