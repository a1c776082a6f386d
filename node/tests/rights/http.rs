//! The same cases over HTTP.

use std::sync::Mutex;

use throng_wire::{Code, MessageId, Seq, UserId};

use super::model::{Act, Decision, Who, decision, finds_event, sees_presence, was_member};
use super::scene::{Person, Scene};
use super::wire::{Http, status_of};
use super::{Report, Tokens};
use crate::rig::wait;

/// Name, method, path below the channel, and body of each operation.
fn requests(scene: &Scene, person: &Person) -> Vec<(Act, &'static str, String, String)> {
    let own = |at: usize| person.own.get(at).copied().unwrap_or(person.others[0]);
    let victim = |at: usize| person.victims[at];
    let post = ["reader", "member", "admin", "owner"][usize::from(scene.place.post)];
    let none = String::new;
    let like = format!("/messages/{}/reactions/%F0%9F%8E%89", person.others[0]);
    vec![
        (Act::Describe, "GET", none(), none()),
        (Act::Members, "GET", "/members?limit=5".into(), none()),
        (Act::Bans, "GET", "/bans?limit=5".into(), none()),
        (Act::Fetch, "GET", "/events?limit=5".into(), none()),
        (Act::PostAgain, "POST", "/messages".into(), r#"{"text": "news"}"#.into()),
        (Act::EditOwn, "PATCH", format!("/messages/{}", own(2)), r#"{"text": "new"}"#.into()),
        (Act::EditOther, "PATCH", format!("/messages/{}", person.others[0]), r#"{"text": "new"}"#.into()),
        (Act::DeleteOwn, "DELETE", format!("/messages/{}", own(3)), none()),
        (Act::DeleteOther, "DELETE", format!("/messages/{}", person.others[2]), none()),
        (Act::React, "PUT", like.clone(), none()),
        (Act::Unreact, "DELETE", like, none()),
        (Act::Unpin, "DELETE", format!("/pins/{}", person.others[0]), none()),
        (Act::Pin, "PUT", format!("/pins/{}", person.others[0]), none()),
        (Act::List, "GET", "/pins?limit=5".into(), none()),
        (Act::List, "GET", format!("/messages/{}/thread", person.others[0]), none()),
        (Act::Since, "GET", "/events?since=0&limit=5".into(), none()),
        (Act::Read, "PUT", "/read".into(), format!(r#"{{"seq": {}}}"#, person.others[2])),
        (Act::Readers, "GET", "/readers".into(), none()),
        (Act::Flag, "PATCH", "/flags".into(), r#"{"archived": false}"#.into()),
        (Act::Online, "POST", "/presence".into(), format!(r#"{{"users": ["{}"]}}"#, person.author)),
        (Act::Add, "PUT", format!("/members/{}", person.new[1]), none()),
        (Act::AddBanned, "PUT", format!("/members/{}", scene.outcast), none()),
        (Act::Remove, "DELETE", format!("/members/{}", victim(5)), none()),
        (Act::RemoveOwner, "DELETE", format!("/members/{}", scene.second_owner), none()),
        (Act::Mute, "PATCH", format!("/members/{}", victim(6)), r#"{"muted_until": 281474976710655}"#.into()),
        (Act::Promote, "PATCH", format!("/members/{}", victim(7)), r#"{"role": "admin"}"#.into()),
        (Act::Ban, "PUT", format!("/bans/{}", victim(8)), "{}".into()),
        (Act::Unban, "DELETE", format!("/bans/{}", victim(8)), none()),
        (Act::Rename, "PATCH", none(), r#"{"name": "Chess club"}"#.into()),
        (Act::ChangeRules, "PATCH", none(), format!(r#"{{"post": "{post}"}}"#)),
    ]
}

/// Checks all operations of these people, one after the other.
pub(super) fn check_all(tokens: &Tokens, scene: &Scene, people: &[Person], report: &Mutex<Report>) {
    for person in people {
        let mut http = Http::open(&tokens.address, &person.token);
        // Requests name no epoch.
        let who = if person.who == Who::OldEpoch { Who::Member } else { person.who };
        for (act, method, path, body) in requests(scene, person) {
            let expected = decision(act, who, &scene.place);
            let mut ask = |channel| http.ask(method, &format!("/v1/channels/{channel}{path}"), &body);
            let found = ask(scene.channel);
            let mut is_right =
                status_of(expected).map_or(found.status() < 300, |status| found.status() == status);
            if expected == Decision::Refused(Code::NOT_FOUND) {
                is_right &= found == ask(scene.missing);
            }
            let case = format!("HTTP {who:?} {act:?} in {:?}: {found:?}, not {expected:?}", scene.place);
            report.lock().expect("no panic").add(&case, is_right);
        }
        check_links(&mut http, scene, who, report);
        check_presence(&mut http, scene, person, report);
    }
}

/// An event that a user may not read looks like one that does not exist.
fn check_links(http: &mut Http, scene: &Scene, who: Who, report: &Mutex<Report>) {
    let mut ask = |id: MessageId| http.ask("GET", &format!("/v1/events/{id}"), "");
    for &(id, is_late) in &scene.links {
        // Former members know that the channel exists.
        let missing = match was_member(who) {
            true => MessageId { seq: Seq(1_000_000), ..id },
            false => MessageId { channel: scene.missing, ..id },
        };
        let found = ask(id);
        let is_right = match finds_event(who, is_late) {
            true => found.status() == 200,
            false => found.status() == 404 && found == ask(missing),
        };
        let case = format!("HTTP {who:?} event (late: {is_late}) in {:?}: {found:?}", scene.place);
        report.lock().expect("no panic").add(&case, is_right);
    }
}

/// A member whose presence a user may not see looks like a user who does not exist.
fn check_presence(http: &mut Http, scene: &Scene, person: &Person, report: &Mutex<Report>) {
    let mut ask = |user: UserId| {
        let response = http.ask("GET", &format!("/v1/presence/{user}"), "");
        (response.status(), response.body.replace(&user.to_string(), ""))
    };
    if sees_presence(person.who, scene.place.class) {
        // The status may be unknown at first (SPEC W-PRES-5).
        return wait("the peer is online", || ask(person.author).1.contains("online").then_some(()));
    }
    let found = ask(person.author);
    let missing = ask(UserId([7; 16]));
    let case = format!("HTTP {:?} presence in {:?}: {found:?}, not {missing:?}", person.who, scene.place);
    report.lock().expect("no panic").add(&case, found.0 == 200 && found == missing);
}
