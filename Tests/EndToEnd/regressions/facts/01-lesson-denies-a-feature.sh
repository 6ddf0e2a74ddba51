# what: a lesson does not say that Loupe lacks something that works in the same program.
# source: the program itself

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

status=0
text unique-ids
if loupe -c 'sql SELECT uuidv7()' > /dev/null 2>&1 && grep -Eq 'uuidv7[^.]*Loupe (lacks|does not have)' unique-ids.txt; then
  echo "unique-ids says that Loupe lacks uuidv7(), which works"; status=1
fi
text queue-or-stream
if loupe -c 'queue queue.declare s durable x-queue-type=stream' > /dev/null 2>&1 && grep -Eq 'offers streams[^.]*\. Loupe implements neither' queue-or-stream.txt; then
  echo "queue-or-stream says that Loupe has no RabbitMQ streams, which work"; status=1
fi
exit $status
