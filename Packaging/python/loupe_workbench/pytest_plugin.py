"""The `loupe` fixture: a server with a fresh copy of the test data for each test."""

from __future__ import annotations

from collections.abc import Callable, Iterator

import pytest

from loupe_workbench.server import Server

Setup = Callable[[Server], object]


def _export(server: Server, monkeypatch: pytest.MonkeyPatch) -> None:
    variables = server.variables
    for name, value in variables.items():
        # Without nodes, such a port remains from an earlier test's cluster.
        if name.replace("_PRIMARY_URL", "_NODES") in variables:
            monkeypatch.setenv(name, value)


class _SharedServer:
    """One process's server. It runs each setup function once, and then restores its result."""

    def __init__(self) -> None:
        self._server: Server | None = None
        self._setup: Setup | None = None

    def reset(self, setup: Setup | None, monkeypatch: pytest.MonkeyPatch) -> Server:
        """Returns the server with the data of `setup`, and exports its variables."""
        if self._server is None or not self._server.is_running:
            self.close()
            self._server = Server("-c", r"\baseline save pytest-empty")
        server = self._server
        is_loaded = setup is not None and setup == self._setup
        server.run(r"\baseline restore " + ("pytest-data" if is_loaded else "pytest-empty"))
        _export(server, monkeypatch)
        if setup is not None and not is_loaded:
            setup(server)
            # The first test must not see the setup's sessions either.
            server.run(r"\baseline save pytest-data", r"\baseline restore pytest-data")
            self._setup = setup
            _export(server, monkeypatch)
        return server

    def close(self) -> None:
        if self._server is not None:
            self._server.close()
        self._server = self._setup = None


@pytest.fixture(scope="session")
def _loupe_shared_server() -> Iterator[_SharedServer]:
    shared = _SharedServer()
    yield shared
    shared.close()


@pytest.fixture
def loupe_setup() -> Setup | None:
    """Override this fixture to return a function that loads the test data into a `Server`."""
    return None


@pytest.fixture
def loupe(
    _loupe_shared_server: _SharedServer, loupe_setup: Setup | None, monkeypatch: pytest.MonkeyPatch
) -> Server:
    """A server with a fresh copy of the data of `loupe_setup`. Sets DATABASE_URL and the others."""
    return _loupe_shared_server.reset(loupe_setup, monkeypatch)
