# what: RESET ALL goes back to what the connection began with. asyncpg's pool sends it after every use, so both rows land in the tenant's schema.
# source: PostgreSQL 15.20, run with the same input
# needs: python:asyncpg
import asyncio

import asyncpg


async def main():
    admin = await asyncpg.connect()
    await admin.execute(
        "CREATE SCHEMA tenant; CREATE TABLE tenant.note (id int); CREATE TABLE public.note (id int)"
    )
    pool = await asyncpg.create_pool(
        min_size=1, max_size=1, server_settings={"search_path": "tenant"}
    )
    for number in 1, 2:
        await pool.execute("INSERT INTO note VALUES ($1)", number)
    counts = tuple(
        await admin.fetchrow(
            "SELECT (SELECT count(*) FROM tenant.note), (SELECT count(*) FROM public.note)"
        )
    )
    assert counts == (2, 0), f"rows in tenant and in public: {counts}"


asyncio.run(main())
