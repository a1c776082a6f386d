//! Compares SPEC.md with the code and the tests. Every normative sentence needs an id, every id needs a test or a
//! stated reason, and every generated table must match its source.
//!
//! `THRONG_REWRITE=1 cargo test -p throng-wire --test spec_coverage` rewrites the generated parts of SPEC.md.

#[path = "support/spec.rs"]
mod spec;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use throng_wire::code::{CODES, ClientRule, Code};
use throng_wire::emoji::PICTOGRAPHS;
use throng_wire::frame::{RESERVED_TYPES, Sender, frame_types};
use throng_wire::kinds::{Carries, Erasure, KINDS, KindRules};
use throng_wire::limits::*;

#[test]
fn every_must_is_in_a_requirement_with_an_id() {
    let text = spec::read("SPEC.md");
    for line in spec::prose(&text) {
        let defines = line.starts_with("**MUST**") || line.contains("Every MUST belongs");
        assert!(defines || !line.contains("MUST"), "a MUST without an id: {line}");
    }
    for requirement in spec::requirements(&text) {
        let binds = ["MUST", "SHOULD", "MAY", "PROTOCOL", "ends", "counts"];
        assert!(
            binds.iter().any(|word| requirement.text.contains(word)),
            "{} contains no requirement",
            requirement.id
        );
    }
}

#[test]
fn ids_are_unique_and_numbered_without_gaps() {
    let mut numbers: BTreeMap<String, BTreeSet<u32>> = BTreeMap::new();
    for requirement in spec::requirements(&spec::read("SPEC.md")) {
        let (group, number) = requirement.id.rsplit_once('-').expect("an id ends in a number");
        let number = number.parse().expect("a number");
        assert!(numbers.entry(group.to_owned()).or_default().insert(number), "{} twice", requirement.id);
    }
    for (group, numbers) in numbers {
        assert!(numbers.iter().copied().eq(1..=numbers.len() as u32), "{group} has gaps: {numbers:?}");
    }
}

#[test]
fn every_id_is_cited_by_a_test_or_excepted_with_a_reason() {
    let requirements = spec::requirements(&spec::read("SPEC.md"));
    let known: BTreeSet<&str> = requirements.iter().map(|requirement| requirement.id.as_str()).collect();
    let citations = spec::citations();
    let exceptions = spec::exceptions();

    for (id, reason) in &exceptions {
        assert!(known.contains(id.as_str()), "the exception {id} is not a requirement");
        assert!(reason.len() > 10, "{id}: the reason is too short");
        if citations.tests.contains(id) {
            println!("{id} has a test; remove its exception");
        }
    }
    for (id, file) in &citations.anywhere {
        assert!(known.contains(id.as_str()), "{} cites {id}, which SPEC.md does not have", file.display());
    }
    let missing: Vec<&&str> =
        known.iter().filter(|id| !citations.tests.contains(**id) && !exceptions.contains_key(**id)).collect();
    assert!(missing.is_empty(), "without test or exception: {missing:?}");
}

#[test]
fn generated_parts_equal_their_sources() {
    let text = spec::read("SPEC.md");
    let mut wanted = spec::with_block(&text, "types", &types());
    wanted = spec::with_block(&wanted, "kinds", &kinds());
    wanted = spec::with_block(&wanted, "pictographs", &pictographs());
    wanted = spec::with_block(&wanted, "codes", &codes());
    wanted = spec::with_block(&wanted, "limits", &limits());
    wanted = with_examples(&wanted);
    if text == wanted {
        return;
    }
    if std::env::var_os("THRONG_REWRITE").is_some() {
        return std::fs::write(spec::wire().join("SPEC.md"), wanted).expect("SPEC.md is writable");
    }
    let different = text.lines().zip(wanted.lines()).find(|(is, wanted)| is != wanted);
    panic!("SPEC.md is stale (THRONG_REWRITE=1 rewrites it): {different:?}");
}

