# what: the distance to a polygon or a line is that to its nearest point, and 0 from within; not that to its nearest corner.
# source: MongoDB 7.0.34, a replica set of one node
# needs: python:pymongo
import os

import pymongo

client = pymongo.MongoClient(os.environ["MONGODB_URI"])
client.drop_database("finding")
db = client.finding

db.zones.create_index([("shape", "2dsphere")])
db.zones.insert_many(
    [
        {
            "_id": "park",
            "shape": {
                "type": "Polygon",
                "coordinates": [
                    [[13.3, 52.5], [13.4, 52.5], [13.4, 52.6], [13.3, 52.6], [13.3, 52.5]]
                ],
            },
        },
        {
            "_id": "road",
            "shape": {"type": "LineString", "coordinates": [[13.351, 52.4], [13.351, 52.7]]},
        },
    ]
)
near = [
    zone["_id"]
    for zone in db.zones.find(
        {
            "shape": {
                "$near": {
                    "$geometry": {"type": "Point", "coordinates": [13.35, 52.55]},
                    "$maxDistance": 500,
                }
            }
        }
    )
]
assert near == ["park", "road"], near
