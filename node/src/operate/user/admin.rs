//! The commands of `throng user` that are requests below `/v1/admin`, as on the app's page.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use throng_observability::calendar::{end_of_day, timestamp};
use throng_ops::users::UserOrder;
use throng_runtime::{errln, outln, unix_millis};

use super::{leavers, send};
use crate::cli::ClusterOpsArgs;
use crate::cli::user::{AccountArgs, AdminCommand, InviteArgs, RetentionArgs};
use crate::duration::milliseconds;
use crate::error::Failure;

/// How often the state of an erasure is asked for.
const ERASURE_POLL: Duration = Duration::from_secs(2);

/// How long these requests may fail.
const OUTAGE_MAX: Duration = Duration::from_mins(1);

pub(super) fn run(command: AdminCommand) -> Result<(), Failure> {
    match command {
        AdminCommand::List { after, limit, node } => list(&node, after, limit)?,
        AdminCommand::Show(account) => outln!("{:#}", account.ask("GET", "", json!({}))?),
        AdminCommand::Disable { account, end_programs } => leavers::disable(&account, end_programs)?,
        AdminCommand::Belongings(account) => leavers::list_belongings(&account)?,
        AdminCommand::HandOver(args) => leavers::hand_over(&args)?,
        AdminCommand::Scim { new_token, off, node } => leavers::scim(&node, new_token, off)?,
        AdminCommand::Enable(account) => account.change(json!({"disabled": false}), "can log in")?,
        AdminCommand::Role { account, role } => {
            account.change(json!({"role": role}), &format!("has the role {role}"))?
        }
        AdminCommand::Guest { account, until } => guest(&account, until.as_deref())?,
        AdminCommand::Colleague(account) => account.change(json!({"guest": false}), "is a colleague")?,
        AdminCommand::Reset(account) => print_link(&account.ask("POST", "/reset", json!({}))?),
        AdminCommand::Link(account) => print_link(&account.ask("POST", "/oidc", json!({}))?),
        AdminCommand::Address { account, address } => {
            account.ask("PUT", "/address", json!({"address": (address != "none").then_some(&address)}))?;
            outln!("the address of {} is {address}", account.name);
        }
        AdminCommand::Mail { test, unclaimed, node } => mail(&node, test, unclaimed)?,
        AdminCommand::Rename { account, new_name } => {
            account.change(json!({"name": new_name}), &format!("has the name {}", new_name.to_lowercase()))?
        }
        AdminCommand::RemoveSecondFactor(account) => {
            account.change(json!({"remove_second_factor": true}), "has no second factor")?
        }
        AdminCommand::EndPrograms(account) => {
            account.change(json!({"end_programs": true}), "has no keys of bots and no incoming webhooks")?
        }
        AdminCommand::Export(account) => print_link(&account.ask("POST", "/export", json!({}))?),
        AdminCommand::Erase { account, .. } => erase(account)?,
        AdminCommand::Invite(InviteArgs { note, mail, uses, expires, role, node }) => {
            let mut new = json!({"note": note, "uses": uses, "expires_in": seconds(&expires)?, "role": role});
            if let Some(address) = mail {
                new["address"] = address.into(); // older nodes refuse the field
            }
            print_link(&ask(&node, "POST", "invitations", new)?);
        }
        AdminCommand::Invitations { withdraw, node } => {
            withdraw
                .map(|id| ask(&node, "DELETE", &format!("invitations/{}", encoded(&id)), json!({})))
                .transpose()?;
            invitations(&get(&node, "invitations")?);
        }
        AdminCommand::SignUp { who, node } => {
            who.map(|who| ask(&node, "PUT", "sign-up", json!({"sign_up": who}))).transpose()?;
            outln!("sign-up: {}", text(&get(&node, "invitations")?["sign_up"]));
        }
        AdminCommand::LinkPreviews { state, node } => link_previews(&node, state.as_deref())?,
        AdminCommand::MeetingUrl { url, node } => meeting_url(&node, url.as_deref())?,
        AdminCommand::Reports { close: Some(id), delete, node } => {
            ask(&node, "POST", &format!("reports/{}/close", encoded(&id)), json!({"delete": delete}))?;
            outln!("the report is closed");
        }
        AdminCommand::Reports { node, .. } => print_all(&node, "reports", "reports", report)?,
        AdminCommand::Log(node) => print_all(&node, "log", "entries", entry)?,
        AdminCommand::Grant { to, factor, tenant, node } => {
            to.map(|to| ask(&node, "PUT", "grants", json!({"to": to, "factor": factor, "tenant": tenant})))
                .transpose()?;
            outln!("TENANT FACTOR TO");
            for grant in items(&get(&node, "grants")?["grants"]) {
                let [tenant, factor, to] = ["tenant", "factor", "to"].map(|field| text(&grant[field]));
                outln!("{tenant:>6} {factor:>6} {to}");
            }
        }
        AdminCommand::Storage(node) => outln!("{:#}", get(&node, "storage")?),
        AdminCommand::Retention(args) => retention(&args)?,
    }
    Ok(())
}

