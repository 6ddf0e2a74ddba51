# what: a collation orders letters as its language does: ł, ø, ß and æ are not behind z in English; ä and ö are in Swedish.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding


def ordered(words, locale):
    db.c.drop()
    db.c.insert_many([{"word": word} for word in words])
    return [found["word"] for found in db.c.find().sort("word").collation({"locale": locale})]


for locale, words in (
    ("en", ["Ærø", "Berlin", "Łódź", "Madrid", "Øresund", "Paris", "Zagreb"]),
    ("sv", ["apa", "zebra", "åka", "äta", "öga"]),
):
    assert ordered(sorted(words), locale) == words, ordered(words, locale)
