# what: for reads that must never be stale, \decide asks MongoDB for more than a read from the primary.
# source: MongoDB's manual, read concern linearizable; Loupe's own lessons write-concern and linearizability ("Reading from the primary is not enough")

loupe -c '\decide catalog machines=many reads=latest' | tr -s ' \n' ' ' > out.txt
grep -q MongoDB out.txt || { echo "no report"; exit 2; }
grep -Eq 'MongoDB[^.]* is recommended' out.txt || exit 0
grep -qi linearizable out.txt || { grep -o 'To meet your requirements[^.]*' out.txt; exit 1; }
