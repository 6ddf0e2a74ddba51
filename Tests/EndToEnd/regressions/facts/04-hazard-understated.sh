# what: a lesson that warns of REINDEX says that it stops reads too, not only writes.
# source: PostgreSQL 15: during REINDEX, a read by key and a read without the index both ran into lock_timeout; the manual page of REINDEX

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

text btree-or-lsm
grep -Eo '[^.]*REINDEX[^.]*(block|lock)[^.]*\.([^.]*\.)?' btree-or-lsm.txt | grep -i 'write' > said.txt || exit 0
grep -Eqi 'read|quer|all access' <(sed 's/ Recap .*//' said.txt) || { echo "only writes:$(cut -c1-140 said.txt)"; exit 1; }