pub(super) fn ask(node: &ClusterOpsArgs, method: &str, path: &str, body: Value) -> Result<Value, Failure> {
    let answer = send(node, &UserOrder::Admin { method: method.to_owned(), path: path.to_owned(), body })?;
    Ok(serde_json::from_str(&answer).unwrap_or_default()) // many answers are empty
}

fn get(node: &ClusterOpsArgs, path: &str) -> Result<Value, Failure> {
    ask(node, "GET", path, json!({}))
}

impl AccountArgs {
    pub(super) fn ask(&self, method: &str, rest: &str, body: Value) -> Result<Value, Failure> {
        ask(&self.node, method, &format!("people/{}{rest}", encoded(&self.name)), body)
    }

    pub(super) fn change(&self, change: Value, result: &str) -> Result<(), Failure> {
        self.ask("PATCH", "", change)?;
        outln!("{} {result}", self.name);
        Ok(())
    }
}

fn guest(account: &AccountArgs, until: Option<&str>) -> Result<(), Failure> {
    let until_ms = until.map(end_date).transpose()?;
    let end = until_ms.map_or("without an end date".into(), |ms| format!("until {}", timestamp(ms)));
    account.change(json!({"guest": true, "guest_until": until_ms.unwrap_or(0)}), &format!("is a guest {end}"))
}

/// Returns the end of a day, or of a time from now, in Unix milliseconds.
fn end_date(text: &str) -> Result<u64, Failure> {
    let after_time = milliseconds(text).map(|ms| unix_millis().saturating_add(ms));
    after_time.or_else(|| end_of_day(text)).ok_or_else(|| {
        Failure::Config(format!("{text:?} is neither a date such as 2030-03-31 nor a time such as 90d"))
    })
}

fn list(node: &ClusterOpsArgs, after: Option<String>, limit: u32) -> Result<(), Failure> {
    let mut last = after.unwrap_or_default().to_lowercase();
    let mut left = limit;
    let mut page = get(node, &format!("people?cursor={}", encoded(&last)))?;
    outln!("{:<20} {:<32} {:<10} {:<9} DEVICES {:<9} DISPLAY NAME", "NAME", "ID", "CREATED", "STATE", "ROLE");
    loop {
        for person in items(&page["people"]) {
            let [name, id, shown] =
                ["name", "id", "display_name"].map(|field| text(&person["profile"][field]));
            let [state, devices, role] = ["state", "devices", "role"].map(|field| text(&person[field]));
            let state = if state == "enabled" && person["unclaimed"] == true { "unclaimed" } else { &state };
            let role = if person["profile"]["guest"] == true { "guest" } else { &role };
            if name == last {
                continue;
            }
            if left == 0 {
                errln!("there are more; continue with --after {last}");
                return Ok(());
            }
            outln!(
                "{name:<20} {id} {:.10} {state:<9} {devices:>7} {role:<9} {shown}",
                time(&person["created"])
            );
            last = name;
            left -= 1;
        }
        let Some(next) = page["next"].as_str() else { return Ok(()) };
        page = get(node, &format!("people?cursor={next}"))?;
    }
}

fn mail(node: &ClusterOpsArgs, test: Option<String>, unclaimed: bool) -> Result<(), Failure> {
    if let Some(address) = test {
        ask(node, "POST", "mail/test", json!({"address": address}))?;
        outln!("the mail server has accepted a mail to {address}");
        return Ok(());
    }
    if unclaimed {
        outln!("newly queued: {}", ask(node, "POST", "mail/claims", json!({}))?["queued"]);
    }
    let state = get(node, "mail")?;
    outln!("mail server: {}", state["server"].as_str().unwrap_or("none"));
    if let Some(failure) = state["failure"].as_str() {
        outln!("failure: {failure}");
    }
    outln!("waiting mails: {}", state["waiting"]);
    outln!("unclaimed accounts with an address: {}", state["unclaimed_with_address"]);
    outln!("unclaimed accounts without one: {}", state["unclaimed_without_address"]);
    Ok(())
}

fn link_previews(node: &ClusterOpsArgs, state: Option<&str>) -> Result<(), Failure> {
    let features = match state {
        Some(state) => ask(node, "PATCH", "features", json!({"link_previews": state == "on"}))?,
        None => get(node, "features")?,
    };
    outln!("link previews: {}", if features["link_previews"] == true { "on" } else { "off" });
    Ok(())
}

fn meeting_url(node: &ClusterOpsArgs, url: Option<&str>) -> Result<(), Failure> {
    let features = match url.map(|url| if url == "none" { "" } else { url }) {
        Some(url) => ask(node, "PATCH", "features", json!({"meeting_url": url}))?,
        None => get(node, "features")?,
    };
    let url = features["meeting_url"].as_str().filter(|url| !url.is_empty());
    outln!("meeting address: {}", url.unwrap_or("none"));
    Ok(())
}

