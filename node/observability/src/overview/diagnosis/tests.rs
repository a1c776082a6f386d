use std::ops::Range;
use std::sync::Arc;

use throng_ops::buckets::bucket_of;
use throng_ops::overview::{Objective, Sample, Silence};
use throng_ops::quorum::Census;
use throng_ops::status::{GatewayView, RouterView};

use super::*;
use crate::overview::peers::Member;
use crate::overview::report::{Beat, Counts, LostLead, Report, RouterReport, ShardReport};
use crate::overview::room::room;
use crate::probe_results::Summary;
use crate::sources::gateway_view;

const START: u64 = 1_800_000_000_000;

/// Three healthy nodes. In every second, each gateway sends ten messages to each leader.
struct Scene {
    seconds: u64,
    reports: Vec<Report>,
    silent: Vec<u64>,
}

impl Scene {
    fn new(seconds: u64) -> Self {
        let shard = |leader| ShardReport {
            leader,
            is_available: true,
            voters: vec![1, 2, 3],
            ..ShardReport::default()
        };
        let report = |gateway| {
            let mut report = Report { measures_messages: true, ..Report::default() };
            report.router =
                Some(RouterReport { shards: [1, 2, 3].map(shard).into(), ..RouterReport::default() });
            report.resources.machine_memory_bytes = 1_000;
            for unix_ms in (0..seconds).map(|second| START + second * 1_000) {
                let sample =
                    |leader| Sample { unix_ms, gateway, leader, weight: 10.0, ms: [0.2; 10], refusal: None };
                report.samples.extend([1, 2, 3].map(sample));
                let mut beat = Beat { unix_ms, ..Beat::default() };
                beat.counts.messages = 30;
                beat.usage.seconds = 1.0;
                beat.usage.cpu_wait = 0.05;
                report.beats.push(beat);
            }
            report
        };
        Self { seconds, reports: [1, 2, 3].map(report).into(), silent: Vec::new() }
    }

    /// Adds time to a stage of the chosen messages.
    fn delay(mut self, seconds: Range<u64>, stage: Stage, ms: f32, is_chosen: fn(&Sample) -> bool) -> Self {
        for report in &mut self.reports {
            for sample in report.samples.iter_mut().filter(|sample| is_chosen(sample)) {
                let second = (sample.unix_ms - START) / 1_000;
                if seconds.contains(&second) {
                    report.beats[second as usize].counts.late +=
                        if sample.total_ms() > 50.0 { 0 } else { 10 };
                    sample.ms[stage as usize] += ms;
                }
            }
        }
        self
    }

    /// Changes what a node has measured about itself.
    fn symptom(mut self, seconds: Range<usize>, node: usize, change: fn(&mut Beat)) -> Self {
        self.reports[node - 1].beats[seconds].iter_mut().for_each(change);
        self
    }

    fn slow_disk(self, seconds: Range<u64>) -> Self {
        self.delay(seconds.clone(), Stage::LocalSync, 100.0, |sample| sample.leader == 2)
            .delay(seconds.clone(), Stage::Propose, 120.0, |sample| sample.leader == 2)
            .symptom(seconds.start as usize..seconds.end as usize, 2, |beat| beat.syncs.seconds = 0.9)
    }

    /// Sets what one node's probes of another have seen.
    fn probe(mut self, from: usize, to: u64, late: u64, failure: Option<&str>) -> Self {
        let failure = failure.map(str::to_owned);
        let summary = Summary { sent: 48, late, longest_ms: 416.0, is_present: late > 0, failure };
        self.reports[from - 1].probes.insert(to, summary);
        self
    }

    fn silence(mut self, node: u64) -> Self {
        self.silent.push(node);
        self.reports[node as usize - 1] = Report::default();
        self
    }

