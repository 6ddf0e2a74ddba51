# what: min() and max() bound a query by its index, returnKey gives the keys, and a field that a command does not know is refused.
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


db.c.insert_many([{"_id": key, "age": key * 10} for key in range(6)])
db.c.create_index("age")
ages = [person["age"] for person in db.c.find().min([("age", 20)]).max([("age", 40)]).hint("age_1")]
assert ages == [20, 30], ages
assert db.c.find_one({"age": 20}, return_key=True) == {"age": 20}
assert code(lambda: db.command("find", "c", filtre={"age": 20})) == 40415
