//! Who may use the routes below `/v1/admin`. That an admin sees no more of chats than any stranger is in `rights/routes`.

use serde_json::{Value, json};

use super::{PASSWORD, start, text, user};
use crate::channels::Person;
use crate::integrations::minted;
use crate::rights::routes::fits;

/// The statuses for a moderator and for an admin, where `.` skips the case. PROOF stands for the right password.
const TABLE: &str = r#"200 200 GET people
200 200 GET people?q=%00%E6%9D%B1
200 200 GET people/bob
401 401 PATCH people/bob {"disabled": false}
204 204 PATCH people/bob {"disabled": false, PROOF}
401 401 PATCH people/bob {"disabled": true}
403 401 PATCH people/bob {"role": "admin"}
403 204 PATCH people/bob {"role": "member", PROOF}
403 403 PATCH people/alice {"disabled": true, PROOF}
403 401 PATCH people/mona {"disabled": true}
403 422 PATCH people/tides {"role": "admin", PROOF}
403 403 PATCH people/bob {"remove_second_factor": true, PROOF}
403 401 PATCH people/bob {"name": "robert"}
403 403 POST people/bob/reset {PROOF}
403 422 POST people/bob/oidc {PROOF}
403 403 PUT people/bob/address {"address": "bob@example.org", PROOF}
403 200 POST people/bob/export
403 422 GET people/bob/belongings
403 401 POST people/bob/handover {"to": "alice"}
403 422 POST people/bob/handover {"to": "alice", PROOF}
403 403 POST people/bob/handover {"to": "alice", "with_private_chats": true, PROOF}
403 403 POST people/alice/erase {PROOF}
403 . POST people/tides/erase {PROOF}
401 401 POST people/bob/erase {}
202 . POST people/bob/erase {PROOF}
403 200 GET invitations
403 201 POST invitations {}
403 401 POST invitations {"role": "admin"}
403 404 DELETE invitations/none
403 200 GET mail
403 422 POST mail/test {"address": "bob@example.org"}
403 422 POST mail/claims {PROOF}
403 200 GET default-groups
403 401 PUT default-groups/00112233445566778899aabbccddeeff {}
403 404 PUT default-groups/00112233445566778899aabbccddeeff {PROOF}
403 204 DELETE default-groups/00112233445566778899aabbccddeeff
200 200 GET reports
404 404 GET reports/none/files/1
404 404 POST reports/none/close {}
403 200 GET retention
403 401 PUT retention {"max_age": 1}
403 403 PUT retention {"tenant": 7, "max_age": 1, PROOF}
403 401 PUT retention {}
403 401 PUT sign-up {"sign_up": "open"}
403 401 PUT sign-up {"sign_up": "invitation"}
403 204 PUT sign-up {"sign_up": "open", PROOF}
403 200 GET features
403 401 PATCH features {"link_previews": true}
403 401 PATCH features {"meeting_url": "https://meet.example.org"}
403 422 PATCH features {"meeting_url": "http://meet.example.org", PROOF}
403 200 PATCH features {"link_previews": true, "meeting_url": "https://meet.example.org", PROOF}
403 200 PATCH features {"link_previews": false, "meeting_url": ""}
403 200 GET grants
403 401 PUT grants {"to": "tides", "factor": 2}
403 403 PUT grants {"to": "sub:ann", "tenant": 7, "factor": 2, PROOF}
403 204 PUT grants {"to": "tides", "factor": 2, PROOF}
403 200 GET storage
403 200 GET log"#;

#[test]
fn only_the_right_role_gets_through_to_each_route() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "[accounts]\nadmins_reset_passwords = false");
    let [mut mona, member, demoted, mut ended, _] =
        ["mona", "member", "demoted", "alice", "bob"].map(|it| Person::log_in(&node, it));
    for (name, role) in [("mona", "moderator"), ("demoted", "admin"), ("demoted", "member")] {
        user(&node, &["role", name, role]);
    }
    ended.must("POST", "/v1/logout", Value::Null);
    alice.must("POST", "/v1/bots", json!({"name": "tides"}));
    let mut key = alice.key(&node, &["read", "send", "manage"]);
    let session = Person::connect(
        &node.websocket(),
        text(&key.must("POST", "/v1/bots/token", Value::Null)["access_token"]),
    );
    let [mut service, foreign] = ["--service=shop", "--user=alice"]
        .map(|flag| minted(&node.websocket(), &node.data, &[flag, "--tenant=0"]));
    let mut others = [member, demoted, key, session, foreign];
    let mut requests = Vec::new();
    for row in TABLE.replace("PROOF", &format!("\"password\": {PASSWORD:?}")).lines() {
        let mut words = row.splitn(5, ' ');
        let [of_moderator, of_admin, method, path, body] = [(); 5].map(|()| words.next().unwrap_or("null"));
        let path = format!("/v1/admin/{path}");
        let body: Value = body.parse().expect("JSON");
        let ask = |person: &mut Person| person.status(method, &path, body.clone());
        assert_eq!(
            (ask(&mut ended), ask(&mut service), others.each_mut().map(ask)),
            (401, 403, [403; 5]),
            "{row}"
        );
        assert_eq!(service.ask_with(method, &path, &[("Throng-User", &alice.id)], None).0, 403, "{row}");
        for (person, expected) in
            [(&mut mona, of_moderator), (&mut alice, of_admin)].into_iter().filter(|it| it.1 != ".")
        {
            assert_eq!(ask(person).to_string(), expected, "{row}");
        }
        requests.push(format!("{method} {path}"));
    }
    assert_eq!(alice.status("POST", "/v1/me/erase", super::proof()), 409, "the only admin stays");
    let mut act = || alice.status("POST", "/v1/admin/people/member/export", Value::Null);
    assert!((0..400).any(|_| act() == 429), "no one can flood the audit log");
    let document = alice.get("/v1/openapi.json");
    for (path, methods) in
        document["paths"].as_object().expect("paths").iter().filter(|it| it.0.starts_with("/v1/admin/"))
    {
        for method in methods.as_object().expect("methods").keys() {
            assert!(
                requests.iter().any(|request| fits(request, method, path)),
                "{method} {path} needs a row"
            );
        }
    }
}
