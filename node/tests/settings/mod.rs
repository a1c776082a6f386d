//! Settings from the file, the environment and secret files, and reloading them.

mod reload;
pub(crate) mod saved;

use std::fs;

use crate::assert_refused;
use crate::rig::{self, Said};

/// Runs `throng config …` with this file and these variables, next to the file `secret`.
fn config(args: &[&str], file: &str, variables: &[(&str, &str)]) -> Said {
    let dir = tempfile::tempdir().expect("a directory");
    fs::write(dir.path().join("throng.toml"), file).expect("written");
    fs::write(dir.path().join("secret"), "hunter2\n").expect("written");
    let mut command = rig::program();
    command.current_dir(&dir).arg("config").args(args).args(["--config", "throng.toml"]);
    let said = rig::run(command.envs(variables.iter().copied()));
    assert_eq!(fs::read_dir(&dir).expect("a directory").count(), 2, "nothing is created");
    assert!(
        !said.stdout.contains("hunter2") && !said.stderr.contains("hunter2"),
        "{}{}",
        said.stdout,
        said.stderr
    );
    said
}

#[track_caller]
fn assert_shown(said: &Said, setting: &str, origin: &str) {
    let is_shown =
        said.stdout.lines().any(|line| line.starts_with(&format!("{setting} ")) && line.ends_with(origin));
    assert!(is_shown, "{setting} from {origin} is not in:\n{}{}", said.stdout, said.stderr);
}

#[test]
fn flags_override_variables_which_override_the_file_and_secrets_are_hidden() {
    let file = "zone = 'a'\nloops = 3\nlisten = '0.0.0.0:1'\n[[tokens.issuers]]\nissuer = 'i'\nkeys = 'k'\n\
                [push]\nwebhook = 'https://a/hunter2'\n[traces.headers]\nx-team = 'hunter2'";
    let cases = [
        ("THRONG_ZONE", "7", "zone = \"7\""),
        ("THRONG_OPS_HOSTS", "a, b", "ops_hosts = [\"a\", \"b\"]"),
        ("THRONG_LOG", "warn", "log.level = \"warn\""),
        ("THRONG_SEARCH", "false", "search = false"),
        ("THRONG_LIMITS__ORIGINS", "[]", "limits.origins = []"),
        ("THRONG_BUDGETS__NEW_CHATS", "{ at_once = 1, per_day = 2 }", "budgets.new_chats.per_day = 2"),
        ("THRONG_CLUSTER__PEERS__1", "127.0.0.1:1", "cluster.peers.1 = \"127.0.0.1:1\""),
        ("THRONG_DISCOVERY__REGIONS__0__NAME", "eu", "discovery.regions.0.name = \"eu\""),
        ("THRONG_ACCOUNTS__FILE", "a.sqlite", "accounts.file = \"a.sqlite\""),
        (
            "THRONG_ACCOUNTS__DATABASE",
            "postgres://u:hunter2@a/d",
            "accounts.database = \"postgres://(hidden)@a/d\"",
        ),
        ("THRONG_PUSH__WEBHOOK_SECRET", "123456789012345678901234", "push.webhook_secret = \"(hidden)\""),
        ("THRONG_TOKENS__ISSUERS__0__AUDIENCE__FILE", "secret", "tokens.issuers.0.audience = \"(hidden)\""),
    ];
    let mut variables = cases.map(|(name, value, _)| (name, value)).to_vec();
    variables.extend([("THRONG_LOOPS", "4"), ("THRONG_LISTEN", ""), ("THRONG_PORT", "tcp://10.0.0.1:443")]);
    let said = config(&["show", "--loops", "5"], file, &variables);
    cases.iter().for_each(|(name, _, setting)| assert_shown(&said, setting, name));
    assert_shown(&said, "loops = 5", "flag");
    assert_shown(&said, "listen = \"0.0.0.0:1\"", "throng.toml, line 3");
    assert_shown(&said, "limits.profile = \"strict\"", "default");
    assert!(rig::throng(&["config", "env"]).stdout.contains("\nTHRONG_LIMITS__BODY_MAX\n"));
}

