# what: dropping system.profile empties it, and $indexStats counts how often each index was used.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.c.insert_one({"a": 1}), db.c.create_index("a")
db.command("profile", 2), db.c.find_one({"a": 1}), db.command("profile", 0)
db.system.profile.drop()
assert db.system.profile.count_documents({}) == 0, "the profile has outlived its drop"
assert {
    index["name"]: index["accesses"]["ops"] for index in db.c.aggregate([{"$indexStats": {}}])
} == {"_id_": 0, "a_1": 1}
