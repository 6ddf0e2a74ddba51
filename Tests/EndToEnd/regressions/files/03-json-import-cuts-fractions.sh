# what: A JSON file gives doc and search the same letters and numbers that it gives sql.
# source: \help import: "Separator, encoding, header and types are found out from all of the file"; README: "in any encoding"
printf '{"price": 10}\n{"price": 19.5}\n' > prices.jsonl
loupe --family search -c '\import prices.jsonl' -c 'GET /prices/_search?size=0 {"aggs": {"s": {"sum": {"field": "price"}}}}' | grep -q '29\.5' || { echo 'fractions are cut off'; exit 1; }
printf '\xff\xfe{\0"\0n\0"\0:\0"\0B\0e\0n\0"\0}\0\r\0\n\0' > wide.jsonl
loupe --family search -c '\import wide.jsonl' -c 'GET /wide/_search' | grep -q Ben
