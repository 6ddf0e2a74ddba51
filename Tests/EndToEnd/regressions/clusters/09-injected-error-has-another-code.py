# what: an injected error arrives with the code that was asked for, so that the driver's failover handling runs
# source: docs/reference/commands.md: "CODE is one of the real system's error codes"; MongoDB's own failCommand does so
# needs: python:pymongo
import os
import subprocess

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"], retryWrites=False)
client.shop.carts.insert_one({})
subprocess.run(["loupe", "control", r"\fault doc insert 10107"], check=True)
try:
    client.shop.carts.insert_one({})
    raise SystemExit("no error")
except pymongo.errors.NotPrimaryError:
    pass
