# what: a lesson's further reading is not the manual of a PostgreSQL release older than the one that it teaches.
# source: the version that Loupe implements, PostgreSQL 15

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

text slow-page
! grep -Eo 'postgresql\.org/docs/([0-9]\.[0-9]|1[0-4])/[^)]*' slow-page.txt
