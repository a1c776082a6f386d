//! The arguments of the commands for chatting.

use std::path::PathBuf;

use clap::builder::NonEmptyStringValueParser;
use clap::{ArgGroup, Args, Subcommand};

use super::{ConnectArgs, NodesArgs};

/// The conversation that a command opens.
#[derive(Clone, Debug, Args)]
#[command(group = ArgGroup::new("conversation").required(true).args(["with", "group"]))]
pub(crate) struct ConversationArgs {
    /// Name of the other user.
    #[arg(long = "with", value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    pub(crate) with: Option<String>,
    /// Name or id of a group of which the user is a member.
    #[arg(long = "in", value_name = "GROUP", value_parser = NonEmptyStringValueParser::new())]
    pub(crate) group: Option<String>,
    /// Use the end-to-end encrypted chat with that user. With `--in`, fail unless the group is encrypted.
    #[arg(long)]
    pub(crate) encrypted: bool,
}

/// Arguments of `throng keys`.
#[derive(Clone, Debug, Args)]
pub(crate) struct KeysArgs {
    /// How to connect.
    #[command(flatten)]
    pub(crate) connect: ConnectArgs,
    /// Read the user's recovery key from the input, and load the archived history.
    #[arg(long)]
    pub(crate) recover: bool,
    /// Make a new recovery key, if the old one is lost or stolen. The other devices then need it, the archive can no longer be
    /// read, and other users are warned. With `--recover`, take back a key that someone else has replaced.
    #[arg(long)]
    pub(crate) replace: bool,
}

/// Arguments of `throng group`.
#[derive(Clone, Debug, Args)]
pub(crate) struct GroupArgs {
    /// How to connect.
    #[command(flatten)]
    pub(crate) connect: ConnectArgs,
    /// Name of the group.
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    pub(crate) name: String,
    /// Names of the other members.
    pub(crate) members: Vec<String>,
    /// Encrypt the group from end to end. This cannot be changed later.
    #[arg(long)]
    pub(crate) encrypted: bool,
}

/// Arguments of `throng chat`.
#[derive(Clone, Debug, Args)]
pub(crate) struct ChatArgs {
    /// How to connect.
    #[command(flatten)]
    pub(crate) connect: ConnectArgs,
    /// The other user, or the group.
    #[command(flatten)]
    pub(crate) conversation: ConversationArgs,
}

/// Arguments of `throng send`.
#[derive(Clone, Debug, Args)]
pub(crate) struct SendArgs {
    /// How to connect.
    #[command(flatten)]
    pub(crate) connect: ConnectArgs,
    /// The other user, or the group.
    #[command(flatten)]
    pub(crate) conversation: ConversationArgs,
    /// File to send with the message. Repeat it for up to 10 files.
    #[arg(long = "file", value_name = "PATH")]
    pub(crate) files: Vec<PathBuf>,
    /// Keep every byte of photos and videos. By default, they lose their metadata, such as the position, and photos get a thumbnail.
    #[arg(long, requires = "files")]
    pub(crate) as_file: bool,
    /// In an encrypted group, send although this member has no key and will never read it. Repeat it for others.
    #[arg(long, value_name = "NAME")]
    pub(crate) without: Vec<String>,
    /// Text of the message. Optional with `--file`.
    #[arg(required_unless_present = "files")]
    pub(crate) text: Option<String>,
}

/// Arguments of `throng tail`.
#[derive(Clone, Debug, Args)]
pub(crate) struct TailArgs {
    /// How to connect.
    #[command(flatten)]
    pub(crate) connect: ConnectArgs,
    /// The other user, or the group.
    #[command(flatten)]
    pub(crate) conversation: ConversationArgs,
    /// Print only messages after this sequence number.
    #[arg(long, default_value_t = 0)]
    pub(crate) after: u64,
    /// Exit after this many messages. 0 = no limit.
    #[arg(long, default_value_t = 0)]
    pub(crate) count: u64,
}

/// Arguments of `throng history`.
#[derive(Clone, Debug, Args)]
pub(crate) struct HistoryArgs {
    /// How to connect.
    #[command(flatten)]
    pub(crate) connect: ConnectArgs,
    /// The other user, or the group.
    #[command(flatten)]
    pub(crate) conversation: ConversationArgs,
    /// Print only messages after this sequence number.
    #[arg(long, default_value_t = 0)]
    pub(crate) after: u64,
    /// Maximum number of messages to print.
    #[arg(long, default_value_t = 1000)]
    pub(crate) limit: u64,
}

/// Arguments of `throng search`.
#[derive(Debug, Args)]
#[command(
    args_conflicts_with_subcommands = true,
    subcommand_negates_reqs = true,
    disable_help_subcommand = true
)]
pub(crate) struct SearchArgs {
    #[command(subcommand)]
    pub(crate) command: Option<SearchCommand>,
    #[command(flatten)]
    pub(crate) connect: Option<ConnectArgs>,
    /// The most hits to print, 1 to 1000.
    #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u16).range(1..=1_000))]
    pub(crate) limit: u16,
    /// Words, '"a phrase"', from:NAME, in:GROUP, in:@NAME, before:2026-01-31, after:2026-01-31 (in UTC), has:file.
    #[arg(required = true)]
    pub(crate) query: Vec<String>,
}

/// `throng search …`.
#[derive(Debug, Subcommand)]
pub(crate) enum SearchCommand {
    /// Build new search indexes in the background. Searches say that hits may be missing until that is done.
    Rebuild(NodesArgs),
}
