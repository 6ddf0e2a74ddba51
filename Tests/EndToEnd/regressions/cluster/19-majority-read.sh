# what: a read with the concern majority answers with what a majority has, old as that may be
# source: a MongoDB 7.0 replica set whose secondary is down, run
cat > s.txt <<'END'
\topology doc replicas
db.a.insertOne({_id: 'agreed'})
\advance 1s
\partition n1 | n2 n3
doc@n1 db.a.insertOne({_id: 'alone'}, {writeConcern: {w: 1}})
\echo read
doc@n1 db.a.find().readConcern('majority')
END
loupe run --family doc --keep-going --seed 1 --clock virtual s.txt > out.txt 2>&1
tail -n 3 out.txt
sed -n '/^read/,$p' out.txt > read.txt; grep -q agreed read.txt && ! grep -q alone read.txt
