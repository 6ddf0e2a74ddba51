# what: Reflection finds an index as it was defined, with its method and its INCLUDE columns; else migration tools see changes that nobody made.
# source: PostgreSQL 15.20, run with the same input
# needs: python:sqlalchemy
import os

import sqlalchemy

engine = sqlalchemy.create_engine(
    os.environ["DATABASE_URL"].replace("postgresql:", "postgresql+psycopg:")
)
with engine.begin() as connection:
    connection.exec_driver_sql("CREATE TABLE page (id int, title text, body jsonb)")
    connection.exec_driver_sql("CREATE INDEX by_body ON page USING gin (body)")
    connection.exec_driver_sql("CREATE INDEX by_id ON page (id) INCLUDE (title)")
options = {
    index["name"]: index.get("dialect_options", {})
    for index in sqlalchemy.inspect(engine).get_indexes("page")
}
found = (options["by_body"].get("postgresql_using"), options["by_id"].get("postgresql_include"))
assert found == ("gin", ["title"]), found
