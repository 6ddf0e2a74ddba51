# what: a correct first step of a longer answer gets at most a short note, not a failed check with its dump.
# source: the statement is the first step of the lesson's own solution

# Skips to exercise $2 of lesson $1, types the remaining arguments, and keeps everything in out.txt.
play() {
  local lesson=$1 number=$2; shift 2
  { for _ in $(seq $((number - 1))); do yes '' | head -40; echo skip; done; yes '' | head -40; printf '%s\n' "$@"; } |
    HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
  grep -q '^\[ \] ' out.txt || { echo "no exercise was shown in $lesson: $(head -1 out.txt)"; exit 2; }
}
play normalization 2 "CREATE TABLE teachers (teacher text PRIMARY KEY, office text);"
rows=$(tac out.txt | sed '/^CREATE TABLE$/,$d' | grep -c .)
[ "$rows" -le 4 ] || { tail -n 12 out.txt; echo "a correct step was answered with $rows lines that report a failed check"; exit 1; }
