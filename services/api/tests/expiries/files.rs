//! How long uploads and the URLs of downloads last.

use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use throng_api::MediaOptions;
use throng_media::{Location, Options, Signer};
use throng_runtime::unix_millis;
use throng_wire::attributes::File;
use throng_wire::frame::{Done, Op, Page};
use throng_wire::{Attributes, BlobId, MemberNo, Seq, ServerTs};

use super::CHANNEL;
use crate::rig::{Reply, Rig, message};
use crate::text;

/// Starts a service whose shards accept every upload, and have one message with a file.
fn with_files(folder: &Path) -> Rig {
    let store = Options {
        location: Location::Folder(folder.to_owned()),
        public_endpoint: None,
        photo_command: (PathBuf::new(), ""),
        photos_at_once: 1,
        history: crate::rig::HISTORY,
        record: None,
    };
    let media = MediaOptions { store, file_bytes_max: 1_000, user_kb_max: None, tenant_kb_max: None };
    let rig = Rig::start_with(|options| options.media = Some(media));
    rig.answer_with(|op| match op {
        Op::AddBlob(_) | Op::CheckBlob(_) | Op::ReleaseBlob(_) => Some(Done.into()),
        Op::Fetch(_) => {
            let file = File { id: BlobId([7; 16]), ..File::default() };
            let mut event = message(Seq(1), ServerTs(1), MemberNo(1));
            event.attributes = Attributes::NONE.with_files(&[file]).expect("short");
            let events = vec![event];
            Some(Page { channel: CHANNEL, head: Seq(1), messages: 0, events, changes: Vec::new() }.into())
        }
        _ => None,
    });
    rig
}

fn now_s() -> u64 {
    unix_millis() / 1_000
}

fn header<'a>(reply: &'a Reply, name: &str) -> &'a str {
    let mut fields = reply.head.lines().filter_map(|line| line.split_once(": "));
    fields
        .find(|it| it.0.eq_ignore_ascii_case(name))
        .unwrap_or_else(|| panic!("{name} is not in {reply:?}"))
        .1
}

#[test]
fn a_resumable_upload_lasts_twelve_hours() {
    let dir = tempfile::tempdir().expect("a directory");
    let rig = with_files(dir.path());
    let token = rig.guest("guest", 1);
    let headers = format!("Authorization: Bearer {token}\r\nTus-Resumable: 1.0.0\r\nUpload-Length: 9\r\n");
    let before_s = now_s();
    let created = rig.request("POST", &format!("/v1/channels/{CHANNEL}/uploads"), &headers, None);
    let ends = before_s + 12 * 3_600..=now_s() + 12 * 3_600;
    let signer = Signer::new(b"secret");
    let signed = header(&created, "location").trim_start_matches("../../uploads/");
    let mut upload = signer.verify_upload(signed, before_s).expect("it is valid");
    assert!(ends.contains(&upload.expires_s), "{upload:?} {ends:?}");
    let end = UNIX_EPOCH + Duration::from_secs(upload.expires_s);
    assert_eq!(header(&created, "upload-expires"), httpdate::fmt_http_date(end));

    for (expires_s, status) in [(now_s() + 600, 200), (now_s(), 404)] {
        upload.expires_s = expires_s;
        let path = format!("/v1/uploads/{}", signer.sign_upload(&upload));
        assert_eq!(rig.request("HEAD", &path, &headers, None).status, status);
    }
}

#[test]
fn the_url_of_a_download_lasts_five_minutes() {
    let dir = tempfile::tempdir().expect("a directory");
    let rig = with_files(dir.path());
    let before_s = now_s();
    let links = rig.get(&format!("/v1/channels/{CHANNEL}/messages/1/files"), &rig.guest("guest", 1)).json();
    let ends = before_s + 300..=now_s() + 300;
    let signer = Signer::new(b"secret");
    let url = text(&links["files"][0], "url");
    let mut grant = signer.verify_grant(url.trim_start_matches("/v1/blobs/"), before_s).expect("it is valid");
    assert!(ends.contains(&grant.expires_s), "{grant:?} {ends:?}");
    assert_eq!(links["expires"], grant.expires_s * 1_000);

    // The store is empty, so a URL that is in time fails only when the file is opened.
    for (expires_s, status) in [(now_s() + 300, 404), (now_s(), 403)] {
        grant.expires_s = expires_s;
        assert_eq!(rig.get(&format!("/v1/blobs/{}", signer.sign_grant(&grant)), "").status, status);
    }
}
