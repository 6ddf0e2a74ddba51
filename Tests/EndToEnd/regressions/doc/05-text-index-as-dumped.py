# what: a text index that is given as listIndexes and mongodump write it (_fts, _ftsx, weights) finds words.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.posts.insert_many([{"_id": 1, "title": "red fox"}, {"_id": 2, "title": "blue cars"}])
db.command(
    "createIndexes",
    "posts",
    indexes=[
        {
            "key": {"_fts": "text", "_ftsx": 1},
            "name": "title_text",
            "weights": {"title": 1},
            "default_language": "english",
            "textIndexVersion": 3,
        }
    ],
)
found = [post["_id"] for post in db.posts.find({"$text": {"$search": "fox"}})]
assert found == [1], found
