# what: a MongoDB client receives the error code that \fault was given.
# source: \help fault: "CODE is one of the real system's error codes"; docs/reference/serve.md describes the defect instead
# needs: python:pymongo

import os
import subprocess

import pymongo

subprocess.run(["loupe", "control", r"\fault doc insert 11000"], check=True, capture_output=True)
try:
    pymongo.MongoClient(os.environ["MONGODB_URI"]).shop.orders.insert_one({"_id": 1})
except pymongo.errors.OperationFailure as error:
    assert error.code == 11000, f"asked for 11000, received {error.code}"
else:
    raise SystemExit("no error")
