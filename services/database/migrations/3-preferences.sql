-- What users have set for themselves, on all their devices. Apps define the names that begin with `app.`.
CREATE TABLE preferences (
    user_id TEXT NOT NULL REFERENCES accounts (user_id) ON DELETE CASCADE,
    name    TEXT NOT NULL,
    value   TEXT NOT NULL, -- JSON
    PRIMARY KEY (user_id, name)
);
