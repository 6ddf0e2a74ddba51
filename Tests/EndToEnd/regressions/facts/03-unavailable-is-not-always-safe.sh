# what: a conditional write that fails with Unavailable at its commit level has taken effect, and the course does not call every such retry safe.
# source: Cassandra 4's StorageProxy.commitPaxos: it checks the live replicas (ReplicaPlans.forWrite) after the proposal has been accepted. Read in the source; no server was at hand

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

status=0
text gossip
if grep -Eq 'Unavailable is always safe' gossip.txt; then echo "gossip: a retry after Unavailable is always safe"; status=1; fi
cat > script.cql <<'END'
\topology cql cluster
CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
CREATE TABLE k.names (name text PRIMARY KEY, owner text);
\stop n3
\advance 30s
CONSISTENCY ALL;
INSERT INTO k.names (name, owner) VALUES ('ace', 'ann') IF NOT EXISTS;
CONSISTENCY SERIAL;
SELECT owner FROM k.names WHERE name = 'ace';
END
loupe run --keep-going script.cql > out.txt 2> errors.txt
grep -q Unavailable errors.txt || { echo "the insert did not fail with Unavailable"; exit 2; }
grep -qx ann out.txt || { echo "a SERIAL read does not find the accepted row"; status=1; }
exit $status
