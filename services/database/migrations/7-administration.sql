ALTER TABLE accounts ADD COLUMN role BIGINT NOT NULL DEFAULT 0;    -- member, moderator, admin
ALTER TABLE accounts ADD COLUMN identity TEXT NOT NULL DEFAULT ''; -- digest of `iss` and `sub` at the OpenID provider
ALTER TABLE accounts ADD COLUMN may_rename BIGINT NOT NULL DEFAULT 0; -- 1 until its owner has confirmed the suggested name
ALTER TABLE accounts ADD COLUMN admitted BIGINT NOT NULL DEFAULT 0; -- 1 if an admin, the operator or the provider has let it in
ALTER TABLE accounts ADD COLUMN is_new BIGINT NOT NULL DEFAULT 0;   -- 1 until it has joined the default groups
ALTER TABLE accounts ADD COLUMN status TEXT NOT NULL DEFAULT '';    -- such as "On holiday"
CREATE INDEX accounts_by_role ON accounts (role) WHERE role > 0;
CREATE UNIQUE INDEX accounts_by_identity ON accounts (identity) WHERE identity <> '';

-- When the provider last saw the person prove who they are; 0 for other logins.
ALTER TABLE logins ADD COLUMN authenticated_ms BIGINT NOT NULL DEFAULT 0;

-- What administrators have set. It takes precedence over the configuration.
CREATE TABLE server_settings (
    name  TEXT   NOT NULL PRIMARY KEY,
    value BIGINT NOT NULL
);

-- Secret links: to sign up, to reset a password, to link an account to the provider, to download an export.
CREATE TABLE links (
    code_hash  TEXT   NOT NULL PRIMARY KEY,
    purpose    BIGINT NOT NULL,
    creator    TEXT   NOT NULL, -- nil for the operator
    login      TEXT   NOT NULL, -- the device with whose login it ends; empty if the creator gave the password
    user_id    TEXT   NOT NULL, -- nil in an invitation
    role       BIGINT NOT NULL, -- of those who sign up
    note       TEXT   NOT NULL,
    uses       BIGINT NOT NULL,
    uses_max   BIGINT NOT NULL,
    expires_ms BIGINT NOT NULL
);

-- The groups that new accounts join.
CREATE TABLE default_groups (
    channel TEXT NOT NULL PRIMARY KEY,
    inviter TEXT NOT NULL -- the admin who has chosen it
);

-- Open reports.
CREATE TABLE reports (
    id         TEXT   NOT NULL PRIMARY KEY, -- in the order of time
    queue      BIGINT NOT NULL,             -- the tenant whose backend handles it, or -1 for the moderators
    reporter   TEXT   NOT NULL,
    user_id    TEXT   NOT NULL,
    comment    TEXT   NOT NULL,             -- empty once the reporter is erased
    content    TEXT   NOT NULL,             -- JSON: the reason, and copies of the messages
    created_ms BIGINT NOT NULL
);

CREATE INDEX reports_by_reporter ON reports (reporter);
CREATE INDEX reports_by_queue ON reports (queue, id);

-- What administrators have done. It names people only by their ids, so an erasure need not change it.
CREATE TABLE admin_log (
    id         TEXT   NOT NULL PRIMARY KEY, -- in the order of time
    actor      TEXT   NOT NULL,             -- nil for the operator
    action     TEXT   NOT NULL,
    user_id    TEXT   NOT NULL,             -- nil if it is not about a person
    detail     TEXT   NOT NULL,
    created_ms BIGINT NOT NULL
);

-- The row of a finished erasure stays, so that a restore repeats it.
CREATE TABLE erasures (
    tenant  BIGINT NOT NULL,
    user_id TEXT   NOT NULL,
    stage   BIGINT NOT NULL,
    scan    TEXT   NOT NULL, -- where the search through all channels continues; empty if there is none
    epoch   BIGINT NOT NULL,
    due_ms  BIGINT NOT NULL, -- the end of the lease, or of a pause
    PRIMARY KEY (tenant, user_id)
);

CREATE INDEX erasures_by_turn ON erasures (epoch, due_ms);

CREATE TABLE erasure_channels (
    tenant     BIGINT NOT NULL,
    user_id    TEXT   NOT NULL,
    channel    TEXT   NOT NULL,
    state      BIGINT NOT NULL DEFAULT 0, -- pending, done, held
    seq        BIGINT NOT NULL DEFAULT 0, -- the last event that was handled
    changed_ms BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (tenant, user_id, channel)
);

CREATE TABLE retention_rules (
    tenant    BIGINT NOT NULL,
    channel   TEXT   NOT NULL, -- nil for all of the tenant
    max_age_s BIGINT NOT NULL,
    scan      TEXT   NOT NULL, -- where the round continues; empty at its beginning
    due_ms    BIGINT NOT NULL,
    epoch     BIGINT NOT NULL,
    PRIMARY KEY (tenant, channel)
);

-- The users and backends with larger allowances and budgets.
CREATE TABLE grants (
    tenant  BIGINT NOT NULL,
    user_id TEXT   NOT NULL,
    service TEXT   NOT NULL, -- the name of a backend; empty for a user
    factor  BIGINT NOT NULL,
    PRIMARY KEY (tenant, user_id)
);

-- Digests of the former names of accounts. Old mentions of a name must not lead to a stranger.
CREATE TABLE retired_names (
    digest TEXT NOT NULL PRIMARY KEY
);
