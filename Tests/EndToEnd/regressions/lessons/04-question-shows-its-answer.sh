# what: the choices of a question do not show which one is right (20 lessons print a star behind it).
# source: the other 28 lessons with questions, which show none

# Presses Enter until the lesson asks its first question, then types the lines.
guess() {
  local lesson=$1 n; shift
  for n in $(seq 0 20); do
    yes '' | head -"$n" | HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
    grep -q '^a) ' out.txt || continue
    { yes '' | head -"$n"; printf '%s\n' "$@"; } | HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
    return
  done
  echo "no question was asked in $lesson: $(head -1 out.txt)"; exit 2
}
guess two-writes
if grep -E '^[a-e]\) .*\*$' out.txt; then exit 1; fi
