//! The address of a PostgreSQL database: one or more hosts, the password, and the size of the pool.

mod parameters;
mod trust;
mod tunnel;

use std::net::IpAddr;
use std::path::PathBuf;

use sqlx::ConnectOptions;
use sqlx::postgres::{PgConnectOptions, PgConnection};
use throng_runtime::text;

use self::parameters::Parameters;
use self::trust::{Reach, Trust};
use crate::limits::{DATABASE_CONNECTIONS, DATABASE_HOSTS_MAX};

/// PostgreSQL's error code `invalid_password`.
const WRONG_PASSWORD: &str = "28P01";

/// A PostgreSQL database.
#[derive(Clone)]
pub struct Postgres {
    /// One for each host of the URL, in its order. Never empty.
    hosts: Vec<Host>,
    /// File with the password, which replaces the one in the URL. It is read for each new connection.
    pub password_file: Option<PathBuf>,
    /// Maximum number of connections of this process, at least 1.
    pub connections: usize,
}

#[derive(Clone)]
struct Host {
    options: PgConnectOptions,
    /// `hostaddr`, which replaces the lookup of the name.
    address: Option<IpAddr>,
    trust: Trust,
}

/// Why a URL cannot be used. The text follows the name of the setting. It does not quote the URL, which may contain a
/// password.
#[derive(Debug, thiserror::Error)]
pub enum InvalidUrl {
    #[error("is not a URL that starts with postgres://")]
    Scheme,
    #[error("has an empty host, or more than {DATABASE_HOSTS_MAX} hosts")]
    Hosts,
    #[error("has an @ in the name of its database; write / in a password as %2F, and @ in a name as %40")]
    Path,
    #[error("has a list in a parameter; write postgres://host-1:port,host-2:port/database")]
    List,
    /// It has the position of the parameter, whose name may be a part of a password.
    #[error(
        "has a parameter that is not known (number {0}); remove it, use its name in libpq, or write ? and & in a password as %3F and %26"
    )]
    Unknown(usize),
    #[error("has {name}, which is not supported with this value; {step}")]
    Unsupported { name: String, step: &'static str },
    #[error("has a wrong sslmode (or PGSSLMODE): it {0}")]
    Mode(&'static str),
    #[error("cannot use {name}: {why}")]
    File { name: String, why: String },
    #[error("is not valid: {0}")]
    Driver(sqlx::Error),
}

impl Postgres {
    /// Reads a URL such as `postgres://user:password@host-1,host-2:5433/database?sslmode=verify-full`. Without
    /// `sslmode`, a host on another machine must show a valid certificate.
    ///
    /// # Errors
    /// The URL would mean something else than it does to libpq, or a file that it names cannot be used.
    pub fn parse(url: &str) -> Result<Self, InvalidUrl> {
        Self::parse_in(url, &|name| std::env::var(name).ok())
    }

    fn parse_in(url: &str, variable: &dyn Fn(&str) -> Option<String>) -> Result<Self, InvalidUrl> {
        let rest = url.strip_prefix("postgres://").or_else(|| url.strip_prefix("postgresql://"));
        // libpq knows no fragment.
        let rest = rest.ok_or(InvalidUrl::Scheme)?.replace('#', "%23");
        let (rest, query) = rest.split_once('?').unwrap_or((rest.as_str(), ""));
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (user, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
        let count = hosts.split(',').count();
        if count > DATABASE_HOSTS_MAX || (count > 1 && hosts.split(',').any(str::is_empty)) {
            return Err(InvalidUrl::Hosts);
        }
        if path.contains('@') {
            return Err(InvalidUrl::Path);
        }
        let parameters = Parameters::parse(query, variable)?;
        let host = |host| Host::new(&format!("postgres://{user}{host}{path}"), &parameters);
        let hosts = hosts.split(',').map(host).collect::<Result<_, _>>()?;
        Ok(Self { hosts, password_file: None, connections: DATABASE_CONNECTIONS })
    }

    /// Returns the password in the file, without the spaces around it; `None` if there is no file.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn password(&self) -> std::io::Result<Option<String>> {
        let Some(path) = &self.password_file else { return Ok(None) };
        let named = |error| std::io::Error::other(format!("{}: {error}", path.display()));
        text::read_value(path).map(Some).map_err(named)
    }

    pub(crate) fn host_count(&self) -> usize {
        self.hosts.len()
    }

    /// Returns the name and the port of a host, for messages.
    pub(crate) fn host_name(&self, host: usize) -> String {
        let options = &self.hosts[host].options;
        match options.get_socket() {
            Some(folder) => folder.display().to_string(),
            None => format!("{}:{}", options.get_host(), options.get_port()),
        }
    }

    pub(crate) async fn connect(&self, host: usize) -> Result<PgConnection, sqlx::Error> {
        let Host { mut options, address, trust } = self.hosts[host].clone();
        if let Some(password) = self.password()? {
            options = options.password(&password);
        }
        let connected = match trust {
            Trust::Driver(_) => options.connect().await,
            Trust::Tunnel(config) => tunnel::connect(options, address, &config).await,
        };
        connected.map_err(|error| match error.as_database_error() {
            Some(refusal)
                if self.password_file.is_some() && refusal.code().as_deref() == Some(WRONG_PASSWORD) =>
            {
                let step =
                    "a password that begins or ends with a space belongs in the URL, not in password_file";
                std::io::Error::other(format!("{} ({step})", refusal.message())).into()
            }
            _ => error,
        })
    }
}

impl Host {
    /// `url` has one host and no query.
    fn new(url: &str, parameters: &Parameters) -> Result<Self, InvalidUrl> {
        let url = format!("{url}?{}", parameters.query());
        let mut options: PgConnectOptions = url.parse().map_err(InvalidUrl::Driver)?;
        let address = parameters.get("hostaddr").and_then(|address| address.parse::<IpAddr>().ok());
        if let Some(address) = address.filter(|_| options.get_host().starts_with('/')) {
            options = options.host(&address.to_string()); // without a name, the driver would use its default socket
        }
        let name = options.get_application_name().or(parameters.get("fallback_application_name"));
        let name = name.unwrap_or("throng").to_owned();
        // PgBouncer refuses this parameter, and it may give each transaction another connection to the server, where
        // the name of a prepared statement would stand for another statement.
        let options = options.extra_float_digits(None).statement_cache_capacity(0).application_name(&name);
        let trust = Trust::of(parameters, reach(&options, address))?;
        Ok(Self { options: trust.apply(parameters, options)?, address, trust })
    }
}

impl std::fmt::Debug for Postgres {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // The options contain the password.
        f.debug_list().entries((0..self.hosts.len()).map(|host| self.host_name(host))).finish()
    }
}

