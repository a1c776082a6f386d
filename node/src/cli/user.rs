//! The arguments of `throng user`.

use clap::{Args, Subcommand};
use throng_wire::{ChannelId, DeviceId};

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
    #[command(flatten)]
    Admin(AdminCommand),
    /// Give an account a new random password, and print it. Its logins, its bots' keys and its incoming webhooks end.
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

const ROLES: [&str; 3] = ["member", "moderator", "admin"];

/// The operations that admins also have in the app.
#[derive(Debug, Subcommand)]
pub(crate) enum AdminCommand {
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
    /// Log out an account everywhere, and refuse its logins. Its messages stay, and its webhooks and bots can still send.
    Disable {
        #[command(flatten)]
        account: AccountArgs,
        /// Also end the keys of its bots and its incoming webhooks, as for a spammer or after a break-in.
        #[arg(long)]
        end_programs: bool,
    },
    /// List the groups, webhooks and bots of a disabled person that need a new owner.
    Belongings(AccountArgs),
    /// Give the groups, webhooks and bots of a disabled person to someone who is in those groups.
    HandOver(HandOverArgs),
    /// Show whether a directory can manage accounts through SCIM, or turn that on or off.
    Scim {
        /// Print a new token for the directory. The previous one ends.
        #[arg(long)]
        new_token: bool,
        /// End the token. The accounts stay as they are.
        #[arg(long, conflicts_with = "new_token")]
        off: bool,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Let a disabled account log in again.
    Enable(AccountArgs),
    /// Print an account as JSON, with the size of its files and the state of its erasure. It also takes an id.
    Show(AccountArgs),
    /// Give an account a role. Moderators handle reports and remove members; admins manage the whole server.
    Role {
        #[command(flatten)]
        account: AccountArgs,
        #[arg(value_parser = ROLES)]
        role: String,
    },
    /// Make a person a guest, who sees only their own groups and the members of those. Their bots and webhooks end.
    Guest {
        #[command(flatten)]
        account: AccountArgs,
        /// Their last day in UTC, such as 2030-03-31, or how long they stay, such as 90d. Without it, there is no end date.
        #[arg(long, value_name = "DATE")]
        until: Option<String>,
    },
    /// Make a guest a colleague, who sees all people and open groups.
    Colleague(AccountArgs),
    /// Print a link with which a person chooses a new password, or mail it to their address. It works once, within a day.
    Reset(AccountArgs),
    /// Print a link with which a person moves an account to the OpenID provider, or mail it. It works once, within a day.
    Link(AccountArgs),
    /// Set the mail address of an account, without a confirmation.
    Address {
        #[command(flatten)]
        account: AccountArgs,
        /// The address, or `none` to remove it.
        address: String,
    },
    /// Show the state of the mail server and the number of unclaimed accounts, or send mail.
    Mail {
        /// Send a test mail to this address.
        #[arg(long, value_name = "ADDRESS")]
        test: Option<String>,
        /// Send all unclaimed accounts that are enabled a link with which to claim them.
        #[arg(long, conflicts_with = "test")]
        unclaimed: bool,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Give an account another name. Its logins go on, and the old name is kept from others.
    Rename {
        #[command(flatten)]
        account: AccountArgs,
        /// The name that it gets.
        new_name: String,
    },
    /// Remove the second factor of a person who has lost both their app and their recovery codes.
    RemoveSecondFactor(AccountArgs),
    /// End the keys of an account's bots, and its incoming webhooks.
    EndPrograms(AccountArgs),
    /// Print a link to a ZIP archive with all that a person has sent. It works once, within five minutes.
    Export(AccountArgs),
    /// Erase an account with its messages, files and bots, and wait for the result. It also takes an id.
    Erase {
        #[command(flatten)]
        account: AccountArgs,
        /// Confirm that this cannot be undone.
        #[arg(long, required = true)]
        yes: bool,
    },
    /// Print a link with which people create an account.
    Invite(InviteArgs),
    /// List the open invitations.
    Invitations {
        /// End the one with this id first.
        #[arg(long, value_name = "ID")]
        withdraw: Option<String>,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Show or choose who may create an account. The choice replaces `accounts.sign_up` on all nodes.
    SignUp {
        #[arg(value_parser = ["closed", "invitation", "open"])]
        who: Option<String>,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Show or choose whether the server fetches previews of the links in messages.
    LinkPreviews {
        #[arg(value_parser = ["on", "off"])]
        state: Option<String>,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Show or set the address of a service for meetings, such as Jitsi. The app sends links to rooms there.
    MeetingUrl {
        /// An address such as `https://meet.example.org`, or `none` to remove it.
        url: Option<String>,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// List the open reports, or close one.
    Reports {
        /// Close the one with this id.
        #[arg(long, value_name = "ID")]
        close: Option<String>,
        /// Also delete the reported messages.
        #[arg(long, requires = "close")]
        delete: bool,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Show or set how long the messages of a channel or a tenant are kept.
    Retention(RetentionArgs),
    /// List the bots and backends with larger allowances, or give one of them more.
    Grant {
        /// The name of a bot, the id of a user, `sub:SUBJECT`, or `service:NAME` for a backend.
        #[arg(requires = "factor")]
        to: Option<String>,
        /// The factor for its allowances and budgets, up to 255. 1 ends the grant.
        factor: Option<std::num::NonZeroU8>,
        /// Its tenant. Accounts are in 0.
        #[arg(long, value_name = "N", default_value_t = 0)]
        tenant: u32,
        #[command(flatten)]
        node: ClusterOpsArgs,
    },
    /// Print how much the files of all accounts take, and the limits.
    Storage(ClusterOpsArgs),
    /// Print what admins, moderators and these commands have done, newest first.
    Log(ClusterOpsArgs),
}

/// Arguments of `throng user invite`.
#[derive(Debug, Args)]
pub(crate) struct InviteArgs {
    /// Tells admins what it is for.
    #[arg(long, value_name = "TEXT")]
    pub(crate) note: Option<String>,
    /// Mail the link to this address, instead of printing it.
    #[arg(long, value_name = "ADDRESS", conflicts_with = "uses")]
    pub(crate) mail: Option<String>,
    /// How many people can use it.
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub(crate) uses: u32,
    /// How long it lasts, up to a year.
    #[arg(long, value_name = "TIME", default_value = "7d")]
    pub(crate) expires: String,
    /// The role that they get.
    #[arg(long, default_value = "member", value_parser = ROLES)]
    pub(crate) role: String,
    #[command(flatten)]
    pub(crate) node: ClusterOpsArgs,
}

/// Arguments of `throng user hand-over`.
#[derive(Debug, Args)]
pub(crate) struct HandOverArgs {
    #[command(flatten)]
    pub(crate) account: AccountArgs,
    /// Name of the new owner.
    #[arg(long, value_name = "NAME")]
    pub(crate) to: String,
    /// Hand over only this group, webhook or bot. Can be repeated.
    #[arg(long, value_name = "ID")]
    pub(crate) only: Vec<String>,
    /// Also hand over bots with private chats that the new owner is not in, and can then read.
    #[arg(long)]
    pub(crate) with_private_chats: bool,
}

/// Arguments of `throng user retention`.
#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("place").multiple(true).requires("keep"))]
pub(crate) struct RetentionArgs {
    /// Delete what is older than this, such as `90d`. `all` removes the rule.
    #[arg(long, value_name = "TIME", requires = "place")]
    pub(crate) keep: Option<String>,
    /// The rule is for this channel.
    #[arg(long, value_name = "ID", group = "place")]
    pub(crate) channel: Option<ChannelId>,
    /// The tenant of that channel, or the one whose channels the rule is for. Accounts are in 0.
    #[arg(long, value_name = "N", group = "place")]
    pub(crate) tenant: Option<u32>,
    #[command(flatten)]
    pub(crate) node: ClusterOpsArgs,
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
