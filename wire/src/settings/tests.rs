use super::*;

fn read(id: u16, value: &str) -> Result<Setting, Cause> {
    Setting::read(id, value.as_bytes())
}

fn full() -> ChannelSettings {
    ChannelSettings {
        name: "x".repeat(NAME_MAX).into(),
        topic: "x".repeat(TOPIC_MAX).into(),
        avatar: "x".repeat(AVATAR_MAX).into(),
        is_listed: true,
        invitations_from: Seq(1 << 60),
        is_opened: true,
        history_from: Seq(1 << 60),
        rules: Rules {
            post: Role::Owner,
            add: Role::Owner,
            mention_all: Role::Admin,
            rename: Role::Member,
            slow_mode_s: SLOW_MODE_S_MAX,
            hides_history: true,
            is_archived: true,
        },
    }
}

#[test]
fn the_longest_settings_fit_and_round_trip() {
    // SPEC W-SET-4
    let full = full();
    assert_eq!(ChannelSettings::read(full.write().as_ref()), full);
    assert_eq!(full.write().as_ref().iter().count(), 14, "none has its default value");
    assert_eq!(ChannelSettings::default().write(), Attributes::NONE);
}

#[test]
fn an_empty_value_resets_a_setting() {
    // SPEC W-SET-1
    let mut settings = full();
    for id in 1..=14 {
        assert!(settings.set(&Setting::read(id, &[]).expect("every setting has a default")));
    }
    assert_eq!(settings, ChannelSettings::default());
}

#[test]
fn changes_of_another_form_are_refused() {
    // SPEC W-SET-2
    let numbers = [(4, "\x03"), (4, "\x04"), (4, "\0\0"), (8, "\x01\x01"), (8, "@\x01"), (9, "\x02")];
    for (id, value) in numbers.into_iter().chain([(10, "x"), (12, "x"), (13, "x"), (15, "")]) {
        assert_eq!(read(id, value), Err(Cause::Setting), "{id} {value:?}");
    }
    assert_eq!(Setting::read(8, &[0x80, 1, 0x51, 0x81]), Err(Cause::SlowMode), "a day and a second");
    assert_eq!(Setting::read(1, &[0xff]), Err(Cause::NotUtf8));
    assert_eq!(read(1, &"x".repeat(NAME_MAX + 1)), Err(Cause::LongText));
}

#[test]
fn names_may_be_in_any_script_but_hide_nothing() {
    // SPEC W-SET-3
    for good in [
        "",
        "Book club",
        "Чат",
        "می\u{200c}خواهم",
        "രാമന്\u{200d} നായര്\u{200d}",
        "葛\u{e0100}城",
        "❤\u{fe0f}\u{200d}🔥",
        "👩\u{200d}💻 Ada",
        "Team 1\u{fe0f}\u{20e3}",
        "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f} Fans",
        "\u{1faff}", // not assigned yet
    ] {
        assert_eq!(read(1, good), Ok(Setting::Name(good.into())));
    }
    for (typed, stored) in [
        (" x ", "x"),
        ("山田\u{3000}花子", "山田 花子"),
        ("Bravo\u{a0}!", "Bravo !"),
        ("សុខ\u{200b}សាន", "សុខសាន"),
        ("\u{200f}Ruth\u{200e}", "Ruth"),
        ("\u{feff}al\u{200d}ice\u{fe0f}", "alice"),
        ("💻\u{200d}", "💻"),
        ("❤\u{fe0f}\u{fe0f}", "❤\u{fe0f}"),
        ("a\u{e0041}🏴\u{e0067}\u{e007f}", "a🏴"),
    ] {
        assert_eq!(read(1, typed), Ok(Setting::Name(stored.into())));
    }
    for refused in
        [" ", "a\tb", "a\nb", "\u{202e}ecila", "\u{3164}", "a\0", "\u{2800}", "\u{85}", "a\u{e000}"]
    {
        assert_eq!(read(1, refused), Err(Cause::Illegible), "{refused:?}");
        assert_eq!(read(3, refused), Err(Cause::Illegible), "{refused:?}");
    }
    assert_eq!(read(2, "a\n\nb\n"), Ok(Setting::Topic("a\n\nb".into())), "a topic may have several lines");
}

proptest::proptest! {
    /// Replicas read a stored text again when they load its channel.
    #[test]
    fn a_stored_text_reads_as_itself(
        typed in "[a1 é\u{a0}ന\u{200b}-\u{200e}\u{fe0e}\u{fe0f}\u{20e3}🏴\u{e0067}\u{e007f}\u{e0100}]{0,12}",
    ) {
        if let Some(stored) = legible(&typed) {
            proptest::prop_assert!(stored.len() <= typed.len());
            proptest::prop_assert_eq!(legible(&stored), Some(stored));
        }
    }
}
