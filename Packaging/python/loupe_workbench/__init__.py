"""Starts and controls `loupe serve`, which speaks the protocols of eight kinds of database."""

from loupe_workbench.server import (
    Address,
    CommandError,
    Server,
    ServerError,
    ShakeError,
    find_program,
)

__all__ = ["Address", "CommandError", "Server", "ServerError", "ShakeError", "find_program"]
