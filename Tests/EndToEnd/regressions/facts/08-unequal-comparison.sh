# what: \vs orders does not set a Cassandra table that was built for the query against a MongoDB collection without the obvious index.
# source: the lesson which-one: a slow query often needs an index rather than another database

loupe -c '\vs orders' | tr -s ' \n' ' ' > out.txt
grep -q 'db\.' out.txt || { echo "no MongoDB query is shown"; exit 2; }
if grep -q 'scanned the whole collection' out.txt && ! grep -Eq 'createIndex|IXSCAN|examined [0-9]+ keys?' out.txt; then
  echo "MongoDB is shown only with a collection scan"; exit 1
fi
