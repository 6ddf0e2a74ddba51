# what: \compare takes a script as \run does, and shows answers as people read them: a statement may have several lines, and no \t stands between cells
# source: the same file under loupe run
printf "INSERT INTO t\n  VALUES (1, 'tea');\nSELECT *\n  FROM t;\n" > c.txt
cat > s.txt <<'END'
CREATE TABLE t (id int, v text);
\compare "raft" vs "replicas sync" c.txt
END
loupe run --family sql --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
! grep -q ERROR out.txt && ! grep -qF '\t' out.txt
