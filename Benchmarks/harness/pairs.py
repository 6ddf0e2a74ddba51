"""Runs the same jobs on two servers in alternating order, and compares their results."""

import math
import reprlib
import statistics
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from harness.servers import Server

STEADY_ROUNDS = 5
WARMUPS_MAX = 60


@dataclass(frozen=True)
class Job:
    """Only `run` is timed. `summarize` reduces its result to the part that must match."""

    name: str
    run: Callable[[], Any]
    prepare: Callable[[], object] = lambda: None
    summarize: Callable[[Any], object] = lambda result: result


@dataclass(frozen=True)
class Sample:
    cpu_seconds: float
    elapsed_seconds: float


def difference(ours: object, theirs: object, path: str = "result") -> str | None:
    """Describes the first difference. Floats may differ by rounding, as 32-bit scores do."""
    if ours == theirs:
        return None
    if isinstance(ours, float) and isinstance(theirs, float):
        if math.isclose(ours, theirs, rel_tol=1e-5):
            return None
    elif isinstance(ours, dict) and isinstance(theirs, dict) and ours.keys() == theirs.keys():
        found = (difference(ours[key], theirs[key], f"{path}[{key!r}]") for key in ours)
        return next(filter(None, found), None)
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        found = (difference(ours[i], theirs[i], f"{path}[{i}]") for i in range(len(ours)))
        return next(filter(None, found), None)
    return f"{path} is {reprlib.repr(ours)} in Loupe, but {reprlib.repr(theirs)} in the peer"


def run_job(server: Server, job: Job) -> tuple[Sample, object]:
    job.prepare()
    cpu_before = server.cpu_seconds()
    start = time.perf_counter()
    result = job.run()
    elapsed = time.perf_counter() - start
    return Sample(server.cpu_seconds() - cpu_before, elapsed), job.summarize(result)


def is_steady(history: Sequence[Sample]) -> bool:
    """Whether a job's last rounds were less than 5% faster than the same number before them."""
    if len(history) < 2 * STEADY_ROUNDS:
        return False
    seconds = [sample.cpu_seconds or sample.elapsed_seconds for sample in history]
    before, last = seconds[-2 * STEADY_ROUNDS : -STEADY_ROUNDS], seconds[-STEADY_ROUNDS:]
    return statistics.median(last) > 0.95 * statistics.median(before)


def measure(
    servers: Sequence[Server], jobs: Sequence[Sequence[Job]], warmups: int | None, rounds: int
) -> tuple[dict[str, list[list[Sample]]], dict[str, str]]:
    """Returns each job's samples by server, and its mismatch. `jobs` has one list per server.

    Without a number of warm-up rounds, they continue until no job gets faster on any server.
    """
    samples: dict[str, list[list[Sample]]] = {job.name: [[] for _ in servers] for job in jobs[0]}
    histories = [history for sides in samples.values() for history in sides]
    mismatches: dict[str, str] = {}
    sides = list(range(len(servers)))

    def run_round() -> None:
        order = sides[::-1] if len(histories[0]) % 2 else sides
        for pair in zip(*jobs, strict=True):
            results = {}
            for side in order:
                sample, results[side] = run_job(servers[side], pair[side])
                samples[pair[side].name][side].append(sample)
            if mismatch := difference(results[0], results[sides[-1]]):
                mismatches.setdefault(pair[0].name, mismatch)

    for _ in range(WARMUPS_MAX if warmups is None else warmups):
        run_round()
        if warmups is None and all(map(is_steady, histories)):
            break
    state = "steady" if all(map(is_steady, histories)) else "not known to be steady"
    print(f"Warm-up rounds: {len(histories[0])}, {state}", flush=True)
    for history in histories:
        history.clear()
    for _ in range(rounds):
        run_round()
    return samples, mismatches


def columns(ours: Sequence[float], theirs: Sequence[float]) -> str:
    """Formats both medians in milliseconds, and the median of the pairs' ratios."""
    cells = [f"{statistics.median(side) * 1000:,.1f}" if side else "-" for side in (ours, theirs)]
    ratios = [a / b for a, b in zip(ours, theirs, strict=False) if b > 0]
    cells.append(f"{statistics.median(ratios):.2f}" if ratios else "-")
    return "".join(f"{cell:>9}" for cell in cells)


def report(servers: Sequence[Server], samples: dict[str, list[list[Sample]]]) -> None:
    print(f"{'':46}{'server CPU, ms':>27}{'elapsed, ms':>27}")
    print(f"{'':46}" + f"{'Loupe':>9}{'peer':>9}{'ratio':>9}" * 2)
    for name, sides in samples.items():
        cpu: list[list[float]] = [[], []]
        elapsed: list[list[float]] = [[], []]
        for side, server in enumerate(servers):
            elapsed[side] = [sample.elapsed_seconds for sample in sides[side]]
            if server.pids:
                cpu[side] = [sample.cpu_seconds for sample in sides[side]]
        print(f"{name:46}{columns(*cpu)}{columns(*elapsed)}")
