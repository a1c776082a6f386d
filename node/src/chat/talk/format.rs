//! Events as lines for a terminal.

use throng_client::ClientEvent;
use throng_runtime::outln;
use throng_wire::attributes::File;
use throng_wire::event::{Membership, Restriction, Standing};
use throng_wire::frame::Role;
use throng_wire::{AttributesRef, ContentState, Event, EventChange, EventKind, Reaction, Setting};

use super::conversation::Conversation;
use crate::error::Failure;

impl Conversation {
    /// Prints events as they are now. Edits, deletions and reactions are shown at their messages.
    pub(super) async fn print(&mut self, events: &[Event], changes: &[EventChange]) -> Result<(), Failure> {
        for event in events {
            self.note_member(event).await?;
            if let Some(event) = self.decrypted(event).await?
                && !matches!(event.kind, EventKind::EDIT | EventKind::DELETE | EventKind::REACTION)
            {
                let change = changes.iter().find(|change| change.seq == event.seq).cloned();
                let mut change = change.unwrap_or(EventChange { seq: event.seq, ..EventChange::default() });
                self.count_reactions(&mut change).await?;
                outln!("{}{}", self.line(&event), notes(&change));
            }
        }
        Ok(())
    }

    /// Formats an event with its number and sender.
    pub(super) fn line(&self, event: &Event) -> String {
        let text = self.describe(event).unwrap_or_else(|| format!("(event of kind {})", event.kind.0));
        format!("#{} {}: {}", event.seq, self.name(event.sender), escaped(&text))
    }

    /// Returns what an event says; `None` if this program cannot read it.
    fn describe(&self, event: &Event) -> Option<String> {
        let attributes = event.attributes.as_ref();
        let body = String::from_utf8_lossy(&event.body);
        let target = attributes.target();
        Some(match event.kind {
            EventKind::MESSAGE => {
                let thread = attributes.thread().map(|first| format!("(in thread #{first}) "));
                let reply = attributes.reply_to().map(|answered| format!("(to #{answered}) "));
                let text = (!body.is_empty()).then(|| body.into_owned());
                let parts: Vec<_> = text.into_iter().chain(attributes.files().iter().map(file)).collect();
                thread.into_iter().chain(reply).chain([parts.join(" ")]).collect()
            }
            EventKind::JOINED => format!("{} joined", self.name(Membership::decode(&event.body)?.member)),
            EventKind::LEFT => format!("{} left", self.name(Membership::decode(&event.body)?.member)),
            EventKind::ACCEPTED => format!("{} accepted the invitation", self.name(event.sender)),
            EventKind::DEVICES => "has added or removed a device".into(),
            EventKind::EDIT => format!("edited #{}: {body}", target?),
            EventKind::DELETE => format!("deleted #{}", target?),
            EventKind::PIN if event.body == [1][..] => format!("pinned #{}", target?),
            EventKind::PIN => format!("unpinned #{}", target?),
            EventKind::REACTION => {
                let Reaction { is_added, emoji } = Reaction::decode(&event.body).ok()?;
                format!(
                    "{} #{}: {emoji}",
                    if is_added { "reacted to" } else { "removed a reaction to" },
                    target?
                )
            }
            EventKind::ROLE => self.standing(Standing::decode(&event.body)?),
            EventKind::SETTINGS if event.body.is_empty() => "changed the settings".into(),
            EventKind::SETTINGS => {
                let settings = Setting::read_all(AttributesRef::decode(&event.body).ok()?).ok()?;
                format!("set {}", settings.iter().map(setting).collect::<Vec<_>>().join(", "))
            }
            _ => return None,
        })
    }

    fn standing(&self, standing: Standing) -> String {
        let name = self.name(standing.member.member);
        match standing.restriction {
            Restriction::None => format!("{name} has the role {}", role_name(standing.role)),
            Restriction::Muted(_) => format!("{name} is muted"),
            Restriction::Banned(_) => format!("{name} is banned"),
        }
    }

    /// Formats who is typing in this conversation; `None` for other notices, and when everyone has stopped.
    pub(super) fn typing(&self, notice: &ClientEvent) -> Option<String> {
        let ClientEvent::Typing { channel, members } = notice else { return None };
        let others = members.iter().filter(|member| **member != self.me).map(|member| self.name(*member));
        let names = others.collect::<Vec<_>>().join(", ");
        (*channel == self.channel && !names.is_empty()).then(|| format!("({names} is typing)"))
    }
}

pub(super) fn role_name(role: Role) -> &'static str {
    match role {
        Role::Reader => "reader",
        Role::Member => "member",
        Role::Admin => "admin",
        Role::Owner => "owner",
    }
}

/// Names a file of a message, as its sender has described it.
fn file(file: &File) -> String {
    let size = file.size.map(|size| format!(", {size} bytes")).unwrap_or_default();
    format!("[file: {}{size}]", file.name.as_deref().unwrap_or("no name"))
}

fn setting(setting: &Setting) -> String {
    let lowest =
        |action: &str, role: &Role| format!("the lowest role that may {action}: {}", role_name(*role));
    match setting {
        Setting::Name(name) => format!("the name: {name}"),
        Setting::Topic(topic) => format!("the topic: {topic}"),
        Setting::Avatar(avatar) => format!("the picture: {avatar}"),
        Setting::Post(role) => lowest("write", role),
        Setting::Add(role) => lowest("add people", role),
        Setting::MentionAll(role) => lowest("mention everyone", role),
        Setting::Rename(role) => lowest("rename the group", role),
        Setting::SlowMode(seconds) => format!("slow mode: {seconds} s"),
        Setting::Listed(true) => "the directory: listed".into(),
        Setting::Listed(false) => "the directory: not listed".into(),
        Setting::InvitationsFrom(_) => "invitation links: revoked".into(),
        Setting::Archived(true) => "the group: archived".into(),
        Setting::Archived(false) => "the group: restored".into(),
        Setting::Open(_) => "the group: open to everyone".into(),
        Setting::HistoryFrom(seq) => format!("the history for new members: from event {}", seq.0.max(1)),
        Setting::HideHistory(true) => "the history for new members: hidden".into(),
        Setting::HideHistory(false) => "the history for new members: visible".into(),
    }
}

/// Whether a message was edited or deleted, to be printed after its text.
pub(super) fn note(state: ContentState) -> &'static str {
    match state {
        ContentState::Sent => "",
        ContentState::Edited => " (edited)",
        ContentState::Erased => "(deleted)",
    }
}

/// What later events have changed in a message, to be printed after its text.
fn notes(change: &EventChange) -> String {
    let reactions = change.reactions.iter();
    let reactions = reactions.map(|one| format!(" [{} {}]", escaped(&one.emoji), one.count));
    let thread = (change.replies > 0).then(|| format!(" ({} in its thread)", change.replies));
    core::iter::once(note(change.state).to_owned()).chain(reactions).chain(thread).collect()
}

/// Escapes characters that a terminal would interpret: control characters, and those that reverse the text direction,
/// which can display `gnp.exe` as `exe.png`.
pub(crate) fn escaped(text: &str) -> String {
    let acts = |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.chars().map(|c| if acts(c) { c.escape_default().to_string() } else { c.to_string() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_cannot_act_on_the_terminal() {
        assert_eq!(escaped("plain 👩\u{200d}👧 שלום"), "plain 👩\u{200d}👧 שלום");
        assert_eq!(escaped("\u{1b}[31mred"), "\\u{1b}[31mred");
        assert_eq!(escaped("\u{202e}gnp.exe"), "\\u{202e}gnp.exe");
    }
}
