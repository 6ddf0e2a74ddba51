# what: \guide sends the reader to the mechanism that it names: Redis Cluster's hash slots are not the slots of a hash table, and Kafka's in-sync set is not in the generic replication demo.
# source: Loupe's own lessons and clusters for these systems

status=0
loupe -c '\guide kv' > kv.txt && loupe -c '\guide stream' > stream.txt || exit 2
if grep 'hash slots' kv.txt | grep -q 'kv.keyspace'; then grep 'hash slots' kv.txt; status=1; fi
if grep 'in-sync' stream.txt | grep -q 'demo replication' && ! loupe demo replication | grep -Eqi 'in-sync|ISR'; then grep 'in-sync set' stream.txt; status=1; fi
exit $status
