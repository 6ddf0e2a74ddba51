# what: a folder keeps its cluster, and the rows that the cluster acknowledged
loupe data --family cql -c '\topology cql cluster nodes=4' -c "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};" \
  -c 'CREATE TABLE s.t (k int PRIMARY KEY, v text);' -c 'CONSISTENCY QUORUM;' -c "INSERT INTO s.t (k, v) VALUES (1, 'still-here');" >/dev/null || exit 1
loupe data --family cql -c 'CONSISTENCY QUORUM;' -c 'SELECT v FROM s.t WHERE k = 1;' -c '\nodes' >out || exit 1
grep -q still-here out && grep -q n4 out
