//! The expected answers: a short model of SPEC §12 that shares nothing with the server.

use throng_wire::Code;

/// The relation of a user to a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Who {
    Stranger,
    /// A stranger whose device has the same id as the owner's.
    OtherDevice,
    Former,
    Banned,
    Muted,
    Reader,
    Member,
    /// A member whose cursors are from before a restore.
    OldEpoch,
    Admin,
    Owner,
}

pub(super) const ALL: [Who; 10] = [
    Who::Owner,
    Who::Admin,
    Who::Member,
    Who::OldEpoch,
    Who::Reader,
    Who::Muted,
    Who::Banned,
    Who::Former,
    Who::Stranger,
    Who::OtherDevice,
];

/// An operation, over frames and over HTTP.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Act {
    Fetch,
    FetchCurrent,
    FetchOldEpoch,
    Subscribe,
    SubscribeOldEpoch,
    Members,
    Bans,
    Describe,
    Post,
    PostAgain,
    MentionAll,
    EditOwn,
    EditOther,
    DeleteOwn,
    DeleteOther,
    React,
    Unreact,
    Pin,
    Unpin,
    List,
    Since,
    /// Raise the read mark. READ has no answer, so there NOT_FOUND means that the inbox does not get the channel.
    Read,
    Readers,
    Flag,
    Online,
    Add,
    AddBanned,
    Remove,
    RemoveOwner,
    Mute,
    Promote,
    Demote,
    Ban,
    Unban,
    Rename,
    ChangeRules,
    Nonsense,
    Join,
    Leave,
}

/// A channel. Rules name the lowest rank that may do something: 0 reader, 1 member, 2 admin, 3 owner.
#[derive(Clone, Copy, Debug)]
pub(super) struct Place {
    pub(super) class: Class,
    pub(super) post: u8,
    pub(super) add: u8,
    pub(super) mention_all: u8,
    pub(super) rename: u8,
    pub(super) is_slow: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    Direct,
    Group,
    Open,
}

/// The result of an operation, as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Decision {
    Done,
    /// A cursor that cannot be continued.
    Reset,
    Refused(Code),
}

use Decision::{Done, Refused, Reset};

pub(super) fn decision(act: Act, who: Who, place: &Place) -> Decision {
    if act == Act::Nonsense {
        return Refused(Code::UNSUPPORTED); // whether there is a channel or not
    }
    let rank = match who {
        Who::Stranger | Who::OtherDevice | Who::Former | Who::Banned => {
            return outside(act, who, place.class);
        }
        Who::Muted | Who::Reader => 0,
        Who::Member | Who::OldEpoch => 1,
        Who::Admin => 2,
        Who::Owner => 3,
    };
    let is_old = who == Who::OldEpoch || matches!(act, Act::FetchOldEpoch | Act::SubscribeOldEpoch);
    if place.class == Class::Direct && changes_channel(act) {
        Refused(Code::UNSUPPORTED)
    } else if rank < lowest(act, place) {
        Refused(Code::FORBIDDEN)
    } else if matches!(act, Act::PostAgain | Act::MentionAll) && place.is_slow && rank < 2 {
        Refused(Code::RATE_LIMITED)
    } else if is_old && reads_from_cursor(act) {
        Reset
    } else {
        Done
    }
}

/// Whether a user finds an event by its global id. A late event follows the removal of former members (SPEC W-FETCH-4).
pub(super) fn finds_event(who: Who, is_late: bool) -> bool {
    is_member(who) || (was_member(who) && !is_late)
}

/// Whether a user may ask for the presence of a member without naming the channel (SPEC W-PRES-2).
pub(super) fn sees_presence(who: Who, class: Class) -> bool {
    class == Class::Direct && is_member(who)
}

pub(super) fn is_member(who: Who) -> bool {
    !matches!(who, Who::Stranger | Who::OtherDevice | Who::Former | Who::Banned)
}

pub(super) fn was_member(who: Who) -> bool {
    matches!(who, Who::Former | Who::Banned)
}

/// Former members read what they could read before, and the channel stays in their inboxes (SPEC W-FLAG-3). Anyone may
/// join an open channel, except those who are banned.
fn outside(act: Act, who: Who, class: Class) -> Decision {
    let was_in = was_member(who);
    match act {
        Act::Fetch | Act::FetchCurrent | Act::Read | Act::Flag | Act::Leave if was_in => Done,
        Act::FetchOldEpoch if was_in => Reset,
        Act::Join if class == Class::Open && who != Who::Banned => Done,
        Act::Leave if class == Class::Open => Done, // after the join
        _ => Refused(Code::NOT_FOUND),
    }
}

/// The lowest rank that may do something; 4 for no one.
fn lowest(act: Act, place: &Place) -> u8 {
    use Act::*;
    match act {
        Fetch | FetchCurrent | FetchOldEpoch | Subscribe | SubscribeOldEpoch | Members | Bans | Describe => 0,
        DeleteOwn | Join | Leave | Nonsense => 0,
        React | Unreact => 1,
        List | Since | Read | Readers | Flag | Online => 0,
        Pin | Unpin if place.class == Class::Direct => 1,
        Pin | Unpin => place.rename,
        Post | PostAgain | EditOwn => place.post,
        MentionAll => place.post.max(place.mention_all),
        Add => place.add,
        Rename => place.rename,
        DeleteOther if place.class == Class::Direct => 4,
        DeleteOther | Remove | Mute | Demote | Ban | Unban | ChangeRules => 2,
        Promote => 3,
        EditOther | AddBanned | RemoveOwner => 4,
    }
}

fn changes_channel(act: Act) -> bool {
    use Act::*;
    let is_about_members = matches!(act, Add | AddBanned | Remove | RemoveOwner | Leave);
    is_about_members || matches!(act, Mute | Promote | Demote | Ban | Unban | Rename | ChangeRules)
}

fn reads_from_cursor(act: Act) -> bool {
    use Act::*;
    matches!(act, Fetch | FetchCurrent | FetchOldEpoch | Subscribe | SubscribeOldEpoch)
}
