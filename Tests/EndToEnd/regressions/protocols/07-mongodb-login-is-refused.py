# what: A user that was made logs in with the right password, and not with a wrong one.
# source: MongoDB 7.0, run without --auth
# needs: python:pymongo
import os

import pymongo

address = os.environ["MONGODB_URI"]
pymongo.MongoClient(address).admin.command("createUser", "ann", pwd="right one", roles=["root"])
pymongo.MongoClient(address, username="ann", password="right one").shop.orders.insert_one({})
try:
    pymongo.MongoClient(address, username="ann", password="wrong one").shop.orders.find_one()
except pymongo.errors.OperationFailure:
    pass
else:
    raise AssertionError("a wrong password was taken")
