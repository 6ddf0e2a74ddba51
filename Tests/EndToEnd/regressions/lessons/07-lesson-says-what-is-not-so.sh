# what: where a goal says that n1 is cut off, it is: a write at n1 does not reach n2 within seconds.
# source: the words of the goal itself

# Presses Enter until the lesson waits at its first goal, then types the lines.
play() {
  local lesson=$1; shift
  { yes '' | head -60; printf '%s\n' "$@"; } | HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
  grep -q '^\[ \] ' out.txt || { echo "no goal was shown in $lesson: $(head -1 out.txt)"; exit 2; }
}
play conflicts "kv@n1 SET probe arrived-at-n2" '\advance 3s' "kv@n2 GET probe"
if grep -q 'n1 is cut off again' out.txt && grep -q '^"arrived-at-n2"' out.txt; then echo "n1 is not cut off"; exit 1; fi
