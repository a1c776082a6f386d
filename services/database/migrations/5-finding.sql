ALTER TABLE accounts ADD COLUMN photo TEXT NOT NULL DEFAULT '';      -- id of a blob of the profile, or empty
ALTER TABLE accounts ADD COLUMN findable BIGINT NOT NULL DEFAULT 1;  -- 0 if only the exact name finds the account

-- The ends of the names of people and of listed groups.
CREATE TABLE name_parts (
    scope TEXT NOT NULL, -- `people`, or the number of the groups' tenant
    part  TEXT NOT NULL, -- hexadecimal
    id    TEXT NOT NULL,
    PRIMARY KEY (scope, part, id)
);

CREATE INDEX name_parts_by_id ON name_parts (id);

-- The open groups that are in the directory. Their shards have the truth.
CREATE TABLE listed_groups (
    channel TEXT   NOT NULL PRIMARY KEY,
    scope   TEXT   NOT NULL,
    name    TEXT   NOT NULL,
    members BIGINT NOT NULL
);

CREATE INDEX listed_groups_by_size ON listed_groups (scope, members);
