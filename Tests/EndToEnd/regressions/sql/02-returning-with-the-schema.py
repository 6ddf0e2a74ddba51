# what: RETURNING takes a column as schema.table.column. SQLAlchemy writes that for every model with a schema; Prisma and PostgREST name columns so, too.
# source: PostgreSQL 15.20, run with the same input
# needs: python:sqlalchemy
import os

import sqlalchemy as sa

engine = sa.create_engine(os.environ["DATABASE_URL"].replace("postgresql:", "postgresql+psycopg:"))
item = sa.Table(
    "item",
    sa.MetaData(),
    sa.Column("id", sa.Integer, primary_key=True),
    sa.Column("name", sa.Text),
    schema="shop",
)
with engine.begin() as connection:
    connection.exec_driver_sql("CREATE SCHEMA shop")
    item.create(connection)
    assert connection.execute(item.insert().values(name="lamp")).inserted_primary_key == (1,)