#[test]
fn an_unknown_setting_names_its_line_and_the_nearest_known_one() {
    for (file, line, nearest) in [
        ("\nlissten = 1", 2, "listen"),
        ("[limit]\nbody_max = 1", 1, "limits"),
        ("[limits]\n\nmax_sessions = 1", 3, "limits.sessions_max"),
        ("[limits]\ndata_dir = 'a'", 2, "data_dir"),
        ("sign_up = true", 1, "accounts.sign_up"),
        ("[[discovery.regions]]\n[[discovery.regions]]\nnmae = 'a'", 3, "discovery.regions.1.name"),
    ] {
        let line = format!("throng.toml, line {line}: unknown setting");
        let nearest = format!("known one is `{nearest}`");
        assert_refused(&config(&["check"], file, &[]), 2, &[&line, &nearest]);
    }
}

#[test]
fn a_check_names_wrong_variables_and_files_without_their_values() {
    for (name, value, words) in [
        ("THRONG_LIMITS__BODY_MAXX", "1", "known one is THRONG_LIMITS__BODY_MAX\n"),
        ("THRONG_LIMTS__BODY_MAX", "1", "known one is THRONG_LIMITS"),
        ("THRONG_LOOPS__FILE", "secret", "invalid type for loops"),
        ("THRONG_LOOPS", "-1", "invalid value for loops"),
        ("THRONG_ZONE__FILE", "hunter2", "cannot read"),
        ("THRONG_ZONE__FILE", "/dev/zero", "larger than"),
        ("THRONG___", "1", "unknown setting"),
    ] {
        assert_refused(&config(&["check"], "", &[(name, value)]), 2, &[name, words]);
    }
    let twice = [("THRONG_ZONE", "a"), ("THRONG_ZONE__FILE", "secret")];
    assert_refused(&config(&["check"], "", &twice), 2, &["exclude each other"]);
    for (file, words) in [
        ("tls_cert = 'secret'\ntls_key = 'secret'", "no line that begins with -----BEGIN"),
        ("[limits]\nbody_max = 100", "body_max must be"),
        ("[log]\nlevel = 'degub'", "log.level"),
    ] {
        assert_refused(&config(&["check"], file, &[]), 2, &[words]);
    }
    // A zone with the file's line break would be refused.
    let said = config(&["check"], "", &[twice[1], ("THRONG_LIMITS_BODY_MAX", "1")]);
    assert_eq!(
        (said.code, &*said.stdout),
        (Some(0), "the settings are valid\nthrong-data has no data yet\n")
    );
    assert!(said.stderr.contains("did you mean THRONG_LIMITS__BODY_MAX?"), "{}", said.stderr);
    for name in ["TRHONG_ZONE", "THORNG_ZONE", "THRNOG_ZONE", "THRONGZONE"] {
        let said = config(&["check"], "", &[(name, "a")]);
        assert!(said.stderr.contains("did you mean THRONG_ZONE?"), "{name}: {}", said.stderr);
    }
}

#[test]
fn a_misplaced_secret_is_refused_and_not_repeated() {
    for (name, value, words) in [
        ("THRONG_TLS_KEY", "-----BEGIN PRIVATE KEY----- hunter2", "path of its file"),
        ("THRONG_PUSH__FCM__A__ACCOUNT", "{ PRIVATE KEY hunter2 }", "path of its file"),
        ("THRONG_PUSH__FCM__A__ACCOUNT", "secret", "service account"),
        ("THRONG_ACCOUNTS__DATABASE", "postgres://a/d?sslpassword=hunter2", "sslpassword"),
        ("THRONG_INTEGRATIONS__PRIVATE_URLS", "a/hunter2", "private_urls.0"),
    ] {
        let said = config(&["check"], "", &[(name, value)]);
        assert!(said.code == Some(2) && said.stderr.contains(words), "{}", said.stderr);
    }
}
