//! How far the members of a channel have got.

use serde::Serialize;
use throng_wire::frame;
use utoipa::ToSchema;

use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id};
use crate::limits::READERS_IN_FLIGHT;
use crate::problem::Problem;

/// A member who has received something.
#[derive(Serialize, ToSchema)]
pub(crate) struct Reader {
    /// Number of the member in this channel.
    #[schema(example = 2)]
    member: u32,
    /// Id of the user.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    user: String,
    /// Number of the newest event that the member has read, on any device; 0 if none.
    #[schema(example = 3)]
    seq: u64,
    /// Number of the newest event that has arrived on a device of the member.
    #[schema(example = 4)]
    received: u64,
}

/// Members who have received something.
#[derive(Serialize, ToSchema)]
pub(crate) struct Readers {
    readers: Vec<Reader>,
}

/// See who has received and read what
///
/// A member has read a message if `seq` is not below the number of the message. It has arrived if `received` is not
/// below that number. The list is empty for open channels and groups with more than 100 members.
#[utoipa::path(get, path = "/v1/channels/{channel}/readers", tag = "messages", responses(
    (status = 200, description = "Members who have received something.", body = Readers),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
))]
pub(crate) async fn list_readers(
    caller: Caller,
    Path(channel): Path<String>,
) -> Result<Json<Readers>, Problem> {
    let channel = id(&channel)?;
    let frame::MembersPage { members, .. } = caller.ask(frame::Readers { channel }).await?;
    let mut readers: Vec<Reader> = Vec::new();
    for some in members.chunks(READERS_IN_FLIGHT) {
        let marks: Vec<_> = some
            .iter()
            .map(|member| caller.ask(frame::MemberProgress { user: member.user, channel }))
            .collect();
        for (member, mark) in some.iter().zip(marks) {
            let progress = mark.await?;
            if progress.received.0 > 0 {
                let (member, user) = (member.member.0, member.user.to_string());
                readers.push(Reader { member, user, seq: progress.read.0, received: progress.received.0 });
            }
        }
    }
    // Those who hide what they read do not see it of others (SPEC W-SEEN-5). Everyone has read the own JOINED event.
    let own = caller.bearer.user.to_string();
    if readers.iter().any(|reader| reader.user == own && reader.seq == 0) {
        readers.iter_mut().for_each(|reader| reader.seq = 0);
    }
    Ok(Json(Readers { readers }))
}
