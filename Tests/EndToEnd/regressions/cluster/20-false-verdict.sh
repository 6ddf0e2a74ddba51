# what: \compare calls a run not linearizable only where it is not: what the clock gives is no anomaly
# source: Herlihy and Wing, Linearizability: one client, no fault, and every answer is what was written
printf 'XADD s * a 1\nXLEN s\n' > c.txt
cat > s.txt <<'END'
\compare "raft" vs "replicas sync" c.txt
END
loupe run --family kv --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
grep -q linearizable out.txt && ! grep -qiE 'FAIL|violat|not linearizable|non-linearizable|✗' out.txt
