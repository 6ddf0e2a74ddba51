# what: a capital letter answers a question as the small one does; it is not sent to the database.
# source: how any quiz at a terminal takes a choice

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
guess leaderboard B
if grep -i 'unknown command' out.txt; then exit 1; fi
