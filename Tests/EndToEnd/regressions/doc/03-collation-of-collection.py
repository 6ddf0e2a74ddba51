# what: a collection's default collation holds for its queries, sorts, updates and indexes.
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


users = db.create_collection("users", collation={"locale": "en", "strength": 2})
users.insert_many([{"name": "Ann"}, {"name": "bob"}, {"name": "Cy"}])
assert users.count_documents({"name": "ANN"}) == 1, "ANN does not find Ann"
assert [user["name"] for user in users.find().sort("name")] == ["Ann", "bob", "Cy"]
assert users.update_one({"name": "BOB"}, {"$set": {"seen": True}}).matched_count == 1
users.create_index("name", unique=True)
assert code(lambda: users.insert_one({"name": "cy"})) == 11000
