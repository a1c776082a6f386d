-- 1 if a backend has asked for the erasure, and nothing of that user was found so far.
ALTER TABLE erasures ADD COLUMN is_empty BIGINT NOT NULL DEFAULT 0;
