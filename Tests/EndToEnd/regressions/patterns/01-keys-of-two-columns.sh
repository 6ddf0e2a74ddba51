# what: rows with different keys stay different rows where they flow to
# source: the table itself has two rows
cat > s.txt <<'END'
CREATE TABLE p (a text, b text, v int, PRIMARY KEY (a, b));
INSERT INTO p VALUES ('Smith, J', 'Paris', 1), ('Smith', ' J,Paris', 2);
\flow sql p to kv
kv EVAL "return #redis.call('KEYS', 'p:*')" 0
END
loupe run --family sql --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
tail -n 1 out.txt | grep -qw 2
