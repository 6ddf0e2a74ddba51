# what: a table in a lesson's text is drawn as a table, not as its Markdown source.
# source: GitHub Flavored Markdown, tables

# All that a lesson shows to somebody who only presses Enter, up to its first goal.
read_lesson() {
  yes '' | head -60 | HOME=$(mktemp -d -p .) loupe learn "$1" > out.txt 2>&1
  [ "$(wc -l < out.txt)" -gt 12 ] || { echo "nothing was shown of $1: $(head -1 out.txt)"; exit 2; }
}
read_lesson queue-or-stream
if grep -E '^\| *-{3}' out.txt; then exit 1; fi
