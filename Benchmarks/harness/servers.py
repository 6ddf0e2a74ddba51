"""Starts servers on loopback, and reads the CPU time of their processes (Linux only)."""

import os
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

LOUPE = os.environ.get("LOUPE", str(Path(__file__).resolve().parents[2] / ".build/release/loupe"))
FAMILIES = ["sql", "doc", "kv", "cql", "cypher", "search", "stream", "queue"]
HOST = "127.0.0.1"
NOBODY = 65534
STARTUP_SECONDS_MAX = 300


@dataclass(frozen=True)
class Server:
    name: str
    address: str
    pids: Sequence[int]

    def cpu_seconds(self) -> float:
        """Returns the CPU time of all threads of the processes and their running descendants."""
        total = 0.0
        for pid in {member for root in self.pids for member in process_tree(root)}:
            with suppress(OSError):
                # This is the clock ID that clock_getcpuclockid(3) returns.
                total += time.clock_gettime(~pid << 3 | 2)
        return total


def process_tree(pid: int) -> Iterator[int]:
    yield pid
    # A thread or process can exit while the tree is read.
    with suppress(OSError):
        for thread in os.listdir(f"/proc/{pid}/task"):
            with suppress(OSError):
                for child in Path(f"/proc/{pid}/task/{thread}/children").read_text().split():
                    yield from process_tree(int(child))


def free_port() -> int:
    with socket.create_server((HOST, 0)) as listener:
        return int(listener.getsockname()[1])


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


@contextmanager
def running(
    command: Sequence[str | Path],
    port: int,
    environment: Mapping[str, str] | None = None,
    user: int | None = None,
) -> Iterator[int]:
    """Runs a server for the duration of the block. Yields its process ID once the port is open."""
    with tempfile.TemporaryFile("w+", errors="replace") as log:
        process = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            env={**os.environ, **(environment or {})},
            user=user,
            start_new_session=True,
        )
        try:
            deadline = time.monotonic() + STARTUP_SECONDS_MAX
            while not is_listening(port):
                if process.poll() is not None or time.monotonic() > deadline:
                    log.seek(0)
                    raise SystemExit(f"{command[0]} did not start:\n{log.read()[-2000:]}")
                time.sleep(0.05)
            yield process.pid
        finally:
            process.terminate()
            with suppress(subprocess.TimeoutExpired):
                process.wait(30)
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()


@contextmanager
def running_loupe(ports: Mapping[str, int], folder: Path | None = None) -> Iterator[int]:
    """Runs `loupe serve` with the given ports. Without a folder, the data is in memory."""
    if not os.access(LOUPE, os.X_OK):
        raise SystemExit(f"{LOUPE} is not a program: run `make build`, or set LOUPE")
    options = [f"--port={family}={ports.get(family, 0)}" for family in FAMILIES]
    command = [LOUPE, "serve", *([str(folder)] if folder else []), *options]
    with running(command, next(iter(ports.values()))) as pid:
        while not all(map(is_listening, ports.values())):
            time.sleep(0.05)
        yield pid
