# what: the exercise is to find the tmp: keys without KEYS. After any statement, the feedback must not run KEYS and list them.
# source: the exercise's own words

# Skips to exercise $2 of lesson $1, types the remaining arguments, and keeps everything in out.txt.
play() {
  local lesson=$1 number=$2; shift 2
  { for _ in $(seq $((number - 1))); do yes '' | head -40; echo skip; done; yes '' | head -40; printf '%s\n' "$@"; } |
    HOME=$(mktemp -d -p .) loupe learn "$lesson" > out.txt 2>&1
  grep -q '^\[ \] ' out.txt || { echo "no exercise was shown in $lesson: $(head -1 out.txt)"; exit 2; }
}
play hash-tables 2 PING
if grep -q 'tmp:zz9' out.txt; then echo "the feedback names tmp:zz9, which the learner has to find"; exit 1; fi
