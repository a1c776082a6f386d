//! Plans for phones, and what a plan reports about its limits and its claim.

use serde_json::{Value, json};
use throng_rig::file::Folder;

use super::{CLAIM, Process, assert_contains, end};

/// Runs `plan` for two million users, in a directory that has this claim.
fn run(claim: &str, options: &str) -> (i32, String) {
    let dir = Folder::new().expect("a directory");
    let claim = dir.write("claim.toml", claim).expect("written");
    let words = ["plan", "--users", "2M", "--from", &claim].into_iter().chain(options.split_whitespace());
    end(&mut Process::loadgen(&Vec::from_iter(words)))
}

fn plan(claim: &str, options: &str) -> Value {
    let (exit, text) = run(claim, &format!("{options} --json"));
    assert_eq!(exit, 0, "{text}");
    serde_json::from_str(&text).expect("only JSON")
}

/// A claim whose low rate is not the limit of its cluster, so that three large nodes are enough.
fn unsaturated() -> String {
    CLAIM.replace(r#""cluster""#, r#""generator""#)
}

fn figure(plan: &Value, name: &str) -> f64 {
    plan[name].as_f64().expect("a number")
}

#[test]
fn tls_and_quic_need_more_cpu_time_and_memory_in_proportion_to_their_shares() {
    let options = ["", "--transport wss", "--transport quic=7,wss=3", "--transport quic"];
    let plans = options.map(|options| plan(CLAIM, options));
    assert_eq!(plans[0]["transports"], json!({ "ws": 1.0 }), "those of the claim");
    assert_eq!(plans[2]["transports"], json!({ "quic": 0.7, "wss": 0.3 }));
    let [ws, wss, mix, quic] = plans.each_ref().map(|plan| figure(plan, "session_memory_bytes"));
    assert!(ws < wss && wss < quic && (mix - 0.7 * quic - 0.3 * wss).abs() < 2.0, "{ws} {wss} {mix} {quic}");
    let [ws, wss, mix, quic] = plans.each_ref().map(|plan| figure(plan, "cpu_cores"));
    assert!(ws < mix && wss < mix && mix < quic, "{ws} {wss} {mix} {quic}");

    assert_contains(&run(CLAIM, "--transport sse").1, &["a session over sse were not measured"]);
    for (options, words) in [("--transport pigeon", "pigeon"), ("--session-life 0s", "above zero")] {
        let (exit, text) = run(CLAIM, options);
        assert!(exit == 1 && text.contains(words), "{text}");
    }
}

#[test]
fn a_plan_takes_transports_and_churn_from_the_profile_unless_options_name_them() {
    let by_profile = plan(CLAIM, "--profile phones");
    assert_eq!(by_profile["transports"], json!({ "quic": 0.7, "wss": 0.3 }));
    let by_options = plan(CLAIM, "--profile phones --session-life 1m");
    assert_eq!(
        [&by_profile, &by_options].map(|it| figure(it, "connects_per_second").round()),
        [2_000.0, 4_000.0]
    );
    assert!(figure(&by_options, "cpu_cores") > figure(&by_profile, "cpu_cores"));
    assert_eq!(plan(CLAIM, "--profile phones --transport ws")["transports"], json!({ "ws": 1.0 }));

    let mixed = CLAIM.replace(r#"["ws"]"#, r#"["quic", "quic", "wss", "quic"]"#);
    assert_eq!(plan(&mixed, "--profile messenger")["transports"], json!({ "quic": 0.75, "wss": 0.25 }));
    assert_eq!(figure(&plan(CLAIM, ""), "connects_per_second"), 0.0);
}

#[test]
fn heartbeats_grow_rarer_on_full_gateways_unless_their_interval_is_fixed() {
    let rate = |options| figure(&plan(&unsaturated(), options), "heartbeats_per_second").round();
    assert_eq!(rate("--heartbeat-ms 5000"), 60_000.0, "240,000 sessions send every 4 s");
    assert_eq!(rate("--cores 64 --session-life 1h"), 12_000.0, "three nodes give all of them 25 s");
}

#[test]
fn a_loop_below_saturation_takes_the_cpu_time_of_the_trials_at_its_load() {
    // At 40,000 a second, six loops used 8 cores. At a quarter of that, they used 5 instead of 2.
    let trial = "trials = [{ purpose = 'claim', rate = 10000, verdict = 'met', acked_per_second = 10000.0, \
        cpu_seconds_per_message = 0.0005 }]";
    let without = CLAIM.replace("messages_per_second = 250", "messages_per_second = 40000");
    let with = without.replace("trials = []", trial);
    let more =
        |options| figure(&plan(&with, options), "cpu_cores") - figure(&plan(&without, options), "cpu_cores");
    let busy = figure(&plan(&without, "--no-search --cores 6 --retention 1d"), "cpu_cores");
    assert!(more("--no-search --cores 6 --retention 1d") > busy / 2.0);
    assert_contains(&run(&with, "").1, &["small batches"]);
    assert_contains(&run(&without, "").1, &["no CPU times below saturation"]);

    let (exit, text) = run(&with.replace("0.0005", "nan"), "");
    assert!(exit == 1 && text.contains("trials.cpu_seconds_per_message"), "{text}");
}

#[test]
fn a_node_of_16_cores_has_six_loops_and_sends_presence_once_to_each_process() {
    let (exit, text) = end(&mut Process::loadgen(&["plan", "--users", "50M", "--cores", "16", "--json"]));
    assert_eq!(exit, 0, "{text}");
    assert_contains(&text, &["max(6 router loops"]);
    let plan: Value = serde_json::from_str(&text).expect("only JSON");
    let limits = plan["limits"].as_array().expect("a list");
    let presence = limits.iter().find(|limit| limit["name"] == "presence per node").expect("shown");
    assert_eq!(
        figure(presence, "need").round(),
        10_000.0,
        "100,000 messages a second cause a tenth as many changes"
    );
}

#[test]
fn sessions_cost_more_on_the_processor_of_a_slower_claim() {
    let factor = |claim: &str| {
        let (_, text) = run(claim, "");
        let line = text.lines().find(|line| line.starts_with("heartbeats ")).expect("shown");
        line.rsplit("× ").next().and_then(|it| it.split(' ').next()?.parse::<f64>().ok()).expect("a factor")
    };
    let faster = CLAIM.replace("0.0002", "0.0001");
    assert!((factor(CLAIM) / factor(&faster) - 2.0).abs() < 0.05);
    assert_eq!(factor(&unsaturated()), 1.0);
}

#[test]
fn the_first_line_names_an_exceeded_limit_and_what_helps() {
    let claim = unsaturated();
    let large = "--cores 64 --retention 3y";
    let (exit, text) = run(&claim, large);
    assert_eq!(exit, 0, "{text}");
    let first = text.lines().next().expect("a line");
    assert_contains(first, &["Limit exceeded: weekly scrub", "scrub.mb_per_second", "--disk"]);
    assert_eq!(plan(&claim, large)["exceeds_a_limit"], true);

    let smaller = format!("{large} --disk 8TB");
    assert!(!run(&claim, &smaller).1.contains("exceeded"));
    assert_eq!(plan(&claim, &smaller)["exceeds_a_limit"], false);
}

#[test]
fn a_plan_repeats_why_any_of_its_claims_is_unfit() {
    let dir = Folder::new().expect("a directory");
    let unfit = CLAIM.replace("0.0002", "0.0001").replace("seed = 1", "seed = 1\nunfit = ['it was raining']");
    let other = dir.write("other.toml", &unfit).expect("written");
    let file = dir.write("plan.json", "").expect("written");
    let (_, text) = run(CLAIM, &format!("{other} --json {file}"));
    let reason = format!("{other} is unfit to plan with: it was raining");
    assert_contains(&String::from_iter(text.lines().take(2)), &["Do not rely on this plan", &reason]);
    assert_eq!(throng_rig::file::json::<Value>(&file).expect("JSON")["unfit"], json!([reason]));
    assert!(!run(CLAIM, "").1.contains("unfit"));
}
