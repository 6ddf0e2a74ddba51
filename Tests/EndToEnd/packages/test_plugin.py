"""Tests the installed wheel's pytest plugin, and per-test copies through each family's driver."""

import base64
import contextlib
import json
import os
import signal
import statistics
import subprocess
import sys
import time
import urllib.request
import uuid

import pika
import psycopg
import pymongo
import pytest
import redis
from cassandra.cluster import Cluster
from kafka import KafkaProducer
from loupe_workbench import CommandError, Server, ServerError, ShakeError
from neo4j import GraphDatabase


def load(server):
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("CREATE TABLE t (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), n serial)")
        db.execute("INSERT INTO t DEFAULT VALUES")
    server.run(
        "doc db.t.insertOne({})",
        "kv INCR t",
        "cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy',"
        " 'replication_factor': 1};",
        "cql CREATE TABLE k.t (id uuid PRIMARY KEY);",
        "cql INSERT INTO k.t (id) VALUES (uuid());",
        "cypher CREATE (:T);",
        "search POST /t/_doc?refresh=true {}",
        "stream topic create t",
        "stream produce t one",
        "queue queue.declare t",
        "queue basic.publish routing_key=t body=one",
    )


@pytest.fixture
def loupe_setup():
    return load


# Each of these adds an item to a family's data or to a named copy, and returns the number of items.


def add_sql(copy):
    with psycopg.connect(os.environ["DATABASE_URL"], dbname="postgres" + copy) as db:
        return db.execute("INSERT INTO t DEFAULT VALUES RETURNING n").fetchone()[0]


def add_doc(copy):
    with pymongo.MongoClient(os.environ["MONGODB_URI"]) as client:
        client["test" + copy].t.insert_one({})
        return client["test" + copy].t.count_documents({})


def add_kv(copy):
    login = {"username": "default" + copy, "password": "any"} if copy else {}
    with redis.from_url(os.environ["REDIS_URL"], **login) as client:
        return client.incr("t")


def add_cql(copy):
    with Cluster([os.environ["CASSANDRA_HOST"]], int(os.environ["CASSANDRA_PORT"])) as cluster:
        session = cluster.connect("k" + copy)
        session.execute("INSERT INTO t (id) VALUES (uuid())")
        return session.execute("SELECT count(*) FROM t").one()[0]


def add_cypher(copy):
    with GraphDatabase.driver(os.environ["NEO4J_URI"]) as driver:
        query = "CREATE (:T) WITH 1 AS one MATCH (t:T) RETURN count(t)"
        return driver.execute_query(query, database_="neo4j" + copy).records[0][0]


def add_search(copy):
    login = base64.b64encode(f"anyone{copy}:any".encode()).decode()
    headers = {"Authorization": "Basic " + login, "Content-Type": "application/json"}
    request = urllib.request.Request(os.environ["ES_URL"] + "/t/_doc", b"{}", headers)
    with urllib.request.urlopen(request) as response:
        return json.load(response)["_seq_no"] + 1


def add_stream(copy):
    producer = KafkaProducer(
        bootstrap_servers=os.environ["KAFKA_BROKERS"],
        security_protocol="SASL_PLAINTEXT",
        sasl_mechanism="PLAIN",
        sasl_plain_username="anyone" + copy,
        sasl_plain_password="any",
    )
    offset = producer.send("t", b"two", partition=0).get(timeout=30).offset
    producer.close()
    return offset + 1


def add_queue(copy):
    parameters = pika.URLParameters(os.environ["AMQP_URL"])
    parameters.credentials = pika.PlainCredentials("guest" + copy, "guest")
    with pika.BlockingConnection(parameters) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_publish("", "t", b"two")
        return channel.queue_declare("t", passive=True).method.message_count


ADDERS = [add_sql, add_doc, add_kv, add_cql, add_cypher, add_search, add_stream, add_queue]


@pytest.mark.parametrize("attempt", [1, 2])
@pytest.mark.parametrize("add", ADDERS)
def test_each_test_gets_a_fresh_copy(loupe, add, attempt):
    assert [add(""), add("")] == [2, 3]


@pytest.mark.parametrize("add", ADDERS)
def test_a_named_copy_is_private(loupe, add):
    assert [add("@one"), add("@two"), add("")] == [2, 2, 2]


@pytest.mark.parametrize("attempt", [1, 2])
def test_clusters_faults_and_the_clock_do_not_outlast_a_test(loupe, attempt):
    assert loupe.address("sql").node_ports == {}
    assert add_kv("") == 2
    loupe.run(r"\topology sql cluster", r"sql \stop n1", "sql@n2 SELECT pg_promote();")
    with psycopg.connect(loupe.variables["LOUPE_SQL_PRIMARY_URL"]) as db:
        assert db.execute("SELECT count(*), pg_is_in_recovery() FROM t").fetchone() == (1, False)
    with redis.from_url(os.environ["REDIS_URL"]) as client:
        assert abs(client.time()[0] - time.time()) < 600
    loupe.run(r"\topology sql standalone", r"\fault kv any drop", r"\clock +1h")