    fn cluster(&self) -> Cluster {
        let silence = || Silence { since_unix_ms: START, why: "it is off".into() };
        let member = |(report, id): (&Report, u64)| Member {
            id,
            silent: self.silent.contains(&id).then(silence),
            report: Arc::new(report.clone()),
        };
        let members = self.reports.iter().zip(1..).map(member).collect();
        Cluster {
            now: START + self.seconds * 1_000,
            objective: Objective { ms: 50.0, share: 0.999 },
            members,
            gateways: Vec::new(),
            census: self.census(|_, _| {}),
        }
    }

    /// Judges the replicas of the nodes that answer, after a change of their status.
    fn census(&self, change: fn(u64, &mut RouterView)) -> Census {
        let status = |node: u64| {
            let mut router = RouterView {
                shards: 1,
                shard_members: vec![vec![1, 2, 3]],
                shard_voters: vec![vec![1, 2, 3]],
                shard_groups: vec![0],
                shard_leader_term_applied: vec![(1, 1, 1)],
                links_up: vec![1, 2, 3],
                ..RouterView::default()
            };
            change(node, &mut router);
            (node, router)
        };
        let routers: Vec<_> = (1..=3).filter(|node| !self.silent.contains(node)).map(status).collect();
        Census::new(&routers.iter().map(|(node, router)| (*node, router)).collect(), &[])
    }

    #[track_caller]
    fn says(&self, level: Level, headline: &str, cause: Option<Cause>) -> Diagnosis {
        let found = diagnose(&self.cluster());
        assert_eq!(
            (found.level, found.headline.as_str(), found.cause),
            (level, headline, cause),
            "{found:?}"
        );
        found
    }
}

#[test]
fn a_healthy_cluster_is_ok_even_if_one_of_a_few_messages_was_late() {
    assert_eq!(Scene::new(60).says(Level::Ok, "Messages arrive in time", None).alerts, []);
    let mut scene = Scene::new(0);
    scene.says(Level::Ok, "No messages in the last 5 minutes", None);
    let counts = Counts { messages: 4, late: 1, ..Counts::default() };
    scene.reports[0].beats.push(Beat { unix_ms: START, counts, ..Beat::default() });
    scene.reports[0].samples.push(Sample {
        unix_ms: START,
        weight: 1.0,
        ms: [30.0; 10],
        ..Sample::default()
    });
    assert!(scene.says(Level::Ok, "Messages arrive in time", None).reason.contains("1 of 4 messages"));
}

#[test]
fn a_slow_disk_is_named_also_after_its_node_has_given_up_its_shards() {
    let mut scene = Scene::new(60).slow_disk(50..60);
    scene.reports[1].recent.entry("log_sync".into()).or_default().count(bucket_of(100.0), 200);
    let found = scene.says(Level::Slow, "Local sync on node 2", Some(Cause::Disk));
    let alerts: Vec<_> = found.alerts.iter().map(|alert| (&*alert.name, &*alert.place)).collect();
    assert_eq!(alerts, [("ThrongErrorBudgetBurn", "cluster"), ("ThrongLogSyncSlow", "node 2")]);
    let found =
        Scene::new(290).slow_disk(50..53).says(Level::Slow, "Local sync on node 2", Some(Cause::Disk));
    assert!(found.reason.contains("That was 4 min ago"), "{found:?}");
}

#[test]
fn a_slow_link_is_blamed_on_the_end_that_the_late_messages_share() {
    let link = |is_chosen| Scene::new(60).delay(50..60, Stage::Link, 200.0, is_chosen);
    link(|sample| sample.leader == 3 && sample.gateway != 3).says(Level::Slow, "Link to node 3", None);
    link(|sample| sample.gateway == 1 && sample.leader != 1).says(Level::Slow, "Link to node 1", None);
    link(|sample| sample.gateway != sample.leader).says(Level::Slow, "Link on several nodes", None);
    // With a single pair, the node's own measurements decide.
    let pair = || link(|sample| (sample.gateway, sample.leader) == (1, 3));
    assert_eq!(pair().says(Level::Slow, "Link between nodes 1 and 3", None).node, None);
    pair().symptom(50..60, 1, |beat| beat.timers.seconds = 0.3).says(
        Level::Slow,
        "Link to node 1",
        Some(Cause::Paused),
    );
}

