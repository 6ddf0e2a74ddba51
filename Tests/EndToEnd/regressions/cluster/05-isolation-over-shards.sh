# what: over shards a level of isolation keeps its promise, or the client is told (an error or a warning) that it does not: at SERIALIZABLE two doctors can't both go home
# source: PostgreSQL 15 documentation, 13.2.3 Serializable Isolation Level; the same lines on one node end in 40001
cat > s.txt <<'END'
CREATE TABLE doctors (name text PRIMARY KEY, on_call bool);
INSERT INTO doctors VALUES ('ann', true), ('bob', true);
\topology sql sharded by=name
sql/A BEGIN ISOLATION LEVEL SERIALIZABLE;
sql/B BEGIN ISOLATION LEVEL SERIALIZABLE;
sql/A SELECT count(*) FROM doctors WHERE on_call;
sql/B SELECT count(*) FROM doctors WHERE on_call;
sql/A UPDATE doctors SET on_call = false WHERE name = 'ann';
sql/B UPDATE doctors SET on_call = false WHERE name = 'bob';
sql/A COMMIT;
sql/B COMMIT;
SELECT count(*) || ' on call' AS left FROM doctors WHERE on_call;
END
loupe run --family sql --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
grep -Eq 'ERROR|WARNING|^[12] on call' out.txt
