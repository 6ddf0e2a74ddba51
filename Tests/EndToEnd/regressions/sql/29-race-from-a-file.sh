# what: \race finds write skew in a file's transactions, finds no anomaly at SERIALIZABLE, and leaves the data unchanged
# source: docs/reference/races.md
cat >both.sql <<'END'
sql/A BEGIN;
sql/A SELECT count(*) FROM oncall;
sql/A DELETE FROM oncall WHERE id = 1;
sql/A COMMIT;
sql/B BEGIN;
sql/B SELECT count(*) FROM oncall;
sql/B DELETE FROM oncall WHERE id = 2;
sql/B COMMIT;
END
run() { loupe --family sql --keep-going -c "CREATE TABLE oncall (id int PRIMARY KEY); INSERT INTO oncall VALUES (1), (2);" -c "\\race \"$1\" both.sql" -c 'SELECT count(*) FROM oncall;' >out.txt; }
run 'repeatable read'
if [ $? != 4 ] || ! grep -qi 'write skew' out.txt; then echo "no write skew was found"; exit 1; fi
run serializable && [ "$(tail -1 out.txt)" = 2 ]
