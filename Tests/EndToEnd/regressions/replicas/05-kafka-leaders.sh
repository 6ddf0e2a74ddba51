# what: partitions have leaders on three brokers; acks=all goes on without one broker, and the ISR shrinks
# source: the system's own manual
# needs: python:confluent_kafka
# timing: sensitive
cat >program.py <<'END'
import os, subprocess, time
from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

settings = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "log_level": 0}
admin = AdminClient(settings)
admin.create_topics([NewTopic("t", 6, 3, config={"min.insync.replicas": "2"})])["t"].result()
time.sleep(1)
partitions = admin.list_topics("t", timeout=10).topics["t"].partitions.values()
assert len({partition.leader for partition in partitions}) == 3
subprocess.run(["loupe", "control", r"stream \stop n2"], check=True)
subprocess.run(["loupe", "control", r"stream \advance 40s"], check=True)
errors = []
producer = Producer(settings | {"acks": "all"})
for n in range(6):
    producer.produce("t", b"v", partition=n, on_delivery=lambda error, _: errors.append(error))
assert producer.flush(30) == 0 and errors == [None] * 6, errors
assert {len(partition.isrs) for partition in producer.list_topics("t", timeout=10).topics["t"].partitions.values()} == {2}
END
exec loupe serve -c '\topology stream cluster nodes=3' -- "$PYTHON" program.py
