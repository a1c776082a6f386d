//! Which regions are near a client.

use std::net::IpAddr;

use throng_base::Network;

/// The settings of one region.
#[derive(Clone, Debug, Default)]
pub struct Region {
    pub name: String,
    /// Values of the CDN's header that stand for this region, such as codes of countries.
    pub header_values: Vec<String>,
    /// The networks of its clients.
    pub networks: Vec<Network>,
    /// Where its clients go if it has no room, nearest first.
    pub next: Vec<String>,
}

/// The table of regions. The first one that matches a client applies.
#[derive(Clone, Debug, Default)]
pub struct Regions(pub Vec<Region>);

impl Regions {
    /// Returns the regions in the order in which a client should try them: the one that it asks for, those that follow from
    /// the CDN's header and from its address, and `own`. Names that no gateway has do no harm.
    pub fn nearest<'a>(
        &'a self,
        asked: Option<&'a str>,
        header: Option<&'a str>,
        address: Option<IpAddr>,
        own: &'a str,
    ) -> Vec<&'a str> {
        let find = |matches: &dyn Fn(&Region) -> bool| {
            self.0.iter().find(|it| matches(it)).map(|it| it.name.as_str())
        };
        let by_header = header.map(|value| {
            find(&|region| region.header_values.iter().any(|listed| listed.eq_ignore_ascii_case(value)))
                .unwrap_or(value)
        });
        let by_address = address.and_then(|address| {
            find(&|region| region.networks.iter().any(|network| network.contains(address)))
        });
        let mut nearest = Vec::new();
        for name in
            [asked, by_header, by_address].into_iter().flatten().filter(|name| !name.is_empty()).chain([own])
        {
            nearest.push(name);
            let region = self.0.iter().find(|region| region.name == name);
            nearest.extend(region.into_iter().flat_map(|region| &region.next).map(String::as_str));
        }
        nearest
    }
}
