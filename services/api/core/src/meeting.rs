//! The address of a service for meetings, such as Jitsi. Apps append a slash and the name of a room.

use url::Url;

use crate::limits::MEETING_URL_BYTES_MAX;

/// Returns the address as it is stored, or `None` if it is not allowed.
pub fn meeting_url(text: &str) -> Option<String> {
    let is_plain = text.len() <= MEETING_URL_BYTES_MAX && text.bytes().all(|byte| byte.is_ascii_graphic());
    if !is_plain || !text.starts_with("https://") || text.contains(['?', '#']) {
        return None;
    }
    let url = Url::parse(text).ok().filter(|url| url.username().is_empty() && url.password().is_none())?;
    Some(url.as_str().trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_meeting_address_has_tls_no_credentials_and_room_for_a_name() {
        assert_eq!(meeting_url("https://Meet.example.org").as_deref(), Some("https://meet.example.org"));
        assert_eq!(meeting_url("https://a.example:8443/x/").as_deref(), Some("https://a.example:8443/x"));
        let long = format!("https://a.example/{}", "x".repeat(MEETING_URL_BYTES_MAX));
        for bad in [
            "meet.example.org",
            "http://meet.example.org",
            "javascript:alert(1)",
            "https://",
            "https://ann@meet.example.org",
            "https://:secret@meet.example.org",
            "https://meet.example.org/?room=",
            "https://meet.example.org/#",
            "https://meet.example.org/a b",
            &long,
        ] {
            assert_eq!(meeting_url(bad), None, "{bad}");
        }
    }
}
