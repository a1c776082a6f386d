//! Both sides of the limits that clients meet: the last value that is accepted, and the first that is not. The
//! numbers are those of the documentation.

use serde_json::{Value, json};
use throng_api::limits::SENDER_PAGES_IN_FLIGHT;
use throng_wire::frame::{Fetch, Member, Members, MembersPage, Op, Page, Role};
use throng_wire::limits::MEMBERS_PAGE_MAX;
use throng_wire::{ChannelId, MemberNo, Seq, ServerTs, UserId};

use crate::rig::{Reply, Rig, message};
use crate::{PASSWORD, bob, text};

const CHANNEL: ChannelId = ChannelId([1; 16]);

/// Checks that a request with this size gets this status, and that a larger one is refused.
#[track_caller]
fn assert_largest(size: usize, status: u16, request: impl Fn(usize) -> Reply) {
    let largest = request(size);
    assert_eq!(largest.status, status, "{largest:?}");
    let larger = request(size + 1);
    assert_eq!(larger.status, 422, "{larger:?}");
}

/// Checks that this many requests succeed, and that the next one is refused.
#[track_caller]
fn assert_at_most(count: usize, request: impl Fn(usize) -> Reply) {
    for number in 0..count {
        let reply = request(number);
        assert!(reply.status < 300, "{number}: {reply:?}");
    }
    request(count).is_problem(422, "limit", "give up");
}

fn sign_up(rig: &Rig, name: &str, password: &str) -> Reply {
    rig.post("/v1/accounts", &json!({"name": name, "password": password}))
}

#[test]
fn names_and_passwords_may_have_the_documented_lengths() {
    let rig = Rig::start();
    assert_largest(32, 201, |length| sign_up(&rig, &"n".repeat(length), PASSWORD));
    assert_largest(256, 201, |length| {
        let password: String = PASSWORD.chars().cycle().take(length - 1).chain(['é']).collect();
        sign_up(&rig, &format!("user{length}"), &password)
    });
    assert_eq!(sign_up(&rig, "ann", "k7#pq2Lx").status, 201);
}

#[test]
fn values_in_requests_may_reach_their_limits() {
    let rig = Rig::start();
    let login = bob(&rig);
    let token = text(&login, "access_token");
    let set = |app: Value| rig.send("PATCH", "/v1/me/settings", &token, Some(&json!({"app": app})));
    assert_largest(64, 200, |length| set(json!({"x".repeat(length): 1})));
    assert_largest(1_024, 200, |length| set(json!({"quoted": "x".repeat(length - 2)})));
    assert_largest(100, 200, |count| {
        rig.get(&format!("/v1/users?ids={}", vec!["0".repeat(32); count].join(",")), &token)
    });
    // No shard has a leader, so these fail at the next step.
    for path in [&format!("/v1/channels/{CHANNEL}/events"), "/v1/mentions"] {
        assert_largest(200, 503, |limit| rig.get(&format!("{path}?limit={limit}"), &token));
    }
    assert_largest(255, 503, |length| {
        let headers = format!("Authorization: Bearer {token}\r\nIdempotency-Key: {}\r\n", "k".repeat(length));
        rig.request(
            "POST",
            &format!("/v1/channels/{CHANNEL}/messages"),
            &headers,
            Some(&json!({"text": "hi"})),
        )
    });
    assert_largest(64, 200, |length| {
        rig.post(
            "/v1/token",
            &json!({"refresh_token": login["refresh_token"], "request_id": "r".repeat(length)}),
        )
    });
}

#[test]
fn an_account_has_a_limited_number_of_bots_and_a_bot_of_keys() {
    let rig = Rig::start_with(|options| options.integrations.bots_per_account = 2);
    let token = text(&bob(&rig), "access_token");
    let post = |path, body| rig.send("POST", path, &token, Some(&body));
    assert_at_most(2, |number| post("/v1/bots", json!({"name": format!("tides{number}")})));
    let key = json!({"scopes": ["read"], "password": PASSWORD});
    assert_at_most(10, |_| post("/v1/bots/tides0/keys", key.clone()));
}

