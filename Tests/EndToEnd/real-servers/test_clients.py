"""A blocked session does not hang a script, and leaving ends every transaction."""

import pymongo
import pytest
import redis


@pytest.mark.pooled
def test_rows_and_notices_can_precede_a_lock_wait(loupe, postgres):
    script = """
    CREATE TABLE jobs AS SELECT n AS id, 'waiting' AS note FROM generate_series(1, 1000) n;
    sql/A BEGIN;
    sql/A UPDATE jobs SET note = 'taken' WHERE id = 900;
    sql/B SELECT * FROM jobs FOR UPDATE;
    sql/C DO $$ BEGIN RAISE NOTICE 'first'; DELETE FROM jobs WHERE id = 900; END $$;
    sql/A COMMIT;
    """
    text = loupe.text(postgres, script)
    assert text.count("(waits for session") == 2
    assert "900 taken" in text
    assert "sql/C> DO" in text


def test_redis_logins_and_refusals(loupe, machine):
    url = machine.redis()
    client = redis.from_url(url)
    client.config_set("requirepass", "sesame")
    with_password = url.replace("//", "//sesame@")
    assert loupe.text(with_password, "PING") == "PONG"
    client.config_set("requirepass", "")
    client.config_set("maxclients", 1)
    assert "max number of clients" in loupe.text(url, "PING")


START = """
db.stock.drop()
db.stock.insertOne({_id: 1, count: 10})
doc/A session = db.getMongo().startSession()
doc/A session.startTransaction()
doc/A session.getDatabase('test').stock.updateOne({_id: 1}, {$inc: {count: -3}})
"""


@pytest.mark.whole
@pytest.mark.parametrize("ending", ["doc/A session.endSession()", "\\close A", "\\disconnect", ""])
def test_leaving_aborts_a_transaction(loupe, mongodb, ending):
    loupe.text(mongodb, START + ending)
    stock = pymongo.MongoClient(mongodb, timeoutMS=5000).test.stock
    assert stock.find_one_and_update({}, {"$inc": {"count": 1}})["count"] == 10


@pytest.mark.whole
def test_a_write_waits_behind_another_sessions_transaction(loupe, mongodb):
    script = """
    doc/B db.stock.updateOne({_id: 1}, {$mul: {count: 2}})
    doc/A session.commitTransaction()
    doc/B print('count ' + db.stock.findOne().count)
    """
    text = loupe.text(mongodb, START + script)
    assert "(waits" in text
    assert "count 14" in text


@pytest.mark.whole
def test_a_canceled_write_is_not_applied_later(loupe, mongodb):
    script = """
    doc/B db.stock.updateOne({_id: 1}, {$mul: {count: 2}})
    \\close B
    doc/A session.commitTransaction()
    sleep(1000)
    print('count ' + db.stock.findOne().count)
    """
    assert "count 7" in loupe.text(mongodb, START + script)


@pytest.mark.whole
def test_a_transient_error_repeats_the_callback(loupe, mongodb):
    script = """
    db.t.drop()
    db.t.insertMany(Array.from({length: 500}, (_, n) => ({_id: n, n: 100})))
    let attempts = 0
    const session = db.getMongo().startSession()
    session.withTransaction(() => {
      const t = session.getDatabase('test').t
      t.findOne({_id: 1})
      if (++attempts == 1) db.t.updateOne({_id: 1}, {$inc: {n: 5}})
      try { t.updateOne({_id: 1}, {$inc: {n: -30}}) } catch (e) { print(e.errorLabels[0]); throw e }
    })
    print(attempts, db.t.findOne({_id: 1}).n, db.t.find().batchSize(0).toArray().length)
    """
    for target in "doc", mongodb:
        text = loupe.text(target, script)
        assert "TransientTransactionError" in text
        assert text.endswith("2 75 500")
