"""Tests `shake` and `race` of the installed wheel, and how its plugin fits a project."""

import asyncio
import contextlib
import os
import shutil
import subprocess
import sys
import threading
import time
from concurrent.futures import Future
from functools import partial
from pathlib import Path

import asyncpg
import loupe_workbench
import psycopg
import pytest
import redis
import sqlalchemy
from loupe_workbench import CommandError, ShakeError, find_program
from redis.backoff import NoBackoff
from redis.retry import Retry


def load(server):
    server.run("sql CREATE TABLE t (n int); INSERT INTO t VALUES (0);")


@pytest.fixture
def loupe_setup():
    return load


@pytest.fixture
def kv(loupe):
    with redis.from_url(os.environ["REDIS_URL"], decode_responses=True) as client:
        yield client


def total(loupe):
    return int(loupe.run("sql SELECT n FROM t;", format="csv").split()[1])


def schedule(search, *functions, **options):
    with pytest.raises(ShakeError) as failure:
        search(*functions, **options)
    assert failure.value.schedule, failure.value
    return failure.value.schedule


def test_threads_that_share_a_pool_race(loupe):
    url = os.environ["DATABASE_URL"].replace("postgresql:", "postgresql+psycopg:")
    engine = sqlalchemy.create_engine(url)

    def add(lock=""):
        with engine.begin() as db:
            n = db.exec_driver_sql("SELECT n FROM t" + lock).scalar()
            db.exec_driver_sql(f"UPDATE t SET n = {n + 1}")

    for replay in None, "A1 B A":
        found = schedule(loupe.race, add, add, check=lambda: total(loupe) == 2, replay=replay)
        assert found == "A1 B A"
        loupe.run("sql UPDATE t SET n = 0;")
    report = loupe.race(*[lambda: add(" FOR UPDATE")] * 2, check=lambda: total(loupe) == 2)
    assert "No other order was possible" in report
    engine.dispose()


def test_tasks_that_share_a_pool_race(loupe):
    async def main():
        async with asyncpg.create_pool(os.environ["DATABASE_URL"], min_size=2) as pool:

            async def add():
                await pool.execute("UPDATE t SET n = $1", await pool.fetchval("TABLE t") + 1)

            async def check():
                return await pool.fetchval("TABLE t") == 2

            await loupe.race_async(add, add, check=check)

    assert schedule(asyncio.run, main()) == "A1 B A"


def test_a_mutex_or_a_spin_lock_prevents_the_race_until_a_lease_expires(loupe, kv):
    def race(lock):
        def add():
            with lock():
                kv.set("n", int(kv.get("n")) + 1)

        kv.set("n", 0)
        return loupe.race(add, add, check=lambda: kv.get("n") == "2", runs=8)

    mutex = threading.Lock()
    with pytest.raises(ShakeError, match=r"passed. The search is incomplete.\n.*timing mattered"):
        race(lambda: mutex)
    with pytest.raises(ShakeError, match=r"(?s)orders passed.*longer than a minute"):
        race(lambda: kv.lock("L", timeout=600, sleep=0.001))
    assert schedule(race, lambda: kv.lock("L", timeout=30, sleep=0.001)) == "A2 T B A"


def test_repeated_reads_do_not_hide_a_race(loupe, kv):
    def write():
        for _ in range(8):
            kv.get("setting")
        kv.set("draft", 1)
        kv.delete("draft")

    found = schedule(loupe.race, write, lambda: kv.get("draft"), check=lambda a, b: not b.value)
    assert found == "A9 B A"


def test_a_spin_lock_that_writes_gives_up_its_turn(loupe):
    def add():
        with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
            attempt = "SELECT pg_try_advisory_lock(1)"
            assert any(db.execute(attempt).fetchone()[0] for _ in range(50))
            db.execute("UPDATE t SET n = %s + 1", db.execute("TABLE t").fetchone())
            db.execute("SELECT pg_advisory_unlock(1)")

    assert "seemed to poll" in loupe.race(add, add, check=lambda: total(loupe) == 2, runs=8)


