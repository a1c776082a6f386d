//! The commands of `throng chat`, and how they are typed.

use throng_wire::frame::{Measure, Role, Selection};
use throng_wire::{Content, Reaction, Seq, ServerTs, Setting};

use super::format::role_name;
use crate::duration::milliseconds;

/// What `/help` prints. Each command has a line that begins with its name.
pub(super) const HELP: &str = "\
/reply N TEXT       answer message N
/thread N [TEXT]    write in the thread of message N, or print it
/edit N TEXT        replace the text of your message N
/delete N           delete message N
/react N EMOJI      add a reaction
/unreact N EMOJI    remove your reaction
/pin N              pin message N
/unpin N            unpin message N
/pins               print the pinned messages
/before N           print the history before event N
/after N            print the history after event N
/around N           print the history around event N
/since TIME         print the history from this long ago, such as 90s, 5m, 12h or 30d
/members            list the members and their roles
/add NAME           add someone to the group
/remove NAME        remove a member
/leave              leave the group and exit
/role NAME ROLE     make a member a reader, member, admin or owner
/mute NAME [TIME]   keep a member from writing
/unmute NAME        end a mute
/ban NAME [TIME]    remove a member, who then cannot return
/unban NAME         end a ban
/name TEXT          rename the group
/topic [TEXT]       set or remove the topic
/post ROLE          set the lowest role that may write
/slow SECONDS       set the pause between two messages of a member; 0 for none
/history hide|show  set whether new members can read earlier messages
/search WORDS       in an encrypted chat, search the messages on this device
/verify NAME        in an encrypted chat, print the code to compare with a member
/trust NAME         accept the changed key or account of a member
/without NAME       in an encrypted group, send although this member has no key
/help               print this list
Every other line is a message. @NAME mentions a member, and @everyone all of them.";

/// Where the printed history lies, as seen from an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Before,
    Around,
    After,
}

