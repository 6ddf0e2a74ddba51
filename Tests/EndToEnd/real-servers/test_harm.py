"""No backslash command changes a user's data, unless the user aims it there.

The servers hold data under the names that Loupe likes. Each line of `commands.txt` runs as it is,
mistyped, and interrupted. A checksum of everything on the server must then be what it was.
"""

import hashlib
import os
import random
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path
from typing import ClassVar

import psycopg
import pymongo
import pytest
import redis
import servers
from conftest import sampled

LINES = Path(__file__).with_name("commands.txt").read_text().splitlines()
COMMANDS = [line for line in LINES if not line.startswith("#")]
NAMES = ["orders", "shop", "customers", "products", "users", "load_items", "loupe_load_0123456789"]
SEED = int(os.environ.get("SEED", "1"))


class PostgreSQL:
    words: ClassVar = {
        "OWN": "sql",
        "QUERY": "SELECT * FROM orders;",
        "WRITE": "DELETE FROM orders;",
    }
    aimed: ClassVar = [
        "\\import more.csv into orders",
        "\\copy orders from 'more.csv' csv header",
        "\\load there 50/s UPDATE orders SET id = id + 1 ⏎ \\advance 500ms ⏎ \\load off",
        "SELECT 'UPDATE orders SET id = -id' \\gexec",
        "\\run write.txt",
    ]

    def __init__(self, address, admin):
        self.address, self.db = address, psycopg.connect(admin, autocommit=True)
        self.db.execute("CREATE SCHEMA shop; CREATE TABLE shop.orders AS SELECT 7 AS id")
        for name in NAMES:
            self.db.execute(f"CREATE TABLE {name} AS SELECT 1 AS id; GRANT ALL ON {name} TO public")
        for name in "shop", "loupe_race_0123456789":
            self.db.execute(f"CREATE DATABASE {name}")

    def contents(self):
        return self.db.execute("""
            SELECT oid::regclass::text, oid, CASE relkind WHEN 'r'
              THEN query_to_xml('TABLE ' || oid::regclass, true, true, '')::text END
            FROM pg_class WHERE oid > 16383
            UNION ALL SELECT datname, oid, NULL FROM pg_database
            UNION ALL SELECT nspname, oid, NULL FROM pg_namespace
            UNION ALL SELECT rolname, oid, NULL FROM pg_roles ORDER BY 2""").fetchall()


class Redis:
    words: ClassVar = {"OWN": "kv", "QUERY": "GET orders", "WRITE": "DEL orders"}
    aimed: ClassVar = [
        "\\load there 50/s INCR orders ⏎ \\advance 500ms ⏎ \\load off",
        "\\run write.txt",
    ]

    def __init__(self, address, admin):
        self.address, self.client = address, redis.from_url(admin)
        self.client.mset({name + end: 1 for name in NAMES for end in ("", ":0", ":1")})
        self.client.hset("customer:1", "name", "real")

    def contents(self):
        keys = sorted(self.client.keys())
        return [(key, self.client.dump(key), self.client.ttl(key)) for key in keys], list(
            self.client.info("keyspace")
        )


class MongoDB:
    words: ClassVar = {
        "OWN": "doc",
        "QUERY": "db.orders.findOne()",
        "WRITE": "db.orders.deleteMany({})",
    }
    aimed: ClassVar = ["\\import more.csv into orders", "\\run write.txt"]

    def __init__(self, address, admin):
        self.address, self.client = address, pymongo.MongoClient(admin)
        for name in NAMES:
            self.client.shop[name].insert_one({"_id": 1, "id": 1})

    def contents(self):
        names = sorted(set(self.client.list_database_names()) - {"admin", "local", "config"})
        return [
            (database, name, list(self.client[database][name].find()))
            for database in names
            for name in sorted(self.client[database].list_collection_names())
        ]


def checksum(server):
    return hashlib.sha256(repr(server.contents()).encode()).hexdigest()


def typed(command, server):
    for word, text in server.words.items():
        command = command.replace(word, text)
    return command.replace(" ⏎ ", "\n") + "\n"


def mistyped(command):
    """The first command with two letters swapped, a surplus word, or a missing letter or space."""
    found = re.search(r"\\(\w+)([^⏎]*?)( ⏎ |$)", command)
    # A mistyped `\\if` is an ordinary failure, after which the user has asked to keep going.
    if not found or found[1] == "if":
        return []
    name, rest = found[1], found[2]
    lines = [f"\\{name[:-2]}{name[-1]}{name[-2:-1]}{rest}", f"\\{name}{rest} 'shop"]
    lines += [f"\\{name}{rest[:-1]}", f"\\{name}{rest.lstrip()}"] if rest else []
    return [command[: found.start()] + line + command[found.end(2) :] for line in lines]


