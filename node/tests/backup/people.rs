//! People with accounts, who use a node over HTTP.

use serde_json::{Value, json};

use crate::http::ask;
use crate::rig::{Node, wait};

/// Sends a request until the node answers with something other than "try again".
pub(super) fn request(
    node: &Node,
    method: &str,
    path: &str,
    token: &str,
    body: Option<&Value>,
) -> (u16, Value) {
    wait(path, || {
        let (status, answer) = ask(node, method, path, token, body);
        let answer: Value = serde_json::from_str(&answer).unwrap_or_default();
        (answer["rule"] != "retry" && status != 503).then_some((status, answer))
    })
}

/// Sends a name with the password of all accounts.
pub(super) fn with_password(node: &Node, path: &str, name: &str) -> (u16, Value) {
    request(node, "POST", path, "", Some(&json!({"name": name, "password": "correct horse battery staple"})))
}

/// A login.
pub(super) struct Person(Value);

impl Person {
    pub(super) fn sign_up(node: &Node, name: &str) -> Self {
        let (status, login) = with_password(node, "/v1/accounts", name);
        assert_eq!(status, 201, "{login}");
        Self(login)
    }

    pub(super) fn log_in(node: &Node, name: &str) -> Self {
        let (status, login) = with_password(node, "/v1/login", name);
        assert_eq!(status, 200, "{name}: {login}");
        Self(login)
    }

    pub(super) fn id(&self) -> &Value {
        &self.0["profile"]["id"]
    }

    pub(super) fn token(&self) -> &str {
        self.0["access_token"].as_str().expect("a token")
    }

    /// Sends a request that must succeed.
    pub(super) fn call(&self, node: &Node, method: &str, path: &str, body: Option<Value>) -> Value {
        let (status, answer) = request(node, method, path, self.token(), body.as_ref());
        assert!((200..300).contains(&status), "{method} {path}: {answer}");
        answer
    }

    /// Returns the status of a refresh.
    pub(super) fn refresh(&self, node: &Node) -> u16 {
        request(node, "POST", "/v1/token", "", Some(&json!({"refresh_token": self.0["refresh_token"]}))).0
    }
}
