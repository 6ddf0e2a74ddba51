# what: What pg_dump writes loads again. It empties search_path, so every name in a definition has to come with its schema.
# source: PostgreSQL 15.20, run with the same input
# needs: psql pg_dump
cat >steps.sh <<'END'
set -e
psql -qX -c "CREATE DATABASE one" -c "CREATE DATABASE two"
psql -qX one -c "CREATE SEQUENCE ticket; CREATE TABLE visit (no int DEFAULT nextval('ticket')); INSERT INTO visit DEFAULT VALUES"
pg_dump one >one.sql
psql -qX -v ON_ERROR_STOP=1 two -f one.sql >/dev/null
[ "$(psql -qXAt two -c 'INSERT INTO visit DEFAULT VALUES RETURNING no')" = 2 ]
END
loupe serve -- bash steps.sh
