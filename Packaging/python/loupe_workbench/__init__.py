"""Starts and controls `loupe serve`, which speaks the protocols of eight kinds of database."""

from loupe_workbench._calls import Result
from loupe_workbench._trial import ShakeError
from loupe_workbench.server import Address, CommandError, Server, ServerError, find_program

__all__ = [
    "Address",
    "CommandError",
    "Result",
    "Server",
    "ServerError",
    "ShakeError",
    "find_program",
]
