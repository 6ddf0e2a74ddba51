# what: asked for a lesson by its topic, loupe begins it or names it.
# source: \guide ideas, which knows that Raft is in an-election
loupe learn < /dev/null | grep -q first-steps || { echo 'no lessons are listed'; exit 2; }
status=0
loupe learn raft < /dev/null > out.txt 2>&1 || grep -q an-election out.txt || { echo "raft: $(head -1 out.txt)"; status=1; }
loupe learn mvcc < /dev/null > out.txt 2>&1 || grep -q row-versions out.txt || { echo "mvcc: $(head -1 out.txt)"; status=1; }
exit $status
