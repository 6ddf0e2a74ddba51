# what: a view of the nodes shows all of them in 80 columns
cat > s.txt <<'END'
\topology kv quorum nodes=9 r=1 w=1
\partition n1 n2 n3 | n4 n5 n6 | n7 n8 n9
kv@n7 SET owner cy
\advance 100ms
\echo drawn
\nodes
END
loupe run --family kv --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
sed -n '/^drawn/,$p' out.txt | grep -qw n9
