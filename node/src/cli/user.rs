//! The arguments of `throng user`.

use clap::{Args, Subcommand};
use throng_wire::DeviceId;

use super::ClusterOpsArgs;

/// `throng user …`.
#[derive(Debug, Subcommand)]
pub(crate) enum UserCommand {
    /// Create an account, and print its random password. This also works if sign-up is closed.
    Add {
        #[command(flatten)]
        account: PasswordArgs,
        /// The name that other people see. Defaults to the account's name.
        #[arg(long, value_name = "TEXT")]
        display_name: Option<String>,
    },
    /// List accounts in the order of their names.
    List {
        /// Begin after this name.
        #[arg(long, value_name = "NAME")]
        after: Option<String>,
        /// Maximum number of accounts to print.
        #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..))]
        limit: u32,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Log out an account everywhere, and refuse its logins. Its name, chats and messages stay.
    Disable(AccountArgs),
    /// Let a disabled account log in again.
    Enable(AccountArgs),
    /// Give an account a new random password, print it, and log out the account everywhere.
    Password(PasswordArgs),
    /// Close the sessions of a user and revoke all tokens issued until now. The user can log in again.
    Logout(LogoutArgs),
    /// Revoke all service tokens with a name that were issued until now, and stop their webhooks.
    Revoke {
        /// The name that was given to `throng token --service`.
        #[arg(long, value_name = "NAME")]
        service: String,
        /// Tenant of the service.
        #[arg(long, value_name = "N")]
        tenant: u32,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
}

/// An account, and the node to send the request to.
#[derive(Debug, Args)]
pub(crate) struct AccountArgs {
    /// Name of the account.
    pub(crate) name: String,
    #[command(flatten)]
    pub(crate) node: ClusterOpsArgs,
}

/// An account that gets a password.
#[derive(Debug, Args)]
pub(crate) struct PasswordArgs {
    #[command(flatten)]
    pub(crate) account: AccountArgs,
    /// Read the password from the first line of standard input, instead of choosing one.
    #[arg(long)]
    pub(crate) password_stdin: bool,
}

/// Arguments of `throng user logout`.
#[derive(Debug, Args)]
pub(crate) struct LogoutArgs {
    /// Name of an account, `sub:SUBJECT` for a user of your backend, or the subject of a token from `--issuer`.
    pub(crate) name: String,
    /// The `iss` of the user's tokens, as listed in `tokens.issuers`.
    #[arg(long, conflicts_with = "tenant")]
    pub(crate) issuer: Option<String>,
    /// Tenant of a user of your backend. Defaults to 0.
    #[arg(long, value_name = "N")]
    pub(crate) tenant: Option<u32>,
    /// Log out only this device (16 hexadecimal digits).
    #[arg(long)]
    pub(crate) device: Option<DeviceId>,
    #[command(flatten)]
    pub(crate) node: ClusterOpsArgs,
}
