# what: with one copy on four nodes, a row is in the memtable of exactly one node: the one that nodetool getendpoints names
# source: Cassandra 4.0 manual, Architecture, Dynamo
setup=(--seed 1 --clock virtual --family cql -c '\topology cql cluster nodes=4'
  -c "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"
  -c 'CREATE TABLE s.t (k text PRIMARY KEY, v text);' -c "INSERT INTO s.t (k, v) VALUES ('zebra', 'striped');" -c '\advance 1s' -c '\echo from here')
owner=$(loupe "${setup[@]}" -c 'nodetool getendpoints s t zebra' | sed -n '/^from here/,$p' | grep -oE '\bn[1-4]\b' | head -n 1)
[ -n "$owner" ] || { echo 'getendpoints names no node'; exit 1; }
holders=
for node in n1 n2 n3 n4; do
  loupe "${setup[@]}" -c "\\view cql.memtable @$node" | sed -n '/^from here/,$p' | grep -q zebra && holders+=$node
done
echo "owner $owner, held by $holders"; [ "$holders" = "$owner" ]
