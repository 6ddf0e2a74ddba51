# what: five seconds are ten seconds at most: the goal is reached.
# source: the words of the goal itself; README: goals that any route reaches

# Presses Enter until the lesson waits at its first goal, then types the lines.
play() {
  local lesson=$1; shift
  { yes '' | head -60; printf '%s\n' "$@"; } | HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
  grep -q '^\[ \] ' out.txt || { echo "no goal was shown in $lesson: $(head -1 out.txt)"; exit 2; }
}
play a-cache-in-front "kv SETEX price:99 5 none"
grep -q '^\[x\] ' out.txt || { echo "a right answer was refused, without a word"; exit 1; }
