# what: a limit or an offset counts for the whole answer, not once for each shard
# source: MongoDB 7.0 behind mongos, run
cat > s.txt <<'END'
db.a.insertMany([0, 1, 2, 3, 4, 5].map(i => ({_id: i, k: i, t: 'tea'})))
\topology doc sharded by=k
\echo counts
db.a.countDocuments({}, {limit: 2})
db.a.countDocuments({}, {skip: 1})
END
loupe run --family doc --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
[ "$(tail -n 2 out.txt | grep -Eo '[0-9]+' | xargs)" = '2 5' ]
