# what: LOAD CSV unpacks a packed file or refuses it: it makes no rows of its bytes.
# source: \import refuses the same files by name; Neo4j reads .gz and .zip
seq 1000 1400 | sed 's/$/,Ann/' | gzip -n > people.csv.gz
said=$(loupe --family cypher -c "LOAD CSV FROM 'file:///people.csv.gz' AS row WITH row WHERE row[1] = 'Ann' RETURN count(*) AS n;" 2>&1) || exit 0
grep -qx 401 <<< "$said"
