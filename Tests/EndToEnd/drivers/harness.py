"""Plays failure scenarios through a real driver, against Loupe or against the real system.

    python sql_scenarios.py PROGRAM [NAME…]   compares Loupe with expected/sql.json
    python sql_scenarios.py --real [NAME…]    records that file from the real system

A scenario is a function that takes a cluster and returns what its client saw, as JSON values. It
uses only the methods of `Cluster`, so the same code runs on both sides.
"""

import json
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any


class Cluster:
    """Nodes on loopback, numbered from 0. A subclass starts them, and `close` ends them."""

    addresses: list[tuple[str, int]]

    def stop(self, node: int) -> None:
        """Kills a node without a clean shutdown."""
        raise NotImplementedError

    def stop_cleanly(self, node: int) -> None:
        raise NotImplementedError

    def start(self, node: int) -> None:
        """Restarts a stopped node with its data."""
        raise NotImplementedError

    def pause(self, node: int) -> None:
        raise NotImplementedError

    def resume(self, node: int) -> None:
        raise NotImplementedError

    def close(self) -> None:
        raise NotImplementedError

    def wait(self, seconds: float) -> None:
        """Lets time pass in the cluster."""
        time.sleep(seconds)

    def until(self, condition: Callable[[], Any], seconds: float = 120) -> Any:
        """Lets time pass until a condition returns a true value instead of failing."""
        last: object = None
        for _ in range(int(seconds * 2)):
            try:
                last = condition()
                if last:
                    return last
            except Exception as error:  # noqa: BLE001 - each driver has its own errors
                last = error
            self.wait(0.5)
        raise TimeoutError(f"the condition was not met; its last result was {last!r}")


class ProcessCluster(Cluster):
    """A real cluster with one process per node."""

    def __init__(self) -> None:
        self.processes: dict[int, subprocess.Popen[bytes]] = {}

    def launch(self, node: int) -> subprocess.Popen[bytes]:
        raise NotImplementedError

    def start(self, node: int) -> None:
        self.processes[node] = self.launch(node)

    def stop(self, node: int) -> None:
        process = self.processes.pop(node)
        process.kill()
        process.wait()

    def stop_cleanly(self, node: int) -> None:
        self.processes[node].terminate()
        self.processes[node].wait()
        self.stop(node)

    def pause(self, node: int) -> None:
        self.processes[node].send_signal(signal.SIGSTOP)

    def resume(self, node: int) -> None:
        self.processes[node].send_signal(signal.SIGCONT)

    def close(self) -> None:
        for node in list(self.processes):
            self.stop(node)


class LoupeCluster(Cluster):
    def __init__(self, program: str, family: str, settings: str) -> None:
        self.program, self.family = program, family
        report = f'echo "ready $LOUPE_{family.upper()}_NODES $LOUPE_CONTROL"; read -r _'
        self.server = subprocess.Popen(
            [program, "serve", "-c", f"\\topology {family} {settings}", "--", "sh", "-c", report],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        assert self.server.stdout is not None
        line = next(line for line in self.server.stdout if line.startswith("ready "))
        _, nodes, self.socket = line.rstrip("\n").split(" ", 2)
        pairs = [node.rsplit(":", 1) for node in nodes.split(",")]
        self.addresses = [(host, int(port)) for host, port in pairs]

    def control(self, command: str) -> None:
        subprocess.run(
            [self.program, "control", f"{self.family} \\{command}"],
            env={"LOUPE_CONTROL": self.socket},
            stdout=subprocess.DEVNULL,
            check=True,
        )

    def stop(self, node: int) -> None:
        self.control(f"stop n{node + 1}")

    def stop_cleanly(self, node: int) -> None:
        self.control(f"stop n{node + 1} clean")

    def start(self, node: int) -> None:
        self.control(f"start n{node + 1}")

    def pause(self, node: int) -> None:
        self.control(f"pause n{node + 1}")

    def resume(self, node: int) -> None:
        self.start(node)

    def wait(self, seconds: float) -> None:
        self.control(f"advance {seconds}s")

    def close(self) -> None:
        self.server.communicate("\n")


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


Scenario = Callable[[Cluster], Any]


def main(
    family: str, real: Callable[[str], Cluster], scenarios: list[tuple[str, Scenario]]
) -> None:
    """Each scenario comes with its `\\topology` settings, which `real` receives too."""
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    target, names = sys.argv[1], sys.argv[2:]
    path = Path(__file__).parent / "expected" / f"{family}.json"
    expected = json.loads(path.read_text()) if path.exists() else {}
    failures = 0
    for settings, scenario in scenarios:
        name = scenario.__name__
        if names and name not in names:
            continue
        cluster = real(settings) if target == "--real" else LoupeCluster(target, family, settings)
        try:
            seen = json.loads(json.dumps(scenario(cluster)))
        finally:
            cluster.close()
        if target == "--real":
            expected[name] = seen
            path.write_text(json.dumps(expected, indent=2) + "\n")
            print(f"recorded  {family} {name}: {seen}")
        elif name in expected and seen == expected[name]:
            print(f"same      {family} {name}")
        else:
            failures += 1
            print(f"DIFFERENT {family} {name}\n  real:  {expected.get(name)}\n  Loupe: {seen}")
    sys.exit(1 if failures else 0)