@pytest.mark.parametrize("key", ["batched", "password-reset:hunter2"])
def test_other_leases_expire_too(loupe, kv, key):
    def add():
        if kv.pipeline(transaction=key == "batched").set(key, 1, nx=True, ex=10).execute()[0]:
            kv.set("n", int(kv.get("n") or 0) + 1)
            kv.delete(key)
            return 1
        return 0

    with pytest.raises(ShakeError, match="A2 T B A") as failure:
        loupe.race(add, add, check=lambda a, b: int(kv.get("n")) == a.value + b.value)
    assert "hunter2" not in str(failure.value)


def test_a_default_isolation_level_does_not_hide_a_race(loupe):
    def write_and_read():
        options = "-c default_transaction_isolation=serializable"
        with psycopg.connect(os.environ["DATABASE_URL"], options=options) as db:
            db.execute("UPDATE t SET n = 1")
            db.commit()
            assert db.execute("TABLE t", prepare=True).fetchone() == (1,)

    def overwrite():
        with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
            db.execute("UPDATE t SET n = 2 WHERE n = 1")

    assert schedule(loupe.race, write_and_read, overwrite) == "A3 B A"


@pytest.mark.parametrize("limit", [2, 6])
def test_state_that_outlives_a_run_is_not_a_race(loupe, kv, limit):
    mails = []

    def send():
        mails.append((kv.incr("a"), kv.incr("b")))

    with pytest.raises(ShakeError, match="state that outlives a run") as failure:
        loupe.race(send, send, check=lambda: len(mails) <= limit)
    assert not failure.value.schedule


def test_an_assertion_in_a_racing_function_counts(loupe, kv):
    def read():
        assert not kv.get("draft")

    def write():
        kv.set("draft", 1)
        kv.delete("draft")

    assert schedule(loupe.race, write, read, check=lambda: not kv.get("draft")) == "A1 B A"
    loupe.race(write, read, check=lambda a, b: not a.error)


def test_a_check_that_takes_results_judges_false(loupe, kv):
    loupe.race(lambda: kv.incr("n"), lambda: kv.get("n") == "2", check=lambda a, b: not b.value)


def test_a_check_must_call_its_method(loupe, kv):
    with pytest.raises(TypeError, match="without calling it"):
        loupe.shake(lambda: kv.incr("n"), check=lambda: kv.dbsize)


@pytest.mark.parametrize(
    ("value", "error"), [((False,), ShakeError), (partial(bool), TypeError), (Future(), TypeError)]
)
def test_a_wrapped_verdict_does_not_pass(loupe, kv, value, error):
    with pytest.raises(error):
        loupe.shake(lambda: kv.incr("n"), check=lambda: value)


@pytest.mark.skipif(sys.version_info < (3, 11), reason="needs TaskGroup")
def test_an_assertion_in_a_task_group_counts(loupe, kv):
    def enter():
        assert (kv.incr("n"), kv.decr("n")) == (1, 0)

    async def work():
        async with asyncio.TaskGroup() as group:
            group.create_task(asyncio.to_thread(enter))

    assert schedule(loupe.race, work, work, check=lambda: True) == "A1 B A"


def test_a_list_with_a_false_row_does_not_pass(loupe, kv):
    with pytest.raises(ShakeError):
        loupe.shake(lambda: kv.incr("n"), check=lambda: [(False,)])


def test_an_actor_without_requests_is_reported(loupe, kv):
    with pytest.raises(ShakeError, match="C sent no requests"):
        loupe.race(lambda: kv.incr("n"), lambda: kv.incr("n"), lambda: None)


def test_a_sample_that_a_driver_replaces_gets_no_load(loupe, kv):
    loupe.run(r"kv \sample shop", r"sql \sample shop")
    kv.flushall()
    kv.zadd("shop:sold", {"a": 1})
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("ALTER TABLE products RENAME TO p", prepare=True)
        db.execute("CREATE TABLE products AS TABLE p")
    assert "sample's data" not in loupe.run(r"kv \load 1/s", r"sql \load 1/s")


