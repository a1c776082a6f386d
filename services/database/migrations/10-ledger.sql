-- The places outside the cluster at which erasures and legal holds are recorded for a restore.
CREATE TABLE ledgers (
    location    TEXT   NOT NULL PRIMARY KEY,
    private_key TEXT   NOT NULL, -- signs its entries
    epoch       BIGINT NOT NULL, -- the only one that writes to it, so that a drill does not
    used_ms     BIGINT NOT NULL  -- when a backup has last named it
);

-- The entries that a ledger still lacks.
CREATE TABLE ledger_queue (
    location TEXT NOT NULL,
    entry    TEXT NOT NULL,
    PRIMARY KEY (location, entry)
);
