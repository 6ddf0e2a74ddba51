"""Checks what real drivers see while another client's statement runs for a long time.

    python Tests/EndToEnd/drivers/waiting_checks.py PROGRAM [NAME…]

Waiting statements must be visible, cancelable and served in order. Commits and timers must work, and
a disconnect must follow the real system's rule. The checks wait for conditions, not for fixed times.
"""

import json
import resource
import socket
import sys
import threading
import time
import traceback
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager
from typing import Any

import neo4j
import psycopg
import pymongo
import pytest
import redis
from served import Server

TIMEOUT = 60
ENDLESS_SCAN = "SELECT count(*) FROM t a, t b, t c, t d WHERE a.v + b.v + c.v + d.v = 0"
ENDLESS_SERIES = (
    "SELECT count(*) FROM generate_series(1, 300000) a, generate_series(1, 300000) b "
    "WHERE a + b = 5"
)
ENDLESS_WRITE = "DO $$ BEGIN INSERT INTO t VALUES (1); LOOP END LOOP; END $$"
ENDLESS_MATCH = (
    "MATCH (a), (b), (c), (d), (e) WHERE a.v + b.v + c.v + d.v + e.v = 0 RETURN count(*)"
)

Connection = psycopg.Connection[tuple[Any, ...]]
CHECKS: list[Callable[[Server], None]] = []


def check(function: Callable[[Server], None]) -> Callable[[Server], None]:
    CHECKS.append(function)
    return function


def start(work: Callable[[], Any]) -> Future[Any]:
    future: Future[Any] = Future()

    def run() -> None:
        try:
            future.set_result(work())
        except Exception as error:  # noqa: BLE001 - the caller gets it
            future.set_exception(error)

    threading.Thread(target=run, daemon=True).start()
    return future


