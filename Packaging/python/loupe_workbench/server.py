"""A `loupe serve` process and its control socket."""

from __future__ import annotations

import asyncio
import importlib.metadata
import json
import os
import shlex
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest import mock

from loupe_workbench import _django
from loupe_workbench._calls import BackgroundLoop
from loupe_workbench._trial import Trial

# The server ends with this program, which ends when its input closes. The server therefore cannot
# outlive the process that started it, even if that is killed.
_KEEPER = "import os, sys; print(os.environ['LOUPE_CONTROL'], flush=True); sys.stdin.read()"
_STOP_SECONDS = 10


class ServerError(Exception):
    """The server did not start, or is no longer running."""


class CommandError(Exception):
    """A command failed. `status` is the exit status that `loupe control` would have."""

    def __init__(self, message: str, status: int = 1, output: str = "") -> None:
        super().__init__(message)
        self.status = status
        self.output = output


@dataclass(frozen=True)
class Address:
    """Where a family listens. `node_ports` and `primary_port` describe its cluster."""

    host: str
    port: int
    node_ports: dict[str, int]
    primary_port: int | None


def find_program() -> Path:
    """Returns the `loupe` program of this package, even if it is not in PATH.

    A package that is imported from a source tree has no program, and uses the one in PATH.
    """
    try:
        files = importlib.metadata.files("loupe-workbench") or []
    except importlib.metadata.PackageNotFoundError:
        if found := shutil.which("loupe"):
            return Path(found).resolve()
        raise ServerError("loupe is not in PATH; install the loupe-workbench package") from None
    candidates = [Path(str(file.locate())) for file in files if file.name == "loupe"]
    # `pip install --target` moves the program without recording that.
    candidates.append(Path(__file__).parent.parent / "bin" / "loupe")
    for path in candidates:
        if path.is_file():
            return path.resolve()
    raise ServerError("the loupe program is missing; reinstall the loupe-workbench package")


