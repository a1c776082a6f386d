//! `[discovery]`: where clients reach this gateway, and how they are spread over all gateways.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde::Deserialize;
use throng_api::{Discovery, DiscoveryOptions, REGION_NETWORKS_MAX, Region, Regions};
use throng_wire::discovery::{PublicUrl, is_place_name};
use throng_wire::limits::{GATEWAY_MARK_MAX, PLACE_NAME_MAX};

use crate::cli::ServeArgs;
use crate::duration::milliseconds;
use crate::error::Failure;
use crate::random::random_u64;

/// `[discovery]` as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct DiscoverySection {
    public_urls: Vec<String>,
    region: String,
    sessions_high: Option<u64>,
    require_ticket: bool,
    session_age_max: Option<String>,
    ttl: Option<String>,
    region_header: Option<String>,
    regions: Vec<RegionSection>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct RegionSection {
    name: String,
    header_values: Vec<String>,
    networks: Vec<String>,
    next: Vec<String>,
}

/// The part of this process in discovery.
#[derive(Clone, Debug)]
pub(crate) struct DiscoverySettings {
    /// The public URLs for TCP and for UDP. Empty if not set.
    pub(crate) url: String,
    pub(crate) quic_url: String,
    /// For the report. The gateway role replaces them when it makes new certificates.
    pub(crate) certificate_hashes: Arc<Mutex<String>>,
    pub(crate) region: String,
    /// The high-water mark, if set.
    pub(crate) mark: Option<u64>,
    pub(crate) requires_ticket: bool,
    pub(crate) max_age: Option<Duration>,
    /// The view of the gateways that all parts of the process share. It has the other settings.
    pub(crate) view: Arc<Discovery>,
}

fn refuse(sentence: impl std::fmt::Display) -> Failure {
    Failure::Config(format!("discovery.{sentence}"))
}

impl DiscoverySection {
    /// Applies the flags and the defaults, and checks the result.
    ///
    /// # Errors
    /// [`Failure::Config`] with the wrong setting.
    pub(crate) fn resolve(self, args: &ServeArgs) -> Result<DiscoverySettings, Failure> {
        let (url, quic_url) = urls(args.public_url.as_ref().unwrap_or(&self.public_urls))?;
        let region = args.region.clone().unwrap_or(self.region);
        if !is_place_name(&region) {
            return Err(refuse(format!("region must be at most {PLACE_NAME_MAX} bytes of visible text")));
        }
        if self.sessions_high.is_some_and(|mark| !(1..=GATEWAY_MARK_MAX).contains(&mark)) {
            return Err(refuse(format!("sessions_high must be between 1 and {GATEWAY_MARK_MAX}")));
        }
        let header = self.region_header.map(|name| name.parse()).transpose();
        let options = DiscoveryOptions {
            region: region.clone(),
            region_header: header.map_err(|_| refuse("region_header is not the name of a header"))?,
            regions: regions(self.regions)?,
            ttl: time("ttl", self.ttl.as_deref().unwrap_or("5m"))?,
        };
        let max_age = self.session_age_max.filter(|text| text != "0");
        Ok(DiscoverySettings {
            url,
            quic_url,
            certificate_hashes: Arc::default(),
            region,
            mark: self.sessions_high,
            requires_ticket: self.require_ticket,
            max_age: max_age.map(|text| time("session_age_max", &text)).transpose()?,
            view: Arc::new(Discovery::new(options, random_u64()?)),
        })
    }
}

fn time(setting: &str, text: &str) -> Result<Duration, Failure> {
    let ms = milliseconds(text).filter(|ms| (2_000..=30 * 86_400_000).contains(ms));
    ms.map(Duration::from_millis)
        .ok_or_else(|| refuse(format!("{setting} must be a time from \"2s\" to \"30d\"")))
}

/// Returns the URL for TCP and the one for UDP.
fn urls(texts: &[String]) -> Result<(String, String), Failure> {
    let mut url = String::new();
    let mut quic_url = String::new();
    for text in texts {
        let parsed = PublicUrl::parse(text).ok_or_else(|| {
            refuse(format!("public_urls: {text:?} is not a lower-case https, http or quic URL of a host"))
        })?;
        if parsed.scheme == "quic" { &mut quic_url } else { &mut url }.clone_from(text);
    }
    match texts.is_empty() || (!url.is_empty() && texts.len() == 1 + usize::from(!quic_url.is_empty())) {
        true => Ok((url, quic_url)),
        false => Err(refuse("public_urls needs one URL for https or http, and may have one for quic")),
    }
}

fn regions(sections: Vec<RegionSection>) -> Result<Regions, Failure> {
    if sections.iter().map(|region| region.networks.len()).sum::<usize>() > REGION_NETWORKS_MAX {
        return Err(refuse(format!(
            "regions has more than {REGION_NETWORKS_MAX} networks; use region_header"
        )));
    }
    let region = |RegionSection { name, header_values, networks, next }| {
        if name.is_empty() {
            return Err(refuse("regions: every region needs a name"));
        }
        let parse =
            |text: &String| text.parse().map_err(|error| refuse(format!("regions: {text:?} is {error}")));
        Ok(Region {
            name,
            header_values,
            networks: networks.iter().map(parse).collect::<Result<_, _>>()?,
            next,
        })
    };
    sections.into_iter().map(region).collect::<Result<_, _>>().map(Regions)
}
