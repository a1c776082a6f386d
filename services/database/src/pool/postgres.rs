//! The address of a PostgreSQL database: one or more hosts, the password, and the size of the pool.

use std::net::IpAddr;
use std::path::PathBuf;

use sqlx::ConnectOptions;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgSslMode};

use crate::limits::{DATABASE_CONNECTIONS, DATABASE_HOSTS_MAX};

/// A PostgreSQL database.
#[derive(Clone)]
pub struct Postgres {
    /// One for each host of the URL, in its order. Never empty.
    hosts: Vec<PgConnectOptions>,
    /// File with the password, which replaces the one in the URL. It is read for each new connection.
    pub password_file: Option<PathBuf>,
    /// Maximum number of connections of this process, at least 1.
    pub connections: usize,
}

/// Why a URL cannot be used. The text follows the name of the setting. It does not quote the URL, which may contain a
/// password.
#[derive(Debug, thiserror::Error)]
pub enum InvalidUrl {
    #[error("is not a URL that starts with postgres://")]
    Scheme,
    #[error("has an empty host, or more than {DATABASE_HOSTS_MAX} hosts")]
    Hosts,
    #[error("asks for a host that does not accept writes")]
    ReadOnly,
    #[error("has a list in a parameter; write postgres://host-1:port,host-2:port/database")]
    List,
    #[error("has sslpassword, but only keys without a password are supported")]
    KeyPassword,
    #[error("is not valid: {0}")]
    Driver(sqlx::Error),
}

impl Postgres {
    /// Reads a URL such as `postgres://user:password@host-1,host-2:5433/database?sslmode=verify-full`. Without
    /// `sslmode`, a host on another machine must show a valid certificate.
    pub fn parse(url: &str) -> Result<Self, InvalidUrl> {
        let rest = url.strip_prefix("postgres://").or_else(|| url.strip_prefix("postgresql://"));
        let rest = rest.ok_or(InvalidUrl::Scheme)?;
        let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (user, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
        let count = hosts.split(',').count();
        if count > DATABASE_HOSTS_MAX || (count > 1 && hosts.split(',').any(str::is_empty)) {
            return Err(InvalidUrl::Hosts);
        }
        let (query, has_mode) = parameters(query)?;
        let has_mode = has_mode || std::env::var_os("PGSSLMODE").is_some();
        let options = |host| {
            let url = format!("postgres://{user}{host}{path}?{query}");
            let options: PgConnectOptions = url.parse().map_err(InvalidUrl::Driver)?;
            // PgBouncer refuses this parameter, and it may give each transaction another connection to the server, where
            // the name of a prepared statement would stand for another statement.
            let options = options.extra_float_digits(None).statement_cache_capacity(0);
            let name = options.get_application_name().unwrap_or("throng").to_owned();
            let options = options.application_name(&name);
            Ok(if has_mode || is_local(&options) { options } else { options.ssl_mode(PgSslMode::VerifyFull) })
        };
        let hosts = hosts.split(',').map(options).collect::<Result<_, InvalidUrl>>()?;
        Ok(Self { hosts, password_file: None, connections: DATABASE_CONNECTIONS })
    }

    /// Returns the password in the file, without the end of its line; `None` if there is no file.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn password(&self) -> std::io::Result<Option<String>> {
        let Some(path) = &self.password_file else { return Ok(None) };
        let text = std::fs::read_to_string(path);
        let text = text.map_err(|error| std::io::Error::other(format!("{}: {error}", path.display())))?;
        Ok(Some(text.trim_end_matches(['\r', '\n']).to_owned()))
    }

    pub(crate) fn host_count(&self) -> usize {
        self.hosts.len()
    }

    /// Returns the name and the port of a host, for messages.
    pub(crate) fn host_name(&self, host: usize) -> String {
        let options = &self.hosts[host];
        match options.get_socket() {
            Some(folder) => folder.display().to_string(),
            None => format!("{}:{}", options.get_host(), options.get_port()),
        }
    }

    pub(crate) async fn connect(&self, host: usize) -> Result<PgConnection, sqlx::Error> {
        match self.password()? {
            Some(password) => self.hosts[host].clone().password(&password).connect().await,
            None => self.hosts[host].connect().await,
        }
    }
}

impl std::fmt::Debug for Postgres {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // The options contain the password.
        f.debug_list().entries((0..self.hosts.len()).map(|host| self.host_name(host))).finish()
    }
}

/// Returns the parameters that the driver understands, and whether they set the use of TLS.
fn parameters(query: &str) -> Result<(String, bool), InvalidUrl> {
    let mut kept = Vec::new();
    let mut has_mode = false;
    for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
        match parameter.split_once('=').unwrap_or((parameter, "")) {
            // The pool always chooses a host that accepts writes.
            ("target_session_attrs", "read-write" | "primary" | "any") => continue,
            ("target_session_attrs", _) => return Err(InvalidUrl::ReadOnly),
            ("host" | "hostaddr" | "port", list) if list.contains(',') => return Err(InvalidUrl::List),
            ("sslpassword", _) => return Err(InvalidUrl::KeyPassword), // the driver would log it
            ("sslmode" | "ssl-mode", _) => has_mode = true,
            _ => {}
        }
        kept.push(parameter);
    }
    Ok((kept.join("&"), has_mode))
}

/// Whether connections stay on this machine.
fn is_local(options: &PgConnectOptions) -> bool {
    let host = options.get_host();
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    options.get_socket().is_some()
        || host.starts_with('/')
        || host == "localhost"
        || address.is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_host_of_a_url_gets_the_user_the_database_and_the_parameters() {
        let url = "postgresql://me:a,b%40@one,two:6432,[::1]:7/chat?target_session_attrs=primary&application_name=x";
        let postgres = Postgres::parse(url).expect("valid");
        assert_eq!(format!("{postgres:?}"), r#"["one:5432", "two:6432", "[::1]:7"]"#);
        for host in &postgres.hosts {
            let given = (host.get_username(), host.get_database(), host.get_application_name());
            assert_eq!(given, ("me", Some("chat"), Some("x")));
        }
    }

    #[test]
    fn a_host_on_another_machine_needs_a_certificate_unless_the_url_says_otherwise() {
        let is_verified = |url: &str| {
            matches!(Postgres::parse(url).expect("valid").hosts[0].get_ssl_mode(), PgSslMode::VerifyFull)
        };
        assert!(is_verified("postgres://db.example/chat") && is_verified("postgres://10.0.0.1/chat"));
        for host in ["db.example/chat?sslmode=disable", "127.0.0.1", "[::1]", "localhost", "x/chat?host=/run"]
        {
            assert!(!is_verified(&format!("postgres://{host}")), "{host}");
        }
    }

    #[test]
    fn a_url_that_cannot_work_is_refused_without_its_password() {
        for rest in ["a,/d", "a:port/d", "a/d?host=a,b", "a/d?sslmode=sure", "a?target_session_attrs=standby"]
        {
            let reason =
                Postgres::parse(&format!("postgres://me:secret@{rest}")).expect_err(rest).to_string();
            assert!(!reason.contains("secret"), "{reason}");
        }
    }
}
