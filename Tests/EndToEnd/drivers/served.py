"""Runs `loupe serve` beside a test, which connects to it with real drivers."""

import json
import os
import resource
import subprocess
import sys
from collections.abc import Sequence
from typing import Self

REPORT = "import json, os; print(json.dumps(dict(os.environ)), flush=True); input()"


class Server:
    """A running server. `variables` has the addresses that it gives to its program."""

    def __init__(
        self, program: str, arguments: Sequence[str] = (), file_size_limit: int | None = None
    ) -> None:
        def limit() -> None:
            if file_size_limit is not None:
                resource.setrlimit(resource.RLIMIT_FSIZE, (file_size_limit, file_size_limit))

        self.program = program
        self.process = subprocess.Popen(
            [program, "serve", *arguments, "--", sys.executable, "-c", REPORT],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
            preexec_fn=limit,  # noqa: PLW1509 - it takes no lock
        )
        assert self.process.stdout is not None
        line = self.process.stdout.readline()
        assert line, f"the server did not start with {arguments}"
        self.variables: dict[str, str] = json.loads(line)

    def control(self, *commands: str) -> str:
        """Runs commands through `loupe control`, and returns their output."""
        return subprocess.run(
            [self.program, "control", "--timeout", "60", *commands],
            env=os.environ | self.variables,
            stdout=subprocess.PIPE,
            text=True,
            check=True,
        ).stdout

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        """Kills the server, so that it cannot write anything that it has not written yet."""
        self.process.kill()
        self.process.communicate("\n")
