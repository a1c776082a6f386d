//! `push`: subscribes the users of a fill to push notifications through the operator's webhook, or ends that.

use serde_json::json;
use throng_client::ClientOptions;
use throng_client::api::{Api, ApiError};
use throng_client_core::Config;
use tokio::task::JoinSet;

use super::cli::PushArgs;
use super::driver::Driver;
use crate::exit::{Exit, Failure};
use crate::job::Stop;
use crate::limits::PUSH_CONNECTIONS;
use crate::print::outln;
use crate::report::Report;

const PATH: &str = "/v1/devices/self/push";

pub(super) fn run(args: &PushArgs) -> Result<Exit, Failure> {
    let name =
        args.common.run_id.as_ref().ok_or_else(|| Failure::usage("push needs the --run-id of a fill"))?;
    let driver = Driver::new(&args.common, PUSH_CONNECTIONS, Config::default())?;
    let tokens = driver.identities.tokens();
    let mut options = ClientOptions::new(&args.common.route.targets, "");
    options.roots = args.common.credentials.roots();
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(Failure::preflight)?;
    let stop = Stop::watch()?;
    let result = runtime.block_on(stop.cancels(async {
        let mut requests = JoinSet::new();
        for user in 0..args.users {
            let idle = if requests.len() < PUSH_CONNECTIONS { None } else { finish(&mut requests).await? };
            let mut api = idle.map_or_else(|| Api::new(&options), Ok).map_err(Failure::preflight)?;
            api.set_token(String::from_utf8_lossy(&tokens.sign(user)));
            requests.spawn(change(api, user, args.unsubscribe));
        }
        while finish(&mut requests).await?.is_some() {}
        Ok::<_, Failure>(())
    }));
    let mut report = Report::new("push", name);
    if stop.is_requested() {
        report.note(Err(Failure::interrupted()));
    } else {
        result?;
        outln!("{} users get {}push notifications", args.users, if args.unsubscribe { "no " } else { "" });
    }
    super::conclude(driver, report, &args.common)
}

async fn change(mut api: Api, user: usize, unsubscribe: bool) -> Result<Api, ApiError> {
    match unsubscribe {
        true => api.delete(PATH).await?,
        // As long as a device token of APNs.
        false => api.put(PATH, &json!({ "token": format!("{user:064x}") })).await?,
    };
    Ok(api)
}

/// Waits for a request, if there is one, and returns its connection.
async fn finish(requests: &mut JoinSet<Result<Api, ApiError>>) -> Result<Option<Api>, Failure> {
    let ended = requests.join_next().await.transpose().map_err(Failure::preflight)?;
    ended.transpose().map_err(|error| Failure::preflight(format!("cannot change a subscription: {error}")))
}
