# what: a lesson shows a node's prompt as it can be typed, kv@n1; kv/@n1 is refused by the program itself.
# source: \help topology, and the lesson's own page

# All that a lesson shows to somebody who only presses Enter, up to its first goal.
read_lesson() {
  yes '' | head -60 | HOME=$(mktemp -d -p .) loupe learn "$1" > out.txt 2>&1
  [ "$(wc -l < out.txt)" -gt 12 ] || { echo "nothing was shown of $1: $(head -1 out.txt)"; exit 2; }
}
read_lesson conflicts
if grep -m3 '/@n[0-9]' out.txt; then exit 1; fi
