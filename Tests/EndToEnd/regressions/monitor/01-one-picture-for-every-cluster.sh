# what: every family's cluster has the view `cluster`, which names its nodes and changes when a link is cut
# source: docs/reference/screen.md
for family in sql doc kv cql cypher search stream queue; do
  draw() { loupe --seed 1 --clock virtual --family $family -c "\\topology $family cluster" "$@" -c '\o picture.txt' -c '\view cluster' >/dev/null && cat picture.txt; rm -f picture.txt; }
  whole=$(draw) cut=$(draw -c '\partition n1 | n2 n3')
  grep -q n1 <<<"$whole" && grep -q n3 <<<"$whole" && [ "$whole" != "$cut" ] || { echo "$family has no picture that shows the cut"; exit 1; }
done