def test_a_timeout_of_the_test_ends_the_search(loupe, kv):
    def work():
        try:
            kv.incr("n")
        except redis.RedisError:
            pytest.fail("Timeout (>5.0s) from pytest-timeout.")

    with pytest.raises(pytest.fail.Exception, match="Timeout"):
        loupe.shake(work, check=lambda: True)


def test_an_incomplete_race_fails(loupe, kv):
    with pytest.raises(ShakeError, match="Allow more runs"):
        loupe.race(*[lambda: (kv.incr("a"), kv.incr("b"))] * 2, runs=3)


def test_an_incomplete_fault_search_fails(loupe, kv):
    with pytest.raises(ShakeError, match="incomplete.\nOnly 1 of the 6 single faults"):
        loupe.shake(lambda: (kv.incr("a"), kv.incr("b")), check=lambda: True, runs=2)


def test_a_blocked_event_loop_fails(loupe, kv):
    async def act():
        await asyncio.to_thread(kv.get, "n")
        kv.incr("n")

    with pytest.raises(ShakeError, match="passed. The search is incomplete"):
        loupe.race(act, act, runs=4)


def test_a_report_begins_with_the_conflict_and_the_results(loupe, kv):
    def wait():
        if not kv.get("parent"):
            kv.sadd("waiting", "child")

    def finish():
        kv.pipeline().set("parent", "done").delete("waiting").execute()
        for n in range(70):
            kv.hset("stats", n, 1)
        raise RuntimeError("no handler")

    with pytest.raises(ShakeError) as failure:
        loupe.race(wait, finish, check=lambda a, b: not kv.exists("waiting"))
    lines = str(failure.value).splitlines()
    assert lines[2] == "A read parent, B changed it, and A went on with the old value."
    assert [line for line in lines if line.startswith("!")] == [
        "! A  GET parent -> (nil)",
        "! B  MULTI; SET parent done; DEL waiting; EXEC -> [OK, (integer) 0]",
        "! A  SADD waiting child -> (integer) 1",
    ]
    assert "B raised RuntimeError: no handler" in str(failure.value)
    assert len(lines) <= 30


def test_a_conflict_names_only_a_key_that_was_changed(loupe, kv):
    def add():
        n = kv.mget("limit", "n")[1]
        kv.pipeline().get("limit").set("n", int(n or 0) + 1).execute()

    with pytest.raises(ShakeError, match="A read n, B changed it, and A then wrote to it"):
        loupe.race(add, add, check=lambda: kv.get("n") == "2")


def test_a_report_keeps_the_changed_column_of_a_wide_row(loupe):
    names = [f"a_column_with_the_number_{n}" for n in range(21)]
    loupe.run(f"sql CREATE TABLE w AS SELECT {', '.join(f'500 AS {name}' for name in names)};")

    def add(amount):
        with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
            row = list(db.execute("SELECT * FROM w").fetchone())
            row[10] += amount
            db.execute("UPDATE w SET " + ", ".join(map("{} = {}".format, names, row)))

    def check():
        return "523" in loupe.run("sql TABLE w;")

    with pytest.raises(ShakeError, match=r"(?s)_10=500.*_10=520.*_10=503"):
        loupe.race(partial(add, 3), partial(add, 20), check=check)


def test_redis_transactions_are_told_apart_by_their_commands(loupe, kv):
    def work():
        with contextlib.suppress(redis.RedisError):
            kv.pipeline().rpush("jobs", 1).execute()
        while True:
            with contextlib.suppress(redis.RedisError):
                return kv.pipeline().set("accepted", 1).execute()

    with pytest.raises(ShakeError, match=r"! MULTI; RPUSH jobs 1; EXEC") as failure:
        loupe.shake(work, check=lambda: kv.exists("jobs"), faults="outage=200ms")
    assert failure.value.schedule == "kv exec 1 outage 200ms"


