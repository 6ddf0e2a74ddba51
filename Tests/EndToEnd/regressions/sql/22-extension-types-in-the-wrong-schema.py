# what: An extension's types lie in the schema in which it was created, where drivers look for them.
# source: PostgreSQL 15.20, run with the same input
# needs: python:asyncpg
import asyncio

import asyncpg


async def main():
    connection = await asyncpg.connect()
    await connection.execute("CREATE EXTENSION hstore")
    await connection.set_builtin_type_codec("hstore", codec_name="pg_contrib.hstore")
    assert await connection.fetchval("SELECT $1::hstore", {"a": "1"}) == {"a": "1"}


asyncio.run(main())
