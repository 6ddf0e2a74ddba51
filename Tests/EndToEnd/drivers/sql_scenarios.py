"""Failure scenarios for a PostgreSQL primary with two streaming standbys. See harness.py.

`--real` needs PostgreSQL 15's server programs in PATH, or their folder in POSTGRES_BIN.
"""

import os
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from pathlib import Path
from typing import Any

import psycopg
from harness import Cluster, ProcessCluster, free_port, main

Connection = psycopg.Connection[Any]
STANDBY_NAMES = {"semi": "ANY 1 (n1, n2, n3)", "sync": "ANY 2 (n1, n2, n3)"}
UNPRIVILEGED_USER = 65534


class Postgres(ProcessCluster):
    def __init__(self, settings: str) -> None:
        super().__init__()
        self.addresses = [("127.0.0.1", free_port()) for _ in range(3)]
        self.folder = Path(tempfile.mkdtemp())
        self.folder.chmod(0o777)
        try:
            self.create(STANDBY_NAMES.get(settings.split()[-1], ""))
        except BaseException:
            self.close()
            raise

    def create(self, standby_names: str) -> None:
        self.run("initdb", "-D", "n1", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-sync")
        with (self.folder / "n1" / "postgresql.conf").open("a") as file:
            file.write(
                "listen_addresses = '127.0.0.1'\nunix_socket_directories = ''\nfsync = off\n"
                "wal_level = logical\n"
                "wal_log_hints = on\nwal_keep_size = 128MB\nwal_retrieve_retry_interval = 200ms\n"
                f"synchronous_standby_names = '{standby_names}'\n"
            )
        self.start(0)
        self.until(lambda: connect(self, 0))
        for node in (1, 2):
            self.run("pg_basebackup", "-D", f"n{node + 1}", "-d", address(self, 0), "-RNcfast")
            self.start(node)

    def spawn(self, program: str, *arguments: str) -> subprocess.Popen[bytes]:
        # The server refuses to run as root.
        return subprocess.Popen(
            [str(Path(os.environ.get("POSTGRES_BIN", "")) / program), *arguments],
            cwd=self.folder,
            user=UNPRIVILEGED_USER if os.geteuid() == 0 else None,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )

    def run(self, program: str, *arguments: str) -> None:
        if self.spawn(program, *arguments).wait() != 0:
            raise RuntimeError(f"{program} failed")

    def launch(self, node: int) -> subprocess.Popen[bytes]:
        name, port = f"n{node + 1}", str(self.addresses[node][1])
        return self.spawn("postgres", "-D", name, "-p", port, "-c", f"cluster_name={name}")

    def stop(self, node: int, how: signal.Signals = signal.SIGQUIT) -> None:
        """SIGQUIT ends all of the server's processes without a checkpoint."""
        process = self.processes.pop(node)
        process.send_signal(how)
        process.wait()

    def stop_cleanly(self, node: int) -> None:
        self.stop(node, signal.SIGINT)

    def close(self) -> None:
        super().close()
        shutil.rmtree(self.folder)


def address(cluster: Cluster, node: int) -> str:
    host, port = cluster.addresses[node]
    return f"host={host} port={port} user=postgres"


def connect(cluster: Cluster, node: int) -> Connection:
    return psycopg.connect(address(cluster, node), autocommit=True)


def find(cluster: Cluster, attributes: str) -> int | None:
    """The node that libpq picks for `target_session_attrs`."""
    hosts, ports = zip(*cluster.addresses, strict=True)
    try:
        with psycopg.connect(
            host=",".join(hosts),
            port=",".join(map(str, ports)),
            user="postgres",
            target_session_attrs=attributes,
        ) as connection:
            return ports.index(connection.info.port)
    except psycopg.OperationalError:
        return None


def ask(connection: Connection, statement: str) -> Any:
    """The rows, the command tag, or the error."""
    try:
        cursor = connection.execute(statement.encode())
        return cursor.fetchall() if cursor.description else cursor.statusmessage
    except psycopg.Error as error:
        if connection.closed:
            return "connection lost"
        return f"{error.sqlstate}: {error.diag.message_primary}"


def values(connection: Connection) -> list[int]:
    return [row[0] for row in connection.execute("SELECT n FROM t ORDER BY n")]


def await_values(cluster: Cluster, node: int, expected: list[int]) -> list[int]:
    def has_them() -> bool:
        with connect(cluster, node) as connection:
            return values(connection) == expected

    cluster.until(has_them, 30)
    return expected


def await_standbys(cluster: Cluster, primary: Connection, count: int) -> None:
    query = "SELECT count(*), count(*) FILTER (WHERE state = 'streaming') FROM pg_stat_replication"
    cluster.until(lambda: ask(primary, query) == [(count, count)], 30)


def prepare(cluster: Cluster) -> Connection:
    """Connects to the primary, and creates a table with one row on all nodes."""
    primary = connect(cluster, 0)
    await_standbys(cluster, primary, 2)
    primary.execute("CREATE TABLE t (n integer PRIMARY KEY)")
    primary.execute("INSERT INTO t VALUES (1)")
    for node in (1, 2):
        await_values(cluster, node, [1])
    return primary


def configure(connection: Connection, name: str, value: str) -> None:
    ask(connection, f"ALTER SYSTEM SET {name} = '{value}'")
    ask(connection, "SELECT pg_reload_conf()")


def rewind(cluster: Cluster, node: int, source: int) -> None:
    """Makes a node a standby of another one, whatever it must discard."""
    if isinstance(cluster, Postgres):
        ask(connect(cluster, source), "CHECKPOINT")
        cluster.stop(node, signal.SIGINT)
        server = f"--source-server={address(cluster, source)}"
        cluster.run("pg_rewind", "-D", f"n{node + 1}", server, "-RN")
        cluster.start(node)
    else:
        ask(connect(cluster, node), f"SELECT * FROM loupe_rewind('n{source + 1}')")


class Background(threading.Thread):
    """A statement that may block."""

    def __init__(self, connection: Connection, statement: str) -> None:
        super().__init__(daemon=True)
        self.connection, self.statement = connection, statement
        self.result: Any = "blocked"
        self.start()
        time.sleep(0.3)

    def run(self) -> None:
        self.result = ask(self.connection, self.statement)

    def finish(self) -> Any:
        self.join(30)
        return self.result


def standby_refuses_writes(cluster: Cluster) -> Any:
    primary, standby = prepare(cluster), connect(cluster, 1)
    cluster.stop(0)
    statements = [
        "SELECT pg_is_in_recovery(), (SELECT n FROM t)",
        "SHOW transaction_read_only",
        "INSERT INTO t VALUES (2)",
        "CREATE TEMP TABLE u (n integer)",
        "SELECT * FROM t FOR UPDATE",
        "BEGIN READ WRITE",
        "BEGIN ISOLATION LEVEL SERIALIZABLE",
        "VACUUM t",
        "LISTEN c",
        "SELECT txid_current()",
        "SELECT pg_current_wal_lsn()",
        "SET synchronous_standby_names = 'n3'",
    ]
    return {
        "primary": ask(primary, "SELECT 1"),
        "in_hot_standby": standby.info.parameter_status("in_hot_standby"),
        "read-write": find(cluster, "read-write"),
        "standby": find(cluster, "standby"),
    } | {statement: ask(standby, statement) for statement in statements}


def async_primary_continues_alone(cluster: Cluster) -> Any:
    primary = prepare(cluster)
    cluster.stop(1)
    cluster.stop(2)
    await_standbys(cluster, primary, 0)
    seen = [ask(primary, "INSERT INTO t VALUES (2)"), ask(primary, "CHECKPOINT")]
    cluster.start(1)
    await_standbys(cluster, primary, 1)
    status = ask(primary, "SELECT application_name, sync_state FROM pg_stat_replication")
    return [*seen, status, await_values(cluster, 1, [1, 2])]


def commit_waits_for_a_standby(cluster: Cluster) -> Any:
    primary, other = prepare(cluster), connect(cluster, 0)
    cluster.stop(1)
    seen = {"one standby": ask(primary, "INSERT INTO t VALUES (2)")}
    cluster.stop(2)
    insert = Background(primary, "INSERT INTO t VALUES (3)")
    seen |= {"no standby": insert.result, "visible": values(other)}
    ask(other, "SET synchronous_commit = local")
    seen["local"] = ask(other, "INSERT INTO t VALUES (4)")
    cluster.start(2)
    return seen | {"standby is back": insert.finish(), "visible then": values(other)}


def canceled_wait_commits(cluster: Cluster) -> Any:
    primary = prepare(cluster)
    warnings: list[Any] = []
    primary.add_notice_handler(
        lambda note: warnings.append([note.severity, note.message_primary, note.message_detail])
    )
    cluster.stop(2)
    insert = Background(primary, "INSERT INTO t VALUES (2)")
    before = insert.result
    primary.cancel()
    return [before, insert.finish(), warnings, values(primary)]


def first_standby_is_replaced(cluster: Cluster) -> Any:
    primary = prepare(cluster)
    query = "SELECT application_name, sync_priority, sync_state FROM pg_stat_replication ORDER BY 1"
    configure(primary, "synchronous_standby_names", "FIRST 1 (n3, n2)")
    cluster.until(lambda: [row[1] for row in ask(primary, query)] == [2, 1], 30)
    before = ask(primary, query)
    cluster.stop(2)
    await_standbys(cluster, primary, 1)
    return [before, ask(primary, "INSERT INTO t VALUES (2)"), ask(primary, query)]


def remote_apply_waits_for_replay(cluster: Cluster) -> Any:
    primary, standby = prepare(cluster), connect(cluster, 1)
    ask(standby, "SELECT pg_wal_replay_pause()")
    cluster.until(lambda: ask(standby, "SELECT pg_get_wal_replay_pause_state()") == [("paused",)])
    seen = {"on": ask(primary, "INSERT INTO t VALUES (2)"), "paused": values(standby)}
    seen["behind"] = ask(standby, "SELECT pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()")
    ask(primary, "SET synchronous_commit = remote_apply")
    insert = Background(primary, "INSERT INTO t VALUES (3)")
    seen["remote_apply"] = insert.result
    ask(standby, "SELECT pg_wal_replay_resume()")
    return seen | {"resumed": insert.finish(), "replayed": values(standby)}


def async_failover_loses_a_commit(cluster: Cluster) -> Any:
    primary = prepare(cluster)
    cluster.stop(1)
    cluster.stop(2)
    seen = {"acknowledged": ask(primary, "INSERT INTO t VALUES (2)")}
    cluster.stop(0)
    cluster.start(1)
    cluster.start(2)
    promoted = cluster.until(lambda: connect(cluster, 1))
    seen["promote"] = ask(promoted, "SELECT pg_promote()")
    seen["again"] = ask(promoted, "SELECT pg_promote()")
    seen["insert"] = ask(promoted, "INSERT INTO t VALUES (3)")
    ask(promoted, "CHECKPOINT")
    seen["timeline"] = ask(promoted, "SELECT timeline_id FROM pg_control_checkpoint()")
    follower = cluster.until(lambda: connect(cluster, 2))
    configure(follower, "primary_conninfo", address(cluster, 1))
    seen["follower"] = await_values(cluster, 2, [1, 3])
    seen["receiver"] = ask(follower, "SELECT status, received_tli FROM pg_stat_wal_receiver")
    return seen | {"read-write": find(cluster, "read-write")}


def split_brain_and_rewind(cluster: Cluster) -> Any:
    old, new = prepare(cluster), connect(cluster, 1)
    ask(new, "SELECT pg_promote()")
    seen = {
        "both accept": [ask(old, "INSERT INTO t VALUES (2)"), ask(new, "INSERT INTO t VALUES (3)")],
        "histories": [values(old), values(new), await_values(cluster, 2, [1, 2])],
    }
    follower = connect(cluster, 2)
    configure(follower, "primary_conninfo", address(cluster, 1))
    cluster.wait(2)
    seen["diverged standby"] = values(follower)
    rewind(cluster, 0, 1)
    seen["rewound"] = await_values(cluster, 0, [1, 3])
    seen["role"] = ask(connect(cluster, 0), "SELECT pg_is_in_recovery()")
    return seen


def snapshot_survives_a_primary_crash(cluster: Cluster) -> Any:
    primary, reader = prepare(cluster), connect(cluster, 1)
    ask(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ")
    seen = {"first": values(reader)}
    ask(primary, "INSERT INTO t VALUES (2)")
    ask(primary, "BEGIN")
    ask(primary, "INSERT INTO t VALUES (3)")
    ask(connect(cluster, 0), "INSERT INTO t VALUES (4)")
    await_values(cluster, 1, [1, 2, 4])
    cluster.stop(0)
    seen["commit"] = ask(primary, "COMMIT")
    cluster.start(0)
    ask(cluster.until(lambda: connect(cluster, 0)), "INSERT INTO t VALUES (5)")
    await_values(cluster, 1, [1, 2, 4, 5])
    seen["same snapshot"] = values(reader)
    ask(reader, "COMMIT")
    return seen | {"next snapshot": values(reader)}


def prepare_unlogged_state(cluster: Cluster) -> Connection:
    primary = prepare(cluster)
    ask(primary, "CREATE UNLOGGED TABLE u (id serial PRIMARY KEY); INSERT INTO u DEFAULT VALUES")
    ask(primary, "CREATE SEQUENCE a; CREATE SEQUENCE b INCREMENT -5; CREATE SEQUENCE unused")
    ask(primary, "SELECT pg_create_logical_replication_slot('s', 'test_decoding')")
    ask(primary, "SELECT nextval('a') FROM generate_series(1, 7)")
    ask(primary, "SELECT nextval('b') FROM generate_series(1, 40)")
    ask(primary, "INSERT INTO t VALUES (2)")
    await_values(cluster, 1, [1, 2])
    return primary


def unlogged_state(connection: Connection) -> Any:
    statements = [
        "SELECT count(*) FROM u",
        "INSERT INTO u VALUES (1)",
        "SELECT nextval('a'), nextval('b'), nextval('unused')",
        "SELECT slot_name FROM pg_replication_slots",
    ]
    return [ask(connection, statement) for statement in statements]


def promotion_loses_unlogged_state(cluster: Cluster) -> Any:
    prepare_unlogged_state(cluster)
    standby = connect(cluster, 1)
    seen = {"standby": unlogged_state(standby)}
    cluster.stop(0)
    ask(standby, "SELECT pg_promote()")
    return seen | {"promoted": unlogged_state(standby)}


def crash_loses_unlogged_state(cluster: Cluster) -> Any:
    prepare_unlogged_state(cluster)
    cluster.stop(0)
    cluster.start(0)
    return unlogged_state(cluster.until(lambda: connect(cluster, 0)))


def fatal_error(connection: Connection) -> Any:
    try:
        return connection.execute("SELECT count(*) FROM t").fetchall()
    except psycopg.Error as error:
        fields = error.diag
        return [fields.severity, fields.sqlstate, fields.message_primary, fields.message_detail]


def shutdown_keeps_unlogged_state(cluster: Cluster) -> Any:
    primary = prepare_unlogged_state(cluster)
    cluster.stop_cleanly(0)
    cluster.start(0)
    return [fatal_error(primary), unlogged_state(cluster.until(lambda: connect(cluster, 0)))]


def report_during_vacuum(cluster: Cluster, feedback: str = "off") -> Any:
    primary, reader = prepare(cluster), connect(cluster, 1)
    configure(reader, "max_standby_streaming_delay", "1s")
    configure(reader, "hot_standby_feedback", feedback)
    ask(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT * FROM t")
    cluster.wait(11)
    for statement in (
        "DELETE FROM t",
        "VACUUM (TRUNCATE false) t",
        "INSERT INTO t VALUES (2), (3)",
    ):
        ask(primary, statement)
    await_values(cluster, 1, [2, 3])
    return fatal_error(reader)


def report_with_feedback(cluster: Cluster) -> Any:
    return report_during_vacuum(cluster, "on")


def standby_waits_for_open_ddl(cluster: Cluster) -> Any:
    primary, reader = prepare(cluster), connect(cluster, 1)
    ask(reader, "SET lock_timeout = '200ms'")
    seen = []
    for end in ("ROLLBACK", "COMMIT"):
        ask(primary, "BEGIN; ALTER TABLE t ADD COLUMN m int")
        ask(connect(cluster, 0), "CREATE TABLE flush (); DROP TABLE flush")
        cluster.wait(1)
        seen.append(ask(reader, "SELECT * FROM t"))
        ask(primary, end)
        cluster.wait(1)
        seen.append(ask(reader, "SELECT * FROM t"))
    return seen


if __name__ == "__main__":
    main(
        "sql",
        Postgres,
        [
            ("cluster async", standby_refuses_writes),
            ("cluster async", async_primary_continues_alone),
            ("cluster semi", commit_waits_for_a_standby),
            ("cluster sync", canceled_wait_commits),
            ("cluster async", first_standby_is_replaced),
            ("cluster sync", remote_apply_waits_for_replay),
            ("cluster async", async_failover_loses_a_commit),
            ("cluster async", split_brain_and_rewind),
            ("cluster async", snapshot_survives_a_primary_crash),
            ("cluster async", promotion_loses_unlogged_state),
            ("cluster async", crash_loses_unlogged_state),
            ("cluster async", shutdown_keeps_unlogged_state),
            ("cluster async", report_during_vacuum),
            ("cluster async", report_with_feedback),
            ("cluster async", standby_waits_for_open_ddl),
        ],
    )