#[test]
fn a_starved_node_is_not_mistaken_for_a_slow_disk_or_a_pause() {
    Scene::new(60)
        .delay(50..60, Stage::Link, 90.0, |sample| sample.leader == 3 && sample.gateway != 3)
        .symptom(50..60, 3, |beat| {
            (beat.usage.cpu_wait, beat.syncs.seconds, beat.timers.seconds) = (2.0, 0.7, 0.3)
        })
        .says(Level::Slow, "Link to node 3", Some(Cause::Cpu));
}

#[test]
fn late_timers_on_a_crowded_machine_are_not_a_pause() {
    let crowded = |scene: Scene, node| scene.symptom(0..60, node, |beat| beat.usage.cpu_wait = 2.0);
    let found = (1..=3)
        .fold(Scene::new(60), crowded)
        .symptom(50..60, 2, |beat| beat.timers.seconds = 0.05)
        .delay(50..60, Stage::Apply, 90.0, |_| true)
        .says(Level::Slow, "Apply on several nodes", None);
    assert!(found.reason.ends_with("most nodes wait 2.0 s per second for a processor."), "{found:?}");
}

#[test]
fn a_stopped_leader_is_named_although_its_successor_has_answered() {
    let scene = Scene::new(60)
        .delay(20..21, Stage::Link, 1_500.0, |sample| sample.leader == 1 && sample.gateway == 3);
    scene.silence(2).says(Level::Slow, "Link to node 2", Some(Cause::Silent));
}

#[test]
fn a_failover_is_named_although_it_costs_few_messages_and_follows_another_incident() {
    let failover = || {
        let is_chosen = |sample: &Sample| (sample.gateway, sample.leader) == (1, 1);
        let mut scene =
            Scene::new(200).slow_disk(10..90).delay(120..121, Stage::RouterQueue, 200.0, is_chosen);
        let router = scene.reports[0].router.as_mut().expect("a router");
        router.lost_leads.push(LostLead { node: 3, unix_ms: START + 122_000 });
        scene
    };
    let slight =
        failover().delay(195..200, Stage::Apply, 60.0, |sample| (sample.gateway, sample.leader) == (1, 1));
    slight.silence(3).says(Level::Slow, "Link to node 3", Some(Cause::Silent));
    let resumed =
        failover().symptom(140..141, 3, |beat| (beat.timers.seconds, beat.timers.longest_ms) = (20.0, 2e4));
    resumed.says(Level::Slow, "Link to node 3", Some(Cause::Paused));
    // A node that keeps running has only handed over shards.
    failover().says(Level::Slow, "Local sync on node 2", Some(Cause::Disk));
}

#[test]
fn a_slow_quorum_points_to_the_follower_that_is_needed() {
    Scene::new(60)
        .delay(50..60, Stage::Quorum, 100.0, |sample| sample.leader == 1)
        .symptom(50..60, 3, |beat| beat.syncs.seconds = 0.9)
        .silence(2)
        .says(Level::Slow, "Quorum on node 3", Some(Cause::Disk));
}

#[test]
fn a_lasting_second_incident_replaces_the_first_but_a_hiccup_does_not() {
    let first = || Scene::new(120).slow_disk(10..90);
    let is_chosen = |sample: &Sample| (sample.gateway, sample.leader) == (1, 1);
    first().delay(112..120, Stage::RouterQueue, 60.0, is_chosen).says(
        Level::Slow,
        "Router queue on node 1",
        None,
    );
    first().delay(118..119, Stage::RouterQueue, 60.0, is_chosen).says(
        Level::Slow,
        "Local sync on node 2",
        Some(Cause::Disk),
    );
    first().silence(3).says(Level::Unknown, "Node 3 does not answer", Some(Cause::Silent));
}

