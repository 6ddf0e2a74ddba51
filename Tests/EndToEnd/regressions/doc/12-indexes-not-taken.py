# what: an index serves $ne, a regular expression and $exists, its later fields sift keys before documents are read, and a hint of an index that exists is followed.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.c.insert_many(
    [
        {"a": key % 10, "b": key, "state": "done" if key else "open"}
        | ({"flag": 1} if key < 2 else {})
        for key in range(100)
    ]
)
(
    db.c.create_index("state"),
    db.c.create_index([("a", 1), ("b", 1)]),
    db.c.create_index("flag", sparse=True),
)
read = lambda query: db.c.find(query).explain()["executionStats"]["totalDocsExamined"]
counts = (
    read({"state": {"$ne": "done"}}),
    read({"state": {"$regex": "pen"}}),
    read({"flag": {"$exists": True}}),
    read({"a": {"$gt": 2}, "b": 33}),
)
assert counts == (1, 1, 2, 1), counts
assert len(list(db.c.find({"b": 5}, collation={"locale": "en"}).hint("a_1_b_1"))) == 1
