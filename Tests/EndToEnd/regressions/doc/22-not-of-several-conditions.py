# what: $not around a range finds exactly the documents that the range does not find, also where the path leads through an array.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.orders.insert_many(
    [
        {"_id": 1, "items": []},
        {"_id": 2, "items": [{"count": 2}]},
        {"_id": 3, "items": [{"count": 2}, {"count": 9}]},
        {"_id": 4, "items": [{"count": 9}]},
    ]
)
found = [order["_id"] for order in db.orders.find({"items.count": {"$not": {"$gte": 1, "$lt": 4}}})]
assert found == [1, 4], found