#[test]
fn shards_without_a_leader_mean_down() {
    let mut scene = Scene::new(60).silence(2).silence(3);
    scene.says(Level::Unknown, "Nodes 2 and 3 do not answer", Some(Cause::Silent));
    scene.reports[0].router.as_mut().expect("a router").shards[0].is_available = false;
    scene.says(Level::Down, "Some messages cannot be stored", None);
    scene.reports[0].router.as_mut().expect("a router").is_hanging = true;
    scene.says(Level::Down, "No message can be stored", None);
}

#[test]
fn late_probes_name_a_node_only_if_all_its_probers_agree() {
    let one = || Scene::new(60).probe(1, 3, 10, None);
    assert_eq!(one().probe(2, 3, 0, None).says(Level::Unknown, "Some probes are late", None).node, None);
    let found = one().probe(2, 3, 12, None).says(Level::Slow, "Clients of node 3 wait", None);
    assert!(found.reason.contains("22 of 96 probes") && found.reason.contains("416 ms"), "{found:?}");
    assert_eq!((&*found.alerts[0].name, &*found.alerts[0].place), ("ThrongProbesFail", "node 3"));
    Scene::new(60).probe(1, 3, 2, None).says(Level::Ok, "Some probes are late", None);
    Scene::new(200).slow_disk(50..60).probe(1, 3, 10, None).says(Level::Slow, "Clients of node 3 wait", None);
}

#[test]
fn a_node_that_stutters_is_named_instead_of_the_one_that_it_probes() {
    let mut scene = Scene::new(60).symptom(50..56, 2, |beat| beat.timers.longest_ms = 500.0);
    scene.reports[1].sessions = 1;
    scene.probe(2, 1, 10, None).says(Level::Slow, "Clients of node 2 wait", None);
}

#[test]
fn lost_probes_mean_degraded_unless_the_node_drains() {
    let lost = || Scene::new(60).probe(1, 3, 0, Some("cannot connect"));
    lost().says(Level::Degraded, "Clients of node 3 get no answer", None);
    lost().probe(2, 3, 0, None).says(Level::Unknown, "Some probes get no answer", None);
    lost().silence(3).says(Level::Degraded, "Node 3 does not answer", Some(Cause::Silent));
    let mut draining = lost();
    draining.reports[2].drain = Some(Default::default());
    assert_eq!(draining.says(Level::Ok, "Messages arrive in time", None).alerts, []);
}

#[test]
fn a_node_that_no_leader_reaches_is_named_and_counts_as_lost() {
    let mut scene = Scene::new(60);
    scene.reports[2].router.as_mut().expect("a router").shards[0].is_available = false;
    let found = scene.says(Level::Degraded, "Node 3 is cut off", None);
    assert_eq!((&*found.alerts[0].name, &*found.alerts[0].place), ("ThrongShardsWithoutLeader", "node 3"));
    assert_eq!(room(&scene.cluster()).answer, "Not if node 1 fails: shards lose their majority");
}

#[test]
fn a_gateway_that_cannot_reach_one_leader_is_named() {
    let mut scene = Scene::new(60);
    scene.reports[0].unreached_leader = Some(2);
    scene.says(Level::Degraded, "Node 1 cannot reach node 2", None);
    scene.silence(2).says(Level::Unknown, "Node 2 does not answer", Some(Cause::Silent));
}

#[test]
fn refused_messages_do_not_hide_the_node_that_probes_name() {
    let refusing = || Scene::new(60).symptom(50..60, 3, |beat| beat.counts.refused = 30);
    refusing().says(Level::Slow, "Messages are refused", None);
    refusing().probe(1, 3, 10, None).says(Level::Slow, "Clients of node 3 wait", None);
    let over = Scene::new(180).symptom(10..60, 3, |beat| beat.counts.refused = 30);
    assert!(over.says(Level::Slow, "Messages were refused", None).reason.contains("2 min ago"));
}

