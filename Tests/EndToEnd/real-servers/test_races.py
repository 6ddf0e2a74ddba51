"""`\\race there` on PostgreSQL."""

import signal

import pytest
import servers
from conftest import sampled

SETUP = """
CREATE ROLE clerk;
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE TABLE log (id serial, n int);
GRANT SELECT ON t TO clerk;
INSERT INTO t VALUES (1, 10), (2, 10);
"""
INCREMENT = ["SELECT n FROM t WHERE id = 1 \\gset", "UPDATE t SET n = :n + 1 WHERE id = 1;"]
CLAIM = ["SELECT count(*) FROM log HAVING count(*) = 0 \\gset", "INSERT INTO log (n) VALUES (1);"]


def transaction(*statements):
    return ["BEGIN;", *statements, "COMMIT;"]


def withdrawal(row):
    return transaction("SELECT sum(n) FROM t;", f"UPDATE t SET n = n - 15 WHERE id = {row};")


def increment(row):
    return transaction(f"UPDATE t SET n = n + 1 WHERE id = {row};")


def transfer(first, second):
    return transaction(*[f"UPDATE t SET n = n + 1 WHERE id = {row};" for row in (first, second)])


READS = transaction("SELECT n FROM t WHERE id = 1;", "SELECT n FROM t WHERE id = 2;")
LOCKING = transaction("SELECT n FROM t WHERE id = 1 FOR UPDATE \\gset", INCREMENT[1])
# The level, each session's statements, and the anomaly or the error that the race must find.
RACES = {
    "lost update": ("read committed", INCREMENT, INCREMENT, "lost update"),
    "refused update": (
        "repeatable read",
        transaction(*INCREMENT),
        ["UPDATE t SET n = 0;"],
        "error 40001",
    ),
    "row lock": ("read committed", LOCKING, LOCKING, None),
    "write skew": ("repeatable read", withdrawal(1), withdrawal(2), "write skew"),
    "refused skew": ("serializable", withdrawal(1), withdrawal(2), "error 40001"),
    "read skew": ("read committed", READS, transfer(1, 2), "read skew"),
    "snapshot": ("repeatable read", READS, transfer(1, 2), None),
    "phantom": ("read committed", transaction(*["TABLE log;"] * 2), CLAIM[1:], "phantom"),
    "check, then insert": ("read committed", CLAIM, CLAIM, "serialization anomaly"),
    "deadlock": ("read committed", transfer(1, 2), transfer(2, 1), "deadlock"),
    "separate rows": ("serializable", increment(1), increment(2), None),
}


def script(level, first, second):
    lines = [f"sql/A {text}" for text in first] + [f"sql/B {text}" for text in second]
    return SETUP + f'\\race "{level}"\n' + "\n".join(lines) + "\n\\race end\n"


def verdict(view):
    [side] = view["sides"]
    found = [(own["name"], own) for own in side["anomalies"]]
    found += [(own["reason"], own) for own in side["refusals"]]
    counts = {name: own["orderCount"] for name, own in found if not own["isInsideStatement"]}
    return side["orderCount"], counts


def leftovers(db):
    return db.execute(
        "SELECT datname FROM pg_database WHERE datname ~ 'loupe' UNION ALL "
        "SELECT rolname FROM pg_roles WHERE rolname = 'clerk' UNION ALL "
        "SELECT relname FROM pg_stat_user_tables"
    ).fetchall()


SAMPLE = ["lost update", "refused update"]


@pytest.mark.parametrize(
    "name",
    [name if name in SAMPLE else pytest.param(name, marks=pytest.mark.whole) for name in RACES],
)
def test_a_race_gets_the_same_verdict(loupe, postgres, db, name):
    *race, expected = RACES[name]
    here, there = loupe.views("sql", script(*race) + f"\\connect {postgres}\n\\race there last")
    assert there["sides"][0]["server"].startswith("PostgreSQL")
    assert verdict(here) == verdict(there)
    assert [expected in found for found in verdict(there)[1]] == ([True] if expected else [])
    assert leftovers(db) == []


def test_the_server_is_analyzed_like_the_built_in_engine(loupe, postgres):
    race = script("serializable", increment(1), increment(2))
    race = race.replace("\\race ", "ANALYZE t;\n\\race ", 1)
    here, there = loupe.views("sql", race + f"\\connect {postgres}\n\\race there last")
    assert list(verdict(here)[1].values()) == list(verdict(there)[1].values()) == [12]


def test_statements_that_leave_the_database_are_refused(loupe, postgres, db):
    statements = [
        "DROP DATABASE x;",
        "ALTER SYSTEM RESET ALL;",
        "DO $$ BEGIN CREATE ROLE clerk; END $$;",
    ]
    races = [f"\\race there\nsql/A {text}\nsql/B SELECT 1;\n\\race end\n" for text in statements]
    assert loupe.text(postgres, "".join(races)).count("acts outside its database") == 3
    assert leftovers(db) == []


def test_ctrl_c_drops_the_scratch_database(loupe, postgres, db):
    slow = transaction("SELECT pg_sleep(30);", "UPDATE t SET n = 0;")
    race = script("read committed", slow, slow).replace(
        "\\race ", f"\\connect {postgres}\n\\race there ", 1
    )
    process = loupe.start("sql", race)
    query = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    servers.until(lambda: db.execute(query).fetchone())
    process.send_signal(signal.SIGINT)
    loupe.output(process)
    assert leftovers(db) == []


@pytest.mark.whole
@pytest.mark.parametrize("route", ["oldest"])
def test_a_role_need_not_own_the_schema_public(loupe, postgres, db):
    objects = """
    CREATE TYPE pair AS (a int, b int);
    CREATE DOMAIN amount AS int;
    CREATE TABLE counted (id int GENERATED ALWAYS AS IDENTITY, n amount);
    CREATE VIEW everything AS SELECT * FROM counted;
    CREATE FUNCTION one() RETURNS int LANGUAGE sql AS 'SELECT 1';
    """
    race = objects + script("read committed", INCREMENT, INCREMENT)
    here, there = loupe.views("sql", race + f"\\connect {postgres}\n\\race there last")
    assert verdict(here) == verdict(there)
    assert leftovers(db) == []


@pytest.mark.parametrize("route", ["direct"])
@pytest.mark.parametrize("mode", sampled(["transaction", "session"]))
def test_a_name_that_leads_to_the_users_database_is_not_used(loupe, machine, admin, db, mode):
    db.execute("CREATE TABLE t AS SELECT 1 AS id, 42 AS n")
    pooler = machine.pooler(admin, f"pool_mode={mode}", target="dbname=postgres")
    race = script("read committed", INCREMENT, INCREMENT)
    text = loupe.text("sql", race + f"\\connect {pooler}\n\\race there last")
    assert "leads to the database postgres" in text
    assert db.execute("TABLE t").fetchall() == [(1, 42)]
    assert leftovers(db) == [("t",)]
