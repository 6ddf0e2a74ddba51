# what: what a real server refuses is refused, so that tests do not pass here and fail there.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding


def code(action):
    try:
        action()
    except pymongo.errors.OperationFailure as error:
        return error.code


db.c.insert_one({"_id": 1, "a": [1, 2], "b": [3, 4], "at": [1, 1]})
db.c.create_index([("at", "2d")])
codes = [
    code(lambda: db.c.update_one({"$expr": {"$eq": ["$n", 1]}}, {"$set": {"z": 1}}, upsert=True)),
    code(lambda: db.c.update_one({"_id": 1}, {"$unset": {"none.$": ""}})),
    code(lambda: db.c.find_one(sort=[("a", 1), ("b", 1)])),
    code(lambda: db.c.count_documents({"at": {"$near": [0, 0]}})),
    code(lambda: db.c.create_index("$**", unique=True)),
]
assert all(codes), codes
