"""Checks faults, resets and `serve --shake` through real drivers.

    python Tests/EndToEnd/drivers/fault_checks.py PROGRAM [NAME…]

SHAKE_RUNS sets the runs of each correct program. The default fails each write.
"""

import os
import shlex
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import confluent_kafka as kafka
import correct_programs
import elasticsearch
import neo4j
import pika
import psycopg
import pytest
import redis
from served import Server

PROGRAM = os.path.abspath(sys.argv[1])
ROOT = Path(__file__).resolve().parents[3]


def serve(*commands):
    return Server(PROGRAM, [word for command in commands for word in ("-c", command)])


def loupe(*arguments, folder=None):
    command = [PROGRAM, *arguments]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


def brokers(server):
    return {"bootstrap.servers": server.variables["KAFKA_BOOTSTRAP_SERVERS"], "log_level": 0}


def check_examples():
    for folder in sorted((ROOT / "docs/examples/shake").iterdir()):
        check = shlex.join([sys.executable, "check.py"])
        options = ["serve", "-f", "setup.sql", "--check", check, "--shake", "6", "--"]
        found = loupe(*options, sys.executable, "naive.py", folder=folder)
        assert found.returncode == 4, found
        assert found.stdout.split("\n\nThe")[0] in (folder / "failure.txt").read_text(), found
        replay = shlex.split(found.stdout.splitlines()[-1])[1:]
        assert loupe(*replay, folder=folder).returncode == 4
        assert loupe(*replay[:-1], "correct.py", folder=folder).returncode == 0


def check_correct_programs():
    """Each family has its own process, because `shake` sets the environment."""
    script = f"""
import sys, correct_programs as c, loupe_workbench as w
with w.Server(program={PROGRAM!r}) as server:
    family, runs = sys.argv[1], {os.environ.get("SHAKE_RUNS", "0")}
    server.run(*c.SETUPS[family])
    runs = runs or dict(sql=21, cypher=21, queue=16).get(family, 11)
    report = server.shake(lambda: c.run(family), check=lambda: c.check(family), runs=runs)
    assert " 0 not tried. Reads" in report, report
"""
    folders = ("Tests/EndToEnd/drivers", "Packaging/python")
    path = os.pathsep.join(str(ROOT / name) for name in folders)

    def shake(family):
        command, variables = [sys.executable, "-c", script, family], {"PYTHONPATH": path}
        done = subprocess.run(command, env=os.environ | variables, capture_output=True, check=False)
        assert done.returncode == 0, done.stderr.decode()

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(shake, correct_programs.SETUPS))


def check_asynchronous_replication_loses_a_write():
    program = [sys.executable, correct_programs.__file__, "sql"]
    setup = ["-c", r"\topology sql cluster", "-c", "CREATE TABLE items (n int PRIMARY KEY);"]
    commit = "import os, psycopg; psycopg.connect(os.environ['DATABASE_URL'], autocommit=True)"
    once = [sys.executable, "-c", commit + ".execute('INSERT INTO items VALUES (1), (2)')"]
    options = ["--shake", "2", "--faults", "failover", "--check", shlex.join([*program, "check"])]
    found = loupe("serve", *setup, *options, "--", *once)
    assert "sql insert 1 failover\n" in found.stdout, found
    assert "The program exited with status 0" in found.stdout, found


def check_held_request_runs_after_its_client_has_gone():
    with serve(r"\fault kv set hold 1h") as server:
        url = server.variables["REDIS_URL"]
        with pytest.raises(redis.TimeoutError):
            redis.Redis.from_url(url, socket_timeout=0.5).set("k", "old")
        client = redis.Redis.from_url(url)
        client.set("k", "new")
        server.control(r"\advance 1h")
        assert client.get("k") == b"old"


