//! The causes of refusals. A [`Code`] tells a program how to go on. A cause has one code, and tells the program's author what
//! was wrong and what to change (SPEC W-ERR-6).
//!
//! A cause must not reveal more than the sender of the request may know: all that a stranger learns about a channel is [`Cause::NotMember`].

use core::fmt;

use crate::code::Code;

macro_rules! causes {
    ($($name:ident $code:ident $sentence:literal;)*) => {
        /// Why a request was refused.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Cause {
            $(#[doc = $sentence] $name,)*
        }

        impl Cause {
            /// All causes, in the order of their numbers between nodes.
            pub const ALL: &[Self] = &[$(Self::$name,)*];

            /// The code with which the request is refused.
            pub const fn code(self) -> Code {
                match self { $(Self::$name => Code::$code,)* }
            }

            /// The sentence that explains the refusal and its remedy.
            pub const fn sentence(self) -> &'static str {
                match self { $(Self::$name => $sentence,)* }
            }
        }
    };
}

// Nodes of different versions exchange the positions in this list, so new causes go to its end.
causes! {
    Busy BUSY
        "The server is busy, and has done nothing. Repeat the request.";
    Unavailable UNAVAILABLE
        "The shard cannot answer at the moment. Repeat the request.";
    OutOfOrder OUT_OF_ORDER
        "The send before this one is not stored yet. Repeat both, in their order.";
    TooManyInflight TOO_MANY_INFLIGHT
        "A device has at most 16 open sends in a channel. Wait for the answer to the oldest.";
    LoggedOut TOKEN_INVALID
        "This device was logged out. Log in again, or get a new token.";
    UnknownRequest UNSUPPORTED
        "This server does not know the request. Upgrade the server, or leave the request out.";
    OnlyForService FORBIDDEN
        "Only the server itself makes this request. Leave it out.";
    Sessions LIMIT
        "This user has too many sessions. Close one first.";
    Subscriptions LIMIT
        "This session follows too many channels. Unsubscribe from those that you no longer show.";
    LongList LIMIT
        "The request names too many users or devices. Split it into several.";
    NilId NOT_FOUND
        "An id that is all zeros names no user and no channel. Give a real one.";
    NotMember NOT_FOUND
        "There is no such channel, or you are not a member. Check its id, or have a member add you.";
    NeverMember NOT_FOUND
        "This user has never been a member of the channel. Check the id, or add the user first.";
    NotPresent NOT_FOUND
        "This user is not a member of the channel at present. Add the user first.";
    NotInInbox NOT_FOUND
        "Your inbox has no such channel or request. Check its id. A new channel appears there after a moment.";
    KeptId LIMIT
        "This id has the form of a direct channel's. Let the SDK make the id, or follow SPEC W-CH-6.";
    IdTaken CONFLICT
        "This id or Idempotency-Key has created a channel with other members. Use a new one.";
    CreateDirect UNSUPPORTED
        "A direct channel is not created with an id. Open it with the other user's id instead.";
    FirstMembers LIMIT
        "A channel begins with at most 200 members. Create it with fewer, and add the others afterwards.";
    ChannelFull LIMIT
        "The channel has no room for more members, or you have too many open invitations. Remove some first.";
    Programs LIMIT
        "The channel has too many bots and webhooks of one person. Remove one first.";
    OwnPrograms FORBIDDEN
        "A bot cannot do this to its owner or to the owner's other bots. Have a person do it.";
    Direct UNSUPPORTED
        "A direct channel has two equal members for good, and no settings. Create a group instead.";
    OnlyOpenIsListed UNSUPPORTED
        "Only an open channel can be listed in the directory. Create one with the class open.";
    Banned FORBIDDEN
        "This user is banned from the channel, or is a webhook that has ended. Lift the ban first.";
    MuteOfBanned NOT_FOUND
        "This user is banned, and so cannot be muted. Lift the ban first.";
    ReturnsTooSoon LIMIT
        "A member who may not write cannot join again so soon. Try again later.";
    InvitationEnded FORBIDDEN
        "This link was revoked, or its maker may not invite. Ask for a new one.";
    Blocked FORBIDDEN
        "This person does not accept messages from you. Only they can change that.";
    BlocksSelf NOT_FOUND
        "You cannot block yourself, or an id that is all zeros. Give the id of another user.";
    PeopleList LIMIT
        "A user has at most 1000 contacts, and as many blocks. Remove one first.";
    Followed LIMIT
        "Too many large channels notify of every message. Choose mentions only for one of them.";
    Erased FORBIDDEN
        "This user was erased. Use another one.";
    MayNotPost FORBIDDEN
        "Your role may not write here, or you are muted. An admin can change your role, or the setting post.";
    MayNotMentionAll FORBIDDEN
        "Your role may not mention everyone here. Leave that out, or have an admin change the setting mention_all.";
    MayNotReact FORBIDDEN
        "Readers and muted members cannot react. Ask an admin of the channel.";
    MayNotAdd FORBIDDEN
        "Your role may not add this user. Ask an admin, who can also change the setting add.";
    MayNotRename FORBIDDEN
        "Your role may not change the name, topic, photo or pins. Ask an admin, who can also change the setting rename.";
    NeedsAdmin FORBIDDEN
        "Only admins and owners change the rules, and delete the messages of others. Ask one of them.";
    NeedsOwner FORBIDDEN
        "Only an owner deletes the channel. Ask one, or leave it.";
    NeedsHigherRole FORBIDDEN
        "This needs an admin or owner whose role is above the member's old and new role. Ask one of them.";
    LastOwner FORBIDDEN
        "You are the last owner of the channel. Appoint another one first.";
    CannotOwn FORBIDDEN
        "A member who is muted or has not accepted cannot become an owner. Lift the mute, or wait.";
    Held FORBIDDEN
        "The operator keeps the texts of this channel, so they cannot be changed or deleted. Ask the operator.";
    NotAuthor FORBIDDEN
        "Only its sender edits a message, and no one edits a system message or a call. Send a reply instead.";
    BodyTooLarge BODY_TOO_LARGE
        "The message is longer than this server allows. Split it, or send it as a file.";
    Attributes LIMIT
        "The attributes of a message, with its files and mentions, have at most 1024 bytes. Move some data into the body.";
    MessageId LIMIT
        "A client_msg_id is a number from 1 to 2^62 - 1. Count up from 1.";
    MessageIdTaken CONFLICT
        "This client_msg_id or Idempotency-Key was used for another message. Use a new one for each.";
    Forgotten UNKNOWN_OUTCOME
        "The channel no longer knows whether it has stored this send. Look in its history before you send it again.";
    Kind UNSUPPORTED
        "Clients cannot send this kind of event, or not with these attributes or this body. Applications use attributes from 64 on.";
    EventNumber UNSUPPORTED
        "The number of a message in target, reply_to or thread must be 1 or more. Use its seq.";
    Mentions UNSUPPORTED
        "Mentions are the numbers of members, in rising order. Sort them, and name each once.";
    TooManyMentions LIMIT
        "A message mentions at most 50 members, or 200 with here. Name fewer, or mention everyone.";
    NoMessage NO_TARGET
        "This message does not exist, is hidden from you, or was deleted. Check its seq.";
    NoThread NO_TARGET
        "A thread begins with a message that you can read and that is in no thread itself. Give the seq of the first message.";
    Emoji LIMIT
        "A reaction is exactly one emoji. Send the character itself, such as 👍, and not its name.";
    OwnReactions LIMIT
        "A member has at most 8 reactions to a message. Remove one first.";
    Reactions LIMIT
        "A message has at most 32 different emoji. Use one of those.";
    Unchanged UNCHANGED
        "The reaction or pin is already as you ask. There is nothing more to do.";
    Pins LIMIT
        "A channel has at most 50 pinned messages. Unpin one first.";
    Files UNSUPPORTED
        "The list of files is malformed, or names a file twice. Give each as its upload has returned it.";
    TooManyFiles LIMIT
        "A message has at most 10 files. Send several messages.";
    NoUpload NO_TARGET
        "A file can be sent once, by its uploader, in the channel of its upload, and within a day. Upload it again, or copy it.";
    UploadTaken CONFLICT
        "Another upload has this id. Begin the upload again.";
    UnsentFiles LIMIT
        "You have too many unsent files. Send or delete some.";
    Setting UNSUPPORTED
        "A setting is unknown, or its value is not allowed. A right needs the role member, admin or owner.";
    SettingTwice LIMIT
        "A setting is given twice, or its text is far too long. Give each once.";
    LongText LIMIT
        "A name or avatar has at most 128 bytes in UTF-8, and a topic 512. Shorten it.";
    Illegible LIMIT
        "The text has control characters, or nothing that can be seen. Remove those characters.";
    NotUtf8 BAD_UTF8
        "The text is not UTF-8. Encode it so.";
    SlowMode LIMIT
        "Slow mode lasts at most 86400 seconds. Give it in seconds, not milliseconds.";
    PushAddress LIMIT
        "The address for notifications has 1 to 1024 bytes. Give it as the browser or phone has returned it.";
    NotAccepted FORBIDDEN
        "Calls and signals need the consent of both users. Wait until the chat is accepted.";
    NoCall NO_TARGET
        "This call has ended, or this device is not in it. Start or join one first.";
    CallFull LIMIT
        "A call has at most 4 participants. Wait until one leaves.";
    SignalToAll LIMIT
        "A signal to all has at most 1024 bytes, and needs a channel of at most 32 members. Send it to one user.";
    OpenEncrypted UNSUPPORTED
        "An open channel cannot be encrypted. Create a group instead.";
    Plaintext UNSUPPORTED
        "This channel is encrypted from end to end, and takes no plain content. Send through an SDK with encryption.";
    NotEncrypted UNSUPPORTED
        "This channel is not encrypted, and has no keys. Create an encrypted one.";
    StaleKeys STALE_KEYS
        "The keys of the channel have changed. Read its new commits, or make one, and send again.";
    NoCommit NO_TARGET
        "The server does not keep this commit. Read the channel's keys for the oldest that it has.";
    KeyMaterial UNSUPPORTED
        "A commit or key package is malformed, or belongs to another user. Make it with an SDK.";
    OtherUserKey CONFLICT
        "This user has a key already. Unlock the device with the recovery key, or replace the key.";
    NoPermit FORBIDDEN
        "Replacing the key needs a new proof of who you are. Get a permit from /v1/me/key-permit first.";
    Unsigned FORBIDDEN
        "The segment is not signed by an enrolled device. Enroll this device first.";
    Managed FORBIDDEN
        "Only the backend creates chats and adds people. Let it do that and name the chat, or have it issue tokens with may_add: true.";
    System UNSUPPORTED
        "Only a backend sends system messages. Send it over HTTP with a service token, or as an ordinary message.";
    Target UNSUPPORTED
        "An edit, delete, reaction or pin needs the field target, and a message has none. Set kind, and give the seq as target.";
    Thawed BUSY
        "The message was in old history, and has only now been fetched. Repeat the request.";
    HistoryLater UNAVAILABLE
        "The store of old history does not answer. Repeat the request later.";
    HistoryUnchanged HISTORY_UNREADABLE
        "The message is in old history, whose store does not answer. Nothing was changed, so try again later.";
    HistoryLost HISTORY_UNREADABLE
        "This part of the old history is missing or damaged. Ask the operator to bring it back from a backup.";
    Guest FORBIDDEN
        "A guest takes part in the groups to which they were added, and writes only to their members. Ask a member for anything else.";
    Archived FORBIDDEN
        "This group is archived. An admin of the group can restore it.";
    StaysOpen UNSUPPORTED
        "An open channel cannot become private. Create a group instead.";
    OwnerOpens FORBIDDEN
        "Only an owner opens a group, and decides about its earlier messages. Ask an owner.";
    HereInThread UNSUPPORTED
        "A reply in a thread cannot mention those who are online. Leave here out, or send it to the chat too.";
}

