# what: a topic with three replicas, as tutorials make it, is made, or the refusal names the way to three brokers; where there are three, a topic has as many replicas as it asked for.
# source: Kafka 3.7.0 refuses with one broker, too; Loupe has three under \topology, and does not say so
out=$(loupe --family stream -c 'kafka-topics.sh --create --topic orders --partitions 3 --replication-factor 3' 2>&1)
echo "$out"
grep -q -e 'Created topic' -e 'topology' <<< "$out"
