//! The ways to claim an account that an import has made.

use serde_json::{Value, json};

use super::proof;
use super::rig::Office;
use crate::integrations::{PASSWORD, text};

pub(super) fn is_unclaimed(office: &mut Office, name: &str) -> bool {
    office.alice.get(&format!("/v1/admin/people/{name}"))["unclaimed"] == true
}

#[test]
fn an_account_is_claimed_by_mail_or_by_the_link_of_an_admin() {
    let mut office = Office::start("");
    for name in ["ann", "ben", "gone"] {
        office.unclaimed(name, &format!("{name}@example.org"));
    }
    for name in ["cat", "dan"] {
        office.unclaimed(name, "");
    }
    office.user(&["disable", "gone"]);
    assert_eq!(office.user(&["list"]).matches(" unclaimed ").count(), 4);

    office.forget("ann@example.org");
    let code = office.smtp.code("ann@example.org", "reset");
    let offer = office.stranger().must("POST", "/v1/links/inspect", json!({"code": code}));
    assert_eq!(
        [&offer["account"], &offer["unclaimed"], &offer["from"]],
        [&json!("ann"), &json!(true), &Value::Null]
    );
    assert_eq!(office.reset(&code), 200);
    let log_in = |name, password| {
        office.stranger().status("POST", "/v1/login", json!({"name": name, "password": password}))
    };
    assert_eq!(
        [log_in("Ann@example.org", PASSWORD), log_in("ann@example.org", "not the password")],
        [200, 401]
    );
    assert_eq!(
        ["ben@example.org", "gone@example.org", "no@example.org"].map(|it| log_in(it, PASSWORD)),
        [401; 3]
    );

    let link = office.alice.must("POST", "/v1/admin/people/cat/reset", proof());
    assert_eq!(office.reset(text(&link["url"])), 200);

    let mut set = |address| {
        office.alice.status(
            "PUT",
            "/v1/admin/people/dan/address",
            json!({"address": address, "password": PASSWORD}),
        )
    };
    assert_eq!(["ben@example.org", "dan@example.org", "alice@example.org"].map(&mut set), [409, 204, 403]);
    assert!(office.user(&["mail", "--unclaimed"]).starts_with("newly queued: 2\n"));
    for address in ["ben@example.org", "dan@example.org"] {
        assert_eq!(office.reset(&office.smtp.code(address, "reset")), 200);
    }
    office.await_queue();
    assert_eq!(office.smtp.log("to").len(), 3, "a claim causes no notice");
    assert_eq!(
        ["ann", "ben", "cat", "dan", "gone"].map(|name| is_unclaimed(&mut office, name)),
        [false, false, false, false, true]
    );
}

#[test]
fn a_reminder_leaves_the_earlier_links_valid_and_a_link_that_has_ended_is_not_sent() {
    const ANN: &str = "ann@example.org";
    let mut office = Office::start("");
    office.unclaimed("ann", ANN);
    let codes = [(); 6].map(|()| {
        office.user(&["mail", "--unclaimed"]);
        office.await_queue();
        office.smtp.code(ANN, "reset")
    });
    assert_eq!([0, 1, 5].map(|n| office.reset(&codes[n])), [410, 200, 410]);

    office.person("lea");
    office.begin_outage();
    office.user(&["reset", "lea"]);
    office.user(&["disable", "lea"]);
    office.user(&["invite", "--mail", "typo@example.org"]);
    let id = office.alice.get("/v1/admin/invitations")["invitations"][0]["id"].take();
    office.alice.must("DELETE", &format!("/v1/admin/invitations/{}", text(&id)), Value::Null);
    office.smtp.answer("");
    office.user(&["mail", "--test", ANN]);
    office.await_queue();
    assert_eq!(office.smtp.log("to"), office.smtp.mails_to(ANN));
}
