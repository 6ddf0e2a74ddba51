# what: a write outside of a transaction waits for the transaction that holds its document, and is then applied.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
# timing: sensitive
import os
import threading
import time

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.accounts.insert_one({"_id": 1, "balance": 0})
with client.start_session() as session:
    session.start_transaction()
    db.accounts.update_one({"_id": 1}, {"$inc": {"balance": 1}}, session=session)
    other = threading.Thread(
        target=db.accounts.update_one, args=({"_id": 1}, {"$inc": {"balance": 10}})
    )
    other.start()
    time.sleep(0.5)
    session.commit_transaction()
other.join()
assert db.accounts.find_one()["balance"] == 11, db.accounts.find_one()
