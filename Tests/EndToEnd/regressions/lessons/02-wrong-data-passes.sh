# what: an entry that lives for a day does not reach a goal that says ten seconds at most.
# source: the words of the goal itself

# Presses Enter until the lesson waits at its first goal, then types the lines.
play() {
  local lesson=$1; shift
  { yes '' | head -60; printf '%s\n' "$@"; } | HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
  grep -q '^\[ \] ' out.txt || { echo "no goal was shown in $lesson: $(head -1 out.txt)"; exit 2; }
}
play a-cache-in-front "kv SET price:99 none EX 86400"
if grep -q '^\[x\] ' out.txt; then echo "a day counted as ten seconds at most"; exit 1; fi
