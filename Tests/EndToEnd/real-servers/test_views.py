"""The views of real servers."""

import json
import os
import re
import subprocess

import pymongo
import pytest
import redis
import servers

VERSIONS = r"""
CREATE TABLE accounts (id int PRIMARY KEY, balance numeric(10, 2), name text, opened date);
INSERT INTO accounts VALUES (1, -4711.5, 'Zoë', '2024-02-03'), (2, 0.05, NULL, NULL);
sql/R BEGIN ISOLATION LEVEL REPEATABLE READ;
sql/R SELECT 1;
UPDATE accounts SET balance = 1 WHERE id = 1;
UPDATE accounts SET balance = 2 WHERE id = 1;
sql/A BEGIN;
sql/A UPDATE accounts SET balance = 3 WHERE id = 1;
\view mvcc accounts 1
\view page accounts
sql/B UPDATE accounts SET balance = 4 WHERE id = 1;
\view locks
\view waits
\view transactions
sql/A ROLLBACK;
\view transactions
sql/R COMMIT;
\view mvcc accounts 1
"""
SEARCH = r"""
CREATE TABLE big (id int PRIMARY KEY, c text);
INSERT INTO big SELECT g, 'c' || g % 7 FROM generate_series(1, 5000) g;
ANALYZE big;
SELECT * FROM big WHERE id = 2345;
\view btree big_pkey
\view stats big
"""


@pytest.fixture
def db(db):
    db.execute("CREATE EXTENSION pageinspect; CREATE EXTENSION pg_walinspect")
    return db


@pytest.mark.superuser
def test_versions_and_waits_have_the_same_conclusions(loupe, postgres, db):
    there = loupe.conclusions(postgres, VERSIONS)
    assert there[0] == "R sees v1, A sees v4; every other session sees v3"
    assert there == loupe.conclusions("sql", VERSIONS)


@pytest.mark.superuser
def test_values_are_decoded(loupe, postgres, db):
    rows = [loupe.views(target, VERSIONS)[1]["lines"] for target in ("sql", postgres)]
    assert rows[1][0]["row"] == "(1, -4711.50, Zoë, 2024-02-03)"
    assert [line["row"] for line in rows[0]] == [line["row"] for line in rows[1]]


@pytest.mark.superuser
def test_a_search_reads_as_many_pages(loupe, postgres, db):
    here, there = (loupe.conclusions(target, SEARCH) for target in ("sql", postgres))
    assert (
        here[0].split(";")[0] == there[0].split(";")[0] == "looking up any key takes 2 page reads"
    )
    assert here[1] == there[1]
    # 367 is the first key of the second leaf.
    for key in 1, 366, 367, 2345, 5000:
        [view] = loupe.views(postgres, f"SELECT * FROM big WHERE id = {key};\n\\view btree")
        query = "SELECT count(*) FROM bt_page_items('big_pkey', %s) JOIN big ON big.ctid = htid"
        leaf = view["touch"]["pages"][-1]
        assert view["touch"]["key"] == str(key)
        assert db.execute(query + " WHERE id = %s", [leaf, key]).fetchone() != (0,)


@pytest.mark.superuser
def test_a_snapshot_that_is_not_revealed_is_not_guessed(loupe, postgres, db):
    script = r"""
    CREATE TABLE t (id int PRIMARY KEY);
    sql/O BEGIN;
    sql/O INSERT INTO t VALUES (1);
    INSERT INTO t VALUES (2);
    sql/R BEGIN ISOLATION LEVEL REPEATABLE READ;
    sql/R SELECT 1;
    \view mvcc t 2
    """
    assert loupe.conclusions(postgres, script) == ["the server does not reveal all that R sees"]


@pytest.mark.superuser
def test_looking_runs_no_statement_again(loupe, postgres, db):
    script = r"""
    CREATE TABLE t (n serial);
    INSERT INTO t DEFAULT VALUES;
    \why
    SELECT nextval('t_n_seq');
    \view plan
    EXPLAIN ANALYZE INSERT INTO t DEFAULT VALUES;
    \why
    \view wal
    \view replication
    UPDATE t SET n = 0 WHERE n = 1;
    \view wal
    """
    assert "Heap HOT_UPDATE t" in loupe.text(postgres, script)
    assert db.execute("SELECT count(*), (SELECT last_value FROM t_n_seq) FROM t").fetchone() == (
        2,
        3,
    )


