//! Gives the OpenAPI document to a validator and to two generators, and runs the backend of `docs/use/backend.md` with each client
//! that they make. The backends are in `tests/conformance/generated`.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, ensure};
use throng_rig::file::{self, Folder};
use throng_rig::process::{output_of, run as run_to_end, run_within};
use throng_rig::programs::THRONG;
use throng_rig::server::Server;
use throng_rig::tally::Tally;
use throng_rig::{http, npm, python};

/// Exact versions, so that failures are caused by our changes.
const PYTHON: [&str; 2] = ["openapi-spec-validator==0.9.0", "openapi-python-client==0.29.1"];
const OPENAPI_TYPESCRIPT: &str = "openapi-typescript@7.13.0";
const OPENAPI_FETCH: &str = "openapi-fetch@0.17.0";

const BACKENDS: &str = "tests/conformance/generated";

/// Time limit of a backend, which takes about a second.
const LONGEST: Duration = Duration::from_secs(120);

pub(crate) fn run() -> Result<Tally> {
    let throng = THRONG.build()?;
    let server = Server::start(&throng, &[])?;
    let folder = Folder::new()?;
    let document = http::Client::new(server.websocket()).ask("GET", "/v1/openapi.json", "", None)?.body;
    folder.write("openapi.json", &document)?;
    let mut tally = Tally::default();
    for (tenant, generate) in [("7", in_python as fn(&Path) -> Result<Command>), ("8", in_typescript)] {
        let mut token = Command::new(&throng);
        token.args(["token", "--service", "shop", "--tenant", tenant, "--data-dir"]).arg(&server.data);
        let token = output_of(&mut token)?;
        let mut backend = generate(&folder)?;
        backend.args([&format!("http://{}", server.websocket()), token.trim()]);
        tally += Tally::one(run_within(backend.current_dir(&*folder), LONGEST)?.success());
    }
    Ok(tally)
}

/// Validates the document, makes a client, and returns the command of its backend.
fn in_python(folder: &Path) -> Result<Command> {
    let python = python::environment(&PYTHON)?;
    let tool = |name| {
        let mut command = Command::new(python.with_file_name(name));
        command.current_dir(folder);
        command
    };
    run_to_end(tool("openapi-spec-validator").arg("openapi.json"))?;
    // Without a hook, it does not look for a formatter.
    let settings = "post_hooks: []\ncontent_type_overrides:\n  application/offset+octet-stream: application/octet-stream\n";
    file::write(folder.join("generator.yml"), settings)?;
    let mut generate = tool("openapi-python-client");
    generate.args(["generate", "--path", "openapi.json", "--config", "generator.yml", "--meta", "none"]);
    run_to_end(generate.args(["--output-path", "throng_client", "--fail-on-warning"]))?;
    // It overwrites an operation with another of the same name, without a warning.
    let made = file::tree(&folder.join("throng_client/api"))?;
    let made = made.iter().filter(|path| path.is_file() && !path.ends_with("__init__.py")).count();
    let document: serde_json::Value = file::json(folder.join("openapi.json"))?;
    let routes = document["paths"].as_object().into_iter().flat_map(|paths| paths.values());
    let operations: usize = routes.filter_map(|methods| Some(methods.as_object()?.len())).sum();
    ensure!(made == operations, "the Python client has {made} of {operations} operations");
    fs::copy(Path::new(BACKENDS).join("backend.py"), folder.join("backend.py"))?;
    let mut backend = Command::new(python);
    backend.arg("backend.py");
    Ok(backend)
}

/// Makes the types, compiles the backend with them, and returns its command.
fn in_typescript(folder: &Path) -> Result<Command> {
    let tools = npm::modules(OPENAPI_TYPESCRIPT)?.join(".bin"); // with the TypeScript that it asks for
    symlink(npm::modules(OPENAPI_FETCH)?, folder.join("node_modules"))?;
    fs::copy(Path::new(BACKENDS).join("backend.mts"), folder.join("backend.mts"))?;
    let mut generate = Command::new(tools.join("openapi-typescript"));
    run_to_end(generate.args(["openapi.json", "--output", "throng.mts"]).current_dir(folder))?;
    let mut compile = Command::new(tools.join("tsc"));
    compile.args(["--strict", "--module", "nodenext", "--target", "es2022", "backend.mts"]);
    run_to_end(compile.current_dir(folder))?;
    let mut backend = Command::new("node");
    backend.arg("backend.mjs");
    Ok(backend)
}