def test_commands_see_the_data_and_report_failures(loupe, tmp_path):
    script = tmp_path / "it's a \\ é.sql"
    script.write_text("INSERT INTO t DEFAULT VALUES;")
    loupe.run_file(script)
    assert json.loads(loupe.run("sql SELECT max(n) FROM t;", format="json")) == [{"max": 2}]
    with pytest.raises(CommandError, match="does not exist"):
        loupe.run("sql SELECT * FROM nothing;")


@pytest.mark.parametrize("attempt", [1, 2])
def test_a_killed_server_is_replaced(loupe, attempt):
    assert add_kv("") == 2
    os.kill(loupe.pid, signal.SIGKILL)
    while loupe.is_running:
        time.sleep(0.01)
    with pytest.raises(ServerError):
        loupe.run("kv PING")


def test_a_failed_start_gives_its_reason():
    with pytest.raises(ServerError, match="nothing.sql"):
        Server("-f", "nothing.sql")


def test_the_server_ends_when_its_owner_is_killed():
    code = (
        "import os, loupe_workbench; server = loupe_workbench.Server();"
        "print(server.variables['LOUPE_CONTROL'], flush=True); os.kill(os.getpid(), 9)"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False)
    assert done.returncode == -signal.SIGKILL
    # The server removes its socket when it exits.
    deadline = time.monotonic() + 30
    while os.path.exists(done.stdout.strip()):
        assert time.monotonic() < deadline
        time.sleep(0.01)


@pytest.mark.parametrize("mechanism", ["DEFAULT", "SCRAM-SHA-1", "SCRAM-SHA-256"])
@pytest.mark.parametrize("topology", ["standalone", "cluster", "cluster shards=2", "sharded"])
def test_mongodb_logins(loupe, topology, mechanism):
    loupe.run("doc db.createUser({user: 'a,n=n', pwd: 'sésame', roles: ['read']})")
    if topology != "standalone":
        loupe.run(rf"\topology doc {topology}")

    def log_in(password):
        login = {"username": "a,n=n", "password": password, "authMechanism": mechanism}
        with pymongo.MongoClient(loupe.variables["MONGODB_URI"], authSource="test", **login) as c:
            return c.test.command("connectionStatus")["authInfo"]["authenticatedUsers"]

    assert log_in("sésame") == [{"user": "a,n=n", "db": "test"}]
    with pytest.raises(pymongo.errors.OperationFailure, match="Authentication failed"):
        log_in("sesame")


def test_the_cost_of_a_copy_does_not_depend_on_earlier_queries(loupe):
    def milliseconds(work):
        times = []
        for _ in range(15):
            start = time.perf_counter()
            work()
            times.append((time.perf_counter() - start) * 1000)
        return statistics.median(times)

    def copy():
        with psycopg.connect(
            os.environ["DATABASE_URL"], dbname=f"postgres@{uuid.uuid4().hex}"
        ) as db:
            assert db.execute("SELECT count(*) FROM t49").fetchone() == (0,)

    for n in range(50):
        parent = f"REFERENCES t{n - 1}" if n else ""
        loupe.run(
            f"sql CREATE TABLE t{n} (id bigserial PRIMARY KEY, parent bigint {parent},"
            " name text NOT NULL UNIQUE, price numeric(10, 2) CHECK (price > 0), detail jsonb,"
            f" created timestamptz DEFAULT now()); CREATE INDEX ON t{n} (parent);"
        )
    # The open transaction must not make a copy fall back to a replay.
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        start = time.perf_counter()
        db.execute("SELECT count(*) FROM generate_series(1, 2000000) g WHERE md5(g::text) < '1'")
        query = (time.perf_counter() - start) * 1000
        db.execute("INSERT INTO t49 (name) VALUES ('uncommitted')")
        named = milliseconds(copy)
        db.rollback()
    loupe.run(r"\baseline save timing")
    restored = milliseconds(lambda: loupe.run(r"\baseline restore timing"))
    print(f"query {query:.0f} ms, named copy {named:.1f} ms, restored baseline {restored:.1f} ms")
    assert max(named, restored) < query / 4


def test_shake_finds_a_blind_retry_and_replays_it(loupe):
    def pay(key=None):
        for _ in range(5):
            with contextlib.suppress(psycopg.Error):
                with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
                    db.execute("INSERT INTO paid VALUES (%s) ON CONFLICT DO NOTHING", [key])
                return

    def check():
        assert loupe.run("sql SELECT count(*) FROM paid;", format="csv").split() == ["count", "1"]

    loupe.run(r"\topology sql cluster semi", "CREATE TABLE paid (key text UNIQUE);")
    loupe.run(r"\baseline save unpaid")
    for options in {}, {"replay": "sql insert 1 drop after"}:
        with pytest.raises(ShakeError) as failure:
            loupe.shake(pay, check=check, **options)
        assert failure.value.schedule == "sql insert 1 drop after"
        loupe.run(r"\baseline restore unpaid")
    assert loupe.shake(lambda: pay("k"), check=check, runs=10).startswith("10 runs passed")
