//! The usual mistakes of developers. Each answer must name the cause and the remedy (SPEC W-ERR-6).

use serde_json::Value;

use super::Person;
use crate::rig::Node;

/// Each row has the caller, the request, and the cause and the remedy that the answer's `detail` must contain. `{g}` is a group in
/// which the owner has sent message 3 to the member. `{d}` is the direct chat of these two.
const MISTAKES: &str = r#"
stranger GET {g}                                             | not a member | have a member add you
owner    GET /v1/channels/general                            | "general" | 32 hexadecimal digits
owner    GET {g}?fields=name                                 | no parameters | Leave out `fields`
owner    GET /v1/search?q=a&chanel=1                         | `chanel` | `channel`
owner    GET /v1/channels?after=1-1                          | `after` | `cursor`
owner    GET {g}/events?limit=1000                           | limit | 1 to 200
owner    GET {g}/events?since=1790000000                     | looks like seconds | Unix milliseconds
owner    GET {g}/events?since=1790000000000000               | microseconds | Unix milliseconds
owner    PUT {g}/bans/{member} {"until": 1790000000}         | looks like seconds | Unix milliseconds
owner    PUT {g}/bans/{member} {"untill": 1790000000000}     | `untill` | `until`
owner    PUT {g}/bans/{stranger} {}                          | never been a member | add the user first
owner    PATCH {g}/members/{member} {"muted_until": 60000}   | a duration | Unix milliseconds
owner    PATCH {g}/members/me {"role": "member"}             | last owner | Appoint another
owner    PATCH {g}/flags {"muted_until": 3600}               | a duration | Unix milliseconds
owner    PATCH /v1/me/settings {"readReceipts": false}       | `readReceipts` | `read_receipts`
owner    PATCH /v1/me/settings {"quiet_until": 1790000000}   | looks like seconds | Unix milliseconds
owner    PATCH {g} {"name": "{long}"}                        | 128 bytes | Shorten it
owner    PATCH {g} {"name": "a\u0007"}                       | control characters | Remove
owner    PATCH {g} {"slow_mode_s": 300000}                   | 86400 | not milliseconds
owner    PATCH {g} {"listed": true}                          | Only an open channel | class open
owner    PATCH {d} {"name": "Us"}                            | direct channel | Create a group
owner    PUT {d}/members/{stranger}                          | direct channel | Create a group
owner    PUT {g}/members/sub:bob%20                          | "sub:bob " | without a space
owner    PUT {g}/members/bob                                 | "bob" | sub:SUBJECT
owner    POST {g}/messages {"body": "hi"}                    | `body` | `text`
owner    POST {g}/messages {"mentions": ["sub:ann"]}         | mentions[0] | the field `member`
owner    POST {g}/messages {"text": "hi", "silent": null}    | silent | Leave the field out
owner    POST {g}/messages {"text": "hi", "thread": 99}      | A thread begins | seq of the first message
owner    POST {g}/messages {"text": "hi", "reply_to": 0}     | 1 or more | Use its seq
owner    POST {g}/messages {"files": [{"id": "{member}"}]}   | sent once | Upload it again
owner    POST {g}/invitations {"expires_in": 604800000}      | `expires_in` | seconds
owner    PUT {g}/messages/3/reactions/:+1:                   | one emoji | not its name
owner    DELETE {g}/messages/99                              | does not exist | Check its seq
member   PATCH {g}/messages/3 {"text": "mine"}               | Only its sender | reply instead
member   DELETE {g}/messages/3                               | Only admins and owners | Ask one
member   PUT {g}/pins/3                                      | Your role | the setting rename
member   DELETE {g}                                          | Only an owner | leave it
member   DELETE {g}/members/{owner}                          | whose role is above | Ask one
"#;

#[test]
fn each_usual_mistake_is_told_its_cause_and_its_remedy() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let [mut owner, mut member, mut stranger] =
        ["olga", "mark", "sven"].map(|name| Person::log_in(&node, name));
    let created =
        owner.must("POST", "/v1/channels", serde_json::json!({"class": "group", "members": [member.id]}));
    let group = format!("/v1/channels/{}", created["id"].as_str().expect("an id"));
    owner.must("POST", &format!("{group}/messages"), serde_json::json!({"text": "hello"}));
    let table = MISTAKES
        .replace("{g}", &group)
        .replace("{d}", &owner.open(&member))
        .replace("{long}", &"x".repeat(200));
    let table = table
        .replace("{owner}", &owner.id)
        .replace("{member}", &member.id)
        .replace("{stranger}", &stranger.id);
    let mut wrong = Vec::new();
    for row in table.trim().lines() {
        let (request, expected) = row.split_once(" | ").expect("two columns");
        let (who, request) = request.split_once(' ').expect("a caller");
        let mut words = request.trim().splitn(3, ' ');
        let method = words.next().expect("a method");
        let path = words.next().expect("a path");
        let body = words.next().map(|body| serde_json::from_str::<Value>(body).expect("JSON"));
        let person = match who {
            "owner" => &mut owner,
            "member" => &mut member,
            _ => &mut stranger,
        };
        let (status, problem) = person.ask(method, path, body.as_ref());
        let detail = problem["detail"].as_str().unwrap_or_default();
        if !(400..500).contains(&status) || !expected.split(" | ").all(|part| detail.contains(part)) {
            wrong.push(format!("{row}\n    {status} {problem}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));

    // No JSON value can hold this text.
    let (path, json) = (format!("{group}/messages"), [("Content-Type", "application/json")]);
    let mut client = throng_rig::http::Client::new(node.websocket());
    let answer =
        client.send("POST", &path, &owner.token, &json, r#"{"text": "cut \ud83d"}"#).expect("an answer");
    assert!(answer.status == 400 && answer.body.contains("only between characters"), "{}", answer.body);
}