@pytest.mark.superuser
def test_views_find_the_table_that_the_session_means(loupe, postgres, db):
    script = r"""
    CREATE SCHEMA app;
    CREATE TABLE app.users AS SELECT 9 AS id;
    CREATE TABLE users AS SELECT 2 AS id;
    ALTER TABLE app.users ADD state text DEFAULT 'new';
    TABLE app.users;
    \view mvcc
    \view mvcc users
    SET search_path = app;
    \view mvcc users
    """
    found = [(view["table"], view["versions"][0]["text"]) for view in loupe.views(postgres, script)]
    assert found == [("app.users", "(9, new)"), ("users", "(2)"), ("app.users", "(9, new)")]


def test_a_plan_follows_the_session_or_is_refused(loupe, postgres, db):
    script = r"""
    CREATE TABLE t (id int PRIMARY KEY);
    BEGIN;
    SET LOCAL enable_indexscan = off;
    SET LOCAL enable_bitmapscan = off;
    SELECT * FROM t WHERE id = 1;
    \why
    COMMIT;
    \why
    CREATE TEMP TABLE t (id int);
    TABLE t;
    \why
    """
    text = loupe.text(postgres, script)
    assert re.findall(r"chooses '(.*?) Scan", text) == ["Seq", "Index Only"]
    assert "may be a temporary table" in text


@pytest.mark.superuser
def test_a_locked_table_is_not_waited_for(loupe, postgres, db):
    db.execute("CREATE TABLE t (id int PRIMARY KEY)")
    with db.transaction():
        db.execute("LOCK t")
        text = loupe.text(postgres, "\\view mvcc t\n\\view btree t_pkey\n\\view locks")
    assert len(re.findall(r"a query that reads t would now wait for pid \d+", text)) == 3


@pytest.mark.superuser
def test_a_user_with_few_privileges_learns_what_is_missing(loupe, postgres, db):
    db.execute("CREATE ROLE guest LOGIN; CREATE TABLE t (n int)")
    views = ["locks", "waits", "transactions", "replication", "stats", "stats t", "mvcc t", "wal"]
    text = loupe.text(
        postgres.replace("postgres@", "guest@"), "".join(f"\\view {v}\n" for v in views)
    )
    assert text.count("ERROR") == 3
    for advice in (
        "pg_read_all_stats TO guest",
        "SELECT ON public.t TO guest",
        "pg_read_server_files TO guest",
    ):
        assert "GRANT " + advice in text
    assert "only to a superuser" in text


def test_lock_views_name_each_application_and_query(loupe, postgres, db, route):
    db.execute("CREATE TABLE t AS SELECT 1 AS n; GRANT ALL ON t TO public")
    db.execute("SET application_name = 'billing'")
    script = r"""
    sql/A BEGIN;
    sql/A UPDATE t SET n = 2;
    sql/B UPDATE t SET n = 3;
    \view waits
    \view locks
    \view transactions
    sql/A ROLLBACK;
    """
    with db.transaction():
        db.execute("SELECT n, 'password', 'sesame' FROM t")
        waits, *others = loupe.views(postgres, script)
    for view in waits, *others:
        found = {own["session"]: (own["application"], own["query"]) for own in view["backends"]}
        assert found.pop("A") == ("loupe", "UPDATE t SET n = 2;")
        assert found.pop("B") == ("loupe", "UPDATE t SET n = 3;")
        query = "" if route == "few-privileges" else "SELECT n, '…"
        assert list(found.values()) == ([] if view is waits else [("billing", query)])


@pytest.mark.superuser
def test_a_leaf_with_equal_keys_is_not_promised_to_split(loupe, postgres, db):
    db.execute("CREATE TABLE t (n int); CREATE INDEX equal ON t (n)")
    db.execute("INSERT INTO t SELECT 7 FROM generate_series(1, 600)")
    [conclusion] = loupe.conclusions(postgres, "\\view btree equal")
    assert "deduplication" in conclusion
    assert "split" not in conclusion
    assert loupe.views(postgres, "\\view btree equal")[0]["entryCount"] == 600


def test_statistics_of_composite_columns_and_under_row_security(loupe, postgres, db, route):
    db.execute("""
        CREATE TYPE pair AS (a int, b text);
        CREATE TABLE t AS SELECT (n % 2, 'x')::pair AS p FROM generate_series(1, 100) n;
        CREATE TABLE guarded AS SELECT 1 AS n;
        ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
        GRANT SELECT ON t, guarded TO public;
        ANALYZE""")
    [view] = loupe.views(postgres, "\\view stats t")
    assert view["featured"]["expectation"]["rowCount"] == 50
    text = loupe.text(postgres, "\\view stats guarded")
    assert ("row-level security" in text) == (route == "few-privileges")
    assert "run ANALYZE" not in text


@pytest.mark.whole
@pytest.mark.parametrize("route", ["direct"])
def test_the_wal_of_a_standby(loupe, machine, admin, db):
    standby = machine.standby(admin)
    db.execute("CREATE TABLE t AS SELECT 1 AS n")
    servers.until(lambda: loupe.text(standby, "TABLE t;") == "n 1")
    text = loupe.text(standby, "\\view wal")
    assert "COMMIT" in text
    assert "this standby has replayed" in text


