# what: No cell of a file is dropped unsaid because the name of its column has a full stop.
# source: README: files "as people save them"; the same file is read whole by sql and cypher
printf 'No.,size,size.unit\n1,10,furlong\n' > parts.csv
loupe --family doc -c '\import parts.csv' > /dev/null 2>&1 || exit 0
loupe --family doc -c '\import parts.csv' -c 'db.parts.find()' | grep -q furlong
