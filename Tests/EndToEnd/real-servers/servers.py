"""Starts real servers on free loopback ports, with their data in a temporary folder.

PostgreSQL, PgBouncer and Redis come from Debian. The other servers come from conda-forge, through
micromamba.
"""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import psycopg
import pymongo
import redis

HOST = "127.0.0.1"
ROOT = Path(__file__).resolve().parents[3]
# `drivers/run --install` unpacks Debian's servers here, because an installation would start them.
UNPACKED = ROOT / ".build/drivers/debian"
CONDA = Path(os.environ.get("LOUPE_SERVERS", ROOT / ".build/servers"))
NOBODY = 65534


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server((HOST, 0))) for _ in range(count)]
        return [own.getsockname()[1] for own in sockets]


def until(test: Callable[[], Any], seconds: float = 180) -> Any:
    end = time.monotonic() + seconds
    while True:
        with contextlib.suppress(
            OSError, psycopg.Error, redis.RedisError, pymongo.errors.PyMongoError
        ):
            if value := test():
                return value
        assert time.monotonic() < end, "a server did not get ready"
        time.sleep(0.1)


def conda(name: str, package: str, folder: Path = CONDA) -> Path:
    if not (folder / name / "bin").is_dir():
        command = [
            "micromamba",
            "create",
            "-q",
            "-y",
            "-p",
            str(folder / name),
            "-c",
            "conda-forge",
        ]
        subprocess.run([*command, package], check=True)
    return (folder / name).resolve()


def debian_redis() -> Path:
    """Debian's redis-tools has the server under this name, and starts no service."""
    link = ROOT / ".build/redis-server"
    if not link.exists():
        link.symlink_to("/usr/bin/redis-check-rdb")
    return link


def port_of(url: str) -> int:
    return urllib.parse.urlsplit(url).port or 0


