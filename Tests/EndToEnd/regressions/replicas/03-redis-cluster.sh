# what: RedisCluster finds three primaries with a replica each, and every key is on one primary
# source: the system's own manual
# needs: python:redis
cat >program.py <<'END'
import os, subprocess, time
import redis

cluster = redis.RedisCluster(host=os.environ["REDIS_HOST"], port=int(os.environ["REDIS_PORT"]))
assert (len(cluster.get_primaries()), len(cluster.get_replicas())) == (3, 3)
for n in range(60):
    cluster.set(f"key:{n}", n)
sizes = [redis.Redis(host=node.host, port=node.port).dbsize() for node in cluster.get_primaries()]
assert sum(sizes) == 60 and min(sizes) > 0, sizes
owner = cluster.get_node_from_key("key:1")
other = next(node for node in cluster.get_primaries() if node.name != owner.name)
try:
    redis.Redis(host=other.host, port=other.port).get("key:1")
    raise SystemExit("a node answered for a slot of another")
except redis.ResponseError as error:
    assert str(owner.port) in str(error), error
END
exec loupe serve -c '\topology kv cluster shards=3 replicas=1' -- "$PYTHON" program.py
