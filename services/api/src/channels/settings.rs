//! The settings of a channel.

use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_database::{Backlog, ChannelData};
use throng_wire::{ChannelId, ChannelSettings, Code, Reach, Rules, Seq, Setting, frame};
use utoipa::ToSchema;

use super::{Channel, Class, RoleName};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, id};
use crate::problem::Problem;

/// Settings of a channel. In a change, missing settings stay as they are.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    /// The name that members see, up to 128 bytes. Empty if the channel has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "channel-name", example = "Book club")]
    name: Option<String>,
    /// The subject of the channel, up to 512 bytes. It may have several lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "topic")]
    topic: Option<String>,
    /// Identifies a picture, up to 128 bytes. `blob:ID` is a photo; apps define other forms.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "avatar")]
    avatar: Option<String>,
    /// The lowest role that may send messages: `member`, `admin` or `owner`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<LowestRole>)]
    post: Option<RoleName>,
    /// The lowest role that may add people.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<LowestRole>)]
    add: Option<RoleName>,
    /// The lowest role that may mention everyone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<LowestRole>)]
    mention_all: Option<RoleName>,
    /// The lowest role that may change name, topic and avatar.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<LowestRole>)]
    rename: Option<RoleName>,
    /// Seconds between two messages of a member, up to 86,400. 0 for no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "slow-mode")]
    slow_mode_s: Option<u32>,
    /// Whether people who join can read only the events from their joining on. It does not affect present members.
    #[serde(skip_serializing_if = "Option::is_none")]
    hide_history: Option<bool>,
    /// Whether an open channel is in the directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    listed: Option<bool>,
    /// Whether the channel takes no more messages. Missing in the details of a channel that is not archived.
    #[serde(skip_serializing_if = "Option::is_none")]
    archived: Option<bool>,
    /// True makes a group an open channel, for good. Without `history_from`, people who join cannot read its earlier events.
    /// The details of a channel have `class` instead.
    #[serde(skip_serializing_if = "Option::is_none")]
    open: Option<bool>,
    /// People who join cannot read the events before this one. Missing in the details of a channel if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    history_from: Option<u64>,
}

/// The lowest role that has a right. Readers have none.
#[derive(ToSchema)]
#[schema(rename_all = "lowercase")]
#[expect(dead_code, reason = "it describes the roles that `Setting::read_all` accepts")]
enum LowestRole {
    Member,
    Admin,
    Owner,
}

impl Settings {
    /// Returns the settings that an event has changed.
    pub(crate) fn changed_by(event: &throng_wire::Event) -> Option<Self> {
        let changes = throng_wire::AttributesRef::decode(&event.body).ok()?;
        let mut settings = Self::default();
        changes
            .iter()
            .filter_map(|(id, value)| Setting::read(id, value).ok())
            .for_each(|setting| settings.set(setting));
        Some(settings)
    }

    fn set(&mut self, setting: Setting) {
        match setting {
            Setting::Name(name) => self.name = Some(name.into()),
            Setting::Topic(topic) => self.topic = Some(topic.into()),
            Setting::Avatar(avatar) => self.avatar = Some(avatar.into()),
            Setting::Post(role) => self.post = Some(role.into()),
            Setting::Add(role) => self.add = Some(role.into()),
            Setting::MentionAll(role) => self.mention_all = Some(role.into()),
            Setting::Rename(role) => self.rename = Some(role.into()),
            Setting::SlowMode(seconds) => self.slow_mode_s = Some(seconds),
            Setting::HideHistory(is_hidden) => self.hide_history = Some(is_hidden),
            Setting::Listed(is_listed) => self.listed = Some(is_listed),
            Setting::InvitationsFrom(_) => {}
            Setting::Archived(is_archived) => self.archived = Some(is_archived),
            Setting::Open(is_open) => self.open = Some(is_open),
            Setting::HistoryFrom(seq) => self.history_from = Some(seq.0),
        }
    }

    fn into_changes(self) -> Vec<Setting> {
        let Self {
            name,
            topic,
            avatar,
            post,
            add,
            mention_all,
            rename,
            slow_mode_s,
            hide_history,
            listed,
            archived,
            open,
            history_from,
        } = self;
        let changes = [
            name.map(|name| Setting::Name(name.into())),
            topic.map(|topic| Setting::Topic(topic.into())),
            avatar.map(|avatar| Setting::Avatar(avatar.into())),
            post.map(|role| Setting::Post(role.into())),
            add.map(|role| Setting::Add(role.into())),
            mention_all.map(|role| Setting::MentionAll(role.into())),
            rename.map(|role| Setting::Rename(role.into())),
            slow_mode_s.map(Setting::SlowMode),
            hide_history.map(Setting::HideHistory),
            listed.map(Setting::Listed),
            archived.map(Setting::Archived),
            open.map(Setting::Open),
            history_from.map(|seq| Setting::HistoryFrom(Seq(seq))),
        ];
        changes.into_iter().flatten().collect()
    }
}

impl From<ChannelSettings> for Settings {
    fn from(settings: ChannelSettings) -> Self {
        let ChannelSettings { name, topic, avatar, rules, is_listed, history_from, .. } = settings;
        let Rules { post, add, mention_all, rename, slow_mode_s, hides_history, is_archived } = rules;
        Self {
            name: Some(name.into()),
            topic: Some(topic.into()),
            avatar: Some(avatar.into()),
            post: Some(post.into()),
            add: Some(add.into()),
            mention_all: Some(mention_all.into()),
            rename: Some(rename.into()),
            slow_mode_s: Some(slow_mode_s),
            hide_history: Some(hides_history),
            listed: Some(is_listed),
            archived: is_archived.then_some(true),
            open: None,
            history_from: Some(history_from.0).filter(|seq| *seq > 0),
        }
    }
}

