r"""Runs functions for the server's searches, through the `\trial` command."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
import queue
import shlex
import threading
import traceback
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from pathlib import Path

from loupe_workbench import _django
from loupe_workbench._calls import Call, Result, is_failed_assertion

_POLL_SECONDS = 0.02
_CRASH_REPEAT_SECONDS = 1
_CRASH_REPEAT_COUNT = 15
_INCOMPLETE_CRASH = (
    "Not tried: a crash inside a driver's native call, which Python cannot interrupt. "
    "That call and the cleanup after it ran. Use loupe serve --shake to kill a process."
)
_VALUE_LENGTH_MAX = 160


class ShakeError(AssertionError):
    """A search failed, or is incomplete. Pass `schedule`, if any, as `replay` to repeat it."""

    def __init__(self, report: str, method: str = "shake") -> None:
        headline = report.partition("\n")[0]
        self.schedule = headline.partition(": ")[2] if " failed with " in headline else ""
        advice = f"\nTo repeat it: {method}(..., replay={self.schedule!r})" if self.schedule else ""
        super().__init__(report + advice)


def _is_computing() -> bool:
    """Whether another thread of this process runs, or waits for the processor or a disk."""
    for path in Path("/proc/self/task").glob("*/stat"):
        with contextlib.suppress(OSError):
            number, _, rest = path.read_bytes().partition(b" ")
            state = rest.rpartition(b") ")[2][:1]
            if state in (b"R", b"D") and int(number) != threading.get_native_id():
                return True
    return False


def _takes_results(check: Callable[..., object], count: int) -> bool:
    try:
        signature = inspect.signature(check)
    except ValueError:  # Some built-in functions have no signature.
        return False
    is_variadic = any(each.kind is each.VAR_POSITIONAL for each in signature.parameters.values())
    for size in (count, 0) if is_variadic else (0, count):
        with contextlib.suppress(TypeError):
            signature.bind(*range(size))
            return size > 0
    raise TypeError(f"the check must take no arguments, or one result for each function ({count})")


def _is_false(value: object) -> bool:
    """Python counts the row `(False,)` as true, but it is the result of a failed condition."""
    cell = value
    for _ in ("rows", "row"):
        if isinstance(cell, Sequence) and len(cell) == 1:
            cell = cell[0]
    if cell is False:
        return True
    return value is not None and not value


def _ending(name: str, result: Result) -> str:
    """A line of the report, such as `A returned 3`."""
    if result.error is None:
        try:
            return f"{name} returned {repr(result.value)[:_VALUE_LENGTH_MAX]}"
        except Exception:  # noqa: BLE001 - a model's repr may query data that is gone
            return f"{name} returned a {type(result.value).__name__}"
    message = str(result.error).partition("\n")[0][:_VALUE_LENGTH_MAX]
    frames = traceback.extract_tb(result.error.__traceback__)
    place = f" ({Path(frames[-1].filename).name}:{frames[-1].lineno})" if frames else ""
    return f"{name} raised {type(result.error).__name__}: {message}".rstrip(": ") + place


class Trial:
    """One search: for faults if there is one function, and otherwise for races."""

    def __init__(
        self,
        run: Callable[[str], str],
        loop: Callable[[], asyncio.AbstractEventLoop],
        functions: Sequence[Callable[[], object]],
        check: Callable[..., object] | None,
    ) -> None:
        for function in functions:
            if not callable(function):
                raise TypeError(f"{function!r} is not callable; pass a function, not its result")
        self._run, self._loop, self._functions, self._check = run, loop, functions, check
        self._takes_results = check is not None and _takes_results(check, len(functions))
        self._has_incomplete_crash = False

    def search(self, runs: int, **settings: object) -> str:
        """Returns the report of a pass, or raises `ShakeError`."""
        __tracebackhide__ = True
        limit = settings.get("max_faults")
        if isinstance(limit, int) and limit < 1:
            raise ValueError("max_faults must be at least 1")
        _django.expect_no_transaction()
        _django.close_connections()
        is_race = len(self._functions) > 1
        # The default faults need nothing from this process while the function runs.
        is_watched = bool(settings.get("faults") or settings.get("replay"))
        settings["actors"] = len(self._functions) if is_race else None
        settings["check"] = "off" if self._check is None else None
        words = [
            f"{name.replace('_', '-')}={value}"
            for name, value in settings.items()
            if value is not None
        ]
        reply = self._send(f"start {runs} {shlex.join(words)}")
        cause = function_error = None
        endings: list[str] = []
        while reply.startswith("again"):
            try:
                results = self._run_actors() if is_race else [self._run_program(is_watched)]
            finally:
                has_failed = self._send("end") == "failed"
            errors = map(self._failure, self._functions, results)
            function_error = next((each for each in errors if each is not None), None)
            error = function_error if has_failed else self._run_check(results)
            if error is not None or cause is None:
                endings = self._endings(results, error)
            cause = cause if error is None else error
            reply = self._send("passed" if error is None else "failed")
        verdict, _, report = reply.partition("\n")
        if self._has_incomplete_crash:
            report += "\n" + _INCOMPLETE_CRASH
        if verdict != "passed" or self._has_incomplete_crash:
            report = "\n".join([report, "", *endings])
            raise ShakeError(report + "\n", "race" if is_race else "shake") from (
                cause or function_error
            )
        return report + "\n"

    def _endings(self, results: list[Result], error: BaseException | None) -> list[str]:
        names = [chr(ord("A") + index) for index in range(len(results))]
        lines = list(map(_ending, names if len(results) > 1 else ["The function"], results))
        if error is None or self._check is None or any(error is each.error for each in results):
            return lines
        if error.__traceback__ is None:
            return [*lines, str(error)[:1].upper() + str(error)[1:_VALUE_LENGTH_MAX]]
        return [*lines, _ending("The check", Result(error=error))]

    def _send(self, words: str) -> str:
        return self._run("\\trial " + words).rstrip("\n")

    def _poll(self) -> str:
        return self._send("busy" if _is_computing() else "poll")

    def _failure(self, function: object, result: Result) -> BaseException | None:
        if result.value is False and not self._takes_results:
            return AssertionError(f"{function} returned False")
        return result.error

    def _report_exit(self, index: int, result: Result) -> str:
        has_failed = self._failure(self._functions[index], result) is not None
        return self._send(f"exit {index} {int(has_failed)}")

    def _run_check(self, results: list[Result]) -> BaseException | None:
        check, arguments = self._check, results if self._takes_results else []
        if check is None:
            return None
        if len(results) > 1 and not self._takes_results:
            for each in results:
                if is_failed_assertion(each.error):
                    return each.error
        result = Call(lambda: check(*arguments), self._loop).run()
        if inspect.isroutine(result.value) or isinstance(result.value, functools.partial):
            raise TypeError(f"the check returned {result.value!r} without calling it")
        if isinstance(result.value, Future):
            raise TypeError("the check returned a future; return its result() instead")
        if _is_false(result.value):
            return AssertionError(f"the check returned {result.value!r}")
        return result.error

    def _run_program(self, is_watched: bool) -> Result:
        while True:
            call, done = Call(self._functions[0], self._loop), threading.Event()
            released = threading.Event()
            watcher = threading.Thread(target=self._watch, args=[call, done, released], daemon=True)
            if is_watched:
                watcher.start()
            try:
                result = call.run()
            finally:
                done.set()
                if is_watched:
                    watcher.join()
            if not released.is_set() and self._report_exit(0, result) != "restart":
                return result

    def _watch(self, call: Call, done: threading.Event, released: threading.Event) -> None:
        while not done.wait(_POLL_SECONDS):
            if self._poll() == "crash":
                call.crash()
                # This wakes the function, and keeps its cleanup code from reaching a database.
                self._send("disconnect")
                for _ in range(_CRASH_REPEAT_COUNT):
                    if done.wait(_CRASH_REPEAT_SECONDS):
                        return
                    call.crash()
                # Native code, such as a Kafka consumer's close(), may wait for its server forever.
                # Reporting the exit early lets its requests through.
                self._has_incomplete_crash = True
                released.set()
                self._send("exit 0 1")

    def _run_actors(self) -> list[Result]:
        ended: queue.SimpleQueue[tuple[int, Result | BaseException]] = queue.SimpleQueue()

        def run(index: int) -> None:
            try:
                ended.put((index, Call(self._functions[index], self._loop).run()))
            except BaseException as error:  # noqa: BLE001 - the calling thread raises it
                ended.put((index, error))

        results: dict[int, Result] = {}
        while len(results) < len(self._functions):
            action, _, number = self._poll().partition(" ")
            if action == "launch":
                threading.Thread(target=run, args=[int(number)], daemon=True).start()
            with contextlib.suppress(queue.Empty):
                index, result = ended.get(timeout=_POLL_SECONDS)
                if isinstance(result, BaseException):
                    raise result
                results[index] = result
                self._report_exit(index, result)
        return [results[index] for index in sorted(results)]
