//! `merge`, on logs that are written here byte by byte.

use std::io::Write;
use std::process::Command;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::ZlibEncoder;
use serde_json::Value;
use throng_rig::file::Folder;

/// 2026-03-01T14:05:00Z.
const START: &str = "#[StartTime: 1772373900.000 (seconds since epoch), Sun Mar 01 14:05:00 UTC 2026]\n";

struct Merged {
    exit: i32,
    out: String,
    log: String,
    sums: Value,
}

impl Merged {
    #[track_caller]
    fn count(&self, tag: &str) -> u64 {
        self.sums[tag]["count"].as_u64().unwrap_or_else(|| panic!("{}", self.log))
    }

    #[track_caller]
    fn is_refused(&self, words: &str) {
        assert!(self.exit == 1 && self.log.contains(words), "{}: {}", self.exit, self.log);
    }
}

fn merge(logs: &[&str], options: &[&str]) -> Merged {
    let dir = Folder::new().expect("a directory");
    let mut command = Command::new(env!("CARGO_BIN_EXE_throng-loadgen"));
    command.args(["merge", "--json", "sums.json"]).args(options).current_dir(&*dir);
    for (number, log) in logs.iter().enumerate() {
        dir.write(&format!("{number}.hlog"), log).expect("written");
        command.arg(format!("{number}.hlog"));
    }
    let output = command.output().expect("it was just built");
    let sums = std::fs::read(dir.join("sums.json")).unwrap_or_default();
    Merged {
        exit: output.status.code().expect("not killed"),
        out: String::from_utf8_lossy(&output.stdout).into(),
        log: String::from_utf8_lossy(&output.stderr).into(),
        sums: serde_json::from_slice(&sums).unwrap_or_default(),
    }
}

fn compressed(cookie: u32, plain: &[&[u8]]) -> String {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(&plain.concat()).expect("written to memory");
    let packed = encoder.finish().expect("written to memory");
    STANDARD.encode([&cookie.to_be_bytes()[..], &(packed.len() as u32).to_be_bytes(), &packed].concat())
}

/// The end of each header: three digits, the lowest and the highest value, and eight bytes that do not matter.
fn bounds() -> Vec<u8> {
    [&3_u32.to_be_bytes()[..], &1_u64.to_be_bytes(), &1_000_000_u64.to_be_bytes(), &[0; 8]].concat()
}

/// A histogram in V2 with these counts, each below 64, of the values from 0 on.
fn v2(counts: &[u8]) -> String {
    let counts = Vec::from_iter(counts.iter().map(|count| count * 2));
    let length = (counts.len() as u32).to_be_bytes();
    compressed(0x1c84_9314, &[&0x1c84_9313_u32.to_be_bytes(), &length, &[0; 4], &bounds(), &counts])
}

/// Intervals of ten seconds from `first_s` on, each with one count.
fn intervals(first_s: u64, counts: &[u8]) -> String {
    let line = |(second, count): (u64, &u8)| format!("Tag=ack,{second}.000,10.000,0.000,{}\n", v2(&[*count]));
    (first_s..).step_by(10).zip(counts).map(line).collect()
}

fn download(source: &str, uptime_s: u64, counts: &[u8]) -> String {
    let comment = "#throng; times in nanoseconds, since the start of the node";
    format!("{comment}\n{source}\n{START}Tag=ack,0.000,{uptime_s}.000,0.000,{}\n", v2(counts))
}

#[test]
fn older_encodings_are_read_with_words_of_every_size() {
    for size in [2, 4, 8] {
        let counts = [0_u64, 0, 0, 300].map(|count| count.to_be_bytes()[8 - size..].to_vec()).concat();
        let word = (size as u32) << 4;
        let length = (counts.len() as u32).to_be_bytes();
        let v0 = compressed(0x1c84_9309 | word, &[&(0x1c84_9308 | word).to_be_bytes(), &bounds(), &counts]);
        let v1 = [&(0x1c84_9301 | word).to_be_bytes()[..], &length, &[0; 4], &bounds(), &counts];
        let log = format!("0.1,1,0,{v0}\n1.1,1,0,{}\n", compressed(0x1c84_9302 | word, &v1));
        let merged = merge(&[&log], &["--unit", "us"]);
        assert_eq!(merged.count("untagged"), 600, "{size}");
        assert_eq!(merged.sums["untagged"]["max_ms"].as_f64().map(|ms| (ms * 1e3).round()), Some(3.0));
    }
}

