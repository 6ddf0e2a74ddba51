# what: a lesson that rests on events holding the whole row says that PostgreSQL leaves out large unchanged values.
# source: PostgreSQL 15 with test_decoding: after an update of another column, a text of 3,200 characters arrives as unchanged-toast-datum

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

text changes-that-travel
grep -Eq '(contains|has|holds|carries) the whole (new )?row' changes-that-travel.txt || exit 0
grep -Eqi 'toast|large[^.]*(value|column)|unchanged[^.]*(value|column)' changes-that-travel.txt || { echo "every event is said to contain the whole row, without exception"; exit 1; }
