//! Addresses and the greeting, as SMTP needs them.

use std::net::IpAddr;

use lettre::Address;
use lettre::message::Mailbox;
use lettre::transport::smtp::extension::ClientId;

/// Reads an address, and writes its domain in ASCII (RFC 5890). Only other letters before the `@` then need SMTPUTF8.
pub(crate) fn address(text: &str) -> Option<Address> {
    let (user, domain) = text.rsplit_once('@')?;
    let domain =
        if domain.is_ascii() { domain.to_owned() } else { url::Host::parse(domain).ok()?.to_string() };
    Address::new(user, domain).ok()
}

/// Reads the sender. A name such as `Acme, Inc.` needs no quotes, although it would in a header.
pub(crate) fn sender(text: &str) -> Option<Mailbox> {
    let mailbox: Mailbox = text.parse().ok().or_else(|| {
        let (name, email) = text.trim().strip_suffix('>')?.split_once('<')?;
        let name = Some(name.trim()).filter(|it| !it.contains(char::is_control))?;
        Some(Mailbox::new(Some(name.to_owned()), email.parse().ok()?))
    })?;
    Some(Mailbox::new(mailbox.name, address(mailbox.email.as_ref())?))
}

/// Returns the name in EHLO. Servers refuse one that means nothing to them, such as `localhost`.
pub(crate) fn greeting(own_host: &str, sender: &Address) -> ClientId {
    match own_host.trim_matches(['[', ']']).parse() {
        Ok(IpAddr::V4(address)) if !address.is_loopback() => ClientId::Ipv4(address),
        Ok(IpAddr::V6(address)) if !address.is_loopback() => ClientId::Ipv6(address),
        Err(_) if own_host.contains('.') => ClientId::Domain(own_host.to_owned()),
        _ => ClientId::Domain(sender.domain().to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sender_is_written_as_people_write_it() {
        for (text, name) in [
            ("Acme, Inc. <chat@bücher.example>", Some("Acme, Inc.")),
            ("\"Chat (Acme)\" <chat@bücher.example>", Some("Chat (Acme)")),
            ("chat@bücher.example", None),
        ] {
            let mailbox = sender(text).expect(text);
            assert_eq!(mailbox.name.as_deref(), name);
            assert_eq!(mailbox.email.to_string(), "chat@xn--bcher-kva.example");
        }
        for wrong in ["Chat <chat>", "A\r\nBcc: b <a@example.org>", "A <a@example.org>, B <b@example.org>"] {
            assert_eq!(sender(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn the_greeting_has_a_name_that_means_something_elsewhere() {
        let sender = address("chat@example.org").expect("an address");
        for (host, expected) in [
            ("chat.example.org", "chat.example.org"),
            ("192.0.2.1", "[192.0.2.1]"),
            ("chat", "example.org"),
            ("127.0.0.1", "example.org"),
            ("[::1]", "example.org"),
        ] {
            assert_eq!(greeting(host, &sender).to_string(), expected);
        }
    }
}
