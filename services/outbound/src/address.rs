//! Which addresses the URLs of push subscriptions and webhooks may lead to. Users choose them, so a node must not send
//! requests into its own network (server-side request forgery).

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

/// Whether an address belongs to the public internet.
pub(crate) fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

/// The special-purpose networks of RFC 6890.
fn is_public_v4(address: Ipv4Addr) -> bool {
    let [a, b, c, _] = address.octets();
    let is_special = matches!(
        (a, b, c),
        (0 | 10 | 127 | 224.., _, _) // this network, private, loopback, multicast and reserved
            | (100, 64..=127, _) // shared by the customers of a provider
            | (169, 254, _) // link-local, and the metadata of cloud providers
            | (172, 16..=31, _)
            | (192, 168, _)
            | (192, 0, 0 | 2)
            | (192, 88, 99)
            | (198, 18 | 19, _)
            | (198, 51, 100)
            | (203, 0, 113)
    );
    !is_special
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    let [a, b, c, d, e, f, g, h] = address.segments();
    let embedded = |high: u16, low: u16| Ipv4Addr::from(u32::from(high) << 16 | u32::from(low));
    match (a, b) {
        (0, 0) if (c, d, e, f) == (0, 0, 0, 0xffff) => is_public_v4(embedded(g, h)),
        (0x64, 0xff9b) if (c, d, e, f) == (0, 0, 0, 0) => is_public_v4(embedded(g, h)), // NAT64
        (0x2002, _) => is_public_v4(embedded(b, c)),                                    // 6to4
        (0x2001, 0..=0x01ff | 0x0db8) => false, // tunnels, benchmarks, documentation
        (0x2000..=0x3ffe, _) => true,
        _ => false, // only 2000::/3 is assigned
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_of_the_internet_are_public() {
        let refused = "0.0.0.0 10.1.2.3 100.64.0.1 127.0.0.1 127.9.9.9 169.254.169.254 172.16.0.1 172.31.255.255 \
                       192.0.0.8 192.168.1.1 198.18.0.1 203.0.113.5 224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 \
                       ::ffff:10.0.0.1 ::ffff:127.0.0.1 ::127.0.0.1 64:ff9b::7f00:1 64:ff9b:1::1 2002:7f00:1:: \
                       2001:db8::1 2001::1 fc00::1 fd12::1 fe80::1 fec0::1 ff02::1 100::1 3fff::1";
        for address in refused.split_whitespace() {
            assert!(!is_public(address.parse().expect("an address")), "{address}");
        }
        let allowed = "1.1.1.1 172.15.0.1 172.32.0.1 100.63.0.1 192.167.1.1 142.250.1.95 2606:4700::1111 \
                       2a00:1450:4001::200a ::ffff:1.1.1.1 64:ff9b::101:101";
        for address in allowed.split_whitespace() {
            assert!(is_public(address.parse().expect("an address")), "{address}");
        }
    }
}
