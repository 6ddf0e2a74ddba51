# what: consumers are given only records that all in-sync replicas have: the high watermark stays behind the others
# source: Kafka 3.7 documentation, Design, Replication
cat > s.txt <<'END'
\topology stream replicas
topic create t partitions=1 replication.factor=3
\advance 1s
\partition n1 | n2 | n3
produce t only-at-the-leader acks=1
\echo read
consume t from=beginning
END
loupe run --family stream --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
! sed '/^read/,$d' out.txt | grep -q ERROR && grep -q offset out.txt || exit 1
! sed -n '/^read/,$p' out.txt | grep -q only-at-the-leader
