r"""Run with: loupe serve -f schema.sql -c '\topology sql cluster' -- pytest"""

import os
import subprocess
from collections.abc import Iterator

import psycopg
import pytest

Connection = psycopg.Connection[tuple[object, ...]]


def control(*commands: str) -> None:
    subprocess.run(["loupe", "control", *commands], check=True)


def connect() -> Connection:
    # DATABASE_URL names a port that follows the primary.
    return psycopg.connect(os.environ["DATABASE_URL"])


def balances(db: Connection) -> list[tuple[object, ...]]:
    return db.execute("SELECT name, balance FROM accounts ORDER BY name").fetchall()


@pytest.fixture
def db() -> Iterator[Connection]:
    """A connection to a new cluster that holds a copy of the data from schema.sql."""
    control(r"\topology sql cluster")
    with connect() as connection:
        yield connection


@pytest.mark.parametrize("attempt", [1, 2])
def test_each_test_gets_a_fresh_copy(db: Connection, attempt: int) -> None:
    db.execute("UPDATE accounts SET balance = balance + 1 WHERE name = 'bob'")
    db.commit()
    assert balances(db) == [("ann", 100), ("bob", 1)]


def test_primary_dies_in_mid_transaction(db: Connection) -> None:
    withdraw = "UPDATE accounts SET balance = balance - 30 WHERE name = 'ann'"
    deposit = "UPDATE accounts SET balance = balance + 30 WHERE name = 'bob'"

    db.execute(withdraw)
    control(r"sql \stop n1")
    with pytest.raises(psycopg.OperationalError):
        db.execute(deposit)
    with pytest.raises(psycopg.OperationalError):
        connect()  # Only read-only standbys are left.

    control("sql@n2 SELECT pg_promote();")
    with connect() as retry:
        assert balances(retry) == [("ann", 100), ("bob", 0)]
        retry.execute(withdraw)
        retry.execute(deposit)
        retry.commit()
        assert balances(retry) == [("ann", 70), ("bob", 30)]
