//! Addresses and mailed links on a server with an OpenID provider.

use std::fs::File;

use serde_json::{Value, json};
use throng_rig::process::Process;

use super::claims::is_unclaimed;
use super::rig::{Office, line_in, python};
use crate::channels::Person;
use crate::integrations::text;
use crate::rig::Node;

/// Starts a provider, and returns it with its setting in `[accounts]`.
fn provider() -> (Process, String) {
    let ready = tempfile::NamedTempFile::new().expect("a file");
    let script = "import sys; sys.path.append('conformance/requests'); import stand_in; \
                  print(stand_in.start(), stand_in.CLIENT, stand_in.SECRET, sep='|', flush=True); sys.stdin.read()";
    let output = File::create(ready.path()).expect("it opens");
    let provider = Process::start(python().args(["-c", script]).stdout(output)).expect("it starts");
    let line = line_in(ready.path());
    let [issuer, client, secret] = Vec::from_iter(line.split('|'))[..] else { panic!("{line}") };
    let setting = format!(
        "oidc = {{ issuer = '{issuer}', client_id = '{client}', client_secret = '{secret}', sign_up = true }}"
    );
    (provider, setting)
}

/// Returns the answer to a login. The code of this provider consists of the claims.
fn sign_on(node: &Node, mut claims: Value, link: Option<&str>) -> Value {
    let mut browser = Person::connect(&node.websocket(), "");
    let start = browser.must("POST", "/v1/oidc/start", Value::Null);
    let asked =
        |name| text(&start["url"]).split(['?', '&']).find_map(|it| it.strip_prefix(name)).expect("given");
    claims["nonce"] = asked("nonce=").into();
    let code = String::from_iter(claims.to_string().bytes().map(|byte| format!("%{byte:02x}")));
    let query = format!("state={}&code={code}", asked("state="));
    browser
        .ask(
            "POST",
            "/v1/oidc/login",
            Some(&json!({"flow": start["flow"], "query": query, "invitation": link})),
        )
        .1
}

/// Returns the name of the account, or the status of a refusal.
fn name_in(login: &Value) -> String {
    login["profile"]["name"].as_str().map_or_else(|| login["status"].to_string(), str::to_owned)
}

fn person_of(node: &Node, login: &Value) -> Person {
    Person::connect(&node.websocket(), text(&login["access_token"]))
}

#[test]
fn single_sign_on_claims_only_an_unclaimed_account_with_the_verified_address() {
    let (_provider, oidc) = provider();
    let mut office = Office::start_with_accounts(&oidc, "");
    for name in ["ann", "gone"] {
        office.unclaimed(name, &format!("{name}@example.org"));
    }
    office.user(&["disable", "gone"]);
    office.person("bob");
    office.forget("ann@example.org");

    let log_in = |subject: &str, name: &str, address: &str, is_verified: bool| {
        let claims = json!({"sub": subject, "preferred_username": name, "email": address, "email_verified": is_verified});
        name_in(&sign_on(&office.node, claims, None))
    };
    assert!(log_in("1", "ann", "other@example.org", true).starts_with("ann-"), "a name claims nothing");
    assert_eq!(log_in("2", "eve", "ann@example.org", false), "eve");
    assert_eq!(log_in("3", "mal", "bob@example.org", true), "mal");
    assert_eq!(log_in("4", "former", "gone@example.org", true), "403");
    assert_eq!(log_in("5", "annie", "Ann@example.org", true), "ann");
    assert_eq!(log_in("6", "heir", "ann@example.org", true), "heir");
    assert_eq!(log_in("5", "annie", "married@example.org", true), "ann");
    assert!(!is_unclaimed(&mut office, "ann"));
    assert_eq!(office.reset(&office.smtp.code("ann@example.org", "reset")), 410);

    // A new account has its verified address, and gets no password through it.
    office.forget("other@example.org");
    assert!(!text(&office.smtp.mail("other@example.org", "has no password")["text"]).contains("/#/"));
}

#[test]
fn without_passwords_the_mailed_links_lead_to_single_sign_on() {
    let (_provider, oidc) = provider();
    let office = Office::start_with_admin(&format!("passwords = false\naccounts.{oidc}"), "", |node| {
        person_of(node, &sign_on(node, json!({"sub": "0", "preferred_username": "alice"}), None))
    });
    let mut directory =
        Person::connect(&office.node.websocket(), office.user(&["scim", "--new-token"]).trim());
    for address in ["ann@example.org", "ben@example.org", "cat@example.org"] {
        directory.must("POST", "/scim/v2/Users", json!({"userName": address}));
    }
    // The provider sends no address, so only the link finds the account.
    let enter = |subject: &str, code: &str| {
        sign_on(&office.node, json!({"sub": subject, "preferred_username": "new"}), Some(code))
    };
    let claim = |name: &str| {
        let code = office.smtp.code(&format!("{name}@example.org"), "reset");
        assert_eq!(office.stranger().must("POST", "/v1/links/inspect", json!({"code": code}))["oidc"], true);
        assert_eq!(office.reset(&code), 422);
        assert_eq!([name, "eve"].map(|subject| name_in(&enter(subject, &code))), [name, "410"]);
    };
    office.forget("ann@example.org");
    claim("ann");
    office.user(&["link", "ben"]);
    claim("ben");
    office.await_queue();
    assert!(office.user(&["mail", "--unclaimed"]).starts_with("newly queued: 1\n"));
    claim("cat");

    office.forget("ann@example.org");
    assert!(!text(&office.smtp.mail("ann@example.org", "has no password")["text"]).contains("/#/"));
    office.user(&["invite", "--mail", "dan@example.org"]);
    let login = enter("dan", &office.smtp.code("dan@example.org", "welcome"));
    assert_eq!(person_of(&office.node, &login).get("/v1/me/mail")["address"], "dan@example.org");
}
