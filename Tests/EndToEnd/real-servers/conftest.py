import contextlib
import functools
import json
import os
import re
import subprocess
import time

import pexpect
import psycopg
import pyte
import pytest
import servers

# Without it, a sample runs on Debian's PostgreSQL and Redis.
IS_WHOLE = bool(os.environ.get("LOUPE_ALL_SERVERS"))


# The ways to a PostgreSQL server. The sample has the first, and a pool for the tests that ask.
ROUTES = ["direct", "newest", "session-pool", "transaction-pool", "slow-link", "few-privileges"]


def sampled(names):
    """Parameters of which only the first is a part of the sample."""
    return [names[0], *[pytest.param(name, marks=pytest.mark.whole) for name in names[1:]]]


def pytest_configure(config):
    config.addinivalue_line("markers", "whole: not a part of the sample")
    config.addinivalue_line("markers", "pooled: the sample also runs it through PgBouncer")
    config.addinivalue_line("markers", "superuser: PostgreSQL itself allows it only to a superuser")


def pytest_collection_modifyitems(items):
    def is_wanted(item):
        if item.get_closest_marker("superuser") and "few-privileges" in item.name:
            return False
        is_pooled = item.get_closest_marker("pooled") and "transaction-pool" in item.name
        return IS_WHOLE or is_pooled or not item.get_closest_marker("whole")

    items[:] = filter(is_wanted, items)


@pytest.fixture
def machine():
    with servers.machine() as own:
        yield own


@pytest.fixture(scope="session")
def shared_machine():
    with servers.machine() as own:
        yield own


@pytest.fixture(scope="session")
def postgres_servers(shared_machine):
    return functools.cache(lambda package: shared_machine.postgres(package=package))


@pytest.fixture(params=sampled(ROUTES))
def route(request):
    return request.param


@pytest.fixture
def admin(route, postgres_servers):
    """The superuser's direct address of an empty database."""
    url = postgres_servers({"newest": "postgresql", "oldest": "postgresql=13"}.get(route))
    servers.reset_postgres(url)
    return url


@pytest.fixture
def db(admin):
    with psycopg.connect(admin, autocommit=True) as own:
        yield own


@pytest.fixture
def postgres(route, admin, db, machine):
    """The address under which Loupe reaches that database."""
    if route.endswith("-pool"):
        return machine.pooler(admin, "pool_mode=" + route.removesuffix("-pool"))
    if route in ("few-privileges", "oldest"):
        db.execute("CREATE ROLE guest LOGIN CREATEDB; GRANT CREATE ON SCHEMA public TO guest")
        db.execute("GRANT CREATE ON DATABASE postgres TO guest")
        return admin.replace("postgres@", "guest@")
    return machine.relay(admin) if route == "slow-link" else admin


@pytest.fixture(scope="session")
def mongodb(shared_machine):
    return f"mongodb://{servers.HOST}:{shared_machine.replica_set(1)[0]}/?directConnection=true"


@pytest.fixture(scope="session")
def opensearch(shared_machine):
    return shared_machine.opensearch()


class Loupe:
    def __init__(self, folder):
        self.folder = folder

    def start(self, target, script, *options):
        (self.folder / "script").write_text(script)
        command = [os.environ["LOUPE"], target, "--keep-going", *options, "-f", "script"]
        pipes = {
            "stdout": subprocess.PIPE,
            "stderr": subprocess.STDOUT,
            "stdin": subprocess.DEVNULL,
        }
        return subprocess.Popen(command, cwd=self.folder, text=True, **pipes)

    def output(self, process):
        try:
            return process.communicate(timeout=300)[0]
        finally:
            process.kill()

    def text(self, target, script):
        """The output, with single spaces between its words."""
        return " ".join(self.output(self.start(target, script)).split())

    def views(self, target, script):
        return self.parse(self.output(self.start(target, script, "--format=json")))

    def parse(self, output):
        views = [json.loads(line) for line in output.splitlines() if line.startswith('{"view"')]
        assert views, output
        return [view["data"] for view in views]

    def conclusions(self, target, script):
        output = self.output(self.start(target, script)).replace("\n     ", " ")
        assert "ERROR" not in output, output
        return [line[5:] for line in output.splitlines() if line.startswith(" so: ")]


class Terminal:
    """Loupe at a terminal of 120 by 35."""

    def __init__(self, folder, *arguments, **variables):
        environment = os.environ | {"TERM": "xterm", "HOME": str(folder), "LANG": "C.UTF-8"}
        self.process = pexpect.spawn(
            os.environ["LOUPE"],
            list(arguments),
            cwd=folder,
            env=environment | variables,
            dimensions=(35, 120),
        )
        self.screen = pyte.Screen(120, 35)
        self.stream = pyte.ByteStream(self.screen)

    def text(self):
        with contextlib.suppress(pexpect.TIMEOUT, pexpect.EOF):
            for _ in range(100):
                self.stream.feed(self.process.read_nonblocking(1 << 16, timeout=0.02))
        return " ".join(" ".join(self.screen.display).split())

    def wait(self, pattern):
        """Returns the screen's text, once the regular expression matches it."""
        end = time.monotonic() + 30
        while not re.search(pattern, text := self.text()):
            assert time.monotonic() < end, f"no {pattern!r} in: {text}"
        return text

    def enter(self, line, then):
        self.process.send(line + "\r")
        return self.wait(then)

    def paste(self, text, then):
        return self.enter(f"\x1b[200~{text}\x1b[201~", then)


@pytest.fixture
def loupe(tmp_path):
    return Loupe(tmp_path)


@pytest.fixture
def terminal(tmp_path):
    opened = []

    def start(*arguments, **variables):
        opened.append(Terminal(tmp_path, *arguments, **variables))
        return opened[-1]

    yield start
    for own in opened:
        own.process.close(force=True)
