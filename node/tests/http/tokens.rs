//! Keys that are replaced, and tokens of other issuers, on a real node.

use std::fs;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};
use serde_json::{Value, json};

use super::ask;
use crate::rig::{self, Node, serve, throng};

fn json_of(node: &Node, method: &str, path: &str, token: &str, body: Option<&Value>) -> Value {
    let (status, body) = ask(node, method, path, token, body);
    assert!((200..300).contains(&status), "{method} {path}: {status} {body}");
    serde_json::from_str(&body).expect("JSON")
}

/// Exchanges a refresh token for new tokens.
fn refresh(node: &Node, login: &Value) -> Value {
    json_of(node, "POST", "/v1/token", "", Some(&json!({ "refresh_token": login["refresh_token"] })))
}

fn token(login: &Value) -> &str {
    login["access_token"].as_str().expect("a token")
}

/// The name of the key that signed the access token.
fn key_of(login: &Value) -> Value {
    let header = token(login).split('.').next().expect("a header");
    let header = URL_SAFE_NO_PAD.decode(header).expect("base64");
    serde_json::from_slice::<Value>(&header).expect("JSON")["kid"].clone()
}

fn listed_keys(node: &Node) -> Vec<Value> {
    let set = json_of(node, "GET", "/.well-known/jwks.json", "", None);
    set["keys"].as_array().expect("a set").iter().map(|key| key["kid"].clone()).collect()
}

fn start(dir: &Path, settings: &str) -> Node {
    let data = dir.join("data");
    let file = dir.join("throng.toml");
    fs::write(&file, settings).expect("written");
    let mut command = serve(&data);
    command.arg("--config").arg(&file);
    Node::spawn(command, &data, &dir.join("scratch"))
}

#[test]
fn a_new_key_signs_and_no_login_ends() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let account = json!({"name": "alice", "password": "correct horse battery staple"});
    let first = json_of(&node, "POST", "/v1/accounts", "", Some(&account));
    assert_eq!(listed_keys(&node), [key_of(&first)]);
    let data = dir.path().join("data");
    let said = throng(&["rotate-key", "--after", "0", "--data-dir", data.to_str().expect("a plain name")]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);

    // The node notices the file by itself.
    let mut login = first.clone();
    rig::wait("the new key signs", || {
        login = refresh(&node, &login);
        (key_of(&login) != key_of(&first)).then_some(())
    });
    assert_eq!(listed_keys(&node), [key_of(&login), key_of(&first)]);
    for token in [token(&first), token(&login)] {
        assert_eq!(ask(&node, "GET", "/v1/me", token, None).0, 200);
        let said = rig::run(node.command("send", "alice", "bob").args(["--token", token, "hello"]));
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    }
    node.send("alice", "bob", "commands sign with the new key, too");
    drop(node);

    // Once the overlap is over, the old key is not accepted any more.
    let node = start(dir.path(), "[tokens]\noverlap = \"1s\"\n");
    rig::wait("the old key has expired", || {
        (ask(&node, "GET", "/v1/me", token(&first), None).0 == 401).then_some(())
    });
    assert_eq!(listed_keys(&node), [key_of(&login)]);
    let login = refresh(&node, &login);
    assert_eq!(ask(&node, "GET", "/v1/me", token(&login), None).0, 200);
    assert_eq!(refused(&node, "token_key"), 1);
}

/// Number of clients that were refused for this reason.
fn refused(node: &Node, reason: &str) -> u64 {
    let metrics = node.metrics();
    let name = format!("throng_clients_refused_total{{reason=\"{reason}\"}} ");
    let count = metrics.lines().find_map(|line| line.strip_prefix(&name)).expect("listed");
    count.parse().expect("a number")
}

#[test]
fn users_of_another_issuer_bring_their_tokens() {
    let dir = tempfile::tempdir().expect("a directory");
    let random = SystemRandom::new();
    let der = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &random).expect("randomness");
    let pair =
        EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, der.as_ref(), &random).expect("a key");
    let [x, y] = [1, 33].map(|at| URL_SAFE_NO_PAD.encode(&pair.public_key().as_ref()[at..at + 32]));
    let keys = json!({ "keys": [{ "kty": "EC", "crv": "P-256", "x": x, "y": y, "kid": "1", "use": "sig" }] });
    let file = dir.path().join("login.json");
    fs::write(&file, keys.to_string()).expect("written");
    let issuer =
        "[[tokens.issuers]]\nissuer = \"https://login.example\"\naudience = \"chat\"\ndevice = \"sid\"\n";
    let node = start(dir.path(), &format!("{issuer}keys = {file:?}\n"));

    let now_s = SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970").as_secs();
    let sign = |kid: &str, audience: &str, exp: u64| {
        let header = json!({ "alg": "ES256", "kid": kid });
        let claims = json!({ "iss": "https://login.example", "aud": audience, "sub": "alice", "sid": "a", "exp": exp });
        let text = [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
        let signature = pair.sign(&random, text.as_bytes()).expect("randomness");
        format!("{text}.{}", URL_SAFE_NO_PAD.encode(signature))
    };
    let good = sign("1", "chat", now_s + 600);
    let said = rig::run(node.command("send", "alice", "bob").args(["--token", &good, "hello"]));
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    rig::wait("the channel is listed over HTTP", || {
        let list = json_of(&node, "GET", "/v1/channels", &good, None);
        list["channels"].as_array().filter(|channels| channels.len() == 1).map(drop)
    });

    for (token, reason) in [
        (sign("1", "mail", now_s + 600), "token_audience"),
        (sign("2", "chat", now_s + 600), "token_key"),
        (sign("1", "chat", now_s - 600), "token_expired"),
    ] {
        assert_eq!(ask(&node, "GET", "/v1/channels", &token, None).0, 401, "{reason}");
        let said = rig::run(node.command("send", "alice", "bob").args(["--token", &token, "hello"]));
        assert_eq!(said.code, Some(1), "{reason}: {}", said.stderr);
        rig::wait("both refusals are counted", || (refused(&node, reason) == 2).then_some(()));
    }

    let said = node.operate(&["user", "logout", "alice", "--issuer", "https://login.example"]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    assert_eq!(ask(&node, "GET", "/v1/channels", &good, None).0, 401);
}

#[test]
fn a_token_with_a_second_bearer_prefix_is_explained() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let account = json!({"name": "alice", "password": "correct horse battery staple"});
    let login = json_of(&node, "POST", "/v1/accounts", "", Some(&account));
    assert_eq!(ask(&node, "GET", "/v1/me", &format!("{} ", token(&login)), None).0, 200);
    let (status, body) = ask(&node, "GET", "/v1/me", &format!("Bearer {}", token(&login)), None);
    assert!(status == 401 && body.contains("in the header twice"), "{status} {body}");
}
