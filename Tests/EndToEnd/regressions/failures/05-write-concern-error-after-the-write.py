# what: an injected write concern error arrives as a writeConcernError, after the write has been applied
# source: MongoDB's manual, Write Concern; docs/reference/faults.md
# needs: python:pymongo
import os
import subprocess

import pymongo

items = pymongo.MongoClient(os.environ["MONGODB_URI"], w="majority").shop.items
subprocess.run(["loupe", "control", r"\fault doc insert WriteConcernFailed"], check=True)
try:
    items.insert_one({"_id": 1})
    raise SystemExit("no error")
except pymongo.errors.OperationFailure as error:
    found = isinstance(error, pymongo.errors.WriteConcernError), items.count_documents({})
assert found == (True, 1), f"(is a write concern error, documents): {found}"