#[test]
fn a_person_has_at_most_twenty_open_reports_with_short_comments() {
    let rig = Rig::start();
    let token = text(&bob(&rig), "access_token");
    let eve = sign_up(&rig, "eve", PASSWORD).json();
    let report = |comment: String| {
        let report = json!({"user": eve["profile"]["id"], "reason": "spam", "comment": comment});
        rig.send("POST", "/v1/reports", &token, Some(&report))
    };
    assert_largest(500, 204, |length| report("é".repeat(length)));
    assert_at_most(19, |number| report(number.to_string()));
}

#[test]
fn the_list_of_accounts_gets_a_second_page_only_when_the_first_overflows() {
    let rig = Rig::start();
    let names: Vec<_> = (0..=100).map(|number| format!("user{number:03}")).collect();
    let (last, full) = names.split_last().expect("there are names");
    let page = |path: &str| {
        let page = rig.administer("GET", path, &Value::Null).expect("a page");
        let people = page["people"].as_array().expect("a list");
        let names: Vec<_> = people.iter().map(|person| text(&person["profile"], "name")).collect();
        (names, page["next"].as_str().map(str::to_owned))
    };
    for name in full {
        assert_eq!(sign_up(&rig, name, PASSWORD).status, 201);
    }
    assert_eq!(page("people"), (full.to_vec(), None));
    assert_eq!(sign_up(&rig, last, PASSWORD).status, 201);
    assert_eq!(page("people"), (full.to_vec(), Some(last.clone())));
    assert_eq!(page(&format!("people?cursor={last}")), (vec![last.clone()], None));
    // The first text is the beginning of these names, and the second one a part of them.
    for text in ["user", "ser"] {
        let (first, next) = page(&format!("people?q={text}"));
        assert_eq!(first, full);
        let next = next.expect("a second page");
        assert_eq!(page(&format!("people?q={text}&cursor={next}")), (vec![last.clone()], None));
    }
}

/// Senders with close numbers are looked up in one request, and only some requests are in flight at a time.
#[test]
fn every_sender_is_named_however_far_apart_their_numbers_are() {
    let most = MEMBERS_PAGE_MAX as u32;
    let distant = (1..=SENDER_PAGES_IN_FLIGHT as u32).map(|step| 10 * most * step);
    let senders: Vec<_> = [1, most, most + 1, 2 * most + 1].into_iter().chain(distant).collect();
    let user = |number: u32| UserId(u128::from(number).to_be_bytes());
    let expected: Vec<_> = senders.iter().map(|number| user(*number).to_string()).collect();
    let rig = Rig::start();
    rig.answer_with(move |op| match op {
        Op::Fetch(Fetch { channel, .. }) => {
            let events =
                (1..).zip(&senders).map(|(seq, sender)| message(Seq(seq), ServerTs(1), MemberNo(*sender)));
            let head = Seq(senders.len() as u64);
            Some(Page { channel, head, messages: 0, events: events.collect(), changes: Vec::new() }.into())
        }
        Op::Members(Members { channel, after, limit, .. }) if u32::from(limit) <= most => {
            let member = |number| Member {
                member: MemberNo(number),
                user: user(number),
                role: Role::Member,
                until: ServerTs(0),
            };
            let members = (after.0 + 1..).take(limit.into()).map(member).collect();
            Some(MembersPage { channel, more: true, members }.into())
        }
        _ => None,
    });
    let page = rig.get(&format!("/v1/channels/{CHANNEL}/events?after=0"), &rig.guest("guest", 1)).json();
    let events = page["events"].as_array().unwrap_or_else(|| panic!("{page}"));
    assert_eq!(events.iter().map(|event| text(event, "sender_id")).collect::<Vec<_>>(), expected);
}