def test_an_idle_listener_loses_its_connection(loupe):
    def work():
        connect = partial(psycopg.connect, os.environ["DATABASE_URL"], autocommit=True)
        with connect() as listener, connect() as db:
            listener.execute("LISTEN c")
            db.execute("NOTIFY c")
            with contextlib.suppress(psycopg.OperationalError):
                return list(listener.notifies(stop_after=1, timeout=5))
            return "deaf"

    found = schedule(loupe.shake, work, check=lambda result: result.value != "deaf", faults="drop")
    assert found == "sql notify 1 drop listeners"


def test_the_faults_in_one_run_can_be_limited(loupe, kv):
    def retry_once():
        for _ in range(2):
            with contextlib.suppress(redis.ResponseError, redis.BusyLoadingError):
                return plain.set("n", 1)
        return False

    plain = redis.from_url(os.environ["REDIS_URL"], retry=Retry(NoBackoff(), 0))
    assert "2 runs passed" in loupe.shake(retry_once, faults="error", max_faults=1)
    assert schedule(loupe.shake, retry_once, faults="error").count(";") == 1


def test_a_pass_names_its_gaps(loupe, kv):
    assert "one actor's threads" in loupe.race(lambda: kv.incr("a"), lambda: kv.incr("b"))
    assert "after the last write" in loupe.shake(lambda: kv.incr("n"), faults="crash")


def test_a_reset_during_a_race_is_refused(loupe, kv):
    loupe.run(r"\baseline save mine")
    with pytest.raises(CommandError, match="was reset during"):
        loupe.race(lambda: loupe.run(r"\baseline reset mine"), lambda: kv.incr("n"))


def test_a_serial_failure_is_not_a_race(loupe, kv):
    with pytest.raises(ShakeError, match=r"in a serial order \(B A\)"):
        loupe.race(lambda: kv.incr("n"), lambda: kv.incr("n"), check=lambda a, b: a.value < b.value)


def test_a_search_that_tests_nothing_fails(loupe, kv):
    with pytest.raises(ShakeError, match="Nothing was tested"):
        loupe.shake(lambda: None)
    with pytest.raises(ShakeError, match="fewer than two actors"):
        loupe.race(lambda: kv.incr("n"), lambda: None)
    with pytest.raises(ShakeError, match="B failed in every order"):
        loupe.race(lambda: kv.incr("n"), lambda: kv.incr("n") / 0, check=lambda: True)
    with pytest.raises(ShakeError, match="was not tested"):
        loupe.race(lambda: kv.incr("n"), lambda: kv.incr("n"), replay="A2 B A")
    with pytest.raises(TypeError, match="generator"):
        loupe.shake(lambda: kv.incr("n"), check=lambda: (False for _ in "x"))


@pytest.mark.parametrize("check", [lambda: 0, lambda: asyncio.sleep(0, False)])
def test_a_false_result_fails_the_check(loupe, kv, check):
    with pytest.raises(ShakeError, match="Run 1 failed"):
        loupe.shake(lambda: kv.incr("n"), check=check)


def test_a_crash_skips_retries_and_cleanup(loupe, kv):
    def insist(command):
        while True:
            with contextlib.suppress(Exception):
                return command("done")
            time.sleep(0.01)

    def work():
        if kv.delete("job"):
            try:
                insist(kv.incr)
            except BaseException:
                kv.set("job", 1)
                raise

    kv.set("job", 1)
    found = schedule(loupe.shake, work, check=lambda: kv.exists("done"), faults="crash")
    assert found == "kv incrby 1 crash"


