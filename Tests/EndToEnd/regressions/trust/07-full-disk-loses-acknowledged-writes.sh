# what: When the disk fills up, an insert with write concern w=1 either fails or is kept.
# source: docs/reference/saving-data.md, "Durability": the log reaches the operating system before a result does, so acknowledged writes survive
# needs: python:pymongo
# timing: sensitive
cat > write.py <<'END'
import os
import pymongo

notes = pymongo.MongoClient(os.environ["MONGODB_URI"], w=1, retryWrites=False, serverSelectionTimeoutMS=300).test.notes
with open("acknowledged", "w") as keys:
    for key in range(100):
        try:
            notes.insert_one({"_id": key, "text": os.urandom(3000).hex()})
            print(key, file=keys)
        except pymongo.errors.PyMongoError:
            pass
END
(ulimit -f 300; loupe serve data -- "$PYTHON" write.py 2>&1 | tail -n 2)
[ -s acknowledged ] || exit 1
loupe data -c 'doc db.notes.find().forEach(note => print(note._id))' > found
lost=$(grep -cvxFf found acknowledged)
echo "$lost of $(wc -l < acknowledged) acknowledged documents are lost"
[ "$lost" = 0 ]
