SET lock_timeout = '1s';
BEGIN;
ALTER TABLE users ADD country text;
UPDATE users SET country = 'de';
COMMIT;