impl Cause {
    /// The cause with a number; `None` if only newer programs know it.
    pub fn from_number(number: u32) -> Option<Self> {
        Self::ALL.get(number as usize).copied()
    }
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.sentence())
    }
}

impl core::error::Error for Cause {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::*;

    #[test]
    fn each_cause_has_a_remedy_and_fits_into_an_error() {
        for cause in Cause::ALL {
            let sentence = cause.sentence();
            assert!(sentence.contains(". ") && sentence.len() <= TEXT_MAX / 2, "{cause:?}");
        }
    }

    #[test]
    fn the_sentences_name_the_real_limits() {
        for (cause, limit) in [
            (Cause::TooManyInflight, INFLIGHT_PER_CHANNEL_MAX),
            (Cause::FirstMembers, CREATE_MEMBERS_MAX),
            (Cause::PeopleList, PEOPLE_LIST_MAX),
            (Cause::Attributes, ATTRIBUTES_MAX),
            (Cause::TooManyMentions, MENTIONS_MAX),
            (Cause::TooManyMentions, MENTIONS_HERE_MAX),
            (Cause::OwnReactions, MEMBER_EMOJI_MAX),
            (Cause::Reactions, MESSAGE_EMOJI_MAX),
            (Cause::Pins, PINS_MAX),
            (Cause::TooManyFiles, FILES_MAX),
            (Cause::LongText, NAME_MAX),
            (Cause::LongText, AVATAR_MAX),
            (Cause::LongText, TOPIC_MAX),
            (Cause::SlowMode, SLOW_MODE_S_MAX as usize),
            (Cause::PushAddress, PUSH_ADDRESS_MAX),
            (Cause::CallFull, CALL_PARTICIPANTS_MAX),
            (Cause::SignalToAll, SIGNAL_TO_ALL_BODY_MAX),
            (Cause::SignalToAll, SIGNAL_MEMBERS_MAX),
        ] {
            assert!(cause.sentence().split([' ', '.']).any(|word| word == limit.to_string()), "{cause:?}");
        }
    }
}
