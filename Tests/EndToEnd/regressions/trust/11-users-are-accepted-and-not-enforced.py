# what: A role that was given a password, or may not log in, does not get in without it; or the statement that makes it says that this has no effect.
# source: ARCHITECTURE.md: "Nobody is asked for a password unless the family has users"; cql says "accepted without effect"
# needs: python:psycopg
import os

import psycopg

address, notices = os.environ["DATABASE_URL"], []
owner = psycopg.connect(address, autocommit=True)
owner.add_notice_handler(lambda notice: notices.append(notice.message_primary))
owner.execute("CREATE ROLE ann LOGIN PASSWORD 'right one'")
owner.execute("CREATE ROLE readers NOLOGIN")
for user in ("ann", "readers"):
    try:
        psycopg.connect(address, user=user, password="wrong one").close()
    except psycopg.OperationalError:
        continue
    assert notices, f"{user} got in, and nothing said that this would be so"
