# what: Redis is not presented as a CP system: it replicates asynchronously and can lose acknowledged writes in a partition.
# source: Redis Cluster specification (write safety); the page of WAIT: it does not make Redis a strongly consistent store
loupe -c '\guide kv' > out.txt 2>&1 || { cat out.txt; exit 2; }
if grep -E '^CAP +CP( {2}|$)' out.txt; then exit 1; fi