#[test]
fn a_slow_refusal_is_an_incident_only_if_it_is_the_fault_of_the_server() {
    let refused_with = |label: &str| {
        let mut scene = Scene::new(60);
        let sample = Sample {
            unix_ms: START + 50_000,
            gateway: 1,
            leader: 2,
            weight: 1.0,
            ms: [200.0; 10],
            refusal: Some(label.to_owned()),
        };
        scene.reports[0].samples.extend(vec![sample; 20]);
        diagnose(&scene.cluster()).level
    };
    assert_eq!([refused_with("unchanged"), refused_with("unavailable")], [Level::Ok, Level::Slow]);
}

#[test]
fn an_old_incident_does_not_hide_present_refusals() {
    let scene = Scene::new(200).slow_disk(10..13).symptom(180..200, 3, |beat| beat.counts.refused = 30);
    scene.says(Level::Slow, "Messages are refused", None);
}

#[test]
fn an_outage_includes_the_shards_of_which_no_replica_answers() {
    let mut scene = Scene::new(60).silence(2).silence(3);
    let shards = &mut scene.reports[0].router.as_mut().expect("a router").shards;
    shards[0].is_available = false;
    shards[1].voters = Vec::new();
    let found = scene.says(Level::Down, "Some messages cannot be stored", None);
    assert!(found.reason.starts_with("1 of 3 shards have no leader. Of 1 more, no replica"), "{found:?}");
}

#[test]
fn probes_blame_no_node_while_a_shard_has_no_leader() {
    let mut scene = Scene::new(60).probe(1, 3, 0, Some("no answer"));
    for report in &mut scene.reports {
        report.router.as_mut().expect("a router").shards[0].is_available = false;
    }
    let alerts = scene.says(Level::Down, "Some messages cannot be stored", None).alerts;
    assert_eq!(alerts.iter().map(|alert| &*alert.name).collect::<Vec<_>>(), ["ThrongShardsWithoutLeader"]);
}

#[test]
fn a_gateway_without_the_database_of_the_others_is_named() {
    let mut scene = Scene::new(60);
    scene.reports[2].connection_bytes.insert("sessions".into(), 0);
    scene.says(Level::Ok, "Messages arrive in time", None);
    scene.reports[0].has_database = true;
    scene.says(Level::Ok, "Messages arrive in time", None); // it has no HTTP service
    scene.reports[2].health.insert(throng_ops::health::Component::Http, None);
    scene.says(Level::Degraded, "Node 3 has no database of accounts", None);
}

#[test]
fn there_is_no_room_on_a_disk_that_is_almost_full() {
    let mut scene = Scene::new(0);
    let resources = &mut scene.reports[1].resources;
    resources.disk_free_bytes = Some(12);
    resources.disk_size_bytes = Some(100);
    assert_eq!(room(&scene.cluster()).answer, "No: the disk of node 2 is 88 % full");
    scene.says(Level::Degraded, "The disk of node 2 is 88 % full", None);
}

#[test]
fn room_needs_a_majority_and_memory_without_each_zone() {
    let answer = |zones: [&str; 3], memory_bytes| {
        let mut scene = Scene::new(0);
        for (report, zone) in scene.reports.iter_mut().zip(zones) {
            report.zone = zone.to_owned();
            report.memory_bytes = memory_bytes;
            report.connection_bytes.insert("sessions".into(), 400);
        }
        room(&scene.cluster()).answer
    };
    assert_eq!(answer(["a", "b", "c"], 490), "Yes, also if a zone fails");
    assert_eq!(answer(["a", "b", "c"], 510), "Not if zone a fails: memory runs short");
    assert_eq!(answer(["a", "b", "b"], 100), "Not if zone b fails: shards lose their majority");
}

