# what: A list of texts in a JSON file is a list in cypher, which has such properties.
# source: \help import: "Separator, encoding, header and types are found out from all of the file", and "the answer says what was taken for granted"
printf '{"name": "Ann", "tags": ["red", "blue"]}\n' > people.jsonl
loupe --family cypher -c '\import people.jsonl' -c 'MATCH (n) RETURN size(n.tags) AS tags;' | tail -1 | grep -qx 2