class Server:
    """Runs `loupe serve` on free ports until `close` is called or this process exits.

    `arguments` are options of `loupe serve`, such as `"-f", "schema.sql"`.
    """

    def __init__(self, *arguments: str, program: str | os.PathLike[str] | None = None) -> None:
        command = [os.fspath(program or find_program()), "serve", *arguments]
        environment = {name: value for name, value in os.environ.items() if name != "LOUPE_CONTROL"}
        self._loop = BackgroundLoop()
        self._log = tempfile.TemporaryFile()  # noqa: SIM115 - close() closes it
        self._process = subprocess.Popen(
            [*command, "--", sys.executable, "-I", "-S", "-c", _KEEPER],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._log,
            env=environment,
            # Ctrl-C is for the tests, whose teardown still needs the server.
            start_new_session=True,
        )
        assert self._process.stdout is not None
        self._control = os.fsdecode(self._process.stdout.readline().rstrip(b"\n"))
        if not self._control:
            error = self._error("did not start")
            self.close()
            raise error

    @property
    def pid(self) -> int:
        """The server's process ID."""
        return self._process.pid

    @property
    def is_running(self) -> bool:
        """False after `close`, and if the server has been killed."""
        return self._process.poll() is None

    @property
    def variables(self) -> dict[str, str]:
        """The current connection settings, such as `DATABASE_URL` and `REDIS_URL`."""
        return dict(self._addresses()["variables"])

    def address(self, family: str) -> Address:
        """The current address of a family, such as `sql` or `kv`."""
        found = self._addresses()["families"][family]
        nodes = {node["name"]: node["port"] for node in found["nodes"]}
        return Address(found["host"], found["port"], nodes, found["primary_port"])

    def run(self, *commands: str, format: str | None = None) -> str:
        """Runs statements and backslash commands like `loupe control`, and returns the output."""
        return self._request({"commands": commands, "format": format})

    def run_file(self, path: str | os.PathLike[str]) -> str:
        """Runs a script. Its extension, such as `.sql` or `.cql`, selects the family."""
        absolute = os.path.abspath(path)
        if "\n" in absolute:
            raise ValueError("the path of a script cannot contain a line break")
        # As in psql, a backslash is an escape character inside single quotes.
        return self.run("\\run " + shlex.quote(absolute.replace("\\", "\\\\")))

    def shake(
        self,
        program: Callable[[], object],
        *,
        check: Callable[..., object] | None = None,
        runs: int = 50,
        faults: str | None = None,
        max_faults: int | None = None,
        seed: int = 1,
        replay: str | None = None,
    ) -> str:
        """Calls `program` under faults like `loupe serve --shake`, and returns the report.

        Each run starts from the current data. It fails if `check` raises, or returns a false value
        other than None. `check` may take the program's `Result`. Without `check`, a run fails if
        `program` raises or returns False. Coroutines are awaited on a background event loop.
        """
        __tracebackhide__ = True
        trial = Trial(self.run, self._loop.get, [program], check)
        return self._search(
            trial, runs, faults=faults, max_faults=max_faults, seed=seed, replay=replay
        )

    def race(
        self,
        first: Callable[[], object],
        second: Callable[[], object],
        *others: Callable[[], object],
        check: Callable[..., object] | None = None,
        runs: int = 200,
        replay: str | None = None,
    ) -> str:
        """Calls the functions concurrently, with their requests in another order in each run.

        Each gets a thread, or a task if it is async. `check` may take one `Result` per function.
        Runs are judged as in `shake`. A function's failed assertion also fails the run, unless
        `check` takes the results.
        """
        __tracebackhide__ = True
        trial = Trial(self.run, self._loop.get, [first, second, *others], check)
        return self._search(trial, runs, replay=replay)

    async def shake_async(
        self,
        program: Callable[[], object],
        *,
        check: Callable[..., object] | None = None,
        runs: int = 50,
        faults: str | None = None,
        max_faults: int | None = None,
        seed: int = 1,
        replay: str | None = None,
    ) -> str:
        """Like `shake`, but coroutines run on the caller's event loop, and can use its pools."""
        loop = asyncio.get_running_loop()
        trial = Trial(self.run, lambda: loop, [program], check)
        return await asyncio.to_thread(
            self._search,
            trial,
            runs,
            faults=faults,
            max_faults=max_faults,
            seed=seed,
            replay=replay,
        )

    async def race_async(
        self,
        first: Callable[[], object],
        second: Callable[[], object],
        *others: Callable[[], object],
        check: Callable[..., object] | None = None,
        runs: int = 200,
        replay: str | None = None,
    ) -> str:
        """Like `race`, but coroutines run on the caller's event loop, and can use its pools."""
        loop = asyncio.get_running_loop()
        trial = Trial(self.run, lambda: loop, [first, second, *others], check)
        return await asyncio.to_thread(self._search, trial, runs, replay=replay)

    def close(self) -> None:
        """Stops the server, and waits for it to end."""
        if self._log.closed:
            return
        self._loop.close()
        self._process.terminate()
        try:
            self._process.communicate(timeout=_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._log.close()

    def __enter__(self) -> Server:  # noqa: PYI034 - Self needs Python 3.11
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _search(self, trial: Trial, runs: int, **settings: object) -> str:
        __tracebackhide__ = True
        with mock.patch.dict(os.environ, self.variables):
            return trial.search(runs, **settings)

    def _addresses(self) -> Any:
        return json.loads(self._request({"commands": [], "addresses": True}))

    def _request(self, request: dict[str, object]) -> str:
        """Sends a line of JSON. The response is `STATUS SIZE SIZE`, the output, and the errors."""
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(self._control)
                connection.sendall(json.dumps(request).encode() + b"\n")
                with connection.makefile("rb") as response:
                    head = response.readline().split()
                    body = response.read()
        except OSError as error:
            raise self._error("is not running") from error
        if len(head) != 3:
            raise self._error("ended during a command")
        status, size = int(head[0]), int(head[1])
        output = body[:size].decode(errors="replace")
        if status != 0:
            message = body[size:].decode(errors="replace").strip()
            raise CommandError(message + _django.database_hint(message), status, output)
        return output

    def _error(self, problem: str) -> ServerError:
        if self._log.closed:
            return ServerError("the server has been closed")
        self._log.seek(0)
        log = self._log.read().decode(errors="replace").strip()
        return ServerError(f"loupe serve {problem}:\n{log}")


class JoinedServer(Server):
    """The `loupe serve` at the path of a control socket. Closing it leaves the server running."""

    def __init__(self, control: str) -> None:
        self._control = control
        self._loop = BackgroundLoop()

    @property
    def pid(self) -> int:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(self._control)
            peer = connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12)
        return int(struct.unpack("3i", peer)[0])

    @property
    def is_running(self) -> bool:
        try:
            self.run()
        except ServerError:
            return False
        return True

    def close(self) -> None:
        self._loop.close()

    def _error(self, problem: str) -> ServerError:
        return ServerError(f"the loupe serve at LOUPE_CONTROL={self._control} {problem}")
