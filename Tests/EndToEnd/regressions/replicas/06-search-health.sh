# what: shards and their replicas lie on different nodes; without one node every document is still found
# source: the system's own manual
# needs: python:elasticsearch
cat >program.py <<'END'
import os, subprocess, time
from elasticsearch import Elasticsearch

client = Elasticsearch(os.environ["ELASTICSEARCH_URL"].split(","), max_retries=5)
client.indices.create(index="t", settings={"number_of_shards": 3, "number_of_replicas": 1})
assert client.cluster.health(wait_for_status="green")["number_of_nodes"] == 3
for n in range(30):
    client.index(index="t", id=str(n), document={"n": n}, refresh=True)
shards = client.cat.shards(index="t", format="json")
assert len({(shard["shard"], shard["node"]) for shard in shards}) == 6
subprocess.run(["loupe", "control", r"search \stop n3"], check=True)
subprocess.run(["loupe", "control", r"search \advance 10s"], check=True)
assert client.cluster.health()["status"] == "yellow"
assert client.count(index="t")["count"] == 30
END
exec loupe serve -c '\topology search cluster nodes=3' -- "$PYTHON" program.py
