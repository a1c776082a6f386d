-- For settings that are texts. Their `value` is 0.
ALTER TABLE server_settings ADD COLUMN text_value TEXT NOT NULL DEFAULT '';
