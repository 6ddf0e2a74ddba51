# what: skipping a failover's wait with \advance does not make a healthy cluster lose a driver's next write
# source: docs/reference/serve.md offers \advance as the way to skip a wait; the same program passes if it sleeps instead, and when it does not skip
# needs: python:cassandra
# timing: sensitive
cat >program.py <<'END'
import os, subprocess, time
from cassandra.cluster import Cluster

db = Cluster(["127.0.0.1"], port=int(os.environ["CASSANDRA_PORT"])).connect()
db.execute("CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}")
db.execute("CREATE TABLE shop.orders (id int PRIMARY KEY, state text)")
for id in (1, 2):
    db.execute(f"INSERT INTO shop.orders (id, state) VALUES ({id}, 'new') IF NOT EXISTS")
    time.sleep(0.5)
    db.execute(f"UPDATE shop.orders SET state = 'paid' WHERE id = {id}")
    time.sleep(0.2)
    state = db.execute(f"SELECT state FROM shop.orders WHERE id = {id}").one().state
    assert state == "paid", f"order {id} is {state}"
    subprocess.run(["loupe", "control", r"cql \advance 30s"], check=True)
END
exec loupe serve -c '\topology cql cluster' -- "$PYTHON" program.py