#[test]
fn a_log_is_read_however_it_was_saved() {
    let log = format!("{START}\"StartTimestamp\",\"Interval_Length\"\n{}", intervals(0, &[1, 2]));
    for variant in [
        format!("\u{feff}{log}"),
        log.replace('\n', "\r\n"),
        log.replace('\n', " \n\n"),
        log.replace("\nTag", "\n# a note\nTag"),
        log.trim_end().into(),
        format!("{log}{}", &intervals(20, &[4])[..50]),
    ] {
        assert_eq!(merge(&[&variant], &["--from", "14:05"]).count("ack"), 3, "{variant}");
    }
    merge(&[&log.replace("10.000,0.000,HIST", "10.000,0.000,HIS")], &[])
        .is_refused("0.hlog: line 3: the histogram is damaged");
    merge(&["Value,Percentile\n"], &[]).is_refused("line 1: expected an interval");
    merge(&["0,1,0,DHISTwAAAAM=\n"], &[]).is_refused("DoubleHistogram");
}

#[test]
fn a_range_selects_the_same_intervals_under_every_convention_for_timestamps() {
    let counts = [1, 2, 4, 8];
    for log in [
        format!("{START}{}", intervals(0, &counts)),
        format!("{START}{}", intervals(1_772_373_900, &counts)),
        format!("{START}#[BaseTime: 1772373800.000 (seconds since epoch)]\n{}", intervals(100, &counts)),
        intervals(1_772_373_900, &counts),
    ] {
        for [from, to] in [
            ["14:05:10", "15:05:30+01:00"],
            ["2026-03-01 14:05:01", "2026-03-01T14:05:21Z"],
            ["10", "+30s"],
            ["1772373910", "1772373930000"],
        ] {
            assert_eq!(merge(&[&log], &["--from", from, "--to", to]).count("ack"), 6, "{from} {to} {log}");
        }
    }
}

#[test]
fn a_range_that_selects_nothing_or_is_ambiguous_is_explained() {
    let log = format!("{START}{}", intervals(0, &[1, 2]));
    let covered = "the logs cover 2026-03-01T14:05:00.000Z to 2026-03-01T14:05:20.000Z";
    merge(&[&log], &["--to", "13:06"])
        .is_refused(&format!("13:06:00.000Z: no interval begins in this range; {covered}"));
    merge(&[&log], &["--from", "10", "--to", "5"]).is_refused("--to must be later");
    merge(&[&log], &["--from", "01/03/2026"]).is_refused("write a time like 14:05");
    merge(&[&format!("{log}{}", intervals(90_000, &[1]))], &["--from", "14:05"]).is_refused("add a date");
}

#[test]
fn copies_count_once_and_equal_times_of_other_nodes_add_up() {
    let [early, late, other] =
        [&[1, 2][..], &[1, 2, 4], &[1, 8]].map(|counts| format!("{START}{}", intervals(0, counts)));
    let merged = merge(&[&early, &other, &late], &["--intervals"]);
    assert_eq!(merged.count("ack"), 7 + 9);
    assert!(merged.log.contains("2.hlog: 2 of its lines repeat those of 0.hlog"), "{}", merged.log);
    let rows = merged
        .out
        .lines()
        .skip(1)
        .take(3)
        .map(|row| Vec::from_iter(row.split_whitespace().take(4)).join(" "));
    let expected = ["00.000Z 10.000 ack 2", "10.000Z 10.000 ack 10", "20.000Z 10.000 ack 4"];
    assert_eq!(Vec::from_iter(rows), expected.map(|row| format!("2026-03-01T14:05:{row}")));
    assert_eq!(merge(&[&format!("{early}{late}")], &[]).count("ack"), 7, "in one file");
    let [one, two] = ["1", "2"].map(|source| format!("#[Source: {source}]\n{early}"));
    assert_eq!(merge(&[&one, &two, &one], &[]).count("ack"), 6);
}

#[test]
fn a_later_download_from_a_node_adds_only_what_is_new() {
    let [first, second, other] =
        [(10, [1, 2]), (30, [5, 2]), (20, [0, 20])].map(|(s, counts)| download("", s, &counts));
    let second = second.replace("900.000", "900.004");
    assert_eq!(merge(&[&second, &other, &first, &second], &[]).count("ack"), 7 + 20);
    assert_eq!(merge(&[&first, &second], &["--from", "5s"]).count("ack"), 4);
    let [one, two] =
        [("#[Source: 1]", 10), ("#[Source: 2]", 30)].map(|(source, s)| download(source, s, &[3]));
    assert_eq!(merge(&[&one, &two], &[]).count("ack"), 6);
    let files = format!("#[Source: 1]\n{START}{}", intervals(0, &[3]));
    merge(&[&one, &files], &[]).is_refused("leave one out");
    assert_eq!(merge(&[&two, &files], &[]).count("ack"), 6);
    assert!(merge(&[&first, &files], &[]).log.contains("if they are of one node"));
}
