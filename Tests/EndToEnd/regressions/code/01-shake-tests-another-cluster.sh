# what: \shake without arguments tests the current cluster, or says that it cannot; it does not report success for an unrelated protocol (here asynchronous replicas get the report of the engine-less Raft simulation)
# source: docs/reference/clusters.md, "Without a family, it tests the current cluster's settings"
run() { loupe run --family cql --keep-going --seed 1 --clock virtual "$1" 2>&1 | sed -n '/^REPORT/,$p'; }
printf '%s\n' '\topology cql replicas async' '\echo REPORT' '\shake 3' > current.txt
printf '%s\n' '\echo REPORT' '\shake 3 raft' > protocol.txt
run current.txt | tee current.out
run protocol.txt > protocol.out
[ "$(wc -l < current.out)" -gt 1 ] && ! cmp -s current.out protocol.out
