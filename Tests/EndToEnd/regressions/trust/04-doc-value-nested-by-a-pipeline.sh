# what: A value that a pipeline nests too deeply is refused with an error, and the process lives.
# source: ARCHITECTURE.md, invariant 6 ("No input crashes the process")
loupe pipe <<'END' | grep -q 'still here'
{"family": "doc", "text": "db.c.insertOne({_id: 1})"}
{"family": "doc", "text": "db.c.aggregate([{$project: {x: {$reduce: {input: {$range: [0, 400000]}, initialValue: [], in: ['$$value']}}}}])"}
{"family": "kv", "text": "ECHO 'still here'"}
END
