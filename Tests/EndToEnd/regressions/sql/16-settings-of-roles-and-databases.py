# what: ALTER ROLE … SET holds for the role's next connections.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
import psycopg

admin = psycopg.connect(autocommit=True)
admin.execute(
    "CREATE ROLE app LOGIN; CREATE SCHEMA sales AUTHORIZATION app; ALTER ROLE app SET search_path = sales"
)
found = psycopg.connect(user="app").execute("SELECT current_schema()").fetchone()
assert found == ("sales",), found
