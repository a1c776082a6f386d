-- What people call their devices, to recognize them in a list. Empty if the login gave no name.
ALTER TABLE logins ADD COLUMN device_name TEXT NOT NULL DEFAULT '';
