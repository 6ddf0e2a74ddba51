"""Checks an installed program as an ordinary user without Swift, outside the checkout.

Usage: check_program.py [--folder FOLDER] COMMAND…

COMMAND starts the program, perhaps in another root, in which FOLDER is a writable path.
"""

import argparse
import contextlib
import fcntl
import json
import os
import pty
import re
import select
import struct
import subprocess
import termios
import time
from collections.abc import Iterator
from typing import Any

import pyte
import redis

NOBODY = 65534
STATEMENTS = {
    "sql SELECT 6 * 7;": "42",
    "doc db.pets.insertOne({_id: 6 * 7})": "42",
    "kv EVAL 'return 6 * 7' 0": "42",
    "cql SELECT release_version FROM system.local;": "4.0.0",
    "cypher RETURN 6 * 7;": "42",
    'search PUT /pets/_doc/1 {"name": "Rex"}': "created",
    "stream produce events hello": '"offset": 0',
    "queue queue.declare jobs": "jobs",
}


class Program:
    def __init__(self, command: list[str], folder: str) -> None:
        self.command, self.folder = command, folder
        environment = {
            "PATH": "/usr/sbin:/usr/bin:/bin",
            "HOME": folder,
            "TERM": "xterm",
            "LANG": "C.UTF-8",
        }
        self.options: dict[str, Any] = {"cwd": "/", "env": environment}
        # chroot needs root, and changes the user itself.
        if os.getuid() == 0 and command[0] != "chroot":
            self.options |= {"user": NOBODY, "group": NOBODY, "extra_groups": []}

    def run(self, *arguments: str, status: int = 0) -> str:
        command = [*self.command, *arguments]
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=120, check=False, **self.options
        )
        assert done.returncode == status, f"{command}: status {done.returncode}\n{done.stderr}"
        return done.stdout + done.stderr

    @contextlib.contextmanager
    def start(self, *arguments: str, stream: int = subprocess.DEVNULL) -> Iterator[None]:
        streams = {"stdin": stream, "stdout": stream, "stderr": stream}
        with subprocess.Popen([*self.command, *arguments], **streams, **self.options) as process:
            try:
                yield
            finally:
                process.kill()

    def converse(self, arguments: list[str], *steps: tuple[str, str]) -> None:
        """In a terminal, types each text and waits until the screen shows its pattern."""
        master, terminal = pty.openpty()
        fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack("4H", 45, 160, 0, 0))
        screen = pyte.Screen(160, 45)
        stream = pyte.ByteStream(screen)
        with self.start(*arguments, stream=terminal):
            for typed, pattern in steps:
                os.write(master, typed.encode())
                deadline = time.monotonic() + 60
                while not re.search(pattern, text := "\n".join(screen.display)):
                    assert time.monotonic() < deadline, f"no {pattern!r} in:\n{text}"
                    if select.select([master], [], [], 1)[0]:
                        stream.feed(os.read(master, 65536))
        os.close(master)
        os.close(terminal)


def check_statements(program: Program) -> None:
    for statement, expected in STATEMENTS.items():
        assert expected in program.run("-c", statement), f"{statement} lacks {expected}"


def check_terminal(program: Program) -> None:
    typed = "SELECT 7000 + length('José Müller £ 日本');\r"
    program.converse(["sql", "--no-history"], ("", "sql> "), (typed, "7016"))
    program.converse(
        ["--panes", "--no-history"],
        ("", "keyspace"),
        ("\\learn first-steps\r", "Enter continues"),
        ("\r", "Enter runs 2 statements"),
        ("\r", "keyspace .* 1 key"),
    )


def check_serving(program: Program) -> None:
    control = f"--control={program.folder}/control"
    ports = [f"--port={statement.split()[0]}=0" for statement in STATEMENTS]
    with program.start("serve", control, *ports, "-c", "kv SET answer 42"):
        text = program.run("control", control, "--wait", "--timeout=60", "--addresses")
        address = json.loads(text)["families"]["kv"]
        with redis.Redis(address["host"], address["port"]) as client:
            assert client.incr("answer") == 43
        assert program.run(f"redis://localhost:{address['port']}", "-c", "GET answer") == "43\n"


def check_memory_limit(program: Program) -> None:
    query = "sql SELECT count(DISTINCT md5(g::text)) FROM generate_series(1, 20000000) g;"
    assert "memory" in program.run("--memory=50MB", "-c", query, status=1)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--folder", default="/tmp")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    arguments = parser.parse_args()
    program = Program(arguments.command, arguments.folder)
    for check in (check_statements, check_terminal, check_serving, check_memory_limit):
        check(program)


if __name__ == "__main__":
    main()