#[test]
fn every_code_has_a_different_websocket_code() {
    // SPEC W-WS-6, W-CODE-1: a WebSocket close code names one code.
    let numbers: BTreeSet<u16> = CODES.iter().map(|row| row.websocket).collect();
    assert_eq!(numbers.len(), CODES.len());
    for row in CODES {
        let standard = (1000..=1013).contains(&row.websocket);
        assert!(standard || row.websocket == 4000 + row.code.0, "{}", row.name);
        assert_eq!((row.code.websocket(), row.code.rule()), (row.websocket, row.rule));
        // Browsers accept only these codes in `WebSocket.close()`.
        let by_client = row.code.websocket_of_client();
        assert!(by_client == 1000 || (3000..5000).contains(&by_client), "{}", row.name);
    }
    // SPEC W-PUB-13: clients in other languages read it from the table.
    for row in CODES {
        assert_eq!(row.code.changed_nothing(), row.meaning.ends_with("nothing was done."), "{}", row.name);
    }
    // SPEC W-ERR-3: a code of a later version.
    assert_eq!((Code(999).websocket(), Code(999).rule()), (4999, ClientRule::Resume));
}

fn types() -> String {
    let types = frame_types();
    let mut rows: Vec<_> = types.iter().map(|row| (row, "")).collect();
    rows.extend(RESERVED_TYPES.iter().map(|row| (row, "reserved")));
    rows.sort_by_key(|(row, _)| row.number);
    let mut table = String::from("| Type | Name | Sent by | |\n|--:|---|---|---|\n");
    for (row, note) in rows {
        let sender = match row.sender {
            Sender::Client => "client",
            Sender::Server => "server",
            Sender::Both => "both",
        };
        let is_request = throng_wire::frame::REQUEST_TYPES.contains(&row.number);
        let note = if note.is_empty() && is_request { "request" } else { note };
        writeln!(table, "| 0x{:02x} | {} | {sender} | {note} |", row.number, row.name)
            .expect("a string grows");
    }
    table
}

fn kinds() -> String {
    let mut table = String::from("| Kind | Sent by | Attributes | Who erases it | What is erased |\n");
    table.push_str("|---|---|---|---|---|\n");
    for KindRules { name, carries, erasure, .. } in KINDS {
        let carries = match carries {
            Carries::Nothing => "server | none",
            Carries::Target => "client | `target`, always",
            Carries::TargetAndMentions => "client | `target`, always; `mentions`",
            Carries::MessageAttributes => {
                "client | `thread`, `reply_to`, `mentions`, `files`, `silent`, `here`, the application's"
            }
        };
        let erasure = match erasure {
            Erasure::Never => "no one | ",
            Erasure::EditOrDeletion => {
                "its sender, by an edit or a deletion; admins and owners, by a deletion | edit: the body. Deletion: \
                 also the attributes except `thread`, and its edits, reaction counts, pin, mentions and pending \
                 notifications"
            }
            Erasure::WithTarget => "those who edit or delete its target | the body",
            Erasure::Replacement => "those who change name, topic or avatar | the previous one",
        };
        writeln!(table, "| {name} | {carries} | {erasure} |").expect("a string grows");
    }
    table
}

fn pictographs() -> String {
    let range = |&(first, last): &(u32, u32)| match first == last {
        true => format!("{first:X}"),
        false => format!("{first:X}-{last:X}"),
    };
    let lines =
        PICTOGRAPHS.chunks(12).map(|line| line.iter().map(range).collect::<Vec<_>>().join(" ") + "\n");
    format!("```text\n{}```\n", lines.collect::<String>())
}

fn codes() -> String {
    let mut table = String::from(
        "| Code | Name | WebSocket | HTTP | Rule | Label | Meaning |\n|--:|---|--:|--:|---|---|---|\n",
    );
    for row in CODES {
        let rule = row.rule.as_str();
        let code = row.code.0;
        let name = row.name;
        let label = row.label;
        let meaning = row.meaning;
        let websocket = row.websocket;
        let http = row.http;
        writeln!(table, "| {code} | {name} | {websocket} | {http} | {rule} | `{label}` | {meaning} |")
            .expect("a string grows");
    }
    table
}

