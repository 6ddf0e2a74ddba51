# what: after ALTER TABLE a follower gets the new values, or \flow does not say that it has every change
# source: \help flow: none is lost
cat > s.txt <<'END'
CREATE TABLE q (id int PRIMARY KEY, name text);
INSERT INTO q VALUES (1, 'tea');
\flow sql q to cql
ALTER TABLE q ADD COLUMN price int;
UPDATE q SET price = 4711;
\echo afterwards
\flow
cql SELECT * FROM flow.q;
END
loupe run --family sql --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
sed -n '/^afterwards/,$p' out.txt > a.txt; grep -q 4711 a.txt || ! grep -q 'every change' a.txt
