# what: An import brings all rows of a file or none.
# source: \help import: "An error or Ctrl-C leaves nothing behind"
printf '{"_id": 1}\n{"_id": 2}\n{"_id": 2}\n{"_id": 3}\n' > twice.jsonl
loupe data --family doc -c '\import twice.jsonl' && exit 0
[ "$(loupe data --family doc -c 'db.twice.countDocuments()')" = 0 ]