def check_fatal_errors_close_the_connection():
    faults = ["sql connection 53300", "sql select 57P01", "queue queue.declare 320"]
    with serve(*(rf"\fault {fault}" for fault in faults)) as server:
        with pytest.raises(psycopg.OperationalError, match="FATAL: +sorry, too many clients"):
            psycopg.connect(server.variables["DATABASE_URL"], sslmode="disable")
        db = psycopg.connect(server.variables["DATABASE_URL"])
        with pytest.raises(psycopg.errors.AdminShutdown):
            db.execute("SELECT 2")
        assert db.closed
        broker = pika.BlockingConnection(pika.URLParameters(server.variables["AMQP_URL"]))
        with pytest.raises(pika.exceptions.ConnectionClosedByBroker):
            broker.channel().queue_declare("q")


def check_failed_commit_rolls_back():
    deadlock = r"\fault cypher commit Neo.TransientError.Transaction.DeadlockDetected"
    with serve(deadlock, r"\fault sql commit 40001") as server:
        uri = server.variables["NEO4J_URI"]
        with neo4j.GraphDatabase.driver(uri, initial_retry_delay=0.01) as graph:
            graph.execute_query("CREATE ()")
            assert len(graph.execute_query("MATCH (n) RETURN n").records) == 1
        db = psycopg.connect(server.variables["DATABASE_URL"])
        db.execute("CREATE TABLE t ()")
        with pytest.raises(psycopg.errors.SerializationFailure):
            db.execute("/* a comment of several words */ COMMIT")
        db.execute("CREATE TABLE t ()")


def check_rejected_bulk_item_and_nack():
    with serve(r"\fault search _bulk reject-item", r"\fault queue basic.publish nack") as server:
        search = elasticsearch.Elasticsearch(server.variables["ELASTICSEARCH_URL"])
        reply = search.bulk(index="t", operations=[{"index": {}}, {"n": 1}] * 2, refresh=True)
        assert reply["errors"]
        assert [item["index"]["status"] for item in reply["items"]] == [201, 429]
        assert search.count(index="t")["count"] == 1
        broker = pika.BlockingConnection(pika.URLParameters(server.variables["AMQP_URL"]))
        channel = broker.channel()
        channel.queue_declare("q")
        channel.confirm_delivery()
        with pytest.raises(pika.exceptions.NackError):
            channel.basic_publish("", "q", "lost")
        assert channel.queue_declare("q").method.message_count == 0


def check_lagging_replica_serves_stale_data():
    setup = ["sql CREATE TABLE t (n int);", r"\topology sql cluster", r"\fault sql insert lag 20s"]
    with serve(*setup) as server:
        url = server.variables["LOUPE_SQL_NODES_URL"]
        standby = psycopg.connect(url, target_session_attrs="standby", autocommit=True)
        psycopg.connect(url, autocommit=True).execute("INSERT INTO t VALUES (1)")
        server.control(r"\advance 1s")
        assert standby.execute("TABLE t").fetchall() == []
        server.control(r"\advance 21s")
        assert standby.execute("TABLE t").fetchall() == [(1,)]


def check_preparing_a_query_takes_the_snapshot():
    with serve("sql CREATE TABLE t (n int);") as server:
        db = psycopg.connect(server.variables["DATABASE_URL"], autocommit=True)
        db.execute("BEGIN ISOLATION LEVEL REPEATABLE READ")
        db.pgconn.prepare(b"query", b"SELECT n FROM t")
        server.control("sql INSERT INTO t VALUES (1);")
        assert db.execute("TABLE t").fetchall() == []


def check_lost_packets_leave_connections_open():
    with serve(r"\topology kv sentinel") as server:
        client = redis.Redis.from_url(server.variables["REDIS_URL"], single_connection_client=True)
        connection = client.connection
        server.control(r"\partition clients | n1")
        connection.send_command("PING")
        assert not connection.can_read(0.3)
        server.control(r"\heal")
        assert connection.read_response() == b"PONG"
        server.control(r"\stop n1 power")
        connection.send_command("PING")
        assert not connection.can_read(0.3)
        server.control(r"\start n1")
        with pytest.raises(redis.ConnectionError):
            connection.read_response()


