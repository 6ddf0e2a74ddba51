# what: DROP DATABASE works right after the last connection to it was closed: the usual end of a test.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
import psycopg

admin = psycopg.connect(autocommit=True)
for number in range(40):
    admin.execute(f"CREATE DATABASE test_{number}")
    psycopg.connect(dbname=f"test_{number}").close()
    admin.execute(f"DROP DATABASE test_{number}")
