//! What members may do. [`authorize`] alone decides it, from the role, the rules of the channel and the operation.
//!
//! | Operation | Lowest role |
//! |---|---|
//! | delete an own message | reader |
//! | add or remove an own reaction | member |
//! | send, mention everyone, add people, change name, topic and avatar, pin messages | as the rules say, at least member |
//! | edit an own message | as for sending |
//! | delete a message of others, change the rules, add a former member while the history is hidden | admin |
//! | remove, mute or ban a member, change its role | admin, and above that member |
//! | open a group, decide about its earlier messages, delete the channel | owner |
//!
//! In an archived channel, no one sends, edits, reacts or pins. A muted member counts as a reader. The service reads all events of its tenant (`Channel::reader`). It can only appoint
//! an owner, and delete the channel.

use throng_wire::Rules;
use throng_wire::cause::Cause;
use throng_wire::frame::Role;

/// An operation of a member that not every member may do everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operation {
    /// Send a message.
    Post,
    /// Mention all members in a message.
    MentionAll,
    /// Edit an own message.
    EditOwn,
    /// Edit a message of another member.
    EditOther,
    /// Delete an own message.
    DeleteOwn,
    /// Delete a message of another member.
    DeleteOther,
    /// Add or remove an own reaction.
    React,
    /// Add another user to the channel.
    Add,
    /// Add a former member. If the channel hides its history, that takes away what the user could read.
    AddAgain,
    /// Change name, topic or avatar.
    Rename,
    /// Pin or unpin a message. Pins describe a channel like its topic.
    Pin,
    ChangeRules,
    /// Make a group open, or change from where newcomers read.
    Open,
    /// Delete the channel.
    Close,
    /// Remove, mute or ban a member who has this role.
    Restrict(Role),
    /// Give another member a new role.
    ChangeRole {
        /// The role that the member has.
        from: Role,
        /// The new role.
        to: Role,
    },
    /// Change the own role to this one.
    StepDown(Role),
}

/// Decides whether a member with this role may do something. A channel under legal hold keeps all texts.
///
/// # Errors
/// A cause with the code FORBIDDEN. It names the hold only to those who could do it otherwise.
pub(super) fn authorize(role: Role, rules: &Rules, is_held: bool, operation: Operation) -> Result<(), Cause> {
    let (is_allowed, cause) = match operation {
        Operation::Post | Operation::MentionAll | Operation::EditOwn | Operation::React | Operation::Pin
            if rules.is_archived =>
        {
            (false, Cause::Archived)
        }
        Operation::Post | Operation::EditOwn => (role >= rules.post, Cause::MayNotPost),
        Operation::MentionAll => (role >= rules.mention_all, Cause::MayNotMentionAll),
        Operation::EditOther => (false, Cause::NotAuthor),
        Operation::DeleteOwn => (!is_held, Cause::Held),
        Operation::DeleteOther | Operation::ChangeRules => (role >= Role::Admin, Cause::NeedsAdmin),
        Operation::React => (role >= Role::Member, Cause::MayNotReact),
        Operation::Add => (role >= rules.add, Cause::MayNotAdd),
        Operation::AddAgain => {
            let may_delete = authorize(role, rules, is_held, Operation::DeleteOther).is_ok();
            (role >= rules.add && (may_delete || !rules.hides_history), Cause::MayNotAdd)
        }
        Operation::Rename | Operation::Pin => (role >= rules.rename, Cause::MayNotRename),
        Operation::Open => (role == Role::Owner, Cause::OwnerOpens),
        Operation::Close => (role == Role::Owner, Cause::NeedsOwner),
        Operation::Restrict(other) => (role >= Role::Admin && role > other, Cause::NeedsHigherRole),
        Operation::ChangeRole { from, to } => {
            (role >= Role::Admin && role > from && (role > to || role == Role::Owner), Cause::NeedsHigherRole)
        }
        Operation::StepDown(to) => (role >= to, Cause::NeedsHigherRole),
    };
    let erases = matches!(operation, Operation::EditOwn | Operation::DeleteOther | Operation::Close);
    match is_allowed {
        true if erases && is_held => Err(Cause::Held),
        true => Ok(()),
        false => Err(cause),
    }
}

#[cfg(test)]
#[path = "rights/tests.rs"]
mod tests;
