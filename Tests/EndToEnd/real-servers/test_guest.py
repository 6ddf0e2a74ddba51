"""`\\load there` leaves room for a server's other users, and never holds them up."""

import os
import signal
import subprocess
import time

import psycopg
import pymongo
import pytest
import redis
import servers
from conftest import sampled

ACCOUNTS = "CREATE TABLE accounts AS SELECT generate_series(1, 1000) AS id, 0 AS balance;\n"
TRANSFER = "BEGIN; UPDATE accounts SET balance = 1 WHERE id = :key; SELECT pg_sleep(0.1); COMMIT;"
DEFAULT = "\\load there 50/s\n\\advance 500ms\n\\load off\n\\view load"
OWN = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'loupe-load'"


def test_a_migration_under_load_shows_its_stall(loupe, postgres):
    script = f"""{ACCOUNTS}
    \\load there 10/s {TRANSFER}
    \\advance 1s
    DO $$ BEGIN ALTER TABLE accounts ADD note text; PERFORM pg_sleep(2); END $$;
    \\load off
    \\view load
    """
    [view] = loupe.views(postgres, script)
    assert view["failed"] == 0
    assert view["p99Milliseconds"] > 1500
    assert max(own["waiting"] for own in view["intervals"]) >= 15


@pytest.mark.whole
def test_the_chart_moves_during_a_statement(terminal, postgres):
    prompt = terminal(postgres)
    prompt.wait("sql=")
    prompt.enter(ACCOUNTS.strip(), then="SELECT 1000")
    prompt.enter(f"\\load there 10/s {TRANSFER}", then="Sending")
    prompt.enter("\\panes", then="waiting")
    lock = "DO $$ BEGIN LOCK accounts; PERFORM pg_sleep(50); END $$;"
    prompt.enter(lock, then=r"no request succeeded for [2-9][.\d]* s")
    prompt.process.sendintr()
    prompt.wait("ERROR 57014")


@pytest.mark.whole
@pytest.mark.parametrize("route", ["slow-link"])
def test_a_pane_does_not_block_a_migration(terminal, postgres, db):
    db.execute("CREATE EXTENSION pageinspect; CREATE TABLE t AS SELECT 1 AS id")
    prompt = terminal(postgres)
    prompt.wait("sql=")
    prompt.enter("\\panes mvcc", then="xmin")
    for number in range(8):
        time.sleep(0.3)
        prompt.enter(f"ALTER TABLE t ADD c{number} int;", then="")
        query = f"SELECT 1 FROM pg_attribute WHERE attname = 'c{number}'"
        # Sooner than the server would end the pane's transaction.
        servers.until(lambda query=query: db.execute(query).fetchone(), seconds=2)


@pytest.mark.parametrize("route", ["direct"])
@pytest.mark.parametrize("pause", sampled(["program", "stopped", "input", "built-in"]))
def test_a_busy_loupe_keeps_no_lock(terminal, postgres, db, pause):
    db.execute(ACCOUNTS)
    load = f"\\load there 50/s {TRANSFER}"
    if pause == "input":
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL}
        process = subprocess.Popen([os.environ["LOUPE"], postgres], **pipes)
        process.stdin.write(load.encode() + b"\n")
        process.stdin.flush()
    else:
        prompt = terminal(postgres)
        prompt.wait("sql=")
        prompt.enter(load, then="Sending")
        process = prompt.process
    servers.until(lambda: db.execute(OWN).fetchone()[0] > 3)
    if pause == "program":
        prompt.enter("\\! echo $((6 * 7))s; sleep 60", then="42s")
    elif pause == "stopped":
        process.kill(signal.SIGSTOP)
    elif pause == "built-in":
        prompt.enter("\\connect here", then="in this process")
        prompt.enter(
            "SELECT count(*) FROM generate_series(1, 99999) a, generate_series(1, 99999) b WHERE a + b = 0;",
            then="running",
        )
    # The server ends the transactions of a stopped Loupe after three seconds.
    db.execute(f"SET lock_timeout = '{6 if pause == 'stopped' else 2}s'")
    db.execute("ALTER TABLE accounts ADD note text")
    if pause == "input":
        process.communicate()


@pytest.mark.parametrize("options", sampled(["timeout=100ms", ""]))
def test_a_stalled_load_leaves_connections_free(loupe, machine, options):
    url = machine.postgres("max_connections=25")
    with psycopg.connect(url, autocommit=True) as db, psycopg.connect(url) as blocker:
        db.execute(ACCOUNTS)
        blocker.execute("LOCK accounts")
        process = loupe.start(url, f"\\load there 200/s {options} TABLE accounts\n\\advance 1500ms")
        counts = []
        while process.poll() is None:
            counts.append(db.execute(OWN).fetchone()[0])
            time.sleep(0.01)
        assert 5 <= max(counts) <= 12
        servers.until(lambda: db.execute(OWN).fetchone() == (0,), seconds=5)
    assert "at most clients=15" in loupe.text(url, "\\load there 50/s clients=20")


