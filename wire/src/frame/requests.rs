//! The table of requests and their answers. The same structs travel in frames and between nodes.
//!
//! A row is all that gateways, links and the Rust SDK need to know about a request. CONTRIBUTING.md shows how to add one.

use super::rows::{answers, requests};
use super::*;
use crate::limits::*;

requests! {
    // In a frame, the number and the request id precede the fields (SPEC W-TYPE-2).
    // request                          callers   shard    kind     answer                            space for it
    0x10 Fetch          "FETCH"         Anyone    channel  Read     Result<Page, ResetChannel>,       FRAME;
    0x11 Sync           "SYNC"          Anyone    caller   Read     Result<Synced, ResetInbox>,       SYNCED;
    0x12 Subscribe      "SUBSCRIBE"     Sessions  channel  Read     Result<Subscribed, ResetChannel>, 0;
    0x13 Create         "CREATE"        Anyone    channel  Command  Channel,                          0;
    0x14 Open           "OPEN"          Sessions  caller   Command  Channel,                          0;
    0x15 Join           "JOIN"          Anyone    channel  Command  Channel,                          0;
    0x16 Leave          "LEAVE"         Anyone    channel  Command  Channel,                          0;
    0x17 Members        "MEMBERS"       Anyone    channel  Read     MembersPage,                      MEMBERS_PAGE_MAX * 31;
    0x19 Describe       "DESCRIBE"      Anyone    channel  Read     Settings,                         ATTRIBUTES_MAX;
    0x1a Configure      "CONFIGURE"     Anyone    channel  Command  Channel,                          0;
    0x1b Moderate       "MODERATE"      Anyone    channel  Command  Channel,                          0;
    0x1c Flag           "FLAG"          Anyone    caller   Command  Done,                             0;
    0x1d Mentions       "MENTIONS"      Anyone    caller   Read     MentionsPage,                     MENTIONS_PAGE_MAX * 32;
    0x20 List           "LIST"          Anyone    channel  Read     Listed,                           FRAME;
    0x22 Signal         "SIGNAL"        Anyone    channel  Read     Done,                             0;
    0x23 Call           "CALL"          Anyone    channel  Command  CallState,                        CALL_PARTICIPANTS_MAX * 32;
    0x24 Online         "ONLINE"        Anyone    channel  Read     OnlineList,                       ONLINE_USERS_MAX * 7;
    0x25 Enroll         "ENROLL"        Anyone    caller   Command  Done,                             0;
    0x26 Devices        "DEVICES"       Anyone    user     Read     DeviceList,                       DEVICE_LIST;
    0x27 Claim          "CLAIM"         Anyone    user     Command  DeviceList,                       DEVICE_LIST;
    0x28 Keys           "KEYS"          Anyone    channel  Read     KeyState,                         ENCRYPTED_MEMBERS_MAX * 17 + 64;
    0x29 Commit         "COMMIT"        Anyone    channel  Command  Done,                             0;
    0x2a ReadCommit     "READ_COMMIT"   Anyone    channel  Read     CommitPiece,                      COMMIT_PIECE;
    0x2b Archive        "ARCHIVE"       Anyone    caller   Command  Done,                             0;
    0x2c ReadArchive    "READ_ARCHIVE"  Anyone    caller   Read     ArchivePage,                      ARCHIVE_SEGMENT_MAX + ARCHIVE_PAGE_MAX * 4;

    0x80 Register       "REGISTER"      Gateways  caller   Read     Registered,                       0;
    0x90 Listen         "LISTEN"        Gateways  caller   Read     Registered,                       0;
    0x81 Read           "READ"          Servers   caller   Command  Done,                             0;
    0x82 Watch          "WATCH"         Servers   caller   Read     Users,                            WATCHED_USERS_MAX * 23;
    0x83 Inbox          "INBOX"         Servers   caller   Read     Synced,                           SYNCED;
    0x84 Requests       "REQUESTS"      Servers   caller   Read     Synced,                           0;
    0x85 Readers        "READERS"       Servers   channel  Read     MembersPage,                      0;
    0x86 MemberProgress "PROGRESS"      Servers   user     Read     Progress,                         0;
    0x87 CheckToken     "CHECK_TOKEN"   Servers   caller   Read     Done,                             0;
    0x88 LogOut         "LOG_OUT"       Servers   caller   Command  Done,                             0;
    0x89 Push           "PUSH"          Servers   caller   Command  Done,                             0;
    0x8a Quiet          "QUIET"         Servers   caller   Command  Done,                             0;
    0x8b HideReads      "HIDE_READS"    Servers   caller   Command  Done,                             0;
    0x8c BlockPending   "BLOCK_PENDING" Servers   caller   Read     Users,                            0;
    0x8d SetListed      "SET_LISTED"    Servers   caller   Command  Done,                             0;
    0x8e People         "PEOPLE"        Servers   caller   Read     Users,                            0;
    0x8f SharePage      "SHARE_PAGE"    Gateways  channel  Read     SharedPage,                       0;
    0x91 AddBlob        "ADD_BLOB"      Servers   channel  Command  Done,                             0;
    0x92 CheckBlob      "CHECK_BLOB"    Servers   channel  Read     Done,                             0;
    0x93 ReleaseBlob    "RELEASE_BLOB"  Servers   channel  Command  Done,                             0;
    0x94 ListReleased   "LIST_RELEASED" Servers   channel  Read     Released,                         0;
    0x95 Collected      "COLLECTED"     Servers   channel  Command  Done,                             0;
    0x96 Usage          "USAGE"         Servers   slot     Read     Used,                             0;
    0x97 SetPhoto       "SET_PHOTO"     Servers   caller   Command  Done,                             0;
    0x98 ReadFeed       "READ_FEED"     Servers   slot     Read     FeedPage,                         0;
    0x99 Consumed       "CONSUMED"      Servers   slot     Command  Done,                             0;
    0x9a Threads        "THREADS"       Servers   caller   Read     ThreadList,                       0;
    0x9b FindReply      "FIND_REPLY"    Servers   channel  Read     Mark,                             0;
    0x9c MarkThread     "MARK_THREAD"   Servers   caller   Command  Done,                             0;
    0x9d Reactors       "REACTORS"      Servers   channel  Read     ReactorsPage,                     0;
    0x9e Summarize      "SUMMARIZE"     Servers   channel  Read     Summary,                          0;
    0x9f Redeem         "REDEEM"        Servers   channel  Command  Channel,                          0;
    0xa0 CloseChannel   "CLOSE_CHANNEL" Servers   channel  Command  Done,                             0;
    0xa1 Chats          "CHATS"         Servers   caller   Read     ChatList,                         0;
    0xa2 Search         "SEARCH"        Servers   slot     Read     Hits,                             0;
    0xa3 Memberships    "MEMBERSHIPS"   Servers   caller   Read     MemberOf,                         0;
    0xa4 FindSent       "FIND_SENT"     Servers   channel  Read     SentRange,                        0;
    0xa5 EraseMessages  "ERASE"         Servers   channel  Command  Done,                             0;
    0xa6 Depart         "DEPART"        Servers   channel  Command  Done,                             0;
    0xa7 EraseInbox     "ERASE_INBOX"   Servers   caller   Command  Done,                             0;
    0xa8 FindExpired    "FIND_EXPIRED"  Servers   channel  Read     Expired,                          0;
    0xa9 RaiseFloor     "RAISE_FLOOR"   Servers   channel  Command  Done,                             0;
    0xaa PermitKey      "PERMIT_KEY"    Servers   caller   Command  Done,                             0;
}

