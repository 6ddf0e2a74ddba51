"""A `loupe serve` process and its control socket."""

from __future__ import annotations

import importlib.metadata
import json
import os
import shlex
import socket
import subprocess
import sys
import tempfile
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest import mock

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


class ShakeError(AssertionError):
    """The code failed under faults. Pass `schedule` as `replay` to repeat that run."""

    def __init__(self, report: str) -> None:
        self.schedule = report.splitlines()[0].partition(": ")[2]
        advice = f"\nTo repeat it: shake(..., replay={self.schedule!r})" if self.schedule else ""
        super().__init__(report + advice)


@dataclass(frozen=True)
class Address:
    """Where a family listens. `node_ports` and `primary_port` describe its cluster."""

    host: str
    port: int
    node_ports: dict[str, int]
    primary_port: int | None


def find_program() -> Path:
    """Returns the `loupe` program of this package, even if it is not in PATH."""
    files = importlib.metadata.files("loupe-workbench") or []
    candidates = [Path(str(file.locate())) for file in files if file.name == "loupe"]
    # `pip install --target` moves the program without recording that.
    candidates.append(Path(__file__).parent.parent / "bin" / "loupe")
    for path in candidates:
        if path.is_file():
            return path.resolve()
    raise ServerError("the loupe program is missing; reinstall the loupe-workbench package")


def _failure(function: Callable[[], object]) -> BaseException | None:
    try:
        if function() is False:
            return AssertionError(f"{function} returned False")
    except KeyboardInterrupt:
        raise
    except SystemExit as error:
        return error if error.code else None
    except BaseException as error:  # noqa: BLE001 - `pytest.fail` raises no Exception
        # Its frames would keep connections open, and with them their locks.
        traceback.clear_frames(error.__traceback__)
        return error
    return None


class Server:
    """Runs `loupe serve` on free ports until `close` is called or this process exits.

    `arguments` are options of `loupe serve`, such as `"-f", "schema.sql"`.
    """

    def __init__(self, *arguments: str, program: str | os.PathLike[str] | None = None) -> None:
        command = [os.fspath(program or find_program()), "serve", *arguments]
        environment = {name: value for name, value in os.environ.items() if name != "LOUPE_CONTROL"}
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
        return self.run(f"\\run {shlex.quote(absolute)}")

    def shake(
        self,
        program: Callable[[], object],
        *,
        check: Callable[[], object] | None = None,
        runs: int = 50,
        faults: str | None = None,
        seed: int = 1,
        replay: str | None = None,
    ) -> str:
        """Calls `program` under faults like `loupe serve --shake`, and returns the report.

        Each run starts from the current data, with all connections closed. It fails if `check`
        raises or returns False. Without `check`, that holds for `program`.
        """
        settings = {"faults": faults, "seed": seed, "replay": replay}
        words = [f"{name}={value}" for name, value in settings.items() if value is not None]
        reply = self.run(f"\\trial start {runs} {shlex.join(words)}")
        cause, has_faults = None, replay is not None
        with mock.patch.dict(os.environ, self.variables):
            while reply.startswith("again"):
                try:
                    error = _failure(program)
                finally:
                    self.run(r"\trial end")
                if check is not None and (has_faults or error is None):
                    error = _failure(check)
                cause, has_faults = error or cause, True
                reply = self.run(r"\trial passed" if error is None else r"\trial failed")
        verdict, _, report = reply.partition("\n")
        if verdict == "failed":
            raise ShakeError(report) from cause
        return report

    def close(self) -> None:
        """Stops the server, and waits for it to end."""
        if self._log.closed:
            return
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
            raise CommandError(body[size:].decode(errors="replace").strip(), status, output)
        return output

    def _error(self, problem: str) -> ServerError:
        if self._log.closed:
            return ServerError("the server has been closed")
        self._log.seek(0)
        log = self._log.read().decode(errors="replace").strip()
        return ServerError(f"loupe serve {problem}:\n{log}")