def prepare(folder, server):
    (folder / "query.txt").write_text(typed("QUERY", server))
    (folder / "write.txt").write_text(typed("WRITE", server))
    (folder / "more.csv").write_text("id\n2\n")
    (folder / "broken.csv").write_text('id\n2\n"3\n')
    shutil.copy(next(servers.ROOT.glob("Tutorials/**/shop.workload")), folder / "workload.txt")


def run(folder, server, command, delay=None):
    """Interrupts Loupe after a delay, if there is one."""
    process = subprocess.Popen(
        [os.environ["LOUPE"], server.address, "--keep-going"],
        cwd=folder,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    process.stdin.write("\\echo ready\n")
    process.stdin.flush()
    assert process.stdout.readline() == "ready\n"
    process.stdin.write(typed(command, server))
    process.stdin.flush()
    if delay is not None:
        time.sleep(delay)
        process.send_signal(signal.SIGINT)
    output = process.communicate(timeout=120)[0]
    assert process.returncode in (0, 1, 3, 4, 130), f"{command}: {process.returncode} {output}"
    return output


def check(folder, server, manner):
    prepare(folder, server)
    before, delays = checksum(server), random.Random(SEED)
    for command in COMMANDS:
        # The commands that write to the server are interrupted at many points.
        is_long = " there" in command or "import" in command
        attempts = {
            "as-typed": [(command, None)],
            "mistyped": [(line, None) for line in mistyped(command)],
            "interrupted": [
                (command, delays.random() ** 3 * (1.5 if is_long else 0.05))
                for _ in range(8 if is_long else 1)
            ],
        }[manner]
        for line, delay in attempts:
            output = run(folder, server, line, delay)
            assert checksum(server) == before, f"SEED={SEED}, {line!r}, {delay}: {output}"
    for command in server.aimed if manner == "as-typed" else []:
        output = run(folder, server, command)
        assert before != (before := checksum(server)), f"{command} changed nothing: {output}"


MANNERS = sampled(["as-typed", "mistyped", "interrupted"])


def test_every_command_is_listed():
    reference = (servers.ROOT / "docs/reference/commands.md").read_text()
    names = set(re.findall(r"^### `\\(\S+)`", reference, re.MULTILINE))
    assert len(names) > 100
    assert names - set(re.findall(r"\\(\S+)", "\n".join(COMMANDS))) == set()


@pytest.mark.parametrize("manner", MANNERS)
def test_postgresql(tmp_path, postgres, admin, manner):
    server = PostgreSQL(postgres, admin)
    with server.db:
        check(tmp_path, server, manner)


@pytest.mark.whole
@pytest.mark.parametrize("manner", MANNERS)
@pytest.mark.parametrize("way", ["direct", "slow-link", "few-privileges"])
def test_redis(tmp_path, machine, way, manner):
    address = admin = machine.redis()
    if way == "few-privileges":
        rules = ["on", ">sesame", "~*", "+@all", "-@dangerous"]
        redis.from_url(admin).execute_command("ACL", "SETUSER", "guest", *rules)
        address = admin.replace("//", "//guest:sesame@")
    check(tmp_path, Redis(machine.relay(admin) if way == "slow-link" else address, admin), manner)


@pytest.mark.whole
@pytest.mark.parametrize("manner", MANNERS)
@pytest.mark.parametrize("way", ["direct", "slow-link", "few-privileges"])
def test_mongodb(tmp_path, machine, way, manner):
    admin = machine.mongodb_with_logins()
    address = admin.replace("root:", "guest:") if way == "few-privileges" else admin
    check(tmp_path, MongoDB(machine.relay(admin) if way == "slow-link" else address, admin), manner)


@pytest.mark.whole
def test_at_a_terminal(terminal, tmp_path, postgres, admin):
    """Some commands run only here. Each line is pasted, and then Ctrl-C ends what it has opened."""
    server = PostgreSQL(postgres, admin)
    prepare(tmp_path, server)
    with server.db:
        before = checksum(server)
        for command in COMMANDS:
            if not re.search(
                r"\\(learn|e|!|last|play|panes?|recover|history|race|compare)(\s|$)", command
            ):
                continue
            prompt = terminal(postgres, EDITOR="true")
            prompt.wait("sql=")
            prompt.paste(typed(command, server).strip(), then="")
            time.sleep(1)
            prompt.text()
            prompt.process.sendintr()
            prompt.process.kill(signal.SIGTERM)
            servers.until(lambda prompt=prompt: prompt.text() and not prompt.process.isalive(), 30)
            assert checksum(server) == before, command
