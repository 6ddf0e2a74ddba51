# what: a change of one document changes at most one, or is refused, however many shards have documents that fit
# source: MongoDB 7.0 behind mongos, run: it refuses a filter that is no exact _id and names no shard key
cat > s.txt <<'END'
db.a.insertMany([0, 1, 2, 3, 4, 5].map(i => ({_id: i, k: i, t: 'tea'})))
\topology doc sharded by=k
db.a.deleteOne({_id: {$gte: 0}})
db.a.countDocuments()
END
loupe run --family doc --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
tail -n 1 out.txt | grep -Eq '^[^0-9]*[56][^0-9]*$'
