//! `POST /users`: the requests. [`UserOrder::Admin`] is answered with JSON, and the others with a sentence.

use serde::{Deserialize, Serialize};

/// A request. It has no `Debug`, because it may contain a password.
#[derive(Clone, Serialize, Deserialize)]
#[serde(tag = "command", rename_all = "lowercase", deny_unknown_fields)]
pub enum UserOrder {
    Add {
        name: String,
        display_name: Option<String>,
        password: String,
    },
    /// A request for a path below `/v1/admin/`.
    Admin {
        method: String,
        path: String,
        body: serde_json::Value,
    },
    Password {
        name: String,
        password: String,
    },
    Logout {
        user: Who,
        device: Option<String>,
    },
    Revoke {
        service: String,
        tenant: u32,
    },
}

/// A user with or without an account.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase", deny_unknown_fields)]
pub enum Who {
    /// The account with this name.
    Account(String),
    /// The subject of tokens that were signed with the cluster's key.
    Own { subject: String, tenant: u32 },
    /// The subject of tokens from one of `tokens.issuers`.
    Foreign { issuer: String, subject: String },
}

impl UserOrder {
    /// Returns the request without its password, for the audit log.
    pub fn redacted(&self) -> serde_json::Value {
        let mut fields = serde_json::json!(self);
        fields.as_object_mut().expect("a tagged enum is an object").remove("password");
        fields
    }
}