@pytest.mark.whole
def test_an_old_server_is_not_told_to_install_what_it_lacks(loupe, postgres_servers):
    text = loupe.text(postgres_servers("postgresql=13"), "\\view wal")
    assert "came with PostgreSQL 15" in text
    assert "CREATE EXTENSION" not in text


@pytest.mark.parametrize("route", ["direct"])
def test_a_view_does_not_keep_its_database_in_use(loupe, postgres, db):
    script = r"""
    CREATE DATABASE other;
    \c other
    \view locks
    CREATE DATABASE copy TEMPLATE other;
    \view locks
    \c postgres
    DROP DATABASE other;
    """
    assert "ERROR" not in loupe.text(postgres, script)


@pytest.mark.whole
def test_valkey_is_called_by_its_name(loupe, machine):
    url = machine.redis(package="valkey-server")
    version = redis.from_url(url).info()["valkey_version"]
    assert f"with Valkey {version} at" in loupe.text(url, "\\conninfo")


def test_redis(loupe, machine):
    url = machine.redis("--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru")
    script = (
        "XADD s * a 1\nXGROUP CREATE s g 0\nXREADGROUP GROUP g c STREAMS s >\n\\view stream s\n"
    )
    assert loupe.conclusions(url, script) == loupe.conclusions("kv", script) != []
    memory, replication = loupe.views(url, "\\view memory\n\\view replication")
    assert (memory["maxBytes"], memory["evictableCount"]) == (100 << 20, 1)
    assert replication["servers"][0]["replicationID"] == redis.from_url(url).info()["master_replid"]


@pytest.mark.whole
def test_mongodb(loupe, mongodb):
    pymongo.MongoClient(mongodb).drop_database("test")
    script = r"""
    db.t.insertMany([{n: 1}, {n: 2}])
    db.t.createIndex({n: 1})
    db.t.updateOne({n: 2}, {$inc: {n: 1}})
    \why
    \view oplog
    \view replication
    """
    plan, oplog, replication = loupe.views(mongodb, script)
    assert (plan["index"], plan["bounds"]) == ("n_1", ["n: [2, 2]"])
    assert [entry["operation"] for entry in oplog["newest"] if entry["namespace"] == "test.t"][
        -1
    ] == "u"
    assert [member["state"] for member in replication["members"]] == ["PRIMARY"]


@pytest.mark.whole
def test_opensearch(loupe, opensearch):
    servers.request("DELETE", opensearch + "/*")
    script = r"""
    PUT /a/_doc/1?refresh=true {}
    PUT /a/_doc/2?refresh=true {}
    PUT /closed
    POST /closed/_close
    \view segments
    \view analyze english Running foxes
    \view replication
    """
    segments, analysis, shards = loupe.views(opensearch, script)
    assert [row["documentCount"] for row in segments["rows"]] == [1, 1]
    assert analysis["stages"][-1]["words"] == ["run", "fox"]
    assert shards["rows"][0]["unassignedCount"] == 1


def test_loupe_stands_in_for_cassandra_and_kafka():
    def views(setup, address, *commands):
        served = [
            os.environ["LOUPE"],
            "serve",
            *[word for text in setup for word in ("-c", text)],
            "--",
        ]
        client = f'"$0" "{address}" --format=json "$@"'
        options = [word for text in commands for word in ("-c", text)]
        command = [*served, "sh", "-c", client, os.environ["LOUPE"], *options]
        output = subprocess.run(
            command, capture_output=True, text=True, timeout=300, check=True
        ).stdout
        return [
            json.loads(line)["data"] for line in output.splitlines() if line.startswith('{"view"')
        ]

    [ring] = views(
        [r"\topology cql cluster"], "cassandra://$CASSANDRA_HOST:$CASSANDRA_PORT", r"\view ring"
    )
    assert len(ring["nodes"]) == 3
    assert sum(float(node["ownership"][:-1]) for node in ring["nodes"]) == pytest.approx(
        100, abs=0.2
    )
    setup = [
        "topic create t",
        "produce t x count=5",
        "subscribe t group=g auto.offset.reset=earliest",
    ]
    setup = ["stream " + text for text in [*setup, "poll max=2", "commit"]]
    topic, group = views(setup, "kafka://$KAFKA_BROKERS", r"\view topic t", r"\view group g")
    assert [(own["start"], own["end"]) for own in topic["partitions"]] == [(0, 5)]
    assert [(own["committed"], own["lag"]) for own in group["partitions"]] == [(2, 3)]
