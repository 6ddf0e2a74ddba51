# what: the driver finds five hosts; with one of them down QUORUM goes on for every key, and ALL is Unavailable for some
# source: the system's own manual
# needs: python:cassandra
# timing: sensitive
cat >program.py <<'END'
import os, subprocess, time
from cassandra import ConsistencyLevel, Unavailable
from cassandra.cluster import Cluster, NoHostAvailable
from cassandra.query import SimpleStatement

cluster = Cluster(os.environ["CASSANDRA_CONTACT_POINTS"].split(","), port=int(os.environ["CASSANDRA_PORT"]))
session = cluster.connect()
assert len(cluster.metadata.all_hosts()) == 5
session.execute("CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}")
session.execute("CREATE TABLE s.t (k int PRIMARY KEY, v int)")
subprocess.run(["loupe", "control", r"cql \stop n2"], check=True)
subprocess.run(["loupe", "control", r"cql \advance 30s"], check=True)
time.sleep(1)
refused = 0
for k in range(40):
    session.execute(SimpleStatement(f"INSERT INTO s.t (k, v) VALUES ({k}, 1)", consistency_level=ConsistencyLevel.QUORUM))
    try:
        session.execute(SimpleStatement(f"SELECT v FROM s.t WHERE k = {k}", consistency_level=ConsistencyLevel.ALL))
    except (Unavailable, NoHostAvailable):
        refused += 1
assert 0 < refused < 40, refused
END
exec loupe serve -c '\topology cql cluster nodes=5' -- "$PYTHON" program.py
