# what: the outbox goal is not reached by two separate commits: that is the very dual write which the lesson warns of.
# source: the words of the goal itself, and its hint (two tables, one transaction)

# Presses Enter until the lesson waits at its first goal, then types the lines.
play() {
  local lesson=$1; shift
  { yes '' | head -60; printf '%s\n' "$@"; } | HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
  grep -q '^\[ \] ' out.txt || { echo "no goal was shown in $lesson: $(head -1 out.txt)"; exit 2; }
}
play two-writes "sql INSERT INTO orders VALUES (4, 'Pan');" "sql INSERT INTO outbox (message) VALUES ('Pan');"
if grep -q '^\[x\] ' out.txt; then echo "two separate commits reached the goal"; exit 1; fi
