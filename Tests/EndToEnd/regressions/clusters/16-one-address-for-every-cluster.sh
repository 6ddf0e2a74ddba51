# what: SQLAlchemy and asyncpg connect, even if the cluster has no primary
# source: docs/reference/serve-reference.md
# needs: python:asyncpg python:sqlalchemy python:psycopg
cat >app.py <<'END'
import asyncio, os, asyncpg, sqlalchemy
url = os.environ["DATABASE_URL"]
with sqlalchemy.create_engine(url.replace("postgresql:", "postgresql+psycopg:")).begin() as db:
    db.exec_driver_sql("CREATE TABLE t AS SELECT 7 AS n")
async def main():
    db = await asyncpg.connect(url)
    assert await db.fetchval("SELECT n FROM t") == 7
asyncio.run(main())
END
for topology in cluster spanner; do
  loupe serve -c "\\topology sql $topology" -- "$PYTHON" app.py || exit 1
done
