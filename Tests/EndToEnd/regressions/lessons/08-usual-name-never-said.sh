# what: the lesson about a thing says its usual name in its text, so that a learner can search for it and say it in an interview.
# source: PostgreSQL 15 manual, chapters 13 and 30; Cassandra's documentation, Dynamo

# All that a lesson shows to somebody who only presses Enter, up to its first goal.
read_lesson() {
  yes '' | head -60 | HOME=$(mktemp -d -p .) loupe learn "$1" > out.txt 2>&1
  [ "$(wc -l < out.txt)" -gt 12 ] || { echo "nothing was shown of $1: $(head -1 out.txt)"; exit 2; }
}
status=0
read_lesson row-versions
grep -vE '^(─|> |[a-z]+[^ ]*> )' out.txt | tr '\n' ' ' | grep -qiE 'MVCC|multi-?version' || { echo "row-versions never says: MVCC|multi-?version"; status=1; }
read_lesson inside-the-log
grep -vE '^(─|> |[a-z]+[^ ]*> )' out.txt | tr '\n' ' ' | grep -qiE 'write-ahead' || { echo "inside-the-log never says: write-ahead"; status=1; }
read_lesson nobody-leads
grep -vE '^(─|> |[a-z]+[^ ]*> )' out.txt | tr '\n' ' ' | grep -qiE 'CAP theorem|eventual(ly)? consisten' || { echo "nobody-leads never says: CAP theorem|eventual(ly)? consisten"; status=1; }
exit $status
