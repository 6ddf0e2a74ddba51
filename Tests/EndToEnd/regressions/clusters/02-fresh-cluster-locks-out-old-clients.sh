# what: after a failover test, the documented reset (repeating \topology) leaves an application's long-lived client working
# source: docs/reference/serve.md, "Example: failover in pytest"; the MongoDB manual advises one MongoClient for each process
# needs: python:pymongo
# timing: sensitive
cat >program.py <<'END'
import os, subprocess
import pymongo

def control(*commands):
    subprocess.run(["loupe", "control", *commands], check=True, stdout=subprocess.DEVNULL)

client = pymongo.MongoClient(os.environ["MONGODB_URI"], serverSelectionTimeoutMS=15000)
client.shop.carts.insert_one({"_id": "before"})
control(r"doc \stop n1", r"doc \advance 15s")
client.shop.carts.insert_one({"_id": "after the failover"})
control(r"\topology doc cluster")
try:
    client.shop.carts.insert_one({"_id": "next test"})
except pymongo.errors.ServerSelectionTimeoutError as error:
    raise SystemExit("no primary; stale: " + str("stale" in str(error)))
assert client.shop.carts.count_documents({}) == 1
END
exec loupe serve -c '\topology doc cluster' -- "$PYTHON" program.py
