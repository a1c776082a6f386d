-- All ids are in their text form, which SQLite and PostgreSQL store and compare in the same way. Times are Unix
-- milliseconds.

CREATE TABLE accounts (
    user_id      TEXT   NOT NULL PRIMARY KEY, -- id in the wire protocol, derived from issuer and subject
    subject      TEXT   NOT NULL UNIQUE,      -- random and permanent; the `sub` of the account's tokens
    name         TEXT   NOT NULL UNIQUE,
    display_name TEXT   NOT NULL,
    password     TEXT   NOT NULL,             -- PHC string with the parameters of the hash
    created_ms   BIGINT NOT NULL,
    disabled_ms  BIGINT NOT NULL DEFAULT 0    -- when the operator disabled it; 0 if it is enabled
);

CREATE TABLE logins (
    device       TEXT   NOT NULL PRIMARY KEY, -- drawn at login; the `dev` of its tokens
    user_id      TEXT   NOT NULL REFERENCES accounts (user_id) ON DELETE CASCADE,
    generation   BIGINT NOT NULL,             -- number of refreshes
    refresh_id   TEXT   NOT NULL,             -- digest of the client's id of the last refresh, or empty
    created_ms   BIGINT NOT NULL,
    refreshed_ms BIGINT NOT NULL,
    expires_ms   BIGINT NOT NULL              -- 0 once it was ended; the row stays until the user's shard knows
);

CREATE INDEX logins_by_user ON logins (user_id, refreshed_ms);
CREATE INDEX logins_by_expiry ON logins (expires_ms);

CREATE TABLE second_factors (
    user_id    TEXT   NOT NULL PRIMARY KEY REFERENCES accounts (user_id) ON DELETE CASCADE,
    sealed     TEXT   NOT NULL, -- the secret of TOTP, encrypted with the cluster's secret
    step       BIGINT NOT NULL, -- the time step of the last code that was accepted
    recovery   TEXT   NOT NULL, -- hashes of the unused recovery codes, each followed by a space
    guesses_ms BIGINT NOT NULL  -- when all wrong codes will have been forgotten
);
