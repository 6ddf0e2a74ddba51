r"""Runs an ORM and pgbench on `\topology sql spanner` while the leader of their ranges crashes.

python Tests/EndToEnd/drivers/spanner_checks.py PROGRAM
"""

import contextlib
import os
import re
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path

import psycopg
from served import Server
from sqlalchemy import ForeignKey, Numeric, create_engine, func, select
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column

PROGRAM = os.path.abspath(sys.argv[1])
ROOT = Path(__file__).resolve().parents[3]


class Base(DeclarativeBase):
    pass


class User(Base):
    __tablename__ = "users"
    id: Mapped[int] = mapped_column(primary_key=True)
    email: Mapped[str] = mapped_column(unique=True)


class Order(Base):
    __tablename__ = "orders"
    id: Mapped[int] = mapped_column(primary_key=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("users.id"))
    total: Mapped[Decimal] = mapped_column(Numeric(10, 2))


def serve() -> Server:
    return Server(PROGRAM, ["-c", r"\topology sql spanner failover_after=2s"])


def url(server: Server, nodes: slice) -> str:
    addresses = server.variables["LOUPE_SQL_NODES"].split(",")[nodes]
    return f"postgresql://postgres@{','.join(addresses)}/postgres"


def check_orm() -> None:
    """The crashed node is also the program's gateway, so the pool connects to the next one."""
    with serve() as server:
        engine = create_engine(
            "postgresql+psycopg://",
            creator=lambda: psycopg.connect(url(server, slice(3))),
            pool_pre_ping=True,
        )
        Base.metadata.create_all(engine)

        def buy(email: str) -> None:
            with Session(engine) as session, session.begin():
                user = User(email=email)
                session.add(user)
                session.flush()
                session.add(Order(user_id=user.id, total=Decimal("99.99")))

        buy("ann")
        server.control(r"\lead users on n1", r"\lead orders on n1", r"\stop n1")
        buy("bob")
        with Session(engine) as session:
            query = select(User.email, func.sum(Order.total)).join(Order).group_by(User.email)
            spent = {email: str(total) for email, total in session.execute(query)}
        assert spent == {"ann": "99.99", "bob": "99.99"}, spent


def check_described_columns() -> None:
    """A driver never gets rows with other columns than those that it was told to expect."""
    with serve() as server:
        old, first, second = (
            psycopg.connect(url(server, slice(n, n + 1)), autocommit=True) for n in range(3)
        )
        first.execute("CREATE TABLE t (id int PRIMARY KEY, a int); INSERT INTO t VALUES (1, 1)")
        server.control(r"\advance 60s")
        first.execute("BEGIN; SELECT FROM t FOR UPDATE; ALTER TABLE t DROP a, ADD b int")
        with ThreadPoolExecutor() as pool:
            update = pool.submit(second.execute, "UPDATE t SET id = id + %s RETURNING *", [1])
            while "waits for" not in server.control(r"\view requests"):
                assert not update.done()
            first.execute("COMMIT")
            assert isinstance(update.exception(), psycopg.errors.SerializationFailure)
        assert second.execute("TABLE t").fetchall() == [(1, None)]
        old.execute("SET spanner.read_only_staleness = 'exact_staleness 50s'")
        assert old.execute("SELECT id FROM t WHERE id = %s", [1]).fetchall() == [(1,)]
        with contextlib.suppress(psycopg.errors.FeatureNotSupported):
            row = old.execute("SELECT * FROM t WHERE id = %s", [1]).fetchone()
            raise AssertionError(f"column a was returned as b: {row}")


def check_pgbench() -> None:
    """Every acknowledged transfer is in all four tables, exactly once."""
    with serve() as server, psycopg.connect(url(server, slice(1, 2)), autocommit=True) as db:
        gateway = url(server, slice(2, 3))
        subprocess.run(["pgbench", "-iq", gateway], check=True, capture_output=True)
        server.control(r"\lead pgbench_branches on n1")
        command = ["pgbench", "-n", "-c3", "-t30", "-Mprepared", "--max-tries=1000", gateway]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as bench:
            while db.execute("SELECT count(*) < 10 FROM pgbench_history").fetchone() == (True,):
                assert bench.poll() is None
                time.sleep(0.02)
            server.control(r"\stop n1")
            assert bench.poll() is None, "pgbench ended before the crash"
            report = bench.communicate()[0]
        assert bench.returncode == 0 and re.search(r"processed: 90/90", report), report
        totals = db.execute(
            """SELECT count(*), sum(delta) = ALL (SELECT sum(abalance) FROM pgbench_accounts
            UNION SELECT sum(tbalance) FROM pgbench_tellers
            UNION SELECT sum(bbalance) FROM pgbench_branches) FROM pgbench_history"""
        ).fetchone()
        assert totals == (90, True), totals


if __name__ == "__main__":
    for check in check_orm, check_described_columns:
        check()
        print(f"ok        {check.__name__}", flush=True)
    if shutil.which("pgbench") and not subprocess.run(["pgbench", "-V"], check=False).returncode:
        check_pgbench()
        print("ok        check_pgbench")
    else:
        subprocess.run([ROOT / "Scripts/skip", "drivers", "pgbench is not installed"], check=True)
