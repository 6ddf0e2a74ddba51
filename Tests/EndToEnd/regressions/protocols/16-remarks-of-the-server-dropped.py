# what: What a server says beside its rows reaches the person at the prompt. Here: Cassandra's warnings.
# source: native_protocol_v4.spec, 2.2 (flag 0x08); cassandra-driver gets this warning from the same server.
import os
import subprocess


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


told = loupe(
    f"cassandra://127.0.0.1:{os.environ['CQLSH_PORT']}",
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
    "CREATE TABLE k.t (a int PRIMARY KEY);",
    "SELECT count(*) FROM k.t;",
)
assert "Aggregation query used without partition key" in told.stdout + told.stderr, (
    told.stdout + told.stderr
)