/// A channel with its settings, and your own role in it.
#[derive(Serialize, ToSchema)]
pub(crate) struct Details {
    /// Id of the channel, 32 hexadecimal digits.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    id: String,
    class: Class,
    /// Number of the newest event.
    #[schema(example = 2)]
    head: u64,
    /// Your number in this channel.
    #[schema(example = 1)]
    member: u32,
    /// Your role.
    role: RoleName,
    /// Until when you cannot send messages, Unix milliseconds. Missing if you are not muted.
    #[serde(skip_serializing_if = "Option::is_none")]
    muted_until: Option<u64>,
    settings: Settings,
}

/// Get the settings of a channel
#[utoipa::path(get, path = "/v1/channels/{channel}", tag = "channels", responses(
    (status = 200, description = "The channel.", body = Details),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
))]
pub(crate) async fn show_channel(
    caller: Caller,
    Path(channel): Path<String>,
) -> Result<Json<Details>, Problem> {
    describe(&caller, id(&channel)?).await.map(Json)
}

/// Asks the shard of a channel for its details.
pub(crate) async fn describe(caller: &Caller, channel: ChannelId) -> Result<Details, Problem> {
    let found = caller.ask(frame::Describe { channel }).await?;
    Ok(Details {
        id: channel.to_string(),
        class: found.class.into(),
        head: found.head.0,
        member: found.member.0,
        role: found.role.into(),
        muted_until: Some(found.until.0).filter(|until| *until > 0),
        settings: found.values().into(),
    })
}

/// Change the settings of a channel
///
/// Only owners may change `open` and `history_from`, and admins all others. The setting `rename` decides who may change name,
/// topic and avatar.
#[utoipa::path(patch, path = "/v1/channels/{channel}", tag = "channels", responses(
    (status = 200, description = "The settings are as requested.", body = Channel),
    (status = 400, description = "The request is malformed.", body = Problem),
    (status = 403, description = "You may not change these settings.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "A text is not allowed, or the channel cannot have this setting.", body = Problem),
), request_body = Settings)]
pub(crate) async fn change_channel(
    caller: Caller,
    Path(channel): Path<String>,
    Json(settings): Json<Settings>,
) -> Result<Json<Channel>, Problem> {
    let channel = id(&channel)?;
    let changes_listing = settings.listed.is_some();
    let changes = Setting::write_all(&settings.into_changes())?;
    Setting::read_all(changes.as_ref())?;
    let changed = caller.ask(frame::Configure { channel, changes }).await?;
    if changes_listing && caller.app.has_database() {
        let _ = caller.app.index_group(caller.bearer.tenant, channel).await; // the feed does it too, but later
    }
    Ok(Channel::json(changed))
}

/// How to delete a group.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Deletion {
    /// Only for a backend: do not wait for its webhooks, which then miss the events that they have not received yet.
    #[serde(default)]
    force: bool,
}

/// Delete a group
///
/// Its settings and events become unreadable at once. Its members are then removed, and its messages and files deleted.
/// A service token without `Throng-User` can delete any group of its tenant.
#[utoipa::path(delete, path = "/v1/channels/{channel}", tag = "channels", responses(
    (status = 204, description = "The group is deleted."),
    (status = 403, description = "You are not an owner, or the channel is under a legal hold.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 409, description = "The webhook of a backend has not received all events of the group yet.", body = Problem),
    (status = 422, description = "The channel is direct.", body = Problem),
), params(Deletion))]
pub(crate) async fn delete_channel(
    caller: Caller,
    Path(channel): Path<String>,
    Query(Deletion { force }): Query<Deletion>,
) -> Result<StatusCode, Problem> {
    let channel = id(&channel)?;
    // SPEC W-AUTH-9
    if caller.bearer.reach == Reach::Managed {
        return Err(Problem::new(Code::FORBIDDEN, "Only the backend deletes chats. Leave the chat instead."));
    }
    if !(force && caller.bearer.is_service) {
        await_webhooks(&caller, channel).await?;
    }
    caller.ask(frame::CloseChannel { channel }).await?;
    if let Ok(store) = caller.app.store().await {
        // The group is deleted in any case. A backend can still empty a record that stays.
        let _ = store.set_channel_data((caller.bearer.tenant, channel), &ChannelData::new()).await;
    }
    tracing::info!(%channel, user = %caller.bearer.user, device = %caller.bearer.device, "a group was deleted");
    Ok(StatusCode::NO_CONTENT)
}

/// Refuses a deletion that would take events from a backend. Any member can add a bot, so bots only get a moment.
async fn await_webhooks(caller: &Caller, channel: ChannelId) -> Result<(), Problem> {
    let group = caller.ask(frame::Describe { channel }).await?;
    let is_service = caller.bearer.is_service;
    if channel.is_direct() || (group.role != frame::Role::Owner && !is_service) {
        return Ok(()); // the shard refuses the deletion
    }
    let advice = match caller.app.flush_webhooks(caller.bearer.tenant, channel, group.head).await? {
        Backlog::OfBackend | Backlog::Overdue if is_service => {
            "Try again later, or lose them with ?force=true."
        }
        Backlog::OfBackend => "Try again later.",
        Backlog::None | Backlog::OfBot | Backlog::Overdue => return Ok(()),
    };
    let sentence = format!("A webhook has not received all events of this group yet. {advice}");
    Err(Problem::new(Code::CONFLICT, sentence))
}
