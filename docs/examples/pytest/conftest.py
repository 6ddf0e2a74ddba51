from pathlib import Path

import pytest
from loupe_workbench import Server


def load(server: Server) -> None:
    server.run_file(Path(__file__).parent / "schema.sql")
    server.run("kv SET signups 1")


@pytest.fixture
def loupe_setup():
    return load
