# what: insertMany and bulkWrite take any number of documents: the shell cuts them into commands that keep to the server's limits.
# source: MongoDB's manual, insertMany, "Execution of Operations"; pymongo 4 with MongoDB 7.0.
import os
import subprocess


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


told = loupe(
    os.environ["MONGO_URL"],
    "db.a.insertMany(Array.from({length: 100001}, (_, i) => ({_id: i}))).acknowledged",
    "'count ' + db.a.countDocuments()",
)
assert "count 100001" in told.stdout, told.stderr.splitlines()[0]
