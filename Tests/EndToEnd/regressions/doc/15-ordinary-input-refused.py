# what: patterns know Unicode properties, dates are read in the usual spellings, and drivers may send mapReduce.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os
from datetime import datetime

import pymongo
from bson import Code

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.c.insert_many(
    [{"name": "Élodie", "day": "10.03.2024", "n": 1}, {"name": "42", "day": "11-03-2024", "n": 2}]
)
assert db.c.count_documents({"name": {"$regex": r"^\p{L}+$"}}) == 1
assert [found["at"] for found in db.c.aggregate([{"$set": {"at": {"$toDate": "$day"}}}])] == [
    datetime(2024, 3, 10),
    datetime(2024, 3, 11),
]
assert db.command(
    "mapReduce",
    "c",
    map=Code("function () { emit(0, this.n) }"),
    reduce=Code("function (k, v) { return Array.sum(v) }"),
    out={"inline": 1},
)["results"] == [{"_id": 0, "value": 3}]
