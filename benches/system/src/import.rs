//! `./x bench import`: imports generated exports of Slack into a node with default settings, while another person keeps sending.

use std::path::Path;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::options::Options;
use throng_rig::process::{self, Process};
use throng_rig::programs::{THRONG, is_release};
use throng_rig::server::Server;
use throng_rig::table::{grouped, markdown};
use throng_rig::tally::Tally;
use throng_rig::{http, results};

const CHATS: u64 = 1_000;
const PEOPLE: u64 = 200;
const MEMBERS: u64 = 20;

/// Messages of a chat on one day, and so in one file.
const PER_DAY: u64 = 50;

/// The other person sends at these intervals.
const SEND_EVERY: Duration = Duration::from_millis(50);

const SECONDS_MAX: f64 = 300.0;
const GROWTH_MAX: f64 = 12.0;
const MEMORY_MB_MAX: f64 = 500.0;
const P99_MS_MAX: f64 = 250.0;

struct Measured {
    messages: u64,
    seconds: f64,
    memory_mb: f64,
    p99_ms: f64,
}

/// Imports a tenth of `--messages`, and then all of them. Passes if the targets are met.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let messages = Options::read(args, &["--messages"])?.get("--messages", 1_000_000_u64)?;
    let throng = THRONG.build()?;
    let all = [measure(&throng, messages / 10)?, measure(&throng, messages)?];
    let row = |it: &Measured| {
        vec![
            grouped(it.messages as f64),
            format!("{:.1}", it.seconds),
            format!("{:.0}", it.memory_mb),
            format!("{:.0}", it.p99_ms),
        ]
    };
    let head = ["Messages", "Seconds", "Memory of the command, MB", "p99 of another person, ms"];
    println!("{}", markdown(&head, &Vec::from_iter(all.iter().map(row))));
    if is_release() {
        let result = |it: &Measured| json!({"messages": it.messages, "seconds": it.seconds, "memory_mb": it.memory_mb, "p99_ms": it.p99_ms});
        results::write("import", all.iter().map(result).collect())?;
    }
    let is_light = all.iter().all(|it| it.memory_mb < MEMORY_MB_MAX && it.p99_ms < P99_MS_MAX);
    Ok(Tally::one(is_light && all[1].seconds <= SECONDS_MAX.min(GROWTH_MAX * all[0].seconds)))
}

fn measure(throng: &Path, messages: u64) -> Result<Measured> {
    let export = Folder::new()?;
    generate(&export, messages)?;
    // The kernel would otherwise write these files during the measurement, and delay the node's syncs.
    process::run(&mut Command::new("sync"))?;
    let server = Server::start(throng, &[])?;
    http::settle(server.ready.ops)?;
    let mut client = http::Client::new(server.websocket());
    let login = json!({"name": "other", "password": "correct horse battery staple"});
    let login: Value = client.ask("POST", "/v1/accounts", "", Some(&login))?.json()?;
    let token = login["access_token"].as_str().context("no token")?;
    let chat: Value = client.ask("POST", "/v1/channels", token, Some(&json!({"class": "group"})))?.json()?;
    let path = format!("/v1/channels/{}/messages", chat["id"].as_str().context("no chat")?);
    let began = Instant::now();
    let mut import = Process::start(server.command(throng, &["import"]).arg(&*export))?;
    let mut latencies = Vec::new();
    let mut memory_mb = 0.0;
    while import.is_running() {
        // A send that is late because of the one before it counts from when it was due.
        let due = began + SEND_EVERY * latencies.len() as u32;
        sleep(due.saturating_duration_since(Instant::now()));
        let sent = client.ask("POST", &path, token, Some(&json!({"text": "Is anyone there?"})))?;
        ensure!(sent.status == 201, "a send was refused: {}", sent.body);
        latencies.push(due.elapsed().as_secs_f64() * 1e3);
        memory_mb = peak_mb(import.id()).unwrap_or(memory_mb);
    }
    let seconds = began.elapsed().as_secs_f64();
    ensure!(import.wait()?.success(), "the import has failed");
    latencies.sort_by(f64::total_cmp);
    Ok(Measured { messages, seconds, memory_mb, p99_ms: latencies[latencies.len() * 99 / 100] })
}

fn peak_mb(pid: u32) -> Option<f64> {
    let status = file::read(format!("/proc/{pid}/status")).ok()?;
    let kilobytes = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?.split_whitespace().next()?;
    Some(kilobytes.parse::<f64>().ok()? * 1_024.0 / 1e6)
}

fn generate(export: &Path, messages: u64) -> Result<()> {
    let person = |number| json!({"id": format!("U{number}"), "name": format!("person{number}"), "profile": {"email": format!("{number}@example.org")}});
    file::write(export.join("users.json"), Value::from_iter((0..PEOPLE).map(person)).to_string())?;
    let members = |chat| Value::from_iter((0..MEMBERS).map(|number| member(chat, number)));
    let channel =
        |chat| json!({"id": format!("C{chat}"), "name": format!("chat-{chat}"), "members": members(chat)});
    file::write(export.join("channels.json"), Value::from_iter((0..CHATS).map(channel)).to_string())?;
    for chat in 0..CHATS {
        let folder = file::create_dir(export.join(format!("chat-{chat}")))?;
        for (day, numbers) in Vec::from_iter(0..messages / CHATS).chunks(PER_DAY as usize).enumerate() {
            let name = format!("{}-{:02}-{:02}.json", 2016 + day / 336, day / 28 % 12 + 1, day % 28 + 1);
            file::write(
                folder.join(name),
                Value::from_iter(numbers.iter().map(|number| message(chat, *number))).to_string(),
            )?;
        }
    }
    Ok(())
}

fn member(chat: u64, number: u64) -> String {
    format!("U{}", (chat * 7 + number % MEMBERS) % PEOPLE)
}

/// Of ten messages, one is a reply, one has two reactions, and one has a mention.
fn message(chat: u64, number: u64) -> Value {
    let ts = |number: u64| format!("{}.{chat:06}", 1_452_772_800 + number * 86_400 / PER_DAY);
    let text = format!(
        "Build {} of *release {number}* is ready for a review, see <https://example.org/{chat}>",
        number * 7_919 + chat
    );
    let mut message =
        json!({"type": "message", "user": member(chat, number), "ts": ts(number), "text": text});
    match number % 10 {
        3 => message["thread_ts"] = ts(number - 3).into(),
        5 => {
            message["reactions"] =
                json!([{"name": "+1", "users": [member(chat, 1), member(chat, 2)], "count": 2}])
        }
        7 => {
            message["text"] =
                format!("<@{}> could you take number {number}?", member(chat, number + 1)).into()
        }
        _ => {}
    }
    message
}
