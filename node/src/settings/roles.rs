//! The roles of a process.

use clap::ValueEnum;

use crate::cli::Role;
use crate::error::Failure;

/// The roles that a process has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Roles {
    /// Clients can connect with WebSocket and QUIC.
    pub(crate) gateway: bool,
    /// It was asked to serve HTTP. A gateway does that anyway.
    pub(crate) api: bool,
    /// Router and storage.
    pub(crate) router: bool,
    /// Sends the notifications of this process's router or, without one, those of routers that lack this role.
    pub(crate) push: bool,
}

impl Roles {
    /// Takes the roles from the flag or else from the file. Without either, a process has all.
    ///
    /// # Errors
    /// [`Failure::Config`] if a name is unknown, or if the roles cannot run like this.
    pub(crate) fn resolve(flag: Option<&[Role]>, file: Option<&[String]>) -> Result<Self, Failure> {
        let refuse = |text: &str| Err(Failure::Config(text.into()));
        let roles = match (flag, file) {
            (Some(flag), _) => flag.to_vec(),
            (None, Some(names)) => names.iter().map(|name| role(name)).collect::<Result<_, _>>()?,
            (None, None) => vec![Role::Gateway, Role::Router, Role::Storage, Role::Push],
        };
        let [gateway, api, router, storage, push] =
            [Role::Gateway, Role::Api, Role::Router, Role::Storage, Role::Push]
                .map(|role| roles.contains(&role));
        if roles.is_empty() {
            return refuse("roles is empty; set some of gateway, api, router with storage, and push");
        }
        if router != storage {
            return refuse("the roles router and storage run together: set both or neither");
        }
        Ok(Self { gateway, api, router, push })
    }
}

fn role(name: &str) -> Result<Role, Failure> {
    Role::from_str(name, false).map_err(|_| {
        Failure::Config(format!("unknown role {name:?}; expected gateway, api, router, storage or push"))
    })
}