/// The request that one input line contains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Line<'a> {
    Message(&'a str),
    Reply(Seq, &'a str),
    InThread(Seq, &'a str),
    Edit(Seq, &'a str),
    /// A deletion, a reaction or a pin.
    Change(Content),
    History(Part, Seq),
    List(Selection),
    Members,
    Add(&'a str),
    Remove(&'a str),
    Leave,
    Moderate(&'a str, Measure),
    Configure(Setting),
    Search(&'a str),
    Verify(&'a str),
    Trust(&'a str),
    Without(&'a str),
    /// All of [`HELP`], or its line for a command with wrong arguments.
    Help(&'static str),
}

impl<'a> Line<'a> {
    /// Reads a line that was typed at the time `now`. It is a message unless its first word is a command.
    pub(super) fn read(line: &'a str, now: ServerTs) -> Self {
        let (command, arguments) = split(line);
        match HELP.lines().find(|usage| command.starts_with('/') && split(usage).0 == command) {
            Some(usage) => Self::about_event(command, arguments)
                .or_else(|| Self::about_channel(command, arguments, now))
                .unwrap_or(Self::Help(usage)),
            None => Self::Message(line),
        }
    }

    fn about_event(command: &str, arguments: &'a str) -> Option<Self> {
        let (number, text) = split(arguments);
        let number = number.trim_start_matches('#').parse().ok();
        let seq = Seq(number.filter(|number| *number <= throng_wire::varint::MAX)?);
        let react = |is_added| Self::Change(Content::reaction(seq, Reaction { is_added, emoji: text }));
        Some(match (command, text) {
            ("/delete", "") => Self::Change(Content::deletion(seq)),
            ("/pin" | "/unpin", "") => Self::Change(Content::pin(seq, command == "/pin")),
            ("/thread", "") => Self::List(Selection::Thread { first: seq, before: Seq(0) }),
            ("/before", "") if seq.0 > 1 => Self::History(Part::Before, seq),
            ("/around", "") => Self::History(Part::Around, seq),
            ("/after", "") => Self::History(Part::After, seq),
            (_, "") => return None,
            ("/reply", _) => Self::Reply(seq, text),
            ("/thread", _) => Self::InThread(seq, text),
            ("/edit", _) => Self::Edit(seq, text),
            ("/react" | "/unreact", _) => react(command == "/react"),
            _ => return None,
        })
    }

    fn about_channel(command: &str, arguments: &'a str, now: ServerTs) -> Option<Self> {
        let (first, second) = split(arguments);
        let until = || match second {
            "" => Some(ServerTs::MAX),
            time => Some(ServerTs(now.0.saturating_add(milliseconds(time)?)).min(ServerTs::MAX)),
        };
        Some(match (command, first, second) {
            ("/help", "", _) => Self::Help(HELP),
            ("/pins", "", _) => Self::List(Selection::Pinned { before: Seq(0) }),
            ("/members", "", _) => Self::Members,
            ("/leave", "", _) => Self::Leave,
            ("/topic", ..) => Self::Configure(Setting::Topic(arguments.into())),
            (_, "", _) => return None,
            ("/name", ..) => Self::Configure(Setting::Name(arguments.into())),
            ("/post", lowest, "") => Self::Configure(Setting::Post(role(lowest)?)),
            ("/slow", seconds, "") => Self::Configure(Setting::SlowMode(seconds.parse().ok()?)),
            ("/history", "hide" | "show", "") => Self::Configure(Setting::HideHistory(first == "hide")),
            ("/since", age, "") => {
                Self::List(Selection::Since(ServerTs(now.0.saturating_sub(milliseconds(age)?))))
            }
            ("/search", ..) => Self::Search(arguments),
            ("/verify", name, "") => Self::Verify(name),
            ("/trust", name, "") => Self::Trust(name),
            ("/without", name, "") => Self::Without(name),
            ("/add", name, "") => Self::Add(name),
            ("/remove", name, "") => Self::Remove(name),
            ("/role", name, new) => Self::Moderate(name, Measure::Role(role(new)?)),
            ("/mute", name, _) => Self::Moderate(name, Measure::Mute(until()?)),
            ("/unmute", name, "") => Self::Moderate(name, Measure::Mute(ServerTs(0))),
            ("/ban", name, _) => Self::Moderate(name, Measure::Ban(until()?)),
            ("/unban", name, "") => Self::Moderate(name, Measure::Ban(ServerTs(0))),
            _ => return None,
        })
    }
}

/// Returns the names that follow an @ at the start of a word, without punctuation at their end.
pub(super) fn mentions(text: &str) -> impl Iterator<Item = &str> {
    let names = text.split_whitespace().filter_map(|word| word.strip_prefix('@'));
    names
        .map(|name| name.trim_end_matches(['.', ',', ':', ';', '!', '?', ')']))
        .filter(|name| !name.is_empty())
}

/// Returns the first word and the rest.
fn split(text: &str) -> (&str, &str) {
    text.split_once(' ').map_or((text, ""), |(word, rest)| (word, rest.trim()))
}

fn role(name: &str) -> Option<Role> {
    [Role::Reader, Role::Member, Role::Admin, Role::Owner].into_iter().find(|role| role_name(*role) == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Line<'_> {
        Line::read(line, ServerTs(1_000))
    }

    #[test]
    fn commands_have_arguments() {
        assert_eq!(read("/edit #7 see you at six"), Line::Edit(Seq(7), "see you at six"));
        assert_eq!(read("/mute bob 5m"), Line::Moderate("bob", Measure::Mute(ServerTs(301_000))));
        assert_eq!(read("/before 5"), Line::History(Part::Before, Seq(5)));
        assert_eq!(read("/around #50"), Line::History(Part::Around, Seq(50)));
        assert_eq!(read("/name 7 hills"), Line::Configure(Setting::Name("7 hills".into())));
    }

    #[test]
    fn a_command_with_wrong_arguments_is_not_sent_as_a_message() {
        let too_large = format!("/pin {}", u64::MAX);
        for line in
            ["/edit", "/edit me", "/delete 7 please", "/react 7 ", "/ban", "/ban bob soon", &too_large]
        {
            assert!(matches!(read(line), Line::Help(usage) if split(usage).0 == split(line).0), "{line}");
        }
        for line in ["hello", "/usr/bin", "Every other line", " /leave"] {
            assert_eq!(read(line), Line::Message(line));
        }
    }

    #[test]
    fn mentions_begin_a_word() {
        assert!(mentions("@bob, ask @c.d. or me@example.org @").eq(["bob", "c.d"]));
    }
}