def until(condition: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + TIMEOUT
    while not (result := start(condition).result(TIMEOUT)):
        assert time.monotonic() < deadline, "the condition was not met"
        time.sleep(0.02)
    return result


def until_clients(server: Server, state: str, count: int = 1) -> None:
    until(lambda: server.control("\\clients").count(f"\t{state}\t") == count)


# sql


def connect(server: Server) -> Connection:
    return psycopg.connect(server.variables["DATABASE_URL"], autocommit=True)


def create_tables(server: Server) -> Connection:
    db = connect(server)
    db.execute("CREATE TABLE t AS SELECT g AS v FROM generate_series(1, 1000) g")
    db.execute("CREATE TABLE jobs (id int PRIMARY KEY, state text)")
    db.execute("INSERT INTO jobs VALUES (1, 'new')")
    return db


def value(db: Connection, text: str) -> Any:
    return start(lambda: db.execute(text.encode()).fetchall()[0][0]).result(TIMEOUT)


def send(db: Connection, text: str) -> Future[Any]:
    """The result is the error's SQLSTATE, or "done"."""

    def run() -> str | None:
        try:
            db.execute(text.encode())
        except psycopg.Error as error:
            return error.sqlstate
        return "done"

    return start(run)


def run(db: Connection, text: str) -> Any:
    return send(db, text).result(TIMEOUT)


def until_waiting(admin: Connection, db: Connection) -> None:
    row = f"FROM pg_stat_activity WHERE pid = {db.info.backend_pid}"
    until(lambda: value(admin, f"SELECT state = 'active' AND wait_event_type = 'Lock' {row}"))


@check
def sql_redo_follows_a_rewind_into_a_wait(server: Server) -> None:
    admin, holder, waiter = create_tables(server), connect(server), connect(server)
    assert run(holder, "BEGIN; UPDATE jobs SET state = 'held'") == "done"
    result = send(waiter, "UPDATE jobs SET state = state || ', done'")
    until_waiting(admin, waiter)
    assert run(holder, "COMMIT") == result.result(TIMEOUT) == "done"
    # The waiting client is still connected in the first round, and has left in the second.
    for leaving in (holder, waiter):
        leaving.close()
        for count in range(1, 6):
            assert "sql/client" not in server.control(f"\\rewind {count} sql", "\\redo")
    assert "held, done" in server.control("sql SELECT state FROM jobs")


@check
def sql_handler_catches_a_cancel_request(server: Server) -> None:
    admin, holder, waiter = create_tables(server), connect(server), connect(server)
    assert run(holder, "BEGIN; UPDATE jobs SET state = 'held'") == "done"
    result = send(
        waiter,
        "DO $$ BEGIN DELETE FROM jobs; "
        "EXCEPTION WHEN query_canceled THEN INSERT INTO jobs VALUES (2, 'caught'); END $$",
    )
    until_waiting(admin, waiter)
    waiter.cancel()
    assert result.result(TIMEOUT) == "done"
    assert value(admin, "SELECT state FROM jobs WHERE id = 2") == "caught"


@check
def sql_500_waiters_need_little_memory(server: Server) -> None:
    def size(field: str) -> int:
        with open(f"/proc/{server.process.pid}/status") as status:
            return next(int(line.split()[1]) << 10 for line in status if line.startswith(field))

    admin, holder = create_tables(server), connect(server)
    admin.execute("ALTER SYSTEM SET max_connections = 600")
    waiters = [connect(server) for _ in range(500)]
    limit, before = size("VmSize") + (1 << 30), size("VmRSS")
    resource.prlimit(server.process.pid, resource.RLIMIT_AS, (limit, limit))
    assert run(holder, "BEGIN; DELETE FROM t WHERE v <= 500") == "done"
    results = [send(db, f"DELETE FROM t WHERE v = {n + 1}") for n, db in enumerate(waiters)]
    until(lambda: value(admin, "SELECT count(*) FROM pg_locks WHERE NOT granted") == 500)
    assert size("VmRSS") - before < 100 << 20
    assert run(holder, "ROLLBACK") == "done"
    assert {result.result(TIMEOUT) for result in results} == {"done"}
    assert value(admin, "SELECT count(*) FROM t") == 500


@contextmanager
def running(server: Server, text: str) -> Iterator[Connection]:
    db = connect(server)
    result = send(db, text)
    until_clients(server, "runs")
    yield db
    assert not result.done()
    db.cancel()
    assert result.result(TIMEOUT) == "57014"


@check
def sql_queued_statement_is_visible_and_cancelable(server: Server) -> None:
    admin, writer = create_tables(server), connect(server)
    pid = writer.info.backend_pid
    with running(server, ENDLESS_SCAN) as reader:
        for cancel in (lambda: value(admin, f"SELECT pg_cancel_backend({pid})"), writer.cancel):
            writer.execute("BEGIN")
            result = send(writer, "TRUNCATE t")
            until_waiting(admin, writer)
            assert value(admin, f"SELECT query FROM pg_stat_activity WHERE pid = {pid}") == (
                "TRUNCATE t"
            )
            assert value(admin, f"SELECT pg_blocking_pids({pid})") == [reader.info.backend_pid]
            cancel()
            assert result.result(TIMEOUT) == "57014"
            assert run(writer, "SELECT 1") == "25P02"
            writer.execute("ROLLBACK")
        result = send(writer, "TRUNCATE t")
        until_waiting(admin, writer)
        assert value(admin, f"SELECT pg_terminate_backend({pid})")
        assert result.result(TIMEOUT) == "57P01"
    assert value(admin, "SELECT count(*) FROM t") == 1000


@check
def sql_queued_statement_times_out(server: Server) -> None:
    db = create_tables(server)
    with running(server, ENDLESS_SCAN):
        for setting, state in (("statement_timeout", "57014"), ("lock_timeout", "55P03")):
            db.execute(f"SET {setting} = 200".encode())
            assert run(db, "ALTER TABLE t ADD w int") == state
            db.execute("RESET ALL")


@check
def sql_queue_is_first_come(server: Server) -> None:
    admin = create_tables(server)
    admin.execute("ALTER TABLE t ADD arrival serial")
    results = []
    with running(server, ENDLESS_WRITE):
        for number in range(1, 7):
            db = connect(server)
            results.append(send(db, f"INSERT INTO t VALUES ({-number})"))
            until_waiting(admin, db)
    assert [result.result(TIMEOUT) for result in results] == ["done"] * 6
    order = value(admin, "SELECT array_agg(-v ORDER BY arrival) FROM t WHERE v < 0")
    assert order == [1, 2, 3, 4, 5, 6]


@check
def sql_timers_and_commits_work(server: Server) -> None:
    admin = create_tables(server)
    for endless in (ENDLESS_SERIES, ENDLESS_WRITE):
        holder, waiter, idler = connect(server), connect(server), connect(server)
        holder.execute("BEGIN; SELECT pg_advisory_xact_lock(1); UPDATE jobs SET state = 'taken'")
        blocked = send(waiter, "SELECT pg_advisory_xact_lock(1)")
        until_waiting(admin, waiter)
        with running(server, endless):
            assert run(admin, "SELECT pg_sleep(0.05)") == "done"
            waiter.cancel()
            assert blocked.result(TIMEOUT) == "57014"
            idler.execute("SET idle_in_transaction_session_timeout = 100")
            idler.execute("BEGIN")
            is_open = f"SELECT count(*) FROM pg_stat_activity WHERE pid = {idler.info.backend_pid}"
            until(lambda is_open=is_open: not value(admin, is_open))
            assert run(holder, "COMMIT") == "done"
            assert value(admin, "SELECT state FROM jobs") == "taken"
        admin.execute("UPDATE jobs SET state = 'new'")


@check
def sql_commit_hands_over_its_lock(server: Server) -> None:
    holder, waiter = create_tables(server), connect(server)
    with running(server, ENDLESS_SCAN):
        holder.execute("BEGIN; UPDATE jobs SET state = 'a'")
        update = send(waiter, "UPDATE jobs SET state = state || 'b'")
        until_waiting(holder, waiter)
        assert run(holder, "COMMIT") == "done"
        assert update.result(TIMEOUT) == "done"
    # Both use a replay of the undo journal.
    with psycopg.connect(server.variables["DATABASE_URL"], dbname="postgres@copy") as copy:
        assert value(copy, "SELECT state FROM jobs") == "ab"
    holder.execute("UPDATE jobs SET state = 'c'")
    server.control("\\undo")
    assert value(holder, "SELECT state FROM jobs") == "ab"


@check
def sql_copy_is_right_after_a_commit_that_a_write_missed(server: Server) -> None:
    holder, writer = create_tables(server), connect(server)
    holder.execute("BEGIN; UPDATE jobs SET state = 'taken'")
    slow = "(SELECT count(*) FROM t a, t b, generate_series(1, 8) c WHERE a.v + b.v + c = 0)"
    result = send(writer, f"CREATE TABLE seen AS SELECT state, {slow} FROM jobs")
    until(lambda: result.done() or "\truns\t" in server.control("\\clients"))
    assert (run(holder, "COMMIT"), result.result(TIMEOUT)) == ("done", "done")
    with psycopg.connect(server.variables["DATABASE_URL"], dbname="postgres@copy") as copy:
        assert value(copy, "SELECT state FROM seen") == "new"


@check
def sql_unblocked_statement_belongs_to_its_own_client(server: Server) -> None:
    holder, waiter = create_tables(server), connect(server)
    holder.execute("BEGIN; LOCK t")
    scan = send(waiter, ENDLESS_SCAN)
    until_waiting(holder, waiter)
    assert run(holder, "COMMIT") == "done"
    until_clients(server, "runs")
    holder.cancel()
    assert value(holder, "SELECT 1") == 1
    holder.close()
    assert run(connect(server), "SELECT pg_sleep(0.1)") == "done"
    assert not scan.done()
    waiter.cancel()
    assert scan.result(TIMEOUT) == "57014"


@check
def sql_cancel_spares_the_result_of_another_client(server: Server) -> None:
    exporter, other = create_tables(server), connect(server)
    padded = "SELECT a.v, md5(a.v || '' || b.v) FROM t a, t b WHERE b.v <= 400"
    rows = exporter.cursor().stream(padded.encode())
    next(rows)
    other.execute("SET statement_timeout = 30")
    assert run(other, "TRUNCATE t") in ("57014", "done")
    other.close()
    assert sum(1 for _ in rows) == 400_000 - 1


@check
def sql_unread_result_holds_only_its_snapshot_and_locks(server: Server) -> None:
    other, exporter, dropper = create_tables(server), connect(server), connect(server)
    rows = exporter.cursor().stream("SELECT a.v FROM t a, t b, t c, t d")
    next(rows)
    for text in ("DELETE FROM t", "VACUUM t", "CREATE TABLE u (v int)", "CREATE INDEX ON t (v)"):
        assert run(other, text) == "done"
    dropping = send(dropper, "DROP TABLE t")
    until_waiting(other, dropper)
    blockers = value(other, f"SELECT pg_blocking_pids({dropper.info.backend_pid})")
    assert blockers == [exporter.info.backend_pid]
    del rows
    exporter.close()
    assert dropping.result(TIMEOUT) == "done"


@check
def sql_unread_result_keeps_its_rows(server: Server) -> None:
    other, exporter = connect(server), connect(server)
    other.execute("CREATE TABLE t AS SELECT generate_series(1, 70000) AS v")
    rows = exporter.cursor().stream("SELECT v, repeat('x', 300) FROM t")
    assert next(rows)[0] == 1
    for text in ("UPDATE t SET v = -v WHERE v > 69000", "VACUUM t", "INSERT INTO t VALUES (0)"):
        assert run(other, text) == "done"
    assert [row[0] for row in rows] == list(range(2, 70001))
    server.control("\\undo")
    assert value(other, "SELECT count(*) FROM t WHERE v <= 0") == 1000


@check
def sql_long_reads_see_whole_transfers(server: Server) -> None:
    writer = connect(server)
    writer.execute("CREATE TABLE t (id int PRIMARY KEY, v int); CREATE INDEX ON t (v)")
    writer.execute("INSERT INTO t SELECT generate_series(1, 2000), 0")
    slow = "(SELECT count(*) FROM generate_series(id, id + 300)) > 0"
    totals: set[tuple[Any, ...]] = set()

    def read() -> None:
        with connect(server) as db:
            db.execute("SET enable_seqscan = off; SET enable_bitmapscan = off")
            for rows in ("true", "v > -9999"):
                totals.update(db.execute(f"SELECT count(*), sum(v) FROM t WHERE {rows} AND {slow}"))

    with repeating(read):
        for n in range(1, 60):
            writer.execute(
                "UPDATE t SET v = v + CASE WHEN id <= 1000 THEN 1 ELSE -1 END WHERE id IN (%s, %s)",
                [n * 13, 2000 - n * 7],
            )
    assert totals == {(2000, 0)}


@check
def sql_readers_do_not_starve_a_writer(server: Server) -> None:
    writer = create_tables(server)
    query = "SELECT count(*) FROM t a, t b WHERE b.v <= 100 AND md5(a.v || '' || b.v) = ''"
    with repeating(lambda: connect(server).execute(query.encode())):
        assert run(writer, "INSERT INTO t VALUES (0)") == "done"
        assert run(writer, "CREATE TABLE u (v int)") == "done"
        server.control("\\checkpoint")


@contextmanager
def repeating(read: Callable[[], object]) -> Iterator[None]:
    """Three clients repeat a query, so that one of them is always running."""
    results: list[object] = []
    is_over = threading.Event()

    def repeat() -> None:
        while not is_over.is_set():
            results.append(read())

    readers = [start(repeat) for _ in range(3)]
    until(lambda: len(results) >= 4)
    yield
    is_over.set()
    for reader in readers:
        reader.result(TIMEOUT)


def disconnect(db: Connection) -> None:
    with socket.socket(fileno=socket.dup(db.fileno())) as copy:
        copy.shutdown(socket.SHUT_RDWR)


@check
def sql_disconnect_stops_reads_and_finishes_writes(server: Server) -> None:
    admin, reader, writer = create_tables(server), connect(server), connect(server)
    send(reader, ENDLESS_SCAN)
    until_clients(server, "runs")
    disconnect(reader)
    until_clients(server, "runs", 0)
    admin.execute("BEGIN; UPDATE jobs SET state = 'a'")
    slow = "SELECT count(*) FROM t a, t b WHERE b.v <= 200 AND md5(a.v || '' || b.v) = ''"
    send(writer, f"UPDATE jobs SET state = state || 'b'; {slow}; INSERT INTO jobs VALUES (2, 'c')")
    until_waiting(admin, writer)
    disconnect(writer)
    assert run(admin, "SELECT pg_sleep(0.1); COMMIT") == "done"
    until(lambda: value(admin, "SELECT string_agg(state, '' ORDER BY id) FROM jobs") == "abc")
    until(lambda: value(admin, "SELECT count(*) FROM pg_stat_activity") == 1)


@check
def control_calls_overlap(server: Server) -> None:
    server.control("\\set greeting hello")
    admin = connect(server)
    call = start(lambda: server.control(f"sql {ENDLESS_SERIES}"))
    others = "FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND state = 'active'"
    until(lambda: value(admin, f"SELECT count(*) {others}"))
    assert server.control("kv PING", "\\echo :greeting", "\\clients").startswith("PONG\nhello\n")
    server.control(f"sql/B SELECT pg_cancel_backend(pid) {others}")
    assert call.exception(TIMEOUT) is not None


# doc


def mongo(server: Server, **options: Any) -> pymongo.MongoClient[Any]:
    return pymongo.MongoClient(server.variables["MONGODB_URI"], retryWrites=False, **options)


def operation(client: pymongo.MongoClient[Any], kind: str) -> Any:
    return until(lambda: client.admin.command("currentOp", op=kind)["inprog"])[0]


def counting(limit: int) -> dict[str, Any]:
    step = {"$add": ["$$value", 1]}
    return {"$reduce": {"input": {"$range": [0, limit]}, "initialValue": "$_id", "in": step}}


@check
def doc_operations_are_visible_and_killable(server: Server) -> None:
    client = mongo(server)
    items, others = client.test.items, client.test.others
    items.insert_one({"_id": 0})
    session = client.start_session()
    session.start_transaction()
    others.insert_one({"_id": 1}, session=session)
    session.commit_transaction()
    session.start_transaction()
    others.update_one({}, {"$set": {"v": 1}}, session=session)
    find = start(lambda: items.find_one({"$where": "while (true) {}"}))
    assert operation(client, "query")["ns"] == "test.items"
    start(session.commit_transaction).result(TIMEOUT)
    with pytest.raises(pymongo.errors.ExecutionTimeout):
        client.test.command("drop", "items", maxTimeMS=200)
    # Only one command at a time runs JavaScript.
    update = start(lambda: items.update_one({"$where": "false"}, {"$set": {"v": 1}}, upsert=True))
    assert operation(client, "update")["waitingForLock"]
    assert (
        len(list(client.admin.aggregate([{"$currentOp": {}}, {"$match": {"active": True}}]))) == 2
    )
    assert "test.items" in server.control("doc db.currentOp()")
    for kind, result in (("update", update), ("query", find)):
        client.admin.command("killOp", op=operation(client, kind)["opid"])
        assert getattr(result.exception(TIMEOUT), "code", None) == 11601
    assert (items.count_documents({}), others.count_documents({"v": 1})) == (1, 1)


@check
def doc_readers_do_not_starve_a_writer(server: Server) -> None:
    items = mongo(server).test.items
    items.insert_many({"_id": key} for key in range(100))
    with repeating(lambda: items.count_documents({"$expr": {"$lt": [counting(1000), 0]}})):
        start(lambda: items.insert_one({"_id": -1})).result(TIMEOUT)


@check
def doc_long_reads_see_whole_documents(server: Server) -> None:
    items = mongo(server).test.items
    items.insert_many({"_id": key, "size": 0, "text": ""} for key in range(100))
    slow = {"$match": {"$expr": {"$gt": [counting(1000), 0]}}}
    join = {"$lookup": {"from": "items", "localField": "size", "foreignField": "size", "as": "all"}}

    def read() -> None:
        found = list(items.aggregate([slow, {"$sort": {"size": 1}}, join]))
        assert sorted(item["_id"] for item in found) == list(range(100))
        for item in found:
            assert {each["text"] for each in [item, *item["all"]]} == {"x" * item["size"]}

    with repeating(read):
        for n in range(1, 60):
            change = {"$set": {"size": n * 37 % 500, "text": "x" * (n * 37 % 500)}}
            items.update_many({"_id": {"$mod": [7, n % 7]}}, change)


@check
def doc_disconnect_stops_reads_and_finishes_writes(server: Server) -> None:
    client, hasty = mongo(server), mongo(server, socketTimeoutMS=300, retryReads=False).test.items
    items = client.test.items
    items.insert_many({"_id": key} for key in range(300))
    with pytest.raises(pymongo.errors.NetworkTimeout):
        hasty.find_one({"$where": "while (true) {}"})
    until_clients(server, "runs", 0)
    with client.start_session() as session, session.start_transaction():
        items.update_one({"_id": 0}, {"$set": {"held": True}}, session=session)
        with pytest.raises(pymongo.errors.NetworkTimeout):
            hasty.update_many({}, [{"$set": {"total": counting(1000)}}])
    until(lambda: items.count_documents({"total": {"$exists": True}}) == 300)


# cypher


@check
def cypher_fork_keeps_the_batches_of_a_canceled_write(server: Server) -> None:
    batches = (
        "UNWIND range(1, 5000) AS a UNWIND range(1, 5000) AS b "
        "CALL (b) { CREATE (:N) } IN TRANSACTIONS OF 1 ROW"
    )
    count = "cypher MATCH (n:N) RETURN count(*)"
    with neo4j.GraphDatabase.driver(server.variables["NEO4J_URI"]) as driver:
        with driver.session() as idle, idle.begin_transaction() as transaction:
            transaction.run("RETURN 1").consume()
            result = start(lambda: driver.session().run(batches).consume())
            until_clients(server, "runs")
            listed = driver.session().run("SHOW TRANSACTIONS").data()
            name = next(row["transactionId"] for row in listed if "UNWIND" in row["currentQuery"])
            driver.session().run("TERMINATE TRANSACTION $name", name=name).consume()
            assert result.exception(TIMEOUT)
        before = server.control(count)
    assert int(before.split()[-1]) > 0
    assert server.control("--family", "cypher", "\\fork copy", count).endswith(before)


@check
def cypher_transactions_are_visible_and_terminable(server: Server) -> None:
    driver = neo4j.GraphDatabase.driver(server.variables["NEO4J_URI"])

    def query(text: Any, **parameters: Any) -> list[dict[str, Any]]:
        with driver.session() as session:
            return session.run(text, parameters).data()

    def transaction(text: str) -> Any:
        return until(
            lambda: [row for row in query("SHOW TRANSACTIONS") if row["currentQuery"] == text]
        )[0]

    query("UNWIND range(1, 200) AS i CREATE (:N {v: i})")
    with driver.session() as session, session.begin_transaction() as holder:
        holder.run("CREATE (:Held)").consume()
        with pytest.raises(neo4j.exceptions.ClientError, match="timeout"):
            query(neo4j.Query("CREATE (:Late)", timeout=0.2))
    match = start(lambda: query(ENDLESS_MATCH))
    reader = transaction(ENDLESS_MATCH)["transactionId"]
    with pytest.raises(neo4j.exceptions.ClientError, match="timeout"):
        query(neo4j.Query("CREATE (:Late)", timeout=0.2))
    create = start(lambda: query("CREATE (:Late)"))
    writer = transaction("CREATE (:Late)")
    assert writer["status"] == f"Blocked by: [{reader}]"
    for name, result in ((writer["transactionId"], create), (reader, match)):
        query("TERMINATE TRANSACTION $name", name=name)
        assert "Terminated" in getattr(result.exception(TIMEOUT), "code", "")
    assert query("MATCH (n:Late) RETURN count(n) AS n") == [{"n": 0}]
    slow = "MATCH (a:N), (b:N) UNWIND range(1, 10) AS c RETURN sum(a.v * b.v % c)"
    with repeating(lambda: query(slow)):
        start(lambda: query("CREATE (:M)")).result(TIMEOUT)


# search and kv


def request(server: Server, line: str, body: object = None, timeout: float = TIMEOUT) -> Any:
    method, target = line.split()
    text = body if isinstance(body, str) else None if body is None else json.dumps(body)
    message = urllib.request.Request(
        server.variables["ELASTICSEARCH_URL"] + target,
        text.encode() if text else None,
        {"Content-Type": "application/json"},
        method=method,
    )
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
            message, timeout=timeout
        ) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        return json.load(error)


