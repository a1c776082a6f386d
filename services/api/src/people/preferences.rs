//! What users have set for themselves, on all their devices.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use throng_api_core::Bearer;
use throng_wire::{Code, ServerTs, UserId, frame};
use utoipa::ToSchema;

use crate::app::extract::{Json, Verified};
use crate::app::{App, finish};
use crate::limits::{PREFERENCE_BYTES_MAX, PREFERENCE_NAME_MAX, PREFERENCES_MAX};
use crate::problem::Problem;

/// The name under which `read_receipts` is stored.
const READ_RECEIPTS: &str = "read_receipts";

/// The name under which `quiet_until` is stored.
const QUIET_UNTIL: &str = "quiet_until";

/// The highest `quiet_until`: the largest integer that is exact in JavaScript.
const QUIET_UNTIL_MAX: u64 = (1 << 53) - 1;

/// Names of the app's settings begin with this in the database.
const APP: &str = "app.";

/// Your settings.
#[derive(Serialize, ToSchema)]
pub(crate) struct UserSettings {
    /// Whether others see what you have read, and you what they have read.
    read_receipts: bool,
    /// You get no push notifications before this time, in Unix milliseconds. 0 means off.
    quiet_until: u64,
    /// Settings of apps, such as a language. Each value is exactly the JSON that was sent.
    #[schema(value_type = Object, example = json!({"language": "de"}))]
    app: BTreeMap<String, Box<RawValue>>,
}

/// Changes of settings. Those that are missing stay as they are.
#[derive(Deserialize, ToSchema)]
pub(crate) struct UserSettingsChange {
    #[serde(default)]
    read_receipts: Option<bool>,
    /// Unix milliseconds. 0 means off, and the highest value, 2^53 - 1, means until you switch it off.
    #[serde(default)]
    quiet_until: Option<u64>,
    /// New values by name. `null` removes a setting.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({"language": "de"}))]
    app: BTreeMap<String, Option<Box<RawValue>>>,
}

impl UserSettingsChange {
    /// Returns the rows to change.
    fn rows(&self) -> Result<Vec<(String, Option<String>)>, Problem> {
        // That is enough to remove all settings and to add as many.
        let most = 2 * PREFERENCES_MAX;
        if self.app.len() > most {
            return Err(Problem::new(Code::LIMIT, format!("One request changes at most {most} settings.")));
        }
        let shown = self.read_receipts.map(|shown| Ok((READ_RECEIPTS.to_owned(), Some(shown.to_string()))));
        let quiet = self.quiet_until.map(|until| {
            if until > QUIET_UNTIL_MAX {
                return Err(Problem::new(
                    Code::LIMIT,
                    format!("{QUIET_UNTIL} is at most {QUIET_UNTIL_MAX}."),
                ));
            }
            Ok((QUIET_UNTIL.to_owned(), (until > 0).then(|| until.to_string())))
        });
        let of_app = self.app.iter().map(|(name, value)| {
            let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
            if !(1..=PREFERENCE_NAME_MAX).contains(&name.len()) || !name.bytes().all(is_plain) {
                let rule = format!("A name has 1 to {PREFERENCE_NAME_MAX} letters, digits, dots, _ and -.");
                return Err(Problem::new(Code::LIMIT, rule));
            }
            let value = value.as_ref().map(|value| value.get().to_owned());
            if value.as_ref().is_some_and(|value| value.len() > PREFERENCE_BYTES_MAX) {
                let rule = format!("The value of {name} has more than {PREFERENCE_BYTES_MAX} bytes.");
                return Err(Problem::new(Code::LIMIT, rule));
            }
            Ok((format!("{APP}{name}"), value))
        });
        shown.into_iter().chain(quiet).chain(of_app).collect()
    }
}

/// Get your settings
#[utoipa::path(get, path = "/v1/me/settings", tag = "people", responses(
    (status = 200, description = "Your settings.", body = UserSettings),
), security(("access_token" = [])))]
pub(crate) async fn get(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
) -> Result<Json<UserSettings>, Problem> {
    let user = app.person(bearer).await?.user;
    Ok(Json(stored(&app, user).await?))
}

/// Change your settings
///
/// All your devices share them. `read_receipts` applies to what you and others read from now on. Messages that arrive
/// before `quiet_until` cause no push notification, not even later.
#[utoipa::path(patch, path = "/v1/me/settings", tag = "people", responses(
    (status = 200, description = "All your settings.", body = UserSettings),
    (status = 422, description = "A name or value is not allowed, or there are more than 100.", body = Problem),
), request_body = UserSettingsChange, security(("access_token" = [])))]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
    Json(change): Json<UserSettingsChange>,
) -> Result<Json<UserSettings>, Problem> {
    let user = app.person(bearer).await?.user;
    let rows = change.rows()?;
    finish(async move {
        // The shard of the user enforces these settings. In this order, a step that fails neither shows read marks nor
        // stops notifications against the stored settings.
        let hide = |is_hidden: bool| {
            (change.read_receipts == Some(!is_hidden)).then_some(frame::HideReads { is_hidden })
        };
        let quiet_until = stored(&app, user).await?.quiet_until;
        let quiet = |is_longer: bool| {
            let until = change.quiet_until.filter(|until| (*until > quiet_until) == is_longer);
            until.map(|until| frame::Quiet { until: ServerTs(until).min(ServerTs::MAX) })
        };
        enforce(&app, bearer, hide(true)).await?;
        enforce(&app, bearer, quiet(false)).await?;
        if !app.store().await?.set_preferences(user, &rows).await? {
            return Err(Problem::new(Code::LIMIT, format!("You have {PREFERENCES_MAX} settings.")));
        }
        enforce(&app, bearer, hide(false)).await?;
        enforce(&app, bearer, quiet(true)).await?;
        Ok(Json(stored(&app, user).await?))
    })
    .await
}

/// Passes a changed setting to the shard of the user.
async fn enforce(app: &App, bearer: Bearer, change: Option<impl frame::Ask>) -> Result<(), Problem> {
    let Some(change) = change else { return Ok(()) };
    app.ask(bearer, change).await.map(drop)
}

async fn stored(app: &App, user: UserId) -> Result<UserSettings, Problem> {
    let mut settings = UserSettings { read_receipts: true, quiet_until: 0, app: BTreeMap::new() };
    for (name, value) in app.store().await?.preferences(user).await? {
        let value = RawValue::from_string(value).map_err(|error| Problem::internal(&error))?;
        match name.strip_prefix(APP) {
            Some(name) => drop(settings.app.insert(name.to_owned(), value)),
            None if name == READ_RECEIPTS => settings.read_receipts = value.get() != "false",
            None if name == QUIET_UNTIL => settings.quiet_until = value.get().parse().unwrap_or_default(),
            None => {} // a setting of a newer program
        }
    }
    Ok(settings)
}
