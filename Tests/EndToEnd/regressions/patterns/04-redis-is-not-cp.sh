# what: the guide does not call Redis CP: its replication loses acknowledged writes, as \topology kv replicas shows
# source: Redis cluster specification, Write safety
cat > s.txt <<'END'
\guide systems
END
loupe run --family kv --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
! grep -E '^ *kv ' out.txt | grep -qw CP
