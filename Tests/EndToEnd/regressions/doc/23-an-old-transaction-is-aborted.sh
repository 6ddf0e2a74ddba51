# what: A transaction is aborted after 60 seconds even if no client waits for it
# source: MongoDB 7.0, a replica set of one node
cat >script.txt <<'END'
db.createCollection("rooms")
s = db.getMongo().startSession()
s.startTransaction()
s.getDatabase("test").rooms.insertOne({_id: 1})
\advance 5m
s.commitTransaction()
print("stored=" + db.rooms.countDocuments({}))
END
loupe run --family doc --keep-going script.txt >out 2>&1
cat out
grep -q stored=0 out
