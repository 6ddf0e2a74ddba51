# what: in a comparison under load, each side's pane has every row of its chart
# source: README.md, its first picture
cat >script.txt <<'END'
\topology replicaset regions=east,west,europe rtt=66ms
\compare w:1 vs w:majority
\load 4/s db.orders.insertOne({_id: :n})
\advance 14s
\partition east
\advance 19s
END
for size in 120x35 140x42; do
  loupe run --family doc --seed 1 --panes --size $size --svg screen.svg script.txt >out.txt || exit 1
  for row in ok lost errors waiting latency time; do
    [ "$(grep -oE ">$row *<" screen.svg | wc -l)" = 2 ] || { echo "$size lacks $row"; exit 1; }
  done
done
