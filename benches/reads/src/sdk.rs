//! What `./x bench interfaces` does with the Rust SDK. `benches/system/sdk.mjs` does the same in TypeScript.

use clap::{Args, ValueEnum};
use serde_json::{Value, json};
use throng_client::{Client, ClientOptions};
use throng_wire::ChannelId;
use throng_wire::frame::Freshness;

use crate::Result;

/// Rows of the inbox, and messages of a page.
const SCREEN: u16 = 50;

#[derive(Args)]
pub(crate) struct Plan {
    action: Action,
    url: String,
    token: String,
    channel: String,
    times: u32,
}

#[derive(Clone, Copy, ValueEnum)]
enum Action {
    Inbox,
    History,
    Send,
}

/// Connects, and repeats the action.
pub(crate) async fn run(plan: &Plan) -> Result<Value> {
    let channel: ChannelId = plan.channel.parse()?;
    let client = Client::connect(ClientOptions::new([plan.url.as_str()], plan.token.as_str())).await?;
    for _ in 0..plan.times {
        match plan.action {
            Action::Inbox => check_screen(client.newest(SCREEN).await?.len())?,
            Action::History => {
                let page = client.newest_messages(channel, SCREEN, Freshness::Linearizable).await?;
                check_screen(page.events.len())?;
            }
            Action::Send => {
                client.publish(channel, "See you at six.").await?;
            }
        }
    }
    client.close().await?;
    Ok(json!({ "times": plan.times }))
}

fn check_screen(rows: usize) -> Result<()> {
    if rows == usize::from(SCREEN) { Ok(()) } else { Err(format!("{rows} rows instead of {SCREEN}").into()) }
}
