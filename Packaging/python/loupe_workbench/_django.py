"""Manages Django's connections, if the tests use Django. It never imports Django itself."""

from __future__ import annotations

import sys
from typing import Any


def _open_connections() -> list[Any]:
    database, configuration = sys.modules.get("django.db"), sys.modules.get("django.conf")
    if database is None or configuration is None or not configuration.settings.configured:
        return []
    return [
        each
        for each in database.connections.all()
        if each.vendor == "postgresql" and each.connection is not None
    ]


def close_connections() -> None:
    """Closes this thread's connections, as the end of a request does. Django then reconnects."""
    for connection in _open_connections():
        if not connection.in_atomic_block:
            connection.close()


def expect_no_transaction() -> None:
    """Raises an error if the test runs inside a transaction, which a reset would discard."""
    if any(connection.in_atomic_block for connection in _open_connections()):
        raise RuntimeError(
            "Loupe cannot reset the data while Django has an open transaction. Mark the test with"
            " @pytest.mark.django_db(transaction=True), or use TransactionTestCase."
        )
