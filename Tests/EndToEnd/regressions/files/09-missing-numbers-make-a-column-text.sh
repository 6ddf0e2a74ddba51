# what: The NA that R writes for a missing number leaves the column one of numbers, or the answer says why it is text.
# source: README: files "as people save them", and \import "says what it took for granted"
printf '"name","weight"\n"a",10\n"b",NA\n"c",9\n' > weights.csv
said=$(loupe --family sql -c '\import weights.csv' -c 'SELECT max(weight) AS most FROM weights;')
[ "$(tail -1 <<< "$said")" = 10 ] || loupe --family sql -c '\import weights.csv' | grep -qw NA
