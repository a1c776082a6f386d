use proptest::collection::vec;
use proptest::prelude::*;

use super::*;

fn changed() -> impl Strategy<Value = Changed> {
    let edit = (1..u64::MAX, any::<(u64, u64)>(), vec(any::<u8>(), 0..20));
    let edit = edit.prop_map(|(seq, (device, id), body)| {
        let origin = Origin { device: DeviceId(device), client_msg_id: ClientMsgId(id) };
        Current::Edited(Edit { seq: Seq(seq), origin, body: body.into() })
    });
    let deleted = any::<u64>().prop_map(|by| Current::Deleted(Seq(by)));
    let reactions = vec(("\\PC{1,9}", 1u32..), 0..5);
    let content = prop_oneof![Just(Current::Sent), edit, deleted];
    (content, reactions, any::<u32>(), any::<bool>()).prop_map(|(content, reactions, replies, is_pinned)| {
        let reactions = reactions.into_iter().map(|(emoji, count)| (emoji.into(), count)).collect();
        Changed {
            content,
            reactions,
            replies,
            followers: vec![MemberNo(3); usize::from(replies > 0)],
            mentions: vec![(Seq(9), MemberNo(2)); usize::from(is_pinned)],
            is_pinned,
        }
    })
}

proptest! {
    #[test]
    fn rows_round_trip(changed in changed()) {
        let mut row = Vec::new();
        changed.encode(&mut row);
        prop_assert_eq!(Changed::decode(&row.into()), Ok(changed));
    }

    #[test]
    fn any_bytes_are_a_row_or_an_error(mut bytes in vec(any::<u8>(), 0..120), version: bool) {
        if version && bytes.len() > 1 {
            (bytes[0], bytes[1]) = (ROW_VERSION, bytes[1] % 3);
        }
        let _ = decode_own(&bytes);
        let _ = Changed::decode(&bytes.into());
    }
}

fn react(changed: &mut Changed, own: &mut OwnEmoji, is_added: bool, emoji: &str) -> Result<(), Cause> {
    changed.react(own, &Reaction { is_added, emoji })
}

#[test]
fn a_reaction_counts_once_per_member() {
    // SPEC W-CHG-6
    let mut changed = Changed::default();
    let mut own = vec![];
    let mut other = vec![];
    assert_eq!(react(&mut changed, &mut own, false, "👍"), Err(Cause::Unchanged));
    assert_eq!(react(&mut changed, &mut own, true, "👍"), Ok(()));
    assert_eq!(react(&mut changed, &mut own, true, "👍"), Err(Cause::Unchanged));
    assert_eq!(react(&mut changed, &mut other, true, "👍"), Ok(()));
    assert_eq!(changed.reactions, [("👍".into(), 2)]);
    assert_eq!(react(&mut changed, &mut own, false, "👍"), Ok(()));
    assert_eq!(react(&mut changed, &mut other, false, "👍"), Ok(()));
    assert_eq!((changed, own, other), (Changed::default(), vec![], vec![]));
}

#[test]
fn the_spellings_of_an_emoji_are_counted_as_one() {
    // SPEC W-CHG-6
    let mut changed = Changed::default();
    let mut own = vec![];
    let mut other = vec![];
    assert_eq!(react(&mut changed, &mut own, true, "❤\u{fe0f}"), Ok(()));
    assert_eq!(react(&mut changed, &mut own, true, "❤"), Err(Cause::Unchanged));
    assert_eq!(react(&mut changed, &mut other, true, "❤"), Ok(()));
    assert_eq!(changed.reactions, [("❤\u{fe0f}".into(), 2)]);
    assert_eq!(react(&mut changed, &mut own, false, "❤"), Ok(()));
    assert_eq!(react(&mut changed, &mut other, false, "❤\u{fe0f}"), Ok(()));
    assert_eq!((changed, own, other), (Changed::default(), vec![], vec![]));
}

#[test]
fn a_message_has_a_limited_number_of_emoji() {
    // SPEC W-CHG-7
    let mut changed = Changed::default();
    let emoji: Vec<String> = (0..=MESSAGE_EMOJI_MAX).map(|n| n.to_string()).collect();
    for some in emoji[..MESSAGE_EMOJI_MAX].chunks(MEMBER_EMOJI_MAX) {
        let mut own = vec![];
        some.iter().for_each(|emoji| assert_eq!(react(&mut changed, &mut own, true, emoji), Ok(())));
        assert_eq!(react(&mut changed, &mut own, true, "one more"), Err(Cause::OwnReactions));
        let mut row = Vec::new();
        encode_own(&own, &mut row);
        assert_eq!(decode_own(&row), Ok(own));
    }
    assert_eq!(react(&mut changed, &mut vec![], true, &emoji[MESSAGE_EMOJI_MAX]), Err(Cause::Reactions));
    assert_eq!(react(&mut changed, &mut vec![], true, &emoji[0]), Ok(()));
}
