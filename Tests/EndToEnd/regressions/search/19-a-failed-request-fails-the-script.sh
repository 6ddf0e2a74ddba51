# what: a search script whose writes are refused does not end with status 0, and `serve` does not start its program on the missing data
# source: docs/reference/serve.md, "Loading data first": if one fails, Loupe exits with a nonzero status; the other seven families do so
printf '%s\n' 'PUT /parts {"mappings": {"properties": {"n": {"type": "integr"}}}}' >seed.http
loupe run seed.http >/dev/null 2>&1 && { echo "status 0 after a 400"; exit 1; }
loupe serve -f seed.http -- touch started >/dev/null 2>&1
[ ! -e started ] || { echo "the program started without its index"; exit 1; }
