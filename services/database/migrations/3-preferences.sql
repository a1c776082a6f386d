-- What users have set for themselves, on all their devices. Apps define the names that begin with `app.`.
CREATE TABLE preferences (
    tenant  BIGINT NOT NULL DEFAULT 0,
    user_id TEXT   NOT NULL,           -- an account, or a user of a backend
    name    TEXT   NOT NULL,
    value   TEXT   NOT NULL,           -- JSON
    PRIMARY KEY (tenant, user_id, name)
);
