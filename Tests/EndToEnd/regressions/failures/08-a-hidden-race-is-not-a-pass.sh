# what: a race that only a switch inside a request, or a second cypher writer, would show is reported as not tested
# source: Neo4j's manual on MERGE, which can duplicate a node without a constraint
# shellcheck disable=SC2016,SC2254
race() {
  loupe serve --shake 50 -c 'sql CREATE TABLE t AS SELECT 0 AS n' --race "$2" --race "$2" >out.txt 2>/dev/null
  case "$? $(head -n 1 out.txt)" in $1) ;; *) echo "$2"; cat out.txt; exit 1 ;; esac
}
cypher='loupe "$NEO4J_URI" -c' sql='loupe "$DATABASE_URL" -c' doc='loupe "$MONGODB_URI" -c'
race '1 No race was tested*' "$cypher 'MERGE (:Seat {n: 1});'"
race '1 No race was tested*one writer*' "$cypher :begin -c 'MERGE (:Seat {n: 1});' -c :commit"
race '1 No race was tested*inside them.' "$sql 'INSERT INTO t SELECT 1 WHERE NOT EXISTS (SELECT FROM t WHERE n = 1)'"
race '1 No race was tested*inside them.' "$doc 'db.t.updateOne({k: 1}, {\$inc: {n: 1}}, {upsert: true})'"
race '0 * passed*' "$cypher 'CREATE (:Seat);'"
race '0 * passed*' "$sql 'UPDATE t SET n = n + 1'"
