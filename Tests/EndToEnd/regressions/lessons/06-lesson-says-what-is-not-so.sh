# what: waiting for the offset of the client's last *write* gives read-your-writes only. Monotonic reads also needs the highest offset that it has *read*.
#   A client that wrote at offset 90 can read another client's write at 120 from n2, and then the older value from n3 at 100.
# source: the lesson's own definition of monotonic reads; Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (separate read and write sets)

# Reads lesson $1 to its end, skipping the exercises, and keeps the text in out.txt.
read_lesson() {
  { for _ in $(seq 20); do yes '' | head -40; echo skip; done; yes '' | head -40; } | HOME=$(mktemp -d -p .) loupe learn "$1" > out.txt 2>&1
  grep -q 'Recap' out.txt || { echo "$1 did not reach its end: $(head -1 out.txt)"; exit 2; }
}
read_lesson read-your-writes
grep -A3 -E '^Wait until the follower.* Both ' out.txt | cut -c1-27 | tr '\n' ' ' | sed 's/Consult.*//' > row.txt
if grep -q 'write' row.txt && ! grep -qE 'read|seen' row.txt; then echo "said to give both guarantees: $(tr -s ' ' < row.txt)"; exit 1; fi