def looping(count: int) -> dict[str, Any]:
    source = f"int n; for (int i = 0; i < {count}; i++) {{ n += i }} return true"
    return {"query": {"script": {"script": source}}}


@check
def search_tasks_are_visible_and_cancelable(server: Server) -> None:
    def task(action: str) -> Any:
        nodes = until(lambda: request(server, f"GET /_tasks?actions={action}")["nodes"])
        return next(name for node in nodes.values() for name in node["tasks"])

    request(server, "POST /a/_bulk?refresh", '{"index": {}}\n{}\n' * 2000)
    search = start(lambda: request(server, "POST /a/_search", looping(90_000)))
    reader = task("*search")
    delete = start(lambda: request(server, "POST /a/_delete_by_query", looping(1)))
    for name, result in ((task("*byquery"), delete), (reader, search)):
        assert request(server, f"GET /_tasks/{name}")["completed"] is False
        request(server, f"POST /_tasks/{name}/_cancel")
        assert result.result(TIMEOUT)["error"]["type"] == "task_cancelled_exception"
    assert request(server, "GET /a/_count")["count"] == 2000


@check
def search_disconnect_stops_reads_and_finishes_writes(server: Server) -> None:
    request(server, "POST /a/_bulk?refresh", '{"index": {}}\n{}\n' * 2000)
    search = start(lambda: request(server, "POST /a/_search", looping(90_000), timeout=0.3))
    assert isinstance(search.exception(TIMEOUT), TimeoutError)
    until_clients(server, "runs", 0)
    delete = "POST /a/_delete_by_query?refresh"
    start(lambda: request(server, delete, looping(300), timeout=0.05)).exception(TIMEOUT)
    until(lambda: request(server, "GET /a/_count")["count"] == 0)


@check
def kv_disconnect_finishes_a_script_and_ends_a_wait(server: Server) -> None:
    url = urllib.parse.urlsplit(server.variables["REDIS_URL"])
    script = "for i = 1, 2e7 do end redis.call('SET', 'done', 1)"
    for command in ("BLPOP jobs 0", f'EVAL "{script}" 0'):
        with socket.create_connection((url.hostname, url.port)) as client:
            client.sendall(command.encode() + b"\r\n")
    client = redis.Redis.from_url(server.variables["REDIS_URL"])
    until(lambda: client.get("done"))
    until_clients(server, "waits", 0)
    client.lpush("jobs", "a")
    assert client.llen("jobs") == 1


def main() -> None:
    program, *names = sys.argv[1:]
    failure_count = 0
    for function in CHECKS:
        if names and function.__name__ not in names:
            continue
        with Server(program) as server:
            try:
                function(server)
                print(f"ok {function.__name__}", flush=True)
            except Exception:  # noqa: BLE001 - the other checks still run
                failure_count += 1
                print(f"FAILED {function.__name__}\n{traceback.format_exc()}", flush=True)
    sys.exit(1 if failure_count else 0)


if __name__ == "__main__":
    main()
