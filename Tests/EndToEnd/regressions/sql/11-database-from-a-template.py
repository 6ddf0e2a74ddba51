# what: CREATE DATABASE … TEMPLATE makes a copy, as `manage.py test --parallel` and other test runners ask for.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
import psycopg

admin = psycopg.connect(autocommit=True)
admin.execute("CREATE DATABASE migrated")
with psycopg.connect(dbname="migrated") as source:
    source.execute("CREATE TABLE item (id serial PRIMARY KEY); INSERT INTO item DEFAULT VALUES")
admin.execute("CREATE DATABASE worker_1 WITH TEMPLATE migrated")
with psycopg.connect(dbname="worker_1") as copy:
    assert copy.execute("INSERT INTO item DEFAULT VALUES RETURNING id").fetchone() == (2,)
with psycopg.connect(dbname="migrated") as source:
    assert source.execute("SELECT count(*) FROM item").fetchone() == (1,)
