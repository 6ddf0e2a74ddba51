# what: once a role has been created, a misspelled or dropped user cannot connect
# source: PostgreSQL 15 with trust authentication
import psycopg


def is_refused(user):
    try:
        psycopg.connect(user=user).close()
    except psycopg.OperationalError as error:
        return f'role "{user}" does not exist' in str(error)
    return False


db = psycopg.connect(autocommit=True)
assert not is_refused("app")
db.execute("CREATE ROLE app LOGIN")
assert is_refused("ap") and not is_refused("app")
db.execute("DROP ROLE app")
assert is_refused("app")
