//! Mail, through an SMTP server that others have written.

mod claims;
mod rig;
mod server;
mod single_sign_on;
mod summaries;

use serde_json::{Value, json};

use self::rig::Office;
use crate::channels::Person;
use crate::integrations::{PASSWORD, text};

const BOB: &str = "bob@example.org";

fn proof() -> Value {
    json!({"password": PASSWORD})
}

#[test]
fn an_address_counts_once_it_is_confirmed_and_the_old_one_hears_of_a_change() {
    addresses(&Office::start(""));
}

#[test]
#[ignore = "needs an empty PostgreSQL database in THRONG_TEST_MAIL; `./x http` runs it"]
fn mail_is_sent_on_postgresql() {
    let url = std::env::var("THRONG_TEST_MAIL").expect("a URL");
    let mut office = Office::start_with_accounts(&format!("database = {url:?}"), "summary_after = '1s'");
    addresses(&office);
    invitations(&mut office);
    summaries::unsubscribing(&mut office);
    assert!(office.user(&["mail", "--unclaimed"]).contains("newly queued: 0"));
}

fn addresses(office: &Office) {
    let [mut bob, mut eve] = ["bob", "eve"].map(|name| Person::log_in(&office.node, name));
    let set = |person: &mut Person, address: &str, password: &str| {
        person.ask("POST", "/v1/me/mail/address", Some(&json!({"address": address, "password": password})))
    };
    let confirm = |code: &str| office.stranger().status("POST", "/v1/mail/confirm", json!({"code": code}));
    assert_eq!(set(&mut bob, BOB, "not the password").0, 401);
    assert_eq!(set(&mut bob, "bob@example.org\r\nBcc: eve@example.org", PASSWORD).0, 422);
    assert_eq!(set(&mut bob, "Bob@Example.org", PASSWORD).1["pending"], BOB);
    office.forget(BOB);
    assert_eq!(office.smtp.mails_to(BOB).len(), 1, "a pending address gets no reset");
    let code = office.smtp.code(BOB, "confirm");
    assert_eq!(office.reset(&code), 410);
    assert_eq!([confirm(&code), confirm(&code)], [204, 410]);
    assert_eq!(bob.get("/v1/me/mail"), json!({"available": true, "address": BOB, "summaries": true}));

    assert_eq!(set(&mut eve, BOB, PASSWORD).0, 200, "the answer does not show that it is taken");
    office.await_queue();
    assert_eq!(confirm(&office.smtp.code(BOB, "confirm")), 409);

    office.forget(BOB);
    set(&mut bob, "robert@example.org", PASSWORD);
    assert_eq!(confirm(&office.smtp.code("robert@example.org", "confirm")), 204);
    office.smtp.mail(BOB, "no longer uses this address");
    assert_eq!(office.reset(&office.smtp.code(BOB, "reset")), 410, "the old address has lost its link");

    office.user(&["erase", "bob", "--yes"]);
    office.user(&["address", "eve", "robert@example.org"]);
}

#[test]
fn a_reset_link_works_once_and_the_answer_is_the_same_without_an_account() {
    let mut office = Office::start("");
    let mut bob = office.person("bob");
    office.person("dan");
    office.user(&["disable", "dan"]);
    assert_eq!(office.stranger().get("/v1/login")["mail"], true);
    for address in [BOB, "dan@example.org", "nobody@example.org"] {
        let request = json!({"address": address});
        let ask = || office.stranger().ask("POST", "/v1/password/forgot", Some(&request));
        assert_eq!([ask(), ask(), ask()], [const { (202, Value::Null) }; 3]);
        assert_eq!(ask().0, 429);
    }
    office.await_queue();
    assert_eq!(office.smtp.log("to"), office.smtp.mails_to(BOB));
    let code = office.smtp.code(BOB, "reset");
    assert_eq!([office.reset(&code), office.reset(&code)], [200, 410]);
    assert_eq!(bob.status("GET", "/v1/me", Value::Null), 401);
    office.smtp.mail(BOB, "has a new password");

    // Neither an admin nor the operator sees the link of a person who has an address.
    let (status, answer) = office.alice.ask("POST", "/v1/admin/people/bob/reset", Some(&proof()));
    assert_eq!((status, &answer["mailed_to"], answer.get("path")), (202, &json!(BOB), None));
    assert!(office.user(&["reset", "bob"]).starts_with("the link is mailed to bob@example.org"));
    let change = json!({"address": "alice@example.org", "password": PASSWORD});
    assert_eq!(office.alice.status("PUT", "/v1/admin/people/bob/address", change), 403);
    office.await_queue();

    // The mailbox alone does not get past a second factor.
    let factor =
        "INSERT INTO second_factors SELECT user_id, 'sealed', 0, '', 0 FROM accounts WHERE name = 'bob'";
    office.database().execute(factor, []).expect("added");
    assert_eq!(office.reset(&office.smtp.code(BOB, "reset")), 401);
    office.user(&["remove-second-factor", "bob"]);
    office.smtp.mail(BOB, "no longer has a second factor");

    let ask = |n| {
        office.stranger().status(
            "POST",
            "/v1/password/forgot",
            json!({"address": format!("{n}@example.org")}),
        )
    };
    assert!((0..200).any(|n| ask(n) == 429), "one client cannot try any number of addresses");
}

#[test]
fn an_invitation_by_mail_gives_the_account_its_address() {
    invitations(&mut Office::start(""));
}

fn invitations(office: &mut Office) {
    const ANN: &str = "ann@example.org";
    let name = "<b>Zoë</b> & \"Co\" { $server }";
    office.alice.must("PATCH", "/v1/me", json!({"display_name": name}));
    let mut invite = |new: Value| {
        office.alice.ask_with(
            "POST",
            "/v1/admin/invitations",
            &[("Accept-Language", "nl, de-AT;q=0.9")],
            Some(&new),
        )
    };
    assert_eq!(invite(json!({"address": ANN, "uses": 2})).0, 422);
    let (status, answer) = invite(json!({"address": ANN}));
    assert_eq!((status, answer.get("path")), (202, None));
    let mail = office.smtp.mail(ANN, &format!("{name} lädt dich"));
    assert!(text(&mail["html"]).contains("&lt;b&gt;Zoë&lt;/b&gt; &amp; &quot;Co&quot;"), "{mail}");
    assert!(office.user(&["invitations"]).contains(ANN));

    let new = json!({"name": "ann", "password": PASSWORD, "invitation": office.smtp.code(ANN, "welcome")});
    office.stranger().must("POST", "/v1/accounts", new);
    let mut ann = Person::log_in(&office.node, "ann");
    assert_eq!(ann.get("/v1/me/mail")["address"], ANN);
    let again = office.node.operate(&["user", "invite", "--mail", ANN]);
    assert!(again.stderr.contains("An account has this address already: @ann."), "{}", again.stderr);

    // A person's choice comes before their browser.
    for (preferences, expected) in [
        (json!({"browser_language": "ja-JP"}), "lang=\"ja\" dir=\"ltr\""),
        (json!({"app.language": "ar"}), "lang=\"ar\" dir=\"rtl\""),
    ] {
        ann.must("PATCH", "/v1/me/settings", json!({"app": preferences}));
        office.forget(ANN);
        assert!(text(&office.smtp.mail(ANN, "/#/reset/")["html"]).contains(expected));
    }
}
