import os

import psycopg
import pytest


@pytest.mark.parametrize("attempt", [1, 2])
def test_each_test_gets_the_same_data(loupe, attempt):
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("INSERT INTO users VALUES ('bob')")
        assert db.execute("SELECT count(*) FROM users").fetchone() == (2,)
    assert loupe.run("kv INCR signups") == "2\n"


def test_a_commit_fails(loupe):
    loupe.run(r"\fault sql commit 40001")
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("INSERT INTO users VALUES ('bob')")
        with pytest.raises(psycopg.errors.SerializationFailure):
            db.commit()
