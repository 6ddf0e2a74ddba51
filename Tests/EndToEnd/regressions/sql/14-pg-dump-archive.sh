# what: pg_dump writes its usual archive (-Fc), and pg_restore reads it back.
# source: PostgreSQL 15.20, run with the same input
# needs: psql pg_dump pg_restore
cat >steps.sh <<'END'
set -e
psql -qX -c "CREATE DATABASE one" -c "CREATE DATABASE two"
psql -qX one -c "CREATE TABLE item AS SELECT 7 AS id"
pg_dump -Fc one -f one.dump
pg_restore -d two one.dump
[ "$(psql -qXAt two -c 'SELECT id FROM item')" = 7 ]
END
loupe serve -- bash steps.sh