fn reach(options: &PgConnectOptions, address: Option<IpAddr>) -> Reach {
    let host = options.get_host();
    match address.or_else(|| host.trim_matches(['[', ']']).parse().ok()) {
        _ if options.get_socket().is_some() || host.starts_with('/') => Reach::Socket,
        Some(address) if address.is_loopback() => Reach::Loopback,
        None if host == "localhost" => Reach::Loopback,
        _ => Reach::Network,
    }
}

#[cfg(test)]
mod tests {
    use sqlx::postgres::PgSslMode;

    use super::*;

    fn parse(rest: &str) -> Result<Postgres, InvalidUrl> {
        Postgres::parse_in(&format!("postgres://{rest}"), &|_| None)
    }

    #[test]
    fn each_host_of_a_url_gets_the_user_the_database_and_the_parameters() {
        let url =
            "me:a,#b%40@one,two:6432,[::1]:7/chat?target_session_attrs=primary&application_name=x+y%20z";
        let postgres = parse(url).expect("valid");
        assert_eq!(format!("{postgres:?}"), r#"["one:5432", "two:6432", "[::1]:7"]"#);
        for Host { options, .. } in &postgres.hosts {
            let given = (options.get_username(), options.get_database(), options.get_application_name());
            assert_eq!(given, ("me", Some("chat"), Some("x+y z")));
        }
    }

    #[test]
    fn a_host_on_another_machine_needs_a_certificate_unless_the_url_says_otherwise() {
        let is_verified =
            |url| matches!(parse(url).expect(url).hosts[0].options.get_ssl_mode(), PgSslMode::VerifyFull);
        for url in
            ["db.example/chat", "10.0.0.1", "localhost?hostaddr=10.0.0.1", "localhost?sslrootcert=system"]
        {
            assert!(is_verified(url), "{url}");
        }
        for url in ["db.example/chat?sslmode=disable", "127.0.0.1", "[::1]", "localhost", "x/chat?host=/run"]
        {
            assert!(!is_verified(url), "{url}");
        }
    }

    #[test]
    fn a_url_that_would_mean_something_else_is_refused_with_the_reason_and_without_its_password() {
        for (rest, words) in [
            ("@a,/d", "empty host"),
            ("@a:port/d", "not valid"),
            ("/secret@a/d", "%2F"),
            ("?secret@a/d", "%3F"),
            ("@a/d?host=a%2Cb", "a list"),
            ("@a/d?user=me&pasword=secret", "number 2"),
            ("@a/d?sslmode=sure", "sslmode"),
            ("@a?target_session_attrs=standby", "accept writes"),
            ("@a?sslmode=require&channel_binding=require", "channel_binding"),
            ("@a?require_auth=scram-sha-256", "require_auth"),
            ("@a?sslcrl=revoked.pem", "sslcrl"),
            ("@a?sslmode=verify-ca", "any public certificate"),
            ("@a?sslmode=verify-ca&sslrootcert=system", "must be verify-full"),
            ("@a?sslmode=prefer&sslrootcert=ca.pem", "does not vouch"),
            ("@a?sslrootcert=lost.pem", "sslrootcert lost.pem: No such file"),
            ("@a?sslcert=lost.pem&sslkey=secret", "sslcert"),
        ] {
            let reason = parse(&format!("me:secret{rest}")).expect_err(rest).to_string();
            assert!(reason.contains(words) && !reason.contains("secret"), "{rest}: {reason}");
        }
    }

    #[test]
    fn the_variables_of_libpq_are_defaults() {
        let with = |url, name: &str, value: &str| {
            Postgres::parse_in(url, &|asked| (asked == name).then(|| value.to_owned()))
        };
        for (name, value) in [("PGSSLMODE", "verify_full"), ("PGCHANNELBINDING", "require")] {
            assert!(with("postgres://a", name, value).expect_err(name).to_string().contains(name));
            with("postgres://a?sslmode=require&channel_binding=prefer", name, value).expect("the URL wins");
        }
        let home = tempfile::tempdir().expect("a directory");
        std::fs::create_dir(home.path().join(".postgresql")).expect("created");
        std::fs::write(home.path().join(".postgresql/root.crt"), "").expect("written");
        let refused = with("postgres://a?sslmode=require", "HOME", &home.path().to_string_lossy());
        assert!(refused.expect_err("the file counts").to_string().contains("root.crt"));
    }
}
