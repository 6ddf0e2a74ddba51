# what: an update event names the path that was set, so that a stream can match on it; a rename says where to.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.orders.insert_one({"_id": 1, "shipping": {"state": "packed"}})
with db.orders.watch(max_await_time_ms=100) as stream:
    db.orders.update_one({}, {"$set": {"shipping.state": "sent"}})
    db.orders.rename("archive")
    update, rename = next(stream), next(stream)
assert update["updateDescription"]["updatedFields"] == {"shipping.state": "sent"}, update[
    "updateDescription"
]
assert rename["to"] == {"db": "finding", "coll": "archive"}