def test_a_crash_that_cannot_interrupt_a_call_fails(loupe, kv, monkeypatch):
    monkeypatch.setattr("loupe_workbench._trial._CRASH_REPEAT_COUNT", 1)
    # As in native code, the exception does not arrive.
    monkeypatch.setattr("loupe_workbench._calls._raise_crash_in", lambda _: None)

    def work():
        while True:
            with contextlib.suppress(Exception):
                return kv.set("n", 1)
            time.sleep(0.01)

    with pytest.raises(ShakeError, match="native call"):
        loupe.shake(work, replay="kv set 1 crash")


def test_a_crash_cancels_a_coroutine(loupe):
    async def work():
        db = await asyncpg.connect(os.environ["DATABASE_URL"])
        for _ in range(2):
            await db.execute("UPDATE t SET n = n + 1")
        await db.close()

    found = schedule(loupe.shake, work, check=lambda: total(loupe) == 2, faults="crash")
    assert found == "sql update 2 crash"


def test_a_reset_keeps_only_idle_connections(loupe):
    loupe.run("sql CREATE ROLE ann; GRANT SELECT ON t TO ann;", r"\baseline save kept")
    idle, *others = [psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) for _ in range(5)]
    states = "BEGIN", "LISTEN c", "CREATE TEMP TABLE x ()", "SELECT pg_advisory_lock(1)"
    for db, statement in zip(others, states):
        db.execute(statement)
    idle.execute("UPDATE t SET n = 5; SET app.tenant = 'it''s'; SET ROLE ann")
    query = "SELECT n, current_setting('app.tenant'), current_user FROM t"
    for n in 5, 0, 0:
        assert idle.execute(query, prepare=True).fetchone() == (n, "it's", "ann")
        loupe.run(r"\baseline reset kept")
    for db in others:
        with pytest.raises(psycopg.OperationalError):
            db.execute("SELECT 1")


PROJECT = """
import os, psycopg, pytest
URL = os.environ.get("DATABASE_URL")

@pytest.fixture(scope="session")
def db(loupe_server):
    assert URL == (loupe_server.variables["DATABASE_URL"] if os.environ["EARLY"] else None)
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
        db.execute("CREATE TABLE t (n serial)")
        yield db

@pytest.fixture
def row(db):
    return db.execute("INSERT INTO t DEFAULT VALUES RETURNING n").fetchone()

@pytest.mark.parametrize("attempt", range(3))
def test_fresh(row, loupe, db, attempt):
    assert db.execute("TABLE t").fetchall() == [row] == [(1,)]
"""


@pytest.mark.parametrize("early", ["", "autostart", "joined"])
def test_a_session_shares_its_migration_and_its_connection(tmp_path, early):
    (tmp_path / "test_project.py").write_text(PROJECT)
    command = [sys.executable, "-m", "pytest", "-o", f"loupe_autostart={early == 'autostart'}"]
    prefix = [find_program(), "serve", "--"] if early == "joined" else []
    subprocess.run(prefix + command, cwd=tmp_path, env={"EARLY": early}, check=True, timeout=120)


DJANGO_CASE = r"""
import pytest
from django.test import TestCase
from loupe_workbench import CommandError

@pytest.mark.django_db(transaction=True)
def test_tables(loupe):
    with pytest.raises(CommandError, match="test_postgres"):
        loupe.run("sql TABLE shop_order;")
    loupe.run(r"sql \c test_postgres", "sql TABLE shop_order;")

class Case(TestCase):
    @pytest.mark.usefixtures("loupe")
    def test_first(self): pass
    def test_second(self): pass
"""


def test_django_tests_are_told_what_to_use(tmp_path):
    project = tmp_path / "project"
    shutil.copytree(Path(loupe_workbench.__file__).parent / "examples/django", project)
    (project / "test_vouchers.py").write_text(DJANGO_CASE)
    variables = {name: value for name, value in os.environ.items() if "XDIST" not in name}
    command = [sys.executable, "-m", "pytest"]
    run = subprocess.run(
        command, cwd=project, env=variables, capture_output=True, text=True, check=False
    )
    assert "Use TransactionTestCase" in run.stdout
    assert "2 passed, 1 error" in run.stdout, run.stdout
