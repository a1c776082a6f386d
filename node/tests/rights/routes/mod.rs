//! The matrix of all HTTP routes, with files, copies, photos, threads, invitation links and deletion. The tables are in
//! `group.txt` and `direct.txt`.

mod stage;

use serde_json::{Value, json};

pub(crate) use self::stage::photo;
use self::stage::{Caller, EARLY, RECENT, Stage};
use crate::rig::wait;

const GROUP: &str = include_str!("group.txt");
const DIRECT: &str = include_str!("direct.txt");

/// Returns the cells and the request of each row. The cells of the first name the callers.
fn rows(table: &str) -> impl Iterator<Item = (Vec<&str>, &str)> {
    let lines = table.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let halves = lines.map(|line| line.split_once(" | ").expect("cells and a request"));
    halves.map(|(cells, request)| (cells.split_whitespace().collect(), request))
}

/// Returns a name whose replacement by a missing thing must not change the answer, and the texts that a caller must never get.
fn hidden_from(caller: &str) -> (Option<(&'static str, &'static str)>, &'static [&'static str]) {
    match caller {
        "ended" | "foreign" | "stranger" => (Some(("{channel}", "{missing}")), &[EARLY, RECENT]),
        "banned" | "former" => (Some(("{recent}", "999999")), &[RECENT]),
        "late" => (Some(("{early}", "999999")), &[EARLY]),
        _ => (None, &[]),
    }
}

/// Carries out one case, and returns what is wrong with its answer.
fn check(stage: &Stage, caller: &Caller, request: &str, expected: &str) -> Option<String> {
    let found = stage.ask(caller, request);
    let (replacement, secrets) = hidden_from(caller.name);
    let (status, body) = &found;
    // Many refused tokens would make the server delay its answers.
    let twin = replacement.filter(|(hidden, _)| request.contains(hidden) && *status != 401);
    let twin = twin.map(|(hidden, missing)| stage.ask(caller, &request.replace(hidden, missing)));
    let fault = if status.to_string() != expected {
        format!("not {expected}")
    } else if secrets.iter().any(|secret| body.contains(secret)) {
        "which is secret".to_owned()
    } else {
        format!("but for one that does not exist {:?}", twin.filter(|twin| *twin != found)?)
    };
    Some(format!("{}: {request}: {status} {body}, {fault}", caller.name))
}

fn check_table(stage: &Stage, table: &str) {
    let mut rows = rows(table);
    let mut wrong = Vec::new();
    let (names, _) = rows.next().expect("a heading");
    for (cells, request) in rows {
        assert_eq!(cells.len(), names.len(), "{request}");
        let cases = names.iter().zip(cells).filter(|(_, cell)| *cell != ".");
        wrong.extend(cases.filter_map(|(name, cell)| check(stage, stage.caller(name), request, cell)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Whether a request of a table has this method and fits a path of the OpenAPI document.
pub(crate) fn fits(request: &str, method: &str, template: &str) -> bool {
    let mut words = request.split([' ', '?']);
    let used = words.next().expect("a method");
    let path = words.next().expect("a path");
    used.eq_ignore_ascii_case(method)
        && path.split('/').count() == template.split('/').count()
        && path.split('/').zip(template.split('/')).all(|(part, form)| part == form || form.starts_with('{'))
}

/// Returns the routes of the OpenAPI document that need a token and have no row.
fn routes_without_row(stage: &Stage) -> Vec<String> {
    let document = stage.succeed("owner", "GET /v1/openapi.json");
    let mut missing = Vec::new();
    for (path, methods) in document["paths"].as_object().expect("paths") {
        for (method, operation) in methods.as_object().expect("methods") {
            let ways = operation["security"].as_array();
            let needs_token = ways.is_some_and(|ways| !ways.contains(&json!({})));
            let is_elsewhere = path.starts_with("/v1/admin/"); // people/matrix.rs
            if needs_token
                && !is_elsewhere
                && !rows(GROUP).skip(1).any(|(_, request)| fits(request, method, path))
            {
                missing.push(format!("{method} {path}"));
            }
        }
    }
    missing
}

#[test]
fn every_route_gives_each_caller_only_what_it_may_have_of_a_group() {
    let stage = Stage::group("group");
    assert_eq!(routes_without_row(&stage), [""; 0], "these routes need a row in group.txt");
    check_table(&stage, GROUP);
}

#[test]
fn a_listed_channel_shows_strangers_of_its_tenant_its_name_and_nothing_else() {
    let stage = Stage::group("open");
    stage.succeed("owner", r#"PATCH /v1/channels/{channel} {"name": "Chess", "listed": true}"#);
    let found = |name: &str| -> Value { stage.succeed(name, "GET /v1/directory?q=chess")["groups"].take() };
    wait("the channel is listed", || (found("stranger")[0]["name"] == "Chess").then_some(()));
    assert_eq!(found("foreign"), json!([]));
    check_table(&stage, GROUP);
}

#[test]
fn a_blocked_person_can_put_no_file_and_no_reply_into_a_direct_channel() {
    check_table(&Stage::direct(), DIRECT);
}
