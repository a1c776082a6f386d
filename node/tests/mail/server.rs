//! The connection to the mail server, and its failures.

use std::fs;

use serde_json::json;

use super::BOB;
use super::rig::{MailServer, Office};
use crate::assert_refused;
use crate::channels::Person;
use crate::rig::{cluster_of_three, program, run, serve, settled, wait};

const LOGIN: &str = "user = 'chat'\npassword = 'the password for mail'";

#[test]
fn the_password_is_sent_only_over_tls_to_a_trusted_server() {
    for tls in ["starttls", "implicit"] {
        let office = Office::with(MailServer::start(tls), &format!("tls = '{tls}'\n{LOGIN}"), None);
        office.user(&["mail", "--test", BOB]);
        assert_eq!(office.smtp.mail(BOB, "can send mail")["headers"]["from"], "Chat <chat@chat.example>");
        let logins = office.smtp.log("login");
        assert!(!logins.is_empty() && logins.iter().all(|login| login["has_tls"] == true), "{logins:?}");
    }
    let plain = MailServer::start("none");
    let foreign = Some(plain.certificate());
    let untrusted = Office::with(MailServer::start("starttls"), LOGIN, foreign);
    for (office, reason) in [(untrusted, "certificate"), (Office::with(plain, LOGIN, None), "STARTTLS")] {
        office.node.await_headline(&format!("the mail server 127.0.0.1:{} cannot be used", office.smtp.port));
        assert!(office.node.operate(&["user", "mail", "--test", BOB]).stderr.contains(reason));
        assert_eq!([office.smtp.log("login").len(), office.smtp.log("to").len()], [0, 0]);
    }
}

#[test]
fn wrong_settings_are_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("throng.toml");
    let valid =
        "accounts.url = 'https://chat.example'\n[mail]\nhost = '127.0.0.1'\nfrom = 'chat@chat.example'\n";
    for (settings, words) in [
        (format!("{valid}tls = 'none'\n{LOGIN}"), "mail.password is sent only over TLS"),
        (format!("{valid}user = 'chat'"), "mail.user and mail.password"),
        (format!("{valid}summary_after = '2d'"), "mail.summary_after"),
        (valid.replace("chat@", ""), "mail.from must be"),
        (valid.replace(".1'", ".1:25'"), "mail.host must be"),
        (valid.replace("accounts.url", "#"), "mail.host needs accounts.url"),
    ] {
        fs::write(&file, settings).expect("written");
        assert_refused(&run(serve(&dir.path().join("data")).arg("--config").arg(&file)), 2, &[words]);
    }
}

#[test]
fn a_mail_is_given_up_only_if_its_recipient_does_not_exist() {
    let office = Office::start("");
    let address = |n| format!("{n}@example.org");
    office.smtp.answer("RCPT 450 4.2.0 Greylisted");
    office.user(&["invite", "--mail", BOB]);
    wait("it is refused", || office.smtp.log("refused").pop());
    let refusals = [
        "RCPT 554 5.7.1 Relay access denied",
        "RCPT 550 relay not permitted",
        "MAIL 550 This address is not verified",
        "DATA 554 5.2.252 SendAsDenied",
    ];
    for (n, refusal) in refusals.into_iter().enumerate() {
        office.smtp.answer(refusal);
        office.user(&["invite", "--mail", &address(n)]);
        wait(refusal, || office.user(&["mail"]).find(&refusal["RCPT 550 ".len()..]));
    }
    office.smtp.answer("");
    for address in (0..refusals.len()).map(address).chain([BOB.to_owned()]) {
        office.smtp.code(&address, "welcome");
    }

    // Only letters before the @ need an extension, which some servers lack.
    for (address, sent_to, is_extended) in [
        ("ann@bücher.example", "ann@xn--bcher-kva.example", false),
        ("zoë@example.org", "zoë@example.org", true),
    ] {
        office.user(&["mail", "--test", address]);
        assert_eq!(
            office.smtp.mail(sent_to, "can send")["options"].to_string().contains("SMTPUTF8"),
            is_extended
        );
    }

    office.smtp.answer("RCPT 550 5.1.1 No such user");
    office.user(&["invite", "--mail", "cat@example.org"]);
    office.await_queue();
    office.node.await_healthy("mail");
}

#[test]
fn mails_outlast_an_outage_and_the_node_that_has_queued_them() {
    let dir = tempfile::tempdir().expect("a directory");
    let smtp = MailServer::start("none");
    smtp.answer("EHLO 421 4.3.2 Closed for repairs");
    let database = dir.path().join("accounts.sqlite");
    let start = cluster_of_three(
        dir.path(),
        &format!("accounts.file = {database:?}\n{}", smtp.settings("tls = 'none'")),
    );
    let [first, second, _third] = settled([0, 1, 2].map(start));
    Person::log_in(&first, "bob");
    for words in [&["user", "address", "bob", BOB][..], &["user", "invite", "--mail", "ann@example.org"]] {
        let said = run(program().args(words).args(["--ops", &first.ops(), "--data-dir"]).arg(dir.path()));
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    }
    Person::connect(&first.websocket(), "").must("POST", "/v1/password/forgot", json!({"address": BOB}));
    first.kill();
    let files = ["accounts.sqlite", "accounts.sqlite-wal"]
        .map(|name| fs::read(dir.path().join(name)).unwrap_or_default());
    let stored = String::from_utf8_lossy(&files.concat()).into_owned();

    smtp.answer("");
    for code in [smtp.code("ann@example.org", "welcome"), smtp.code(BOB, "reset")] {
        Person::connect(&second.websocket(), "").must("POST", "/v1/links/inspect", json!({"code": code}));
        assert!(stored.contains(BOB) && !stored.contains(&code));
    }
}

#[test]
fn without_a_mail_server_links_are_shown_as_before() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = crate::search::start(dir.path(), "");
    assert_eq!(node.operate(&["user", "address", "alice", BOB]).code, Some(0));
    assert!(node.operate(&["user", "reset", "alice"]).stdout.starts_with("/#/reset/"));
    assert_eq!(alice.get("/v1/login").get("mail"), None);
    assert_eq!(alice.get("/v1/me/mail")["available"], false);
    assert_eq!(alice.status("POST", "/v1/password/forgot", json!({"address": BOB})), 422);
}