@pytest.mark.parametrize("route", ["direct"])
def test_a_cancel_that_overtakes_its_statement_is_repeated(terminal, postgres, db):
    prompt = terminal(postgres)
    prompt.wait("sql=")
    prompt.enter("SET application_name = slow;", then="SET")
    [pid] = db.execute(
        "SELECT pid FROM pg_stat_activity WHERE application_name = 'slow'"
    ).fetchone()
    os.kill(pid, signal.SIGSTOP)
    try:
        prompt.enter("SELECT pg_sleep(50);", then="running")
        prompt.process.sendintr()
        time.sleep(0.5)
    finally:
        os.kill(pid, signal.SIGCONT)
    prompt.wait("ERROR 57014")


@pytest.mark.parametrize("scope", sampled(["ALL TABLES", "TABLES IN SCHEMA public"]))
def test_a_publication_refuses_the_default_load(loupe, postgres, db, scope):
    db.execute(f"CREATE PUBLICATION everything FOR {scope}")
    db.execute("SELECT pg_create_logical_replication_slot('subscriber', 'pgoutput')")
    assert "the publication everything would include" in loupe.text(postgres, DEFAULT)
    changes = """SELECT count(*) FROM pg_logical_slot_peek_binary_changes('subscriber', NULL, NULL,
      'proto_version', '1', 'publication_names', 'everything') WHERE get_byte(data, 0) = ascii('I')"""
    assert db.execute(changes).fetchone() == (0,)
    assert db.execute("TABLE pg_stat_user_tables").fetchall() == []


@pytest.mark.parametrize("route", ["session-pool", "transaction-pool"])
@pytest.mark.whole
def test_a_load_leaves_no_setting_in_a_pool(loupe, postgres):
    script = "SET statement_timeout = 1234;\n\\load there 50/s SELECT 1\nRESET ALL;\n" + DEFAULT
    text = loupe.text(postgres, script)
    assert text.count("cannot copy the session's settings") == 1
    assert "at most 4 connections" in text
    assert "no acknowledged write was lost" in text


def test_a_full_cache_refuses_the_default_load(loupe, machine):
    url = machine.redis("--maxmemory-policy", "allkeys-lru")
    client = redis.from_url(url)
    client.mset({f"user:{number}": "x" * 500 for number in range(3000)})
    client.config_set("maxmemory", client.info()["used_memory"] + 500_000)
    assert "could evict other keys" in loupe.text(url, DEFAULT)
    assert client.dbsize() == 3000
    small = DEFAULT.replace("50/s", "50/s keys=100 clients=2")
    assert "Sending" in loupe.text(url, small)
    assert (client.dbsize(), client.info()["evicted_keys"]) == (3000, 0)


def test_evicted_keys_are_not_called_lost_writes(loupe, machine):
    url = machine.redis("--maxmemory-policy", "allkeys-lru")
    squeeze = "CONFIG SET maxmemory 1\nCONFIG SET maxmemory 0\n\\load off"
    text = loupe.text(url, DEFAULT.replace("\\load off", squeeze))
    assert "not checked: the server has evicted keys" in text
    assert " lost " not in text.partition("so:")[2] + " "


@pytest.mark.whole
def test_the_keys_are_bounded_and_expire(loupe, machine):
    url = machine.redis()
    client = redis.from_url(url)
    process = loupe.start(url, "\\load there 5000/s\n\\advance 120s")
    servers.until(
        lambda: client.info("commandstats").get("cmdstat_set", {}).get("calls", 0) > 12_000
    )
    process.kill()
    keyspace = client.info()["db0"]
    assert 9000 < keyspace["keys"] == keyspace["expires"] <= 10_000


@pytest.mark.whole
def test_the_final_read_takes_a_few_round_trips(loupe, machine, postgres_servers):
    mongodb = machine.mongodb_with_logins().replace("root:", "guest:")
    for url in machine.redis(), postgres_servers(None), mongodb:
        script = "\\load there 200/s clients=16\n\\advance 3s\n\\load off\n\\view load"
        start = time.monotonic()
        [view] = loupe.views(machine.relay(url), script)
        assert (view["missingWrites"], view["failed"]) == (0, 0)
        assert view["acknowledged"] > 400
        # One round trip for each key would take nine more seconds.
        assert time.monotonic() - start < 8


@pytest.mark.whole
def test_a_collection_expires(loupe, machine):
    url = machine.mongodb_with_logins()
    shop = pymongo.MongoClient(url).shop
    process = loupe.start(url, "\\load there 50/s\n\\advance 60s")
    [name] = servers.until(shop.list_collection_names)
    document = servers.until(shop[name].find_one)
    process.kill()
    assert shop[name].index_information()["at_1"]["expireAfterSeconds"] == 86_400
    assert document["at"].year >= 2026