answers! {
    0x50 Page         "PAGE";
    0x51 Synced       "SYNCED";
    0x52 Subscribed   "SUBSCRIBED";
    0x53 Channel      "CHANNEL";
    0x57 MembersPage  "MEMBERS_PAGE";
    0x59 Settings     "SETTINGS";
    0x5c Done         "FLAGGED";
    0x5d MentionsPage "MENTIONS_PAGE";
    0x60 Listed       "LISTED";
    0x63 CallState    "CALL_STATE";
    0x64 OnlineList   "ONLINE_LIST";
    0x66 DeviceList   "DEVICE_LIST";
    0x68 KeyState     "KEY_STATE";
    0x6a CommitPiece  "COMMIT_PIECE";
    0x6c ArchivePage  "ARCHIVE_PAGE";

    0xc0 Published    "PUBLISHED";
    0xc1 ResetChannel "RESET_CHANNEL";
    0xc2 ResetInbox   "RESET_INBOX";
    0xc3 Registered   "REGISTERED";
    0xc4 Users        "USERS";
    0xc5 Progress     "MEMBER_PROGRESS";
    0xc6 Released     "RELEASED";
    0xc7 Used         "USED";
    0xc8 FeedPage     "FEED_PAGE";
    0xc9 ThreadList   "THREAD_LIST";
    0xca Mark         "MARK";
    0xcb ReactorsPage "REACTORS_PAGE";
    0xcc Summary      "SUMMARY";
    0xcd ChatList     "CHAT_LIST";
    0xce Hits         "HITS";
    0xcf MemberOf     "MEMBER_OF";
    0xd0 SentRange    "SENT_RANGE";
    0xd1 Expired      "EXPIRED";
    0xd8 SharedPage   "SHARED_PAGE";
}

/// The answer is cut at the frame limit.
const FRAME: usize = usize::MAX;

const SYNCED: usize = SYNC_ENTRIES_MAX * SYNC_ENTRY_BYTES_MAX;

const DEVICE_LIST: usize = 33 + ENROLLED_DEVICES_MAX * (KEY_PACKAGE_MAX + 12);

const COMMIT_PIECE: usize = COMMIT_PIECE_MAX + LEAVES_MAX * 4;