#[test]
fn a_suspect_replica_is_named_and_leaves_no_room_although_messages_are_in_time() {
    let scene = Scene::new(60);
    let census = scene.census(|node, router| router.store.suspects.extend((node == 2).then_some(0)));
    let cluster = Cluster { census, ..scene.cluster() };
    let Diagnosis { level, headline, reason, alerts, .. } = diagnose(&cluster);
    assert_eq!((level, &*headline), (Level::Degraded, "Replicas on node 2 cannot vote"));
    assert_eq!(reason, "Node 2 has suspect replicas that no leader has cleared yet (shard 0).");
    assert_eq!((&*alerts[0].name, &*alerts[0].place), ("ThrongReplicasMissing", "node 2"));
    assert!(room(&cluster).answer.starts_with("Not if node 1 fails: shards lose their majority; node 2 has"));
}

#[test]
fn there_is_no_room_if_one_node_has_the_accounts_or_the_files() {
    let mut scene = Scene::new(0);
    scene.reports[1].store = Some("a folder".into());
    assert_eq!(room(&scene.cluster()).answer, "Not if node 2 fails: no other node has its store of files");
    scene.reports[0].has_database = true;
    assert_eq!(
        room(&scene.cluster()).answer,
        "Not if node 1 fails: no other node has the database of accounts"
    );
}

#[test]
fn there_is_no_room_if_one_zone_has_all_gateways() {
    let mut scene = Scene::new(0);
    scene.reports[1].connection_bytes.insert("sessions".into(), 1);
    assert_eq!(room(&scene.cluster()).answer, "Not if node 2 fails: no gateway is left");
}

