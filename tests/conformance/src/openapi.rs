//! `./x http`: tests the HTTP interface with a real PostgreSQL, and with the requests and the clients that other programs make
//! from the OpenAPI document.

use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::options::Options;
use throng_rig::postgres::Postgres;
use throng_rig::process::{cargo, counted, read_cargo_line, run_within};
use throng_rig::programs::THRONG;
use throng_rig::server::Server;
use throng_rig::tally::Tally;
use throng_rig::{http, python, seed};

/// Exact version, so that failures are caused by our changes.
const PACKAGE: &str = "schemathesis==4.32.5";

/// Rules that every response must keep. The others require that the document describes every rule for input.
const CHECKS: &str = "not_a_server_error,status_code_conformance,content_type_conformance,\
     response_headers_conformance,response_schema_conformance,unsupported_method,ignored_auth";

/// Time limit for all requests, which take about 20 s.
const LONGEST: Duration = Duration::from_secs(300);

/// Time limit for the node to connect to its database.
const CONNECT_MAX: Duration = Duration::from_secs(60);

/// Runs the tests that need PostgreSQL, then requests against a node that uses it. `--seed N`
/// repeats the requests of another run, and `--examples N` sets how many each endpoint gets.
pub fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--seed", "--examples"])?;
    let seed = options.get("--seed", seed::get()?)?;
    let examples = options.get("--examples", 10)?;
    let postgres = Postgres::start()?;
    let mut tally = tests(&postgres, "service")?;
    tally += tests(&postgres, "serve")?;
    tally += requests(&postgres, seed, examples)?;
    tally += crate::generators::run()?;
    Ok(tally)
}

/// Runs the tests of a target that need an empty database, or that start their own servers.
fn tests(postgres: &Postgres, target: &str) -> Result<Tally> {
    let mut tests = cargo();
    tests.args(["test", "--workspace", "--locked", "--test", target, "--", "--ignored", "on_postgresql"]);
    tests.env("THRONG_TEST_POSTGRES_PROGRAMS", postgres.programs());
    for name in ["MOVED", "RESTORED", "BOTS", "PEOPLE", "ACME", "SHOP"] {
        tests.env(format!("THRONG_TEST_{name}"), postgres.database(&format!("{target}_{name}"))?);
    }
    counted(tests.env("THRONG_TEST_POSTGRES", postgres.database(target)?), read_cargo_line)
}

/// Sends valid and invalid requests to every endpoint, and sequences of requests that use ids from earlier responses.
fn requests(postgres: &Postgres, seed: u64, examples: u32) -> Result<Tally> {
    let python = python::environment(&[PACKAGE])?;
    let folder = Folder::new()?;
    let database = postgres.database("requests")?;
    let settings = folder.write("throng.toml", &format!("[accounts]\ndatabase = \"{database}\"\n"))?;
    let mut server = Server::start(&THRONG.build()?, &["--config", &settings])?;
    let address = server.websocket();
    let token = &prepare(&address, &folder)?;

    println!("seed {seed}");
    let mut command = Command::new(python.with_file_name("st"));
    command.args(["--no-color", "run", &format!("http://{address}/v1/openapi.json")]);
    command.args(["--header", &format!("Authorization: Bearer {token}"), "--checks", CHECKS]);
    command.args(["--seed", &seed.to_string(), "--max-examples", &examples.to_string()]);
    // A logout would end the login of the requests that follow.
    command.args(["--exclude-path", "/v1/logout", "--exclude-path", "/v1/me/erase"]);
    // The requests that follow need the group.
    command.args(["--exclude-name", "DELETE /v1/channels/{channel}"]);
    // The node would send notifications to the hosts in the requests.
    command.args(["--exclude-path", "/v1/devices/self/push"]);
    // A busy machine must not fail the run.
    command.args(["--suppress-health-check", "all", "--request-timeout", "60"]);
    command.args(["--generation-database", "none"]);
    let hooks = "import schemathesis\nschemathesis.serializer.alias('application/offset+octet-stream', 'application/octet-stream')\n";
    command.env("SCHEMATHESIS_HOOKS", folder.write("hooks.py", hooks)?); // it does not know the content type of tus
    // It writes reports to its directory.
    let mut tally = Tally::one(run_within(command.current_dir(&*folder), LONGEST)?.success());
    let is_logged_in = ask(&address, "GET", "/v1/me", token, None)?["name"] == "alice";
    if !is_logged_in || !server.process.is_running() {
        println!("the login of the requests has ended, or the server has");
    }
    tally += Tally::one(is_logged_in && server.process.is_running());
    Ok(tally)
}

/// Creates a user with a group and a message in it, and returns the user's token. The settings in `folder` make
/// requests use this group, because requests with random ids would test little.
fn prepare(address: &str, folder: &Path) -> Result<String> {
    let text =
        |value: &Value| value.as_str().map(str::to_owned).with_context(|| format!("not a text: {value}"));
    let sign_up = |name: &str| {
        let account = json!({"name": name, "password": "correct horse battery staple"});
        let deadline = Instant::now() + CONNECT_MAX;
        loop {
            let reply = ask(address, "POST", "/v1/accounts", "", Some(&account))?;
            if reply["status"] != 503 || Instant::now() > deadline {
                return anyhow::Ok(reply);
            }
            thread::sleep(Duration::from_millis(100)); // the node is still connecting to the database
        }
    };
    let own = sign_up("alice")?;
    let other = sign_up("carol")?;
    let token = text(&own["access_token"])?;
    let user = text(&other["profile"]["id"])?;
    let group =
        ask(address, "POST", "/v1/channels", &token, Some(&json!({"class": "group", "members": [user]})))?;
    let channel = text(&group["id"])?;
    let path = format!("/v1/channels/{channel}/messages");
    let seq = &ask(address, "POST", &path, &token, Some(&json!({"text": "hello"})))?["seq"];
    let settings = format!("[parameters]\n\"path.channel\" = \"{channel}\"\n\"path.user\" = \"{user}\"\n");
    // Each poll would otherwise wait for up to 25 s.
    let settings = format!("{settings}\"path.seq\" = {seq}\n\"query.wait\" = 0\n");
    file::write(folder.join("schemathesis.toml"), settings)?;
    Ok(token)
}

/// Sends a request and returns the JSON of the response.
fn ask(address: &str, method: &str, path: &str, token: &str, body: Option<&Value>) -> Result<Value> {
    http::Client::new(address).ask(method, path, token, body)?.json()
}
