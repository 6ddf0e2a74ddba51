# what: A violated constraint is reported with schema, table and constraint in the error's fields, from which applications make their messages.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
import psycopg

connection = psycopg.connect(autocommit=True)
connection.execute("CREATE TABLE account (mail text UNIQUE); INSERT INTO account VALUES ('a')")
try:
    connection.execute("INSERT INTO account VALUES ('a')")
    raise SystemExit("no error")
except psycopg.errors.UniqueViolation as error:
    found = (error.diag.schema_name, error.diag.table_name, error.diag.constraint_name)
    assert found == ("public", "account", "account_mail_key"), found