#[test]
fn only_gateways_that_clients_can_find_are_room() {
    let with = |sessions: [u64; 2]| {
        let listed = |(sessions, node): (u64, u8)| GatewayView {
            url: "https://chat.example".into(),
            sessions,
            mark: 100,
            ..gateway_view(node)
        };
        let unlisted = GatewayView { mark: 1_000_000, ..gateway_view(1) };
        let gateways = [unlisted].into_iter().chain(sessions.into_iter().zip([8, 9]).map(listed)).collect();
        let cluster = Cluster { gateways, ..Scene::new(0).cluster() };
        let alerts: Vec<_> = diagnose(&cluster).alerts.into_iter().map(|alert| alert.name).collect();
        format!("{} {alerts:?}", room(&cluster).answer)
    };
    assert_eq!(with([50, 50]), "Yes, also if a node fails; set zones to know more []");
    assert_eq!(with([80, 80]), "Not if node 8 fails: the other gateways lack room []");
    assert!(with([80, 81]).ends_with(r#"lack room ["ThrongGatewaysAlmostFull"]"#));
    assert!(with([100, 100]).starts_with(r#"No: no gateway accepts new clients ["ThrongNoGatewayOpen""#));
}

#[test]
fn gateways_without_any_node_are_down() {
    let mut scene = Scene::new(0).silence(1);
    for report in &mut scene.reports[1..] {
        report.router = None;
        report.unreached_leader = Some(1);
    }
    scene.says(Level::Down, "No gateway reaches all shards", None);
    scene.reports[2].unreached_leader = None;
    assert_eq!(diagnose(&scene.cluster()).level, Level::Unknown);
}

#[test]
fn the_headline_names_the_cause_among_the_components_that_fail() {
    use throng_ops::health::Component::{Clock, Database, Http, Merges, Push, Search};
    let mut scene = Scene::new(10);
    for (count, component) in (1..).zip([Http, Push, Search, Database, Merges, Clock]) {
        scene.reports[1].health.insert(component, Some("a reason".into()));
        let Diagnosis { headline, node, alerts, .. } = diagnose(&scene.cluster());
        assert_eq!((&*headline, node, alerts.len()), (component.headline(), Some(2), count));
    }
}

#[test]
fn a_disk_hides_a_failure_only_if_it_may_be_its_cause() {
    let search = throng_ops::health::Component::Search;
    let mut scene = Scene::new(10);
    scene.reports[1].health.insert(search, Some("a reason".into()));
    scene.reports[1].resources.disk_size_bytes = Some(100);
    for (free, headline) in [(15, search.headline()), (2, "The disk of node 2 is 98 % full")] {
        scene.reports[1].resources.disk_free_bytes = Some(free);
        let found = scene.says(Level::Degraded, headline, None);
        assert_eq!(found.reason.matches("Also:").count(), 1, "{found:?}");
    }
}

#[test]
fn slow_messages_do_not_hide_a_failure() {
    let push = throng_ops::health::Component::Push;
    let [present, past] = [60, 290].map(|seconds| {
        let mut scene = Scene::new(seconds).slow_disk(50..60);
        assert!(!is_degraded(&scene.cluster()));
        scene.reports[0].health.insert(push, Some("a reason".into()));
        assert!(is_degraded(&scene.cluster()));
        scene
    });
    assert!(
        present.says(Level::Slow, "Local sync on node 2", Some(Cause::Disk)).reason.contains(push.headline())
    );
    past.says(Level::Degraded, push.headline(), None);
}

/// The messages that node 2 reads in this second have waited for 3 s.
fn paused(scene: Scene, second: u64) -> Scene {
    let late_timers = |beat: &mut Beat| (beat.timers.seconds, beat.timers.longest_ms) = (3.0, 3e3);
    let beats = second as usize..second as usize + 1;
    scene.delay(second..second + 1, Stage::Decode, 3e3, |sample| sample.gateway == 2).symptom(
        beats,
        2,
        late_timers,
    )
}

#[test]
fn a_pause_is_recorded_as_the_headline_explained_it_even_if_another_incident_follows() {
    let headline = paused(Scene::new(60), 20).says(Level::Slow, "Node 2 was paused", Some(Cause::Paused));
    let later = paused(Scene::new(60), 20).slow_disk(55..60);
    later.says(Level::Slow, "Local sync on node 2", Some(Cause::Disk));
    let found = incidents(&later.cluster());
    let pause = found.iter().find(|incident| incident.headline == headline.headline).expect("recorded");
    assert_eq!((pause.node, pause.cause, &pause.stages), (Some(2), headline.cause, &headline.stages));
    assert_eq!([pause.began_unix_ms, pause.ended_unix_ms].map(|time| (time + 500 - START) / 1_000), [17, 20]);
    assert!(headline.reason.contains("ago") && !pause.reason.contains("ago"), "{pause:?}");
    assert_eq!(incidents(&Scene::new(60).cluster()), []);
}

#[test]
fn a_message_that_a_retry_has_stored_is_not_a_refused_one() {
    let refuse = |beat: &mut Beat| (beat.counts.refused, beat.counts.refused_again) = (60, 500);
    let refused = || Scene::new(60).symptom(50..51, 1, refuse);
    let reason = refused().says(Level::Slow, "Messages are refused", None).reason;
    assert_eq!(reason, "60 of 5460 messages (1.1 %) were refused.");
    let stored = refused().symptom(55..56, 1, |beat| beat.counts.retried = 60);
    assert!(!stored.says(Level::Ok, "Messages arrive in time", None).reason.contains("refused"));
}

#[test]
fn a_full_disk_is_named_instead_of_its_effects_also_afterwards() {
    let refusing = |seconds| {
        let refuse = |beat: &mut Beat| (beat.counts.refused, beat.is_disk_full) = (30, true);
        Scene::new(seconds).symptom(50..60, 1, refuse)
    };
    let mut scene = refusing(60);
    scene.reports[0].is_disk_full = true;
    scene.reports[0].resources.disk_free_bytes = Some(1);
    scene.reports[0].resources.disk_size_bytes = Some(100);
    let found = scene.says(Level::Degraded, "The disk of node 1 is full", Some(Cause::Disk));
    assert!(!found.reason.contains("Also"), "{found:?}");
    scene.reports.truncate(1);
    scene.reports[0].database_outage = Some("the database or disk is full".into());
    scene.says(Level::Down, "The disk of node 1 is full", Some(Cause::Disk));

    refusing(120).says(Level::Slow, "The disk of node 1 was full", Some(Cause::Disk));
    let retried = refusing(70).delay(60..61, Stage::RouterQueue, 9e3, |sample| sample.leader == 1);
    retried.says(Level::Slow, "The disk of node 1 was full", Some(Cause::Disk));
}

#[test]
fn a_later_silence_is_not_the_cause_of_an_earlier_incident() {
    let mut scene = Scene::new(60).slow_disk(20..25);
    scene.silent.push(2);
    let causes: Vec<_> = incidents(&scene.cluster()).iter().map(|it| (it.level, it.cause)).collect();
    assert!(causes.contains(&(Level::Slow, Some(Cause::Disk))), "{causes:?}");
    assert!(!causes.contains(&(Level::Slow, Some(Cause::Silent))), "{causes:?}");
}

#[test]
fn a_record_counts_only_the_messages_of_its_own_time() {
    let scene = paused(Scene::new(60), 20).symptom(45..60, 3, |beat| beat.counts.refused = 30);
    let found = incidents(&scene.cluster());
    let pause = found.iter().find(|incident| incident.cause == Some(Cause::Paused)).expect("recorded");
    assert_eq!((pause.late, pause.refused), (30, 0));
    assert!(pause.reason.starts_with("30 of 5400 messages (0.6 %) took longer"), "{pause:?}");
    let lasting = incidents(&paused(Scene::new(90), 20).slow_disk(50..90).cluster());
    assert_eq!((lasting[0].cause, lasting[0].late), (Some(Cause::Disk), 40 * 30));
}

#[test]
fn a_minority_marks_its_records_and_blames_no_delay_on_the_silence_of_others() {
    let is_chosen = |sample: &Sample| (sample.gateway, sample.leader) == (3, 1);
    let scene = || Scene::new(60).delay(20..21, Stage::Link, 1_500.0, is_chosen).silence(2);
    let records = |scene: Scene| {
        Vec::from_iter(incidents(&scene.cluster()).into_iter().map(|it| (it.level, it.minority)))
    };
    assert!(records(scene()).contains(&(Level::Slow, Vec::new())));
    assert_eq!(records(scene().silence(1)), [(Level::Unknown, vec![3])]);
}

#[test]
fn an_outage_names_the_nodes_that_have_lost_data() {
    let mut scene = Scene::new(60);
    for report in &mut scene.reports {
        report.router.as_mut().expect("a router").shards[0].is_available = false;
    }
    let census = scene.census(|node, router| router.store.suspects.extend((node > 1).then_some(0)));
    let found = incidents(&Cluster { census, ..scene.cluster() });
    let [Incident { level: Level::Down, reason, .. }] = &found[..] else { panic!("{found:?}") };
    assert!(reason.contains("Node 2 has suspect") && reason.contains("Node 3 has suspect"), "{reason}");
}

#[test]
fn a_gateway_that_has_started_during_an_outage_says_down() {
    let mut scene = Scene::new(0);
    scene.reports.truncate(1);
    scene.reports[0].router = None;
    assert_eq!(diagnose(&scene.cluster()).level, Level::Ok);
    scene.reports[0].reaches_no_leader = true;
    scene.says(Level::Down, "No gateway reaches all shards", None);
}

#[test]
fn replicas_that_cannot_vote_have_no_record_next_to_their_cause() {
    let headlines = |scene: &Scene| {
        let census =
            scene.census(|node, router| router.links_up.retain(|other| (node == 3) == (*other == 3)));
        Vec::from_iter(incidents(&Cluster { census, ..scene.cluster() }).into_iter().map(|it| it.headline))
    };
    let mut scene = Scene::new(60);
    assert_eq!(headlines(&scene), ["Replicas on node 3 cannot vote"]);
    scene.reports[2].is_cut_off = true;
    assert_eq!(headlines(&scene), ["Node 3 is cut off"]);
}
