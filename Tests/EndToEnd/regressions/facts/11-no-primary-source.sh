# what: the two lessons on Raft name the paper or the dissertation that defines it.
# source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014)

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

text an-election
text raft-log
grep -Eqi 'Ongaro|raft\.github\.io|Understandable Consensus|Raft paper' an-election.txt raft-log.txt || { echo "only etcd's manual is cited"; exit 1; }
