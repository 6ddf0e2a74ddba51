# what: A write that the server has received is completed, even if its client stops waiting and disconnects.
# source: MongoDB 7.0, which ends only reads at a disconnect
# needs: python:pymongo
# timing: sensitive
import os
import time

import pymongo

URI = os.environ["MONGODB_URI"]
orders = pymongo.MongoClient(URI).shop.orders
orders.insert_many({"_id": n} for n in range(3000))
slow = {
    "$reduce": {
        "input": {"$range": [0, 2000]},
        "initialValue": "$_id",
        "in": {"$add": ["$$value", 1]},
    }
}
hasty = pymongo.MongoClient(URI, retryWrites=False, socketTimeoutMS=150)
try:
    hasty.shop.orders.update_many({}, [{"$set": {"total": slow}}])
except pymongo.errors.NetworkTimeout:
    pass
end = time.time() + 25
while (
    changed := orders.count_documents({"total": {"$exists": True}})
) < 3000 and time.time() < end:
    time.sleep(1)
assert changed == 3000, f"{changed} of 3,000 documents were changed"
