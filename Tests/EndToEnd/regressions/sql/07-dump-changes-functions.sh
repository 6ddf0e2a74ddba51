# what: A function that went through pg_dump keeps its OUT parameters and its defaults.
# source: PostgreSQL 15.20, run with the same input
# needs: psql pg_dump
cat >steps.sh <<'END'
set -e
psql -qX -c "CREATE DATABASE one" -c "CREATE DATABASE two"
psql -qX one -c "CREATE FUNCTION gross(net int, rate int DEFAULT 20, OUT total int, OUT tax int) LANGUAGE sql AS 'SELECT net + net * rate / 100, net * rate / 100'"
pg_dump one | psql -qX -v ON_ERROR_STOP=1 two >/dev/null
[ "$(psql -qXAt two -c 'SELECT total, tax FROM gross(100)')" = "120|20" ]
END
loupe serve -- bash steps.sh
