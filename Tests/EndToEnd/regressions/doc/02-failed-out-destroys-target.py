# what: a pipeline whose $out fails leaves the target collection as it was.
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


db.sales.insert_many([{"_id": key, "shop": key % 2} for key in range(4)])
db.report.insert_one({"_id": "yesterday"})
assert (
    code(lambda: db.sales.aggregate([{"$project": {"_id": "$shop"}}, {"$out": "report"}])) == 11000
)
assert list(db.report.find()) == [{"_id": "yesterday"}], list(db.report.find())
