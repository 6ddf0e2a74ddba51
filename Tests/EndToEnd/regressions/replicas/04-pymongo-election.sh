# what: pymongo finds a replica set; majority writes outlive the primary, and the driver follows the election
# source: the system's own manual
# needs: python:pymongo
# timing: sensitive
cat >program.py <<'END'
import os, subprocess, time
import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"], w="majority", serverSelectionTimeoutMS=40000)
client.shop.t.insert_one({"_id": 1})
first = client.primary
members = client.admin.command("replSetGetStatus")["members"]
assert sorted(member["stateStr"] for member in members) == ["PRIMARY", "SECONDARY", "SECONDARY"]
leader = 1 + [member["stateStr"] for member in members].index("PRIMARY")
subprocess.run(["loupe", "control", rf"doc \stop n{leader}"], check=True)
client.shop.t.insert_one({"_id": 2})
assert client.primary != first
assert client.shop.t.count_documents({}) == 2
END
exec loupe serve -c '\topology doc cluster nodes=3' -- "$PYTHON" program.py
