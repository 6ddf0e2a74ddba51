# what: the lesson that promises safety from a power failure says that current classic queues do not sync before a confirm, or that this needs a quorum queue.
# source: the RabbitMQ team, "How are the messages stored?" (rabbitmq-website, blog, 2025-01-17): for classic queues, "fsync is not performed before publisher confirms are sent"

# The whole text of a lesson as the player prints it, on one line.
text() {
  for _ in $(seq 14); do yes '' | head -25; echo skip; done | HOME=$(mktemp -d -p .) loupe learn "$1" 2>&1 |
    awk '{ print } /^Further reading/ { n = 1 } n && n++ > 14 { exit }' | tr -s ' \n' ' ' > "$1.txt"
  grep -q Recap "$1.txt" || { echo "the lesson $1 was not shown to its end"; exit 2; }
}

text task-queue
grep -qi 'power failure' task-queue.txt || exit 0
grep -Eqi 'classic[^.]*(sync|power)|(sync|power)[^.]*classic|quorum[^.]*(sync|power)|(sync|power)[^.]*quorum' task-queue.txt ||
  { echo "task-queue teaches that a confirm on a default queue survives a power failure, for any version"; exit 1; }
