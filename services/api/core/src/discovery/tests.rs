use std::collections::BTreeSet;
use std::time::Duration;

use throng_base::{Instant, Rng};
use throng_wire::discovery::{GatewayReport, GatewayState, Probed};
use throng_wire::limits::{GATEWAY_LEASE, GATEWAY_MARK_MAX, GATEWAY_REPORT_EVERY};
use throng_wire::link::GatewayId;
use throng_wire::{NodeId, UserId};

use super::*;
use crate::limits::{LAST_GOOD_TIME, LOST_SHOWN_TIME};

const NOW: Instant = Instant::ZERO;

fn gateway(id: u8, region: &str, zone: &str, mark: u64) -> GatewayReport {
    GatewayReport {
        id: GatewayId(id.into()),
        node: NodeId(id.into()),
        state: GatewayState::Open,
        region: region.into(),
        zone: zone.into(),
        url: format!("https://g{id}.example"),
        quic_url: String::new(),
        certificate_hashes: String::new(),
        listen: ([0, 0, 0, 0], 4400).into(),
        ops: ([0, 0, 0, 0], 4402).into(),
        machine: [10, 0, 0, id].into(),
        has_proxies: false,
        has_http: true,
        sessions: 0,
        mark,
        probed: Probed::No,
    }
}

fn six(scale: u64) -> Vec<GatewayReport> {
    let sizes =
        [("eu", "a", 16), ("eu", "b", 6), ("us", "a", 9), ("us", "b", 3), ("ap", "a", 4), ("ap", "b", 2)];
    sizes
        .into_iter()
        .zip(0..)
        .map(|((region, zone, size), id)| gateway(id, region, zone, size * scale))
        .collect()
}

fn registry(list: &[GatewayReport]) -> Registry {
    let mut registry = Registry::default();
    registry.handle_list(NOW, list.to_vec());
    registry
}

