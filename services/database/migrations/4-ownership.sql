-- The cluster that the accounts belong to. There is at most one row.
CREATE TABLE ownership (
    place   BIGINT NOT NULL PRIMARY KEY CHECK (place = 1),
    cluster TEXT   NOT NULL,
    epoch   BIGINT NOT NULL, -- a restored cluster may have the id of the one that still runs
    id      TEXT   NOT NULL -- random; tells two databases of one cluster apart
);
