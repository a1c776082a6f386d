//! Requests to the operator's webhook, in the format of Standard Webhooks, for which there are verifiers in many
//! languages: HMAC-SHA256 over id, time and body.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use ring::hmac;
use serde_json::json;
use throng_wire::ids::{DeviceId, Seq};
use throng_wire::push::PushKey;

/// A signed request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signed {
    /// `webhook-id`: the same when a request is repeated.
    pub id: String,
    /// `webhook-timestamp`, Unix seconds.
    pub timestamp: String,
    /// `webhook-signature`.
    pub signature: String,
    /// JSON.
    pub body: String,
}

/// Returns the keys that a receiver may have made of a secret. The libraries of the standard decode what follows `whsec_`,
/// and any secret may be taken as text.
fn keys(secret: &[u8]) -> impl Iterator<Item = hmac::Key> {
    let encoded = str::from_utf8(secret).ok().and_then(|text| text.strip_prefix("whsec_"));
    let decoded = encoded.and_then(|text| STANDARD_NO_PAD.decode(text.trim_end_matches('=')).ok());
    decoded.into_iter().chain([secret.to_vec()]).map(|key| hmac::Key::new(hmac::HMAC_SHA256, &key))
}

/// Signs the notification of one device, whose address at its provider is `token`.
pub fn sign(secret: &[u8], key: &PushKey, seq: Seq, device: DeviceId, token: &str, now_s: u64) -> Signed {
    let body = json!({
        "type": "notification",
        "tenant": key.tenant.0,
        "user": key.user.to_string(),
        "channel": key.channel.to_string(),
        "seq": seq.0,
        "device": device.to_string(),
        "token": token,
    });
    let id = format!("{}-{}-{device}", key.channel, seq.0);
    let body = body.to_string();
    let signatures: Vec<String> = keys(secret).map(|key| signature(&key, &id, now_s, &body)).collect();
    Signed { signature: signatures.join(" "), id, timestamp: now_s.to_string(), body }
}

/// Returns `webhook-signature` for the other two headers and the body.
pub fn signature(secret: &hmac::Key, id: &str, now_s: u64, body: &str) -> String {
    format!("v1,{}", STANDARD.encode(hmac::sign(secret, format!("{id}.{now_s}.{body}").as_bytes())))
}

#[cfg(test)]
mod tests {
    use throng_wire::ids::{ChannelId, Tenant, UserId};

    use super::*;

    #[test]
    fn the_signature_covers_id_time_and_body() {
        let secret = hmac::Key::new(hmac::HMAC_SHA256, b"secret");
        let key = PushKey { tenant: Tenant(3), user: UserId([1; 16]), channel: ChannelId([2; 16]) };
        let signed = sign(b"secret", &key, Seq(7), DeviceId(5), "apns:\"x\"", 1_700_000_000);
        let content = format!("{}.{}.{}", signed.id, signed.timestamp, signed.body);
        let tag = STANDARD.decode(signed.signature.strip_prefix("v1,").expect("a version")).expect("base64");
        hmac::verify(&secret, content.as_bytes(), &tag).expect("the right signature");
        let body: serde_json::Value = serde_json::from_str(&signed.body).expect("JSON");
        assert_eq!((&body["token"], &body["seq"]), (&"apns:\"x\"".into(), &7.into()));
        assert_eq!(
            signed.id,
            sign(b"secret", &key, Seq(7), DeviceId(5), "", 9).id,
            "a retry has the same id"
        );
    }
}
