# what: a path may end in $id, $ref or $db of a DBRef; object mappers fetch their links by such a $lookup.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo
from bson import DBRef

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.authors.insert_one({"_id": 1, "name": "Ann"})
db.books.insert_one({"_id": 9, "author": DBRef("authors", 1)})
book = next(
    db.books.aggregate(
        [
            {
                "$lookup": {
                    "from": "authors",
                    "localField": "author.$id",
                    "foreignField": "_id",
                    "as": "found",
                }
            }
        ]
    )
)
assert book["found"] == [{"_id": 1, "name": "Ann"}]