fn limits() -> String {
    let rows = [
        ("body, smallest and largest limit", format!("{BODY_MAX_FLOOR} and {BODY_MAX_CAP} bytes")),
        ("body, default limit", format!("{BODY_MAX_DEFAULT} bytes")),
        ("frame without its body", format!("{FRAME_OVERHEAD_MAX} bytes")),
        ("attributes of an event", format!("{ATTRIBUTES_MAX} bytes")),
        ("members in `mentions`", MENTIONS_MAX.to_string()),
        ("members in `mentions`, with `here`", MENTIONS_HERE_MAX.to_string()),
        ("emoji of a reaction", format!("{EMOJI_MAX} bytes")),
        (
            "different emoji of a message, and those of one member",
            format!("{MESSAGE_EMOJI_MAX} and {MEMBER_EMOJI_MAX}"),
        ),
        ("name, topic and avatar of a channel", format!("{NAME_MAX}, {TOPIC_MAX} and {AVATAR_MAX} bytes")),
        ("seconds between messages in slow mode", SLOW_MODE_S_MAX.to_string()),
        ("frame before WELCOME", format!("{FRAME_MAX_BEFORE_WELCOME} bytes")),
        ("send window of a device in a channel", INFLIGHT_PER_CHANNEL_MAX.to_string()),
        ("events in a PAGE or HISTORY_PAGE", PAGE_EVENTS_MAX.to_string()),
        ("events in a LISTED", LIST_EVENTS_MAX.to_string()),
        ("pinned messages of a channel", PINS_MAX.to_string()),
        ("entries in a SYNCED", SYNC_ENTRIES_MAX.to_string()),
        ("members in a MEMBERS_PAGE", MEMBERS_PAGE_MAX.to_string()),
        ("members in a CREATE", CREATE_MEMBERS_MAX.to_string()),
        ("open invitations of a member in a channel", INVITATIONS_MAX.to_string()),
        ("requests of a user", CHAT_REQUESTS_MAX.to_string()),
        ("users in a PRESENCE", WATCHED_USERS_MAX.to_string()),
        ("members in a TYPING_UPDATE", TYPING_MEMBERS_MAX.to_string()),
        ("members in a SEEN_BY", READERS_MAX.to_string()),
        ("tallies in a DIGEST", DIGEST_TALLIES_MAX.to_string()),
        ("reads in an AUDIENCE", AUDIENCE_READS_MAX.to_string()),
        ("users in an ONLINE", ONLINE_USERS_MAX.to_string()),
        (
            "body of a signal, and of one for all members",
            format!("{SIGNAL_BODY_MAX} and {SIGNAL_TO_ALL_BODY_MAX} bytes"),
        ),
        ("members of a channel with signals for all", SIGNAL_MEMBERS_MAX.to_string()),
        ("participants of a call", CALL_PARTICIPANTS_MAX.to_string()),
        (
            "members of an encrypted channel, and their devices",
            format!("{ENCRYPTED_MEMBERS_MAX} and {LEAVES_MAX}"),
        ),
        ("enrolled devices of a user", ENROLLED_DEVICES_MAX.to_string()),
        (
            "key packages in an ENROLL, and each of them",
            format!("{KEY_PACKAGES_MAX} and {KEY_PACKAGE_MAX} bytes"),
        ),
        ("pieces of a commit, and each of them", format!("{COMMIT_PIECES_MAX} and {COMMIT_PIECE_MAX} bytes")),
        (
            "segment of an archive, and all of them",
            format!("{ARCHIVE_SEGMENT_MAX} and {ARCHIVE_BYTES_MAX} bytes"),
        ),
        ("mentions in a MENTIONS_PAGE", MENTIONS_PAGE_MAX.to_string()),
        ("endpoints in a GOAWAY", ENDPOINTS_MAX.to_string()),
        ("token", format!("{TOKEN_MAX} bytes")),
        ("ticket", format!("{TICKET_MAX} bytes")),
        ("any text", format!("{TEXT_MAX} bytes")),
    ];
    let mut table = String::from("| What | At most |\n|---|--:|\n");
    for (what, most) in rows {
        writeln!(table, "| {what} | {most} |").expect("a string grows");
    }
    table
}

/// Sets every example (`` `name`: `bytes` ``) to the bytes of the vector of that name.
fn with_examples(text: &str) -> String {
    let vectors: serde_json::Value =
        serde_json::from_str(&spec::read("tests/vectors/valid.json")).expect("the vectors are JSON");
    let mut text = text.to_owned();
    let mut count = 0;
    for row in vectors.as_array().expect("a list") {
        let name = row["name"].as_str().expect("a name");
        let hex = row["hex"].as_str().expect("bytes");
        let Some(at) = text.find(&format!("`{name}`:")) else { continue };
        let start = at + name.len() + 3;
        let open = start + text[start..].find('`').expect("the example is quoted") + 1;
        let close = open + text[open..].find('`').expect("the example ends");
        text.replace_range(open..close, hex);
        count += 1;
    }
    assert!(count >= 30, "every frame has an example, found {count}");
    text
}
