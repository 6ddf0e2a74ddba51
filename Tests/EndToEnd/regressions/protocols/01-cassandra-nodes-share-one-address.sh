# what: each node of a served ring has its own IP address in system.peers, which has no port column
# source: the DataStax Node.js driver 4.8 (control-connection.js reads only system.peers and uses one port) and gocql 1.7 (HostInfo.Equal compares only the IP address); both see one node and cannot fail over
# needs: python:cassandra
cat >program.py <<'END'
import os
from cassandra.cluster import Cluster

session = Cluster([os.environ["CASSANDRA_HOST"]], port=int(os.environ["CASSANDRA_PORT"])).connect()
addresses = [row.rpc_address for row in session.execute("SELECT rpc_address FROM system.peers")]
assert len(addresses) == 2, addresses
assert len(set(addresses)) == 2, f"the peers have the same address: {addresses}"
END
exec loupe serve -c '\topology cql cluster' -- "$PYTHON" program.py
