"""Runs the examples of the help pages with `\\compare here vs there`."""

import contextlib
import re

import pymongo
import pytest
import servers
from conftest import IS_WHOLE

# These name another address, or start a simulated cluster.
LEFT_OUT = re.compile(
    r"://|\b(REPLICAOF|SLAVEOF|MIGRATE|SHUTDOWN|FAILOVER|MEET)\b|CONNECTION '|\\topology"
)
SAMPLE = {"SELECT", "INSERT", "UPDATE", "DELETE", "MERGE", "CREATE TABLE", "CREATE VIEW", "NOTIFY"}
SAMPLE |= {"ALTER TABLE", "SAVEPOINT", "COPY", "GET", "INCR", "LRANGE", "HGETALL", "ZADD", "XADD"}
SAMPLE |= {"SINTER", "MULTI", "EVAL", "PFCOUNT", "BITCOUNT"}


def pages(folder, needs_newer=False):
    text = (servers.ROOT / f"Sources/Families/{folder}/{folder}Engine/Manual.md").read_text()
    for page in re.split(r"^## ", text, flags=re.MULTILINE)[1:]:
        script = "".join(re.findall(r"^(?:>|\.\.\.) (.*\n)", page, re.MULTILINE))
        mark = re.search(r"^On a real server: (this needs Redis)?", page, re.MULTILINE)
        is_wanted = mark and mark[1] if needs_newer else not mark
        name = page.partition("\n")[0]
        if script and is_wanted and not LEFT_OUT.search(script) and (IS_WHOLE or name in SAMPLE):
            yield name, script


def differences(loupe, examples, fresh_server):
    found, count = {}, 0
    for count, (name, script) in enumerate(examples, 1):
        (loupe.folder / "examples").write_text(script)
        [view] = loupe.views(fresh_server(), "\\compare here vs there examples")
        if view["differences"]:
            found[name] = view["differences"][0]
    print(f"{count} pages")
    assert count >= 10
    return found


def test_sql(loupe, machine):
    postgres = machine.postgres()

    def fresh():
        servers.reset_postgres(postgres)
        return postgres

    assert differences(loupe, pages("SQL"), fresh) == {}


@pytest.mark.parametrize("newest", [False, pytest.param(True, marks=pytest.mark.whole)])
def test_kv(loupe, machine, newest):
    def fresh():
        for process in machine.processes.values():
            process.kill()
        return machine.redis(package="redis-server" if newest else None)

    assert differences(loupe, pages("KeyValue", needs_newer=newest), fresh) == {}


@pytest.mark.whole
def test_doc(loupe, mongodb):
    client = pymongo.MongoClient(mongodb)

    def fresh():
        client.admin.command("killAllSessions", [])
        client.test.command("dropAllUsersFromDatabase")
        client.test.command("profile", 0, slowms=100)
        for name in set(client.list_database_names()) - {"admin", "local", "config"}:
            client.drop_database(name)
        return mongodb

    assert differences(loupe, pages("Document"), fresh) == {}


@pytest.mark.whole
def test_search(loupe, opensearch):
    def fresh():
        for kind in "_data_stream/", "", "_template/", "_index_template/", "_component_template/":
            with contextlib.suppress(OSError):
                servers.request("DELETE", f"{opensearch}/{kind}*")
        return opensearch

    assert differences(loupe, pages("Search"), fresh) == {}


def test_generated_values_are_ignored_and_others_are_not(loupe, postgres):
    (loupe.folder / "examples").write_text("SELECT gen_random_uuid(), now();\nSELECT version();\n")
    [view] = loupe.views(postgres, "\\compare here vs there examples")
    assert view["hasGeneratedValues"]
    assert [difference["line"] for difference in view["differences"]] == [2]
