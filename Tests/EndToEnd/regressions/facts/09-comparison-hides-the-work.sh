# what: \vs says what Redis did for the query, not whether the key has a TTL.
# source: \help vs: the output shows each family's result and "the work it did"

for query in orders top friends; do loupe -c "\\vs $query" || exit 2; done | tr -s ' \n' ' ' > out.txt
grep -q ZRANGE out.txt || exit 2
! grep -Eo '[^ ]+ has no TTL' out.txt
