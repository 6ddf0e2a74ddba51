# what: After a migration a driver's cached statement heals itself. asyncpg and pgjdbc know the case by the error's routine field, RevalidateCachedQuery.
# source: PostgreSQL 15.20, run with the same input
# needs: python:asyncpg
import asyncio

import asyncpg


async def main():
    connection = await asyncpg.connect()
    await connection.execute("CREATE TABLE item (id int); INSERT INTO item VALUES (1)")
    await connection.fetch("SELECT * FROM item")
    await connection.execute("ALTER TABLE item ADD name text")
    assert tuple(await connection.fetchrow("SELECT * FROM item")) == (1, None)


asyncio.run(main())
