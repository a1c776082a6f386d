ALTER TABLE accounts ADD COLUMN owner TEXT NOT NULL DEFAULT ''; -- of a bot; # and the creator of a webhook; empty for people
CREATE INDEX accounts_by_owner ON accounts (owner);

-- The key of a bot is a login that is never refreshed.
ALTER TABLE logins ADD COLUMN key_hash TEXT NOT NULL DEFAULT '';
ALTER TABLE logins ADD COLUMN scopes BIGINT NOT NULL DEFAULT 0;

CREATE TABLE incoming_webhooks (
    user_id    TEXT   NOT NULL PRIMARY KEY, -- the member who sends its messages
    key_hash   TEXT   NOT NULL UNIQUE,
    tenant     BIGINT NOT NULL,
    channel    TEXT   NOT NULL,
    name       TEXT   NOT NULL,
    creator    TEXT   NOT NULL,
    device     TEXT   NOT NULL,             -- the login with which it ends, or empty
    created_ms BIGINT NOT NULL
);

CREATE INDEX incoming_webhooks_by_channel ON incoming_webhooks (channel);
CREATE INDEX incoming_webhooks_by_creator ON incoming_webhooks (creator);

CREATE TABLE outgoing_webhooks (
    id         TEXT   NOT NULL PRIMARY KEY,
    tenant     BIGINT NOT NULL,
    owner      TEXT   NOT NULL,            -- a bot or a service
    name       TEXT   NOT NULL,
    is_service BIGINT NOT NULL,
    device     TEXT   NOT NULL,            -- the bot's key
    issued_s   BIGINT NOT NULL,            -- of the service's token
    expires_s  BIGINT NOT NULL,
    signer     TEXT   NOT NULL,            -- its `kid`
    channel    TEXT   NOT NULL,            -- empty for all of the tenant
    shard      BIGINT NOT NULL,            -- of the channel, or -1
    url        TEXT   NOT NULL,
    secret     TEXT   NOT NULL,
    headers    TEXT   NOT NULL,            -- a line `name: value` for each
    since_ms   BIGINT NOT NULL,            -- it gets later events
    lane       BIGINT NOT NULL,
    holder     TEXT   NOT NULL DEFAULT '', -- the task that has the lease
    due_ms     BIGINT NOT NULL DEFAULT 0,  -- the end of the lease, or of the pause after a failure
    failures   BIGINT NOT NULL DEFAULT 0,  -- in a row
    error      TEXT   NOT NULL DEFAULT '',
    UNIQUE (tenant, owner, name)
);

CREATE INDEX outgoing_webhooks_by_shard ON outgoing_webhooks (shard);
CREATE INDEX outgoing_webhooks_by_channel ON outgoing_webhooks (tenant, channel);

-- How far each outgoing webhook has got in each channel. The events stay in their shards.
CREATE TABLE webhook_cursors (
    webhook    TEXT   NOT NULL REFERENCES outgoing_webhooks (id) ON DELETE CASCADE,
    channel    TEXT   NOT NULL,
    head_epoch BIGINT NOT NULL,
    head       BIGINT NOT NULL,           -- the newest event that is known
    epoch      BIGINT NOT NULL DEFAULT 0, -- in any other epoch, `ts` decides where to continue
    seq        BIGINT NOT NULL,           -- the last event that was delivered
    ts         BIGINT NOT NULL,           -- its time
    queued_ms  BIGINT NOT NULL,           -- since when the channel waits for its turn; 0 if it has no news
    PRIMARY KEY (webhook, channel)
);

CREATE INDEX webhook_cursors_by_turn ON webhook_cursors (webhook, queued_ms);

-- What backends say about their users, who have no accounts.
CREATE TABLE backend_users (
    tenant       BIGINT NOT NULL,
    user_id      TEXT   NOT NULL,
    display_name TEXT   NOT NULL,
    photo        TEXT   NOT NULL, -- a URL, or empty
    PRIMARY KEY (tenant, user_id)
);

-- What backends say about their channels. The empty name has a backend's own id of the channel.
CREATE TABLE channel_data (
    tenant  BIGINT NOT NULL,
    channel TEXT   NOT NULL,
    name    TEXT   NOT NULL,
    value   TEXT   NOT NULL,
    PRIMARY KEY (tenant, channel, name)
);

CREATE INDEX channel_data_by_value ON channel_data (tenant, name, value, channel);
CREATE UNIQUE INDEX channel_data_by_own_id ON channel_data (tenant, value) WHERE name = '';