fn wish<'a>(regions: &'a [&'a str]) -> Wish<'a> {
    Wish { regions, reach: Reach::Public, is_leaving: false }
}

fn listed(registry: &Registry, now: Instant) -> Vec<u64> {
    registry.choose(now, wish(&[]), &mut Rng::new(1)).iter().map(|report| report.id.0).collect()
}

fn sorted(mut ids: Vec<u64>) -> Vec<u64> {
    ids.sort_unstable();
    ids
}

/// Sends 30,000 clients, 60 % from "eu", 30 % from "us" and 10 % from "ap", to the first gateway of their answers. The
/// processes get a new list after every `burst` clients. Returns how many clients left a region that had room.
fn arrive(gateways: &mut [GatewayReport], processes: usize, burst: u64, seed: u64) -> usize {
    let mut rng = Rng::new(seed);
    let mut strayed = 0;
    let mut registries: Vec<_> = (0..processes).map(|_| Registry::default()).collect();
    for client in 0..30_000u64 {
        if client % burst == 0 {
            registries.iter_mut().for_each(|registry| registry.handle_list(NOW, gateways.to_vec()));
        }
        let region = ["eu", "eu", "eu", "eu", "eu", "eu", "us", "us", "us", "ap"][client as usize % 10];
        let registry = &mut registries[rng.below(processes as u64) as usize];
        let first = registry.choose(NOW, wish(&[region]), &mut rng)[0].id;
        registry.promise(first, UserId(u128::from(client).to_be_bytes()));
        let had_room = gateways.iter().any(|it| it.region == region && it.sessions < it.mark);
        strayed += usize::from(had_room && gateways[first.0 as usize].region != region);
        gateways[first.0 as usize].sessions += 1;
    }
    strayed
}

#[test]
fn six_unequal_gateways_get_their_shares_of_three_skewed_regions() {
    for (processes, burst, seed) in [(1, 1, 1), (1, 30_000, 2), (6, 1_500, 3), (6, 30_000, 4)] {
        let mut gateways = six(1_000);
        assert_eq!(arrive(&mut gateways, processes, burst, seed), 0);
        for (pair, clients) in gateways.chunks(2).zip([18_000, 9_000, 3_000]) {
            for gateway in pair {
                let share = clients * gateway.mark / (pair[0].mark + pair[1].mark);
                assert!(gateway.sessions.abs_diff(share) * 10 <= share, "{gateway:?} instead of {share}");
                assert!(gateway.sessions <= gateway.mark);
            }
        }
    }
}

#[test]
fn a_crowd_between_two_reports_spills_over_when_its_region_is_full() {
    for burst in [1, 1_500, 30_000] {
        let mut gateways = six(800); // 17,600 places for the 18,000 clients of "eu"
        assert_eq!(arrive(&mut gateways, 1, burst, burst), 0);
        assert!(gateways.iter().all(|gateway| gateway.sessions <= gateway.mark), "{gateways:?}");
        assert_eq!(gateways[0].sessions + gateways[1].sessions, 17_600);
    }
}

#[test]
fn one_user_cannot_make_a_region_look_full() {
    let mut registry = registry(&[gateway(0, "eu", "a", 10), gateway(1, "us", "a", 10)]);
    (0..1_000).for_each(|_| registry.promise(GatewayId(0), UserId([1; 16])));
    assert_eq!(registry.choose(NOW, wish(&["eu"]), &mut Rng::new(1))[0].region, "eu");
}

/// SPEC W-DISC-1.
#[test]
fn a_list_has_two_zones_and_another_region_but_no_full_or_draining_gateway() {
    let mut gateways: Vec<_> = (0..9).map(|id| gateway(id, "eu", "a", 1_000)).collect();
    gateways.extend([gateway(9, "eu", "b", 10), gateway(10, "us", "a", 10)]);
    (gateways[0].sessions, gateways[1].state, gateways[2].state) =
        (1_000, GatewayState::Draining, GatewayState::Full);
    let registry = registry(&gateways);
    let mut rng = Rng::new(5);
    for _ in 0..1_000 {
        let list = registry.choose(NOW, wish(&["eu"]), &mut rng);
        let zones: BTreeSet<_> = list[..3].iter().map(|it| (it.region.as_str(), it.zone.as_str())).collect();
        assert_eq!((zones, list[3].region.as_str()), ([("eu", "a"), ("eu", "b")].into(), "us"));
        assert!(list.iter().all(|gateway| gateway.id.0 > 2));
    }
}

#[test]
fn an_absurd_mark_attracts_only_a_bounded_share() {
    let mut gateways: Vec<_> = (0..9).map(|id| gateway(id, "", "", 1_000)).collect();
    gateways[0].mark = GATEWAY_MARK_MAX;
    let registry = registry(&gateways);
    let mut rng = Rng::new(6);
    let attracted = (0..1_000).filter(|_| registry.choose(NOW, wish(&[]), &mut rng)[0].id.0 == 0).count();
    assert!((400..600).contains(&attracted), "{attracted}");
}

#[test]
fn a_gateway_is_dropped_after_two_lists_without_it_and_forgotten_later() {
    let gateways = &six(10)[..3];
    let mut registry = registry(gateways);
    registry.handle_list(NOW, gateways[..2].to_vec());
    assert_eq!(sorted(listed(&registry, NOW)), [0, 1, 2], "one node may lack a link");
    registry.handle_list(NOW, gateways[..2].to_vec());
    assert_eq!(sorted(listed(&registry, NOW)), [0, 1]);
    let later = NOW + Duration::from_secs(2);
    (0..2).for_each(|_| registry.handle_list(later, gateways[..1].to_vec()));
    assert_eq!((listed(&registry, later), registry.all().count()), (vec![0], 3));
    let restarted = GatewayReport { id: GatewayId(7), ..gateways[1].clone() };
    registry.handle_list(NOW + LOST_SHOWN_TIME, vec![gateways[0].clone(), restarted]);
    assert_eq!(registry.all().map(|known| known.report.id.0).collect::<Vec<_>>(), [0, 7]);
}

#[test]
fn a_gateway_comes_last_while_both_its_probers_fail() {
    let mut registry = Registry::default();
    let mut first_after = |findings: &[Probed]| {
        for &probed in findings {
            let near = GatewayReport { probed, ..gateway(1, "eu", "a", 9) };
            registry.handle_list(NOW, vec![near, gateway(2, "us", "a", 9)]);
        }
        let chosen = registry.choose(NOW, wish(&["eu"]), &mut Rng::new(1));
        assert_eq!(chosen.len(), 2);
        chosen[0].id.0
    };
    assert_eq!(first_after(&[Probed::Lost, Probed::Answered, Probed::No, Probed::Lost]), 1);
    assert_eq!(first_after(&[Probed::No, Probed::Lost, Probed::No]), 2);
    assert_eq!(first_after(&[Probed::Answered]), 1);
}

#[test]
fn the_last_good_list_is_kept_when_most_leases_end_at_once() {
    let gateways = &six(10)[..3];
    let mut registry = registry(gateways);
    registry.handle_own(gateways[2].clone());
    let silent = listed(&registry, NOW + GATEWAY_LEASE);
    assert_eq!((silent.len(), silent[2]), (3, 2), "a process that gets no lists names itself last");
    let now = NOW + GATEWAY_LEASE + GATEWAY_REPORT_EVERY;
    (0..2).for_each(|_| registry.handle_list(now, Vec::new()));
    let kept = listed(&registry, now);
    assert_eq!((kept.len(), kept[0]), (3, 2));
    assert_eq!(listed(&registry, now + LAST_GOOD_TIME), [2]);
}

/// SPEC W-DISC-2.
#[test]
fn a_listen_address_is_listed_only_where_it_is_evidently_right() {
    let local = |id: u8| GatewayReport {
        url: String::new(),
        listen: ([127, 0, 0, 1], id.into()).into(),
        machine: [127, 0, 0, 1].into(),
        ..gateway(id, "", "", 10)
    };
    let mut registry = registry(&[
        local(2),
        GatewayReport { has_proxies: true, ..local(3) },
        GatewayReport { machine: [10, 0, 0, 4].into(), ..local(4) },
        GatewayReport { listen: ([0, 0, 0, 0], 5).into(), ..local(5) },
        GatewayReport { url: "https://a.example/chat".into(), ..local(6) },
    ]);
    registry.handle_own(local(1));
    let endpoints = |reach: Reach| {
        let chosen = registry.choose(NOW, Wish { reach, ..wish(&[]) }, &mut Rng::new(1));
        chosen.into_iter().map(|gateway| reach.endpoints(gateway).join(" ")).collect::<BTreeSet<_>>()
    };
    let public = "wss://a.example:443/chat/v1/ws https://a.example:443/chat".to_owned();
    assert_eq!(endpoints(Reach::Public), [public.clone()].into());
    let direct =
        |port| format!("quic://localhost:{port} ws://localhost:{port}/v1/ws http://localhost:{port}");
    assert_eq!(
        endpoints(Reach::Direct { has_tls: false, uses_name: true }),
        [direct(1), direct(2), public].into()
    );
    let origins =
        "http://127.0.0.1:2 http://localhost:2 https://127.0.0.1:2 https://a.example https://localhost:2";
    assert_eq!(registry.origins().join(" "), origins);
}

#[test]
fn the_region_comes_from_the_request_the_header_the_network_or_the_gateway() {
    let regions = Regions(vec![Region {
        name: "eu".into(),
        header_values: vec!["DE".into()],
        networks: vec!["192.0.2.0/24".parse().expect("a network")],
        next: vec!["us".into()],
    }]);
    let inside = Some([192, 0, 2, 7].into());
    assert_eq!(regions.nearest(Some("sa"), None, inside, "ap"), ["sa", "eu", "us", "ap"]);
    assert_eq!(regions.nearest(None, Some("de"), None, "ap"), ["eu", "us", "ap"]);
    assert_eq!(regions.nearest(None, Some("us"), None, "ap"), ["us", "ap"]);
    assert_eq!(regions.nearest(Some(""), None, Some([192, 0, 3, 7].into()), "ap"), ["ap"]);
}

#[test]
fn a_gateway_knows_whether_its_region_has_room_and_whether_its_zone_is_drained() {
    let with = |other: GatewayReport| {
        let mut registry = registry(&[other, gateway(3, "us", "a", 9)]);
        registry.handle_own(gateway(1, "eu", "a", 9));
        (registry.has_room_nearby(NOW), registry.is_open_in_drained_zone())
    };
    let other = gateway(2, "eu", "a", 9);
    let state = GatewayState::Draining;
    assert_eq!(with(other.clone()), (true, false));
    assert_eq!(with(GatewayReport { sessions: 9, ..other.clone() }), (false, false));
    assert_eq!(with(GatewayReport { url: String::new(), ..other.clone() }), (false, false));
    assert_eq!(with(GatewayReport { state, ..other }), (false, true));
    assert_eq!(with(GatewayReport { state, ..gateway(2, "eu", "b", 9) }), (false, false));
}

#[test]
fn a_gateway_notices_that_another_has_its_number() {
    let is_taken = |node| {
        let mut registry = registry(&[GatewayReport { node: NodeId(node), ..gateway(2, "eu", "a", 9) }]);
        registry.handle_own(gateway(1, "eu", "a", 9));
        registry.is_number_taken()
    };
    assert_eq!([1, 2].map(is_taken), [true, false]);
}