class Machine:
    """A temporary folder, and the processes that run in it."""

    def __init__(self) -> None:
        # The servers run as an ordinary user, who may have no access to TMPDIR.
        self.folder = Path(tempfile.mkdtemp(prefix="loupe-", dir="/tmp"))
        self.folder.chmod(0o777)
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.user: dict[str, Any] = {}
        if os.getuid() == 0:
            self.user = {"user": NOBODY, "group": NOBODY, "extra_groups": []}

    def home(self, port: int) -> Path:
        (self.folder / str(port)).mkdir(exist_ok=True)
        (self.folder / str(port)).chmod(0o777)
        return self.folder / str(port)

    def start(self, port: int, *command: object, **options: Any) -> None:
        with (self.home(port) / "log").open("ab") as log:
            self.processes[port] = subprocess.Popen(
                [str(word) for word in command],
                cwd=self.home(port),
                stdout=log,
                stderr=log,
                **options,
            )

    def copy(self, source: Path, name: str) -> Path:
        """Puts a program's files where an ordinary user can read them."""
        target = self.folder / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if subprocess.run(
            ["cp", "-al", source, target], stderr=subprocess.DEVNULL, check=False
        ).returncode:
            shutil.rmtree(target, ignore_errors=True)
            subprocess.run(["cp", "-a", source, target], check=True)
        return target

    def close(self) -> None:
        for process in self.processes.values():
            # This makes PostgreSQL end its other processes at once.
            process.send_signal(
                signal.SIGQUIT if "postgres" in str(process.args) else signal.SIGKILL
            )
            process.wait()
        shutil.rmtree(self.folder, ignore_errors=True)

    def postgres_programs(self, package: str | None) -> Path:
        if package:
            # It has its own path compiled in, and an ordinary user must be able to read it there.
            return conda(package.replace("=", ""), package, self.folder) / "bin"
        if installed := sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb")):
            return installed[-1].parent
        if not (self.folder / "usr").exists():
            self.copy(UNPACKED / "usr", "usr")
        return max(self.folder.glob("usr/lib/postgresql/*/bin"))

    def postgres(self, *settings: str, package: str | None = None) -> str:
        """Starts Debian's PostgreSQL, or a package of conda-forge."""
        programs = self.postgres_programs(package)
        [port] = free_ports(1)
        setup = [
            "-D",
            "data",
            "-U",
            "postgres",
            "-A",
            "trust",
            "-E",
            "UTF8",
            "--locale=C",
            "--no-sync",
        ]
        self.start(port, programs / "initdb", *setup, **self.user)
        assert self.processes[port].wait() == 0, (self.home(port) / "log").read_text()
        return self.run_postgres(port, programs, *settings)

    def standby(self, primary: str) -> str:
        programs, [port] = self.postgres_programs(None), free_ports(1)
        options = ["-d", primary, "-D", "data", "-R", "-c", "fast", "--no-sync"]
        self.start(port, programs / "pg_basebackup", *options, **self.user)
        assert self.processes[port].wait() == 0, (self.home(port) / "log").read_text()
        return self.run_postgres(port, programs)

    def run_postgres(self, port: int, programs: Path, *settings: str) -> str:
        usual = ["fsync=off", "jit=off", "autovacuum=off", "max_prepared_transactions=10"]
        usual += ["timezone=UTC", "unix_socket_directories=", "wal_level=logical"]
        options = [word for setting in [*usual, *settings] for word in ("-c", setting)]
        self.start(
            port, programs / "postgres", "-D", "data", "-h", HOST, "-p", port, *options, **self.user
        )
        url = f"postgresql://postgres@{HOST}:{port}/postgres"
        until(lambda: psycopg.connect(url)).close()
        return url

    def pooler(self, url: str, *settings: str, target: str = "") -> str:
        """Puts PgBouncer before a server. `target` is added to the entry for all database names."""
        root, [port] = self.folder / "pgbouncer", free_ports(1)
        if not root.exists():
            self.copy(UNPACKED / "pgbouncer", "pgbouncer")
        lines = ["[databases]", f"* = host={HOST} port={port_of(url)} {target}", "[pgbouncer]"]
        lines += [f"listen_addr={HOST}", f"listen_port={port}", "unix_socket_dir="]
        lines += ["auth_type=trust", "auth_file=users", "admin_users=postgres", *settings]
        (self.home(port) / "users").write_text('"postgres" ""\n"guest" ""\n')
        (self.home(port) / "ini").write_text("\n".join(lines) + "\n")
        libraries = ":".join(str(folder) for folder in root.glob("usr/lib/*-linux-*"))
        environment = os.environ | {"LD_LIBRARY_PATH": libraries}
        self.start(port, root / "usr/sbin/pgbouncer", "ini", env=environment, **self.user)
        return self.moved(url, port)

    def relay(self, url: str) -> str:
        """Puts a link with a round trip of 30 ms before a server."""
        [port] = free_ports(1)
        script = Path(__file__).with_name("relay.py")
        self.start(port, sys.executable, script, port, port_of(url), 15)
        return self.moved(url, port)

    def moved(self, url: str, port: int) -> str:
        until(lambda: socket.create_connection((HOST, port))).close()
        return url.replace(f":{port_of(url)}", f":{port}")

    def redis(self, *options: object, package: str | None = None) -> str:
        """Starts Debian's Redis, or conda-forge's `redis-server` or `valkey-server`."""
        [port] = free_ports(1)
        program = conda(package, package) / "bin" / package if package else debian_redis()
        options += ("--enable-debug-command", "local")
        self.start(port, program, "--bind", HOST, "--port", port, "--save", "", *options)
        until(redis.Redis(HOST, port).ping)
        return f"redis://{HOST}:{port}"

    def redis_cluster(self) -> list[int]:
        """Three primaries with a replica each."""
        options = [
            "--cluster-enabled",
            "yes",
            "--cluster-node-timeout",
            3000,
            "--repl-diskless-sync-delay",
            0,
        ]
        urls = [self.redis(*options, "--cluster-port", *free_ports(1)) for _ in range(6)]
        nodes = [url.removeprefix("redis://") for url in urls]
        command = [
            "redis-cli",
            "--cluster",
            "create",
            *nodes,
            "--cluster-replicas",
            "1",
            "--cluster-yes",
        ]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        clients = [redis.from_url(url) for url in urls]
        until(lambda: all(own.cluster("info")["cluster_state"] == "ok" for own in clients))
        until(lambda: all(own.info().get("master_link_status", "up") == "up" for own in clients))
        return [int(node.split(":")[1]) for node in nodes]

    def replica_set(self, count: int) -> list[int]:
        """The primary comes first."""
        program, ports = conda("mongo", "mongodb=7.0") / "bin/mongod", free_ports(count)
        for port in ports:
            options = ["--nounixsocket", "--replSet", "rs0", "--wiredTigerCacheSizeGB", "0.25"]
            self.start(port, program, "--dbpath", ".", "--bind_ip", HOST, "--port", port, *options)
        admins = [pymongo.MongoClient(HOST, port, directConnection=True).admin for port in ports]
        until(lambda: all(admin.command("ping") for admin in admins))
        members = [{"_id": number, "host": f"{HOST}:{port}"} for number, port in enumerate(ports)]
        admins[0].command("replSetInitiate", {"_id": "rs0", "members": members})

        def primary() -> str | None:
            states = [admin.command("hello") for admin in admins]
            is_ready = all(own["isWritablePrimary"] or own.get("secondary") for own in states)
            return next(
                (own["me"] for own in states if is_ready and own["isWritablePrimary"]), None
            )

        first = int(until(primary).split(":")[1])
        return sorted(ports, key=lambda port: port != first)

    def mongodb_with_logins(self) -> str:
        """A standalone server. The user `guest` may only read and write the database `shop`."""
        program, [port] = conda("mongo", "mongodb=7.0") / "bin/mongod", free_ports(1)
        options = ["--auth", "--nounixsocket", "--wiredTigerCacheSizeGB", "0.25"]
        self.start(port, program, "--dbpath", ".", "--bind_ip", HOST, "--port", port, *options)
        admin = pymongo.MongoClient(HOST, port).admin
        until(lambda: admin.command("ping"))
        admin.command("createUser", "root", pwd="sesame", roles=["root"])
        url = f"mongodb://root:sesame@{HOST}:{port}/shop?authSource=admin"
        roles = [{"role": "readWrite", "db": "shop"}]
        pymongo.MongoClient(url).admin.command("createUser", "guest", pwd="sesame", roles=roles)
        return url

    def opensearch(self) -> str:
        prefix = self.copy(conda("opensearch", "opensearch"), "opensearch")
        source = next(prefix.rglob("opensearch-env")).resolve().parents[1]
        port, transport = free_ports(2)
        home = self.home(port) / "home"
        shutil.copytree(source, home, ignore=shutil.ignore_patterns("plugins"))
        for name in "plugins", "logs":
            (home / name).mkdir(exist_ok=True)
        subprocess.run(["chmod", "-R", "a+rwX", home], check=True)
        settings = [f"network.host={HOST}", f"http.port={port}", f"transport.port={transport}"]
        settings += ["discovery.type=single-node", "script.disable_max_compilations_rate=true"]
        settings += ["cluster.routing.allocation.disk.threshold_enabled=false"]
        java = {
            "OPENSEARCH_JAVA_HOME": str(prefix / "lib/jvm"),
            "OPENSEARCH_JAVA_OPTS": "-Xmx1g -Xms1g",
        }
        options = ["-E" + setting for setting in settings]
        self.start(port, home / "bin/opensearch", *options, env=os.environ | java, **self.user)
        until(lambda: request("GET", f"http://{HOST}:{port}/_cluster/health?wait_for_status=green"))
        return f"http://{HOST}:{port}"


def request(method: str, url: str) -> bytes:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(urllib.request.Request(url, method=method)) as response:
        return bytes(response.read())


@contextlib.contextmanager
def machine() -> Iterator[Machine]:
    own = Machine()
    try:
        yield own
    finally:
        own.close()


def reset_postgres(url: str) -> None:
    with psycopg.connect(url, autocommit=True) as db:
        for (name,) in db.execute("SELECT gid FROM pg_prepared_xacts").fetchall():
            db.execute(f"ROLLBACK PREPARED '{name}'")
    with psycopg.connect(url, dbname="template1", autocommit=True) as db:
        db.execute("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots")
        for (name,) in db.execute(
            "SELECT datname FROM pg_database WHERE NOT datistemplate"
        ).fetchall():
            db.execute(f'DROP DATABASE "{name}" WITH (FORCE)')
        for (name,) in db.execute("SELECT rolname FROM pg_roles WHERE oid > 16383").fetchall():
            db.execute(f'DROP ROLE "{name}"')
        db.execute("ALTER SYSTEM RESET ALL")
        db.execute("SELECT pg_reload_conf()")
        db.execute("CREATE DATABASE postgres")
