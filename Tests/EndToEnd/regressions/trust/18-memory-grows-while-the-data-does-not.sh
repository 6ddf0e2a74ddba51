# what: Nodes that were deleted give their memory back: a graph that never has more than 10,000 nodes stays small.
# source: doc, search, stream and queue level off under the same kind of load
# build: optimized
peak() { "$PYTHON" -c 'import resource, subprocess, sys; subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL); print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024)' "$@"; }
for rounds in 20 300; do
  yes 'UNWIND range(1, 5000) AS k CREATE (:T)-[:R]->(:T); MATCH (n) DETACH DELETE n;' | head -$rounds > $rounds.txt
done
short=$(peak loupe run --workspace a --family cypher 20.txt) long=$(peak loupe run --workspace b --family cypher 300.txt)
echo "$short MB, then $long MB"
[ "$long" -lt $((short + 80)) ]
