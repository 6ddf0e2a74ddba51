"""Calls the functions and coroutines under test."""

from __future__ import annotations

import asyncio
import contextlib
import ctypes
import inspect
import sys
import threading
import traceback
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from loupe_workbench import _django


@dataclass(frozen=True)
class Result:
    """How a function ended: the value that it returned, or the exception that it raised."""

    value: object = None
    error: BaseException | None = None


class Crash(SystemExit):
    """Ends a function at a `crash` fault. `except Exception` and event loops let it through."""


class BackgroundLoop:
    """An event loop in a thread. It outlasts a search, because async pools belong to one loop."""

    def __init__(self) -> None:
        self._loop: asyncio.AbstractEventLoop | None = None
        self._lock = threading.Lock()

    def get(self) -> asyncio.AbstractEventLoop:
        with self._lock:
            if self._loop is None:
                self._loop = asyncio.new_event_loop()
                threading.Thread(target=self._run, args=[self._loop], daemon=True).start()
            return self._loop

    def close(self) -> None:
        if self._loop is not None:
            self._loop.call_soon_threadsafe(self._loop.stop)
        self._loop = None

    @staticmethod
    def _run(loop: asyncio.AbstractEventLoop) -> None:
        with contextlib.closing(loop):
            loop.run_forever()


def _is_pytest_failure(error: BaseException | None) -> bool:
    pytest = sys.modules.get("pytest")
    return pytest is not None and isinstance(error, pytest.fail.Exception)


def is_failed_assertion(error: BaseException | None) -> bool:
    # A TaskGroup wraps its tasks' errors in an ExceptionGroup, which is new in Python 3.11.
    members = getattr(error, "exceptions", None)
    if isinstance(members, tuple) and any(map(is_failed_assertion, members)):
        return True
    return isinstance(error, AssertionError) or _is_pytest_failure(error)


def _raise_crash_in(thread: threading.Thread) -> None:
    """The exception is raised when the thread next runs Python code."""
    identifier = ctypes.c_ulong(thread.ident or 0)
    ctypes.pythonapi.PyThreadState_SetAsyncExc(identifier, ctypes.py_object(Crash))


class Call:
    """One call of a function, which another thread can end with `crash`."""

    def __init__(
        self, function: Callable[[], object], loop: Callable[[], asyncio.AbstractEventLoop]
    ) -> None:
        self._function, self._loop = function, loop
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None
        self._task: asyncio.Task[object] | None = None
        self._earlier_threads = set(threading.enumerate())

    def run(self) -> Result:
        """Calls the function in this thread, and awaits its result if that is awaitable."""
        try:
            try:
                self._thread = threading.current_thread()
                value = self._function()
            finally:
                with self._lock:
                    self._thread = None
            if inspect.isawaitable(value):
                value = self._wait_for(value)
        except KeyboardInterrupt:
            raise
        except BaseException as error:  # `pytest.fail` raises no Exception
            self._thread = None
            # pytest-timeout ends a test this way. A check must not excuse a function that hangs.
            if _is_pytest_failure(error) and str(error).startswith(("Timeout >", "Timeout (>")):
                raise
            # Its frames would keep connections open, and with them their locks.
            traceback.clear_frames(error.__traceback__)
            return Result() if type(error) is SystemExit and not error.code else Result(error=error)
        finally:
            _django.close_connections()
        if inspect.isgenerator(value) or inspect.isasyncgen(value):
            raise TypeError(f"{self._function} returned a generator, whose code has not run")
        return Result(value)

    def crash(self) -> None:
        """Raises `Crash` in the function and the threads that it has started, or cancels it."""
        with self._lock:
            if self._thread is not None:
                started = set(threading.enumerate()) - self._earlier_threads
                # Daemon threads are those of drivers, which a later run may still need.
                for thread in [self._thread, *(each for each in started if not each.daemon)]:
                    _raise_crash_in(thread)
            elif self._task is not None:
                self._loop().call_soon_threadsafe(self._task.cancel)

    def _wait_for(self, awaitable: Awaitable[object]) -> object:
        async def capture() -> Result:
            self._task = asyncio.current_task()
            try:
                value = await awaitable
                while inspect.isawaitable(value):
                    value = await value
                return Result(value)
            except BaseException as error:  # noqa: BLE001 - SystemExit would stop the loop
                return Result(error=error)

        result = asyncio.run_coroutine_threadsafe(capture(), self._loop()).result()
        if result.error is not None:
            raise result.error
        return result.value