def check_skipped_time_expires_only_departed_consumers():
    with serve(r"\topology stream cluster", "produce t a") as server:
        settings = brokers(server) | {"auto.offset.reset": "earliest"}
        dead = settings | {"group.id": "dead", "client.id": "ghost"}
        script = f"import os, confluent_kafka as k; c = k.Consumer({dead}); c.subscribe(['t']); "
        subprocess.run([sys.executable, "-c", script + "c.poll(30); os._exit(0)"], check=True)
        live = kafka.Consumer(settings | {"group.id": "live", "enable.auto.commit": False})
        live.subscribe(["t"])
        assert live.poll(30).value() == b"a"
        assert "ghost" in server.control("group describe dead")
        server.control(r"\advance 60s")
        assert "ghost" not in server.control("group describe dead")
        assert live.commit(asynchronous=False)[0].offset == 1
        live.close()


def check_long_lived_drivers_survive_a_reset():
    topologies = [r"\topology cypher cluster", r"\topology stream cluster"]
    with serve("stream topic create t", *topologies) as server:
        graph = neo4j.GraphDatabase.driver(server.variables["NEO4J_URI"], initial_retry_delay=0.05)
        producer = kafka.Producer(brokers(server) | {"enable.idempotence": True})
        steps = ["stop leader", "settle"]
        failover = [f"{name} \\{step}" for name in ("cypher", "stream") for step in steps]
        for commands, count in ([r"\echo"], 1), (failover, 2), (topologies, 1):
            server.control(*commands)
            graph.execute_query("CREATE ()")
            assert graph.execute_query("MATCH (n) RETURN count(n)").records[0][0] == count
            producer.produce("t", "record")
            assert producer.flush(30) == 0
            assert server.control("stream consume t from=beginning").count("record") == count
        graph.close()


def check_delayed_end_of_transaction_commits_the_next_one():
    """The incident in https://jepsen.io/analyses/bufstream-0.1.0."""
    with serve("stream topic create t", r"\fault stream endtxn hold 30s") as server:
        settings = {"transactional.id": "p", "socket.timeout.ms": 1000}
        producer = kafka.Producer(brokers(server) | settings)
        producer.init_transactions()
        producer.begin_transaction()
        producer.produce("t", "first")
        producer.commit_transaction()
        producer.begin_transaction()
        producer.produce("t", "unfinished")
        producer.flush()
        read = "stream consume t from=beginning isolation=read_committed"
        assert "unfinished" not in server.control(read)
        server.control(r"\advance 30s")
        assert "unfinished" in server.control(read)


def check_one_version_has_two_values():
    """The incident in https://github.com/elastic/elasticsearch/issues/19269."""
    with serve(r"\topology search cluster", 'PUT /t/_doc/0 {"v": "a"}', r"\settle") as server:
        urls = server.variables["ELASTICSEARCH_URL"].split(",")
        old, new, _ = (elasticsearch.Elasticsearch(url, max_retries=0) for url in urls)
        server.control(r"\partition n1")
        with pytest.raises(elasticsearch.ConnectionTimeout):
            old.options(request_timeout=0.5).index(index="t", id="1", document={"v": "dirty"})
        seen = [old.get(index="t", id="1")]
        server.control(r"\settle")
        new.index(index="t", id="1", document={"v": "kept"})
        seen.append(new.get(index="t", id="1"))
        assert [(d["_version"], d["_source"]["v"]) for d in seen] == [(1, "dirty"), (1, "kept")]


if __name__ == "__main__":
    for name, function in list(globals().items()):
        if name.startswith("check_") and (name in sys.argv or len(sys.argv) == 2):
            start = time.monotonic()
            function()
            print(f"ok        {name} ({time.monotonic() - start:.0f} s)", flush=True)