fn erase(account: AccountArgs) -> Result<(), Failure> {
    let mut person = account.ask("POST", "/erase", json!({}))?;
    let account = AccountArgs { name: text(&person["profile"]["id"]), ..account };
    errln!(
        "erasing; the server goes on if you stop this command, and `throng user show {}` has the state",
        account.name
    );
    let mut answered = Instant::now();
    while person["state"] != "erased" {
        std::thread::sleep(ERASURE_POLL);
        match account.ask("GET", "", json!({})) {
            Ok(answer) => (person, answered) = (answer, Instant::now()),
            Err(failure) if answered.elapsed() > OUTAGE_MAX => return Err(failure),
            Err(_) => {}
        }
    }
    outln!("{} is erased", account.name);
    items(&person["held"])
        .iter()
        .for_each(|channel| outln!("a legal hold keeps its messages in {}", text(channel)));
    Ok(())
}

fn retention(RetentionArgs { keep, channel, tenant, node }: &RetentionArgs) -> Result<(), Failure> {
    if let Some(keep) = keep {
        let max_age = (keep != "all").then(|| seconds(keep)).transpose()?;
        let channel = channel.map(|id| id.to_string());
        ask(
            node,
            "PUT",
            "retention",
            json!({"tenant": tenant.unwrap_or(0), "channel": channel, "max_age": max_age}),
        )?;
    }
    outln!("TENANT {:<32} KEPT FOR", "CHANNEL");
    print_all(node, "retention", "rules", |rule, _| {
        let age = rule["max_age"].as_u64().unwrap_or(0);
        let age = if age.is_multiple_of(86_400) { format!("{}d", age / 86_400) } else { format!("{age}s") };
        outln!("{:>6} {:<32} {age}", text(&rule["tenant"]), rule["channel"].as_str().unwrap_or("all"));
    })
}

fn invitations(list: &Value) {
    outln!("{:<12} {:>11} {:<9} {:<16} NOTE", "ID", "USED", "ROLE", "EXPIRES");
    for it in items(&list["invitations"]) {
        let [id, role, note] = ["id", "role", "note"].map(|field| text(&it[field]));
        let note = format!("{note} {}", it["address"].as_str().unwrap_or_default()).trim().to_owned();
        let used = format!("{}/{}", it["used"], it["uses"]);
        outln!("{id:<12} {used:>11} {role:<9} {:.16} {note}", time(&it["expires"]));
    }
}

/// Prints all pages of a list. `show` gets an item and the profiles of its page.
fn print_all(node: &ClusterOpsArgs, path: &str, list: &str, show: fn(&Value, &Value)) -> Result<(), Failure> {
    let mut page = get(node, path)?;
    if items(&page[list]).is_empty() {
        errln!("there are no {list}");
    }
    loop {
        items(&page[list]).iter().for_each(|item| show(item, &page["users"]));
        let Some(next) = page["next"].as_str() else { return Ok(()) };
        page = get(node, &format!("{path}?cursor={next}"))?;
    }
}

/// What users wrote is quoted, so that it cannot control the terminal.
fn report(it: &Value, users: &Value) {
    let [reporter, user] = ["reporter", "user"].map(|field| name(&it[field], users));
    let [id, reason, comment] = ["id", "reason", "comment"].map(|field| text(&it[field]));
    outln!("{id} {:.16} {reporter} reports {user}: {reason} {comment:?}", time(&it["created"]));
    items(&it["messages"])
        .iter()
        .for_each(|message| outln!("    {:?}, {} files", text(&message["text"]), message["files"]));
}

fn entry(it: &Value, users: &Value) {
    let actor = if it["actor"].is_null() { "(operator)".to_owned() } else { name(&it["actor"], users) };
    let mut words = vec![
        time(&it["time"]),
        actor,
        text(&it["action"]),
        name(&it["user"], users),
        name(&it["detail"], users),
    ];
    words.retain(|word| !word.is_empty());
    outln!("{}", words.join(" "));
}

fn print_link(link: &Value) {
    if let Some(address) = link["mailed_to"].as_str() {
        outln!("the link is mailed to {address}, and is valid until {}", time(&link["expires"]));
        return;
    }
    outln!("{}", text(link.get("url").unwrap_or(&link["path"])));
    let hint = if link["url"].is_null() {
        "; put the address of the chat app in front, or set accounts.url"
    } else {
        ""
    };
    errln!("valid until {}{hint}", time(&link["expires"]));
}

fn name(id: &Value, users: &Value) -> String {
    text(items(users).iter().find(|user| user["id"] == *id).map_or(id, |user| &user["name"]))
}

fn seconds(time: &str) -> Result<u32, Failure> {
    let seconds = milliseconds(time).and_then(|ms| u32::try_from(ms / 1_000).ok());
    seconds.ok_or_else(|| Failure::Config(format!("{time:?} is not a time such as 30d, 12h or 10m")))
}

fn encoded(part: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    part.bytes()
        .map(|byte| if is_plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02x}") })
        .collect()
}

pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

pub(super) fn time(unix_ms: &Value) -> String {
    timestamp(unix_ms.as_u64().unwrap_or(0))
}
