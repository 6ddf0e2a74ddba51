# what: events of a transaction carry its number, $inc of an inner field is told by its path, and showExpandedEvents tells of indexes.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.c.insert_one({"_id": 1, "stats": {"views": 1}})
with db.watch(show_expanded_events=True, max_await_time_ms=100) as stream:
    with client.start_session() as session, session.start_transaction():
        db.c.update_one({}, {"$inc": {"stats.views": 1}}, session=session)
    db.c.create_index("a")
    events = [event for event in (stream.try_next() for _ in range(20)) if event]
assert [event["operationType"] for event in events] == ["update", "createIndexes"], [
    event["operationType"] for event in events
]
assert (
    events[0]["updateDescription"]["updatedFields"] == {"stats.views": 2}
    and "txnNumber" in events[0]
    and "lsid" in events[0]
)
